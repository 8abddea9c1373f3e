package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.replica.PeerComparison.Result;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.zone.store.Freshness;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CatchUpTrackerTest {
  private static final Set<LogMember> MEMBERS =
      Set.of(new LogMember("n1", "192.0.2.1", 7532, Vote.VOTER));

  private long nanos = 42;
  private final CatchUpTracker catchUp = new CatchUpTracker(() -> nanos);

  private void advance(Duration duration) {
    nanos += duration.toNanos();
  }

  private static LogStatus log(long committed, long applied, OptionalLong leaderSilentMillis) {
    return log(LogRole.FOLLOWER, MEMBERS, committed, applied, leaderSilentMillis);
  }

  private static LogStatus log(
      LogRole role,
      Set<LogMember> members,
      long committed,
      long applied,
      OptionalLong leaderSilentMillis) {
    return log(role, members, committed, applied, leaderSilentMillis, new LogHealth.Ok());
  }

  private static LogStatus log(
      LogRole role,
      Set<LogMember> members,
      long committed,
      long applied,
      OptionalLong leaderSilentMillis,
      LogHealth health) {
    return new LogStatus(
        role,
        Optional.empty(),
        leaderSilentMillis,
        1,
        committed,
        applied,
        -1,
        members,
        Map.of(),
        health);
  }

  private Freshness updateWithoutLeader(long applied) {
    return catchUp.update(
        log(applied, applied, OptionalLong.empty()), false, applied, -1, Result.ALONE);
  }

  private Freshness updateWithLeader(long applied, long atLeader) {
    boolean caughtUp = applied >= atLeader;
    return catchUp.update(
        log(atLeader, applied, OptionalLong.of(0)), caughtUp, applied, atLeader, Result.ACTIVE);
  }

  @Test
  void startupEndsOnceCommittedEntriesAreApplied() {
    catchUp.onLogOpened(log(100, 40, OptionalLong.empty()), false);
    assertEquals(Freshness.STARTING, updateWithoutLeader(40));
    advance(Duration.ofMinutes(1)); // replaying the log has no time limit
    assertEquals(Freshness.STARTING, updateWithoutLeader(99));
    assertEquals(Freshness.BEHIND, updateWithLeader(100, 120));
    assertEquals(Freshness.CURRENT, updateWithLeader(120, 120));
  }

  @Test
  void aCopyIsCatchingUpUntilItIsCurrent() {
    var status = log(100, 40, OptionalLong.empty());
    catchUp.onLogOpened(status, false);
    advance(Duration.ofMinutes(1));
    assertEquals(Freshness.STARTING, updateWithoutLeader(40));
    assertTrue(catchUp.isCatchingUp(status));
    assertEquals(Freshness.BEHIND, updateWithLeader(100, 120));
    assertTrue(catchUp.isCatchingUp(status));
    assertEquals(Freshness.CURRENT, updateWithLeader(120, 120));
    assertFalse(catchUp.isCatchingUp(status));
  }

  @Test
  void aCopyThatStaysBehindWithoutALeaderIsNotCatchingUp() {
    var status = log(100, 100, OptionalLong.empty());
    catchUp.onLogOpened(status, false);
    assertEquals(Freshness.BEHIND, catchUp.update(status, false, 100, -1, Result.AHEAD));
    assertTrue(catchUp.isCatchingUp(status));
    advance(CatchUpTracker.ISOLATED_AFTER.plusMillis(1));
    assertEquals(Freshness.BEHIND, catchUp.update(status, false, 100, -1, Result.AHEAD));
    assertFalse(catchUp.isCatchingUp(status));
  }

  @Test
  void startupEndsImmediatelyAfterACleanStop() {
    catchUp.onLogOpened(log(100, 100, OptionalLong.empty()), false);
    assertEquals(Freshness.BEHIND, updateWithoutLeader(100));
  }

  @Test
  void anIsolatedNodeTreatsItsStateAsCurrent() {
    catchUp.onLogOpened(log(100, 100, OptionalLong.empty()), false);
    advance(CatchUpTracker.ISOLATED_AFTER);
    assertEquals(Freshness.BEHIND, updateWithoutLeader(100));
    advance(Duration.ofMillis(1));
    assertEquals(Freshness.CURRENT, updateWithoutLeader(100));
  }

  @Test
  void aNodeWithoutItsLogHasNoTargetIndex() {
    var waiting = log(LogRole.LISTENER, Set.of(), -1, -1, OptionalLong.empty());
    catchUp.onLogOpened(waiting, false);
    assertEquals(Freshness.STARTING, catchUp.update(waiting, false, 40, -1, Result.ALONE));
    advance(CatchUpTracker.ISOLATED_AFTER);
    assertEquals(Freshness.STARTING, catchUp.update(waiting, false, 40, -1, Result.ALONE));
    advance(Duration.ofMillis(1));
    assertEquals(Freshness.BEHIND, catchUp.update(waiting, false, 40, -1, Result.ALONE));
    assertEquals(Freshness.CURRENT, updateWithLeader(120, 120));
  }

  /// The other nodes may need some time to add the node to the replicated log again.
  @Test
  void aRejoinedNodeIsBehindUntilItCatchesUp() {
    var waiting = log(LogRole.NONE, Set.of(), -1, -1, OptionalLong.empty());
    catchUp.onLogOpened(waiting, false);
    advance(CatchUpTracker.ISOLATED_AFTER.plusMillis(1));
    assertEquals(Freshness.BEHIND, catchUp.update(waiting, false, 40, -1, Result.ACTIVE));
    assertEquals(Freshness.BEHIND, catchUp.update(waiting, false, 40, -1, Result.ACTIVE));
    var added = log(LogRole.LISTENER, MEMBERS, -1, -1, OptionalLong.empty());
    assertEquals(Freshness.BEHIND, catchUp.update(added, false, 40, -1, Result.ACTIVE));
    assertEquals(Freshness.BEHIND, updateWithLeader(40, 120));
    assertEquals(Freshness.CURRENT, updateWithLeader(120, 120));
  }

  @Test
  void aTruncatedLogGivesNoTargetIndex() {
    var repaired = new LogHealth.Repaired("its end is missing");
    catchUp.onLogOpened(
        log(LogRole.FOLLOWER, MEMBERS, 100, 100, OptionalLong.of(0), repaired), false);
    assertEquals(Freshness.STARTING, updateWithLeader(100, 120));
    assertEquals(Freshness.CURRENT, updateWithLeader(120, 120));
    catchUp.reset();
    advance(CatchUpTracker.ISOLATED_AFTER.plusMillis(1));
    assertEquals(
        Freshness.BEHIND, updateWithoutLeader(100)); // no peer with newer data is reachable
  }

  @Test
  void aNodeThatLagsForSecondsIsBehindUntilItCatchesUp() {
    catchUp.onLogOpened(log(100, 100, OptionalLong.empty()), false);
    assertEquals(Freshness.CURRENT, updateWithLeader(100, 100));
    for (int edit = 101; edit < 200; edit++) { // The node is always one edit behind.
      advance(Duration.ofSeconds(1));
      assertEquals(Freshness.CURRENT, updateWithLeader(edit, edit + 1));
    }
    advance(CatchUpTracker.LAG_MAX);
    assertEquals(Freshness.CURRENT, updateWithLeader(199, 230));
    advance(CatchUpTracker.LAG_MAX);
    assertEquals(Freshness.BEHIND, updateWithLeader(199, 230));
    assertEquals(Freshness.BEHIND, updateWithLeader(229, 230));
    assertEquals(Freshness.CURRENT, updateWithLeader(230, 230));
  }

  @Test
  void aRebuiltStateIsStaleUntilItIsComplete() {
    catchUp.onLogOpened(log(100, 100, OptionalLong.empty()), false);
    assertEquals(Freshness.CURRENT, updateWithLeader(100, 100));
    assertEquals(Freshness.STARTING, updateWithLeader(3, 100));
    assertEquals(Freshness.STARTING, updateWithLeader(99, 100));
    assertEquals(Freshness.CURRENT, updateWithLeader(100, 100));
    catchUp.reset(); // the state has diverged
    assertEquals(Freshness.STARTING, updateWithLeader(100, 101));
    assertEquals(Freshness.CURRENT, updateWithLeader(101, 101));
  }

  /// A node with a stopped log, for example on a full disk, receives neither heartbeats nor edits.
  @Test
  void aNodeWithAStoppedLogIsBehindWhilePeersAreAlive() {
    var stopped = log(LogRole.NONE, MEMBERS, 100, 100, OptionalLong.empty());
    catchUp.onLogOpened(log(100, 100, OptionalLong.empty()), false);
    assertEquals(Freshness.CURRENT, updateWithLeader(100, 100));
    assertEquals(Freshness.BEHIND, catchUp.update(stopped, true, 100, -1, Result.ACTIVE));
    advance(CatchUpTracker.ISOLATED_AFTER.multipliedBy(2));
    assertEquals(Freshness.BEHIND, catchUp.update(stopped, true, 100, -1, Result.ACTIVE));
    assertEquals(Freshness.BEHIND, updateWithLeader(100, 130));
    assertEquals(Freshness.CURRENT, updateWithLeader(130, 130));
    advance(CatchUpTracker.ISOLATED_AFTER.multipliedBy(2));
    assertEquals(Freshness.CURRENT, catchUp.update(stopped, true, 130, -1, Result.ALONE));
  }

  @Test
  void aNodeStoppedWhileBehindUsesItsLogAfterARestart() {
    catchUp.onLogOpened(log(100, 100, OptionalLong.empty()), true);
    assertEquals(Freshness.CURRENT, updateWithLeader(100, 100));
    var stopped = log(LogRole.NONE, MEMBERS, 100, 100, OptionalLong.empty());
    assertEquals(Freshness.BEHIND, catchUp.update(stopped, true, 100, -1, Result.ACTIVE));
    assertFalse(catchUp.isResyncing());
  }

  /// A node that is resynchronizing has only part of the log and relays all queries, so clients
  /// have seen newer data than its log contains.
  @Test
  void aNodeStoppedDuringResyncRelaysAgainAfterARestart() {
    assertTrue(catchUp.isResyncing(), "the node has no log yet");
    catchUp.onLogOpened(log(100, 40, OptionalLong.empty()), false);
    assertFalse(catchUp.isResyncing(), "the log records the node's previous position");
    assertEquals(Freshness.CURRENT, updateWithLeader(100, 100));
    catchUp.onLogOpened(log(100, 100, OptionalLong.empty()), true);
    catchUp.reset();
    assertTrue(catchUp.isResyncing());
    assertEquals(Freshness.STARTING, updateWithLeader(100, 200));
    assertEquals(Freshness.CURRENT, updateWithLeader(200, 200));
    assertFalse(catchUp.isResyncing());
  }

  @Test
  void aNodeWithoutALeaderIsBehindWhileAPeerIsAhead() {
    var cutOff = log(100, 100, OptionalLong.empty());
    assertEquals(Freshness.CURRENT, updateWithLeader(100, 100));
    assertEquals(
        Freshness.CURRENT,
        catchUp.update(cutOff, true, 100, -1, Result.AHEAD),
        "during an election");
    advance(CatchUpTracker.ISOLATED_AFTER.multipliedBy(2));
    assertEquals(Freshness.CURRENT, catchUp.update(cutOff, true, 100, -1, Result.ACTIVE));
    assertEquals(Freshness.BEHIND, catchUp.update(cutOff, true, 100, -1, Result.AHEAD));
    assertEquals(Freshness.BEHIND, catchUp.update(cutOff, true, 100, -1, Result.AHEAD));
    assertEquals(Freshness.CURRENT, updateWithLeader(101, 101));
  }

  @Test
  void aNodeWithAFullDiskIsCurrentWhileNoPeerCanGetAhead() {
    var full =
        log(LogRole.NONE, MEMBERS, 100, 100, OptionalLong.empty(), new LogHealth.DiskFull(0, 1));
    assertEquals(Freshness.CURRENT, updateWithLeader(100, 100));
    assertEquals(Freshness.BEHIND, catchUp.update(full, false, 100, -1, Result.ACTIVE));
    assertEquals(Freshness.CURRENT, catchUp.update(full, false, 100, -1, Result.HALTED));
    assertEquals(Freshness.BEHIND, catchUp.update(full, false, 100, -1, Result.AHEAD));
  }
}
