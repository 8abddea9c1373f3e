package io.swarmdns.raft.log;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// This node is not the leader. The operation had no effect and will not take effect later.
public final class NotLeaderException extends LogException {
  private static final long serialVersionUID = 1;

  private final @Nullable String leader;

  public NotLeaderException(Optional<String> leader) {
    super(
        leader
            .map(peer -> "this node is not the leader of the replicated log; the leader is " + peer)
            .orElse(
                "this node is not the leader of the replicated log, and"
                    + " no leader is currently known: try again"),
        null);
    this.leader = leader.orElse(null);
  }

  /// Returns the peer ID of the last known leader. This is only a hint and may be out of date.
  public Optional<String> leader() {
    return Optional.ofNullable(leader);
  }
}
