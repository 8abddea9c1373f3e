/// Provides gRPC connections between nodes, and from clients to nodes. Network connections use TLS
/// with the cluster's certificates and have resource limits. A call is aborted when the caller's
/// certificate is revoked.
///
/// Start reading at [ClusterServer] for the server side and at [PeerChannels] for the client side.
@NullMarked
package io.swarmdns.peer.channel;

import org.jspecify.annotations.NullMarked;
