package io.swarmdns.transport.core;

import io.swarmdns.zone.answer.Batch;

/// Observes the messages between one event loop and its clients. Unlike a
/// [io.swarmdns.zone.answer.QueryTap], it also sees the responses from other nodes and from the
/// request handler, and never sees a query that another node has relayed.
///
/// The methods run on the event loop, and must not block, allocate or throw.
public interface MessageTap {
  /// The protocol between the client and the node.
  enum Protocol {
    UDP,
    TCP,
    TLS,
    HTTPS,
    QUIC
  }

  default void received(Protocol protocol, Batch batch) {}

  /// The slots of dropped and deferred queries have no response.
  default void answered(Protocol protocol, Batch batch) {}

  /// Receives each response to a [DeferredQuery].
  default void answeredLater(Protocol protocol, ClientAddress client, byte[] response) {}
}
