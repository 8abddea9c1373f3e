package io.swarmdns.routing.relay;

import io.swarmdns.proto.RateAccount;

/// Receives the outcome of a relayed query. Exactly one of the outcome methods is called, once, on
/// either the relay thread or the thread that submitted the query. The methods must not block.
public interface RelayReply {
  /// Called when a peer has answered.
  ///
  /// @param message the DNS response of at most 65,535 bytes, starting with the query's ID
  /// @param account the account for response rate limiting
  void answered(byte[] message, RateAccount account);

  /// Called when a peer has decided that the client gets no response.
  void unanswered();

  /// Called when no peer has answered in time, or the query could not be relayed.
  void failed();

  /// Called when overloaded peers have rejected a query from an unproven address, and this node has
  /// no copy of the zone. The client should be made to retry over TCP.
  default void shed() {
    failed();
  }

  /// Returns whether this node answers the query from its own copy of the zone when [#failed] is
  /// called. If true, the relay also calls [#failed] when the local copy is newer than the peers'
  /// answers.
  default boolean hasLocalAnswer() {
    return false;
  }
}
