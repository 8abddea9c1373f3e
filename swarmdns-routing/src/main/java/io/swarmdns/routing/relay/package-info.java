/// Relays queries between nodes. A node that cannot answer a query sends it to a peer, and the peer
/// returns the answer. This package does not parse DNS messages; it only requires that a response
/// starts with the two-byte ID of its query.
///
/// A *link* is a gRPC stream to one peer. A *scout* is a message without queries that requests only
/// the peer's load. A *slot* is the router's number for a peer.
///
/// Start reading at [QueryRelay] for the sending side and at [RelayService] for the receiving side.
@NullMarked
package io.swarmdns.routing.relay;

import org.jspecify.annotations.NullMarked;
