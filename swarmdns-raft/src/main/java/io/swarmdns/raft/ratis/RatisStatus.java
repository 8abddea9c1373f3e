package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Reads the status of a Ratis division, which is the server's instance of a Raft group. The
/// division is null until this node is added to the group. The division's methods throw exceptions
/// while Ratis is opening or closing it.
final class RatisStatus {
  private RatisStatus() {}

  static LogRole role(RaftServer.@Nullable Division division, LogHealth health) {
    if (division == null
        || !health.isRunning()
        || division.getInfo().getLifeCycleState().isClosingOrClosed()) {
      return LogRole.NONE;
    }
    return switch (division.getInfo().getCurrentRole()) {
      case LEADER -> division.getInfo().isLeaderReady() ? LogRole.LEADER : LogRole.NEW_LEADER;
      case CANDIDATE -> LogRole.CANDIDATE;
      case FOLLOWER -> LogRole.FOLLOWER;
      case LISTENER -> LogRole.LISTENER;
      case null, default -> LogRole.NONE;
    };
  }

  /// Returns the division's status, or empty until the division has started and has opened its log
  /// and state machine.
  static Optional<LogStatus> of(
      RaftServer.@Nullable Division division,
      long snapshotIndex,
      LogHealth health,
      Set<LogMember> members) {
    if (division == null || division.getInfo().getCurrentRole() == null) {
      return Optional.empty();
    }
    try {
      var info = division.getInfo();
      return Optional.of(
          new LogStatus(
              role(division, health),
              RatisLog.name(info.getLeaderId()),
              RatisPeers.leaderContactMillis(division),
              info.getCurrentTerm(),
              division.getRaftLog().getLastCommittedIndex(),
              info.getLastAppliedIndex(),
              snapshotIndex,
              members,
              info.isLeader() ? RatisPeers.followers(division) : Map.of(),
              health));
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }

  /// Returns the status of a log that has no running division.
  static LogStatus idle(long appliedIndex, long snapshotIndex, LogHealth health) {
    return new LogStatus(
        LogRole.NONE,
        Optional.empty(),
        OptionalLong.empty(),
        0,
        appliedIndex,
        appliedIndex,
        snapshotIndex,
        Set.of(),
        Map.of(),
        health);
  }

  static OptionalLong termAt(RaftServer.@Nullable Division division, long index) {
    try {
      var entry = division == null ? null : division.getRaftLog().getTermIndex(index);
      return entry == null ? OptionalLong.empty() : OptionalLong.of(entry.getTerm());
    } catch (IllegalStateException _) {
      return OptionalLong.empty();
    }
  }
}
