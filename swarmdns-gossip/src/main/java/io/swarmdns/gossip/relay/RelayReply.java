package io.swarmdns.gossip.relay;

/// Takes what became of a relayed query: exactly one method is called, once, by the relaying thread
/// or by the one that relays. It must not block.
public interface RelayReply {
  /// A peer has answered.
  ///
  /// @param message at most 65,535 bytes; begins with the query's id
  void answered(byte[] message);

  /// A peer has found that the client gets no answer.
  void unanswered();

  /// Nobody has answered in time.
  void failed();

  /// Whether this node answers the query from its own copy after [#failed]. The relay then also
  /// calls [#failed] when that copy is newer than the peers' answers.
  default boolean hasLocalAnswer() {
    return false;
  }
}
