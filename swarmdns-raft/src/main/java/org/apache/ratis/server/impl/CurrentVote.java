package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/// Reads the term and the vote from the memory of a Ratis server (RATIS-2645, RATIS-2761).
///
/// This class is in a Ratis package because it needs package-private access. It is specific to the
/// Ratis version in the root POM. Thread-safe.
public final class CurrentVote {
  private CurrentVote() {}

  /// Takes no lock. While the term changes, the result may combine the new term with the old vote,
  /// but it never omits a vote that was cast in its term before the call.
  public static RaftStorageMetadata of(RaftServer.Division division) {
    var state = ((RaftServerImpl) division).getState();
    var votedFor = state.getVotedFor(); // Read first: Ratis raises the term before clearing it.
    return RaftStorageMetadata.valueOf(state.getCurrentTerm(), votedFor);
  }
}
