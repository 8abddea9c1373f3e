package io.swarmdns.raft.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogMember.Vote;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The tests that every implementation of [ReplicatedLog] must pass.
public abstract class ReplicatedLogContract {
  private static final int LONG_SECONDS = 90;

  private LogCluster cluster;

  /// Returns a new cluster that has no nodes yet.
  protected abstract LogCluster cluster() throws Exception;

  @BeforeEach
  final void make() throws Exception {
    cluster = cluster();
  }

  @AfterEach
  final void close() throws Exception {
    cluster.close();
  }

  @Test
  void aSingleNodeCommits() throws Exception {
    cluster.start(1);
    long first = propose("n0", "one");
    long second = propose("n0", "two");
    assertTrue(second > first);
    assertEquals(List.of("one", "two"), cluster.machine("n0").texts());
    var status = cluster.log("n0").status();
    assertEquals(Optional.of("n0"), status.leader());
    assertTrue(status.committedIndex() >= second);
    assertTrue(status.appliedIndex() >= second);
    assertInstanceOf(LogHealth.Ok.class, status.health());
  }

  @Test
  void aProposalIsAppliedHereWhenItCompletes() throws Exception {
    cluster.start(1);
    for (int i = 0; i < 50; i++) {
      String text = "entry " + i;
      long index = propose("n0", text);
      var last = cluster.machine("n0").entries().getLast();
      assertEquals(new RecordingMachine.Applied(index, text), last);
    }
  }

  @Test
  void entriesOutOfRangeAreRefused() throws Exception {
    cluster.start(1);
    var log = cluster.log("n0");
    assertThrows(IllegalArgumentException.class, () -> log.propose(new byte[0]));
    var large = new byte[log.entryBytesMax() + 1];
    assertThrows(IllegalArgumentException.class, () -> log.propose(large));
  }

  @Test
  void allNodesApplyTheSameEntriesInOrder() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    var futures = new ArrayList<CompletableFuture<Long>>();
    for (int i = 0; i < 200; i++) {
      futures.add(cluster.log(leader).propose(bytes("entry " + i)));
    }
    for (var future : futures) {
      future.get(LONG_SECONDS, TimeUnit.SECONDS);
    }
    awaitSame(ids, 200);
    // The entries of a single caller are applied in the order in which they were proposed.
    for (int i = 0; i < 200; i++) {
      assertEquals("entry " + i, cluster.machine(leader).texts().get(i));
    }
  }

  @Test
  void committedEntriesSurviveARestartOfAllNodes() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    for (int i = 0; i < 20; i++) {
      propose(leader, "entry " + i);
    }
    for (var id : ids) {
      cluster.stop(id);
    }
    for (var id : ids) {
      cluster.restart(id);
    }
    awaitSame(ids, 20);
    propose(leader(ids), "after");
    awaitSame(ids, 21);
  }

  @Test
  void committedEntriesSurviveACrashOfAllNodes() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    for (int i = 0; i < 20; i++) {
      propose(leader, "entry " + i);
    }
    for (var id : ids) {
      cluster.kill(id);
    }
    for (var id : ids) {
      cluster.restart(id);
    }
    awaitSame(ids, 20);
  }

  @Test
  void theClusterContinuesWhenTheLeaderStops() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    propose(leader, "before");
    cluster.kill(leader);
    var rest = without(ids, leader);
    String next = leader(rest);
    assertNotEquals(leader, next);
    propose(next, "between");
    cluster.restart(leader);
    awaitSame(ids, 2);
  }

  @Test
  void entriesInFlightAtALossOfLeadershipAreCommittedOrUnknown() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    var futures = new ArrayList<CompletableFuture<Long>>();
    for (int i = 0; i < 300; i++) {
      futures.add(cluster.log(leader).propose(bytes("entry " + i)));
      if (i == 150) {
        cluster.stop(leader);
      }
    }
    var rest = without(ids, leader);
    propose(leader(rest), "last");
    cluster.restart(leader);
    for (var id : ids) {
      cluster.await(
          id + " has applied the last entry", () -> cluster.machine(id).texts().contains("last"));
    }
    var applied = cluster.machine(rest.getFirst());
    var texts = new HashSet<>(applied.texts());
    assertEquals(texts.size(), applied.size(), "an entry was applied twice");
    for (int i = 0; i < futures.size(); i++) {
      var failure = failureOf(futures.get(i));
      String text = "entry " + i;
      if (failure.isEmpty()) {
        assertTrue(texts.contains(text), text + " was acknowledged but is lost");
      } else if (!(failure.get() instanceof OutcomeUnknownException)) {
        assertFalse(
            texts.contains(text), text + " was rejected but has been applied: " + failure.get());
      }
    }
  }

  @Test
  void aFollowerRefusesAndNamesTheLeader() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    String follower = without(ids, leader).getFirst();
    cluster.await(
        "the follower reports the current leader",
        () -> cluster.log(follower).status().leader().equals(Optional.of(leader)));
    var failure = failureOf(cluster.log(follower).propose(bytes("no")));
    var notLeader = assertInstanceOf(NotLeaderException.class, failure.orElseThrow());
    assertEquals(Optional.of(leader), notLeader.leader());
    var log = cluster.log(follower);
    assertInstanceOf(NotLeaderException.class, failureOf(log.broadcastCommit()).orElseThrow());
    assertInstanceOf(
        NotLeaderException.class, failureOf(log.transferLeadership(follower)).orElseThrow());
    assertInstanceOf(
        NotLeaderException.class,
        failureOf(log.changeMembers(new MemberChange.Remove(leader))).orElseThrow());
  }

  @Test
  void aMinorityCommitsNothing() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    propose(leader, "before");
    var rest = without(ids, leader);
    for (var id : rest) {
      cluster.stop(id);
    }
    var alone = cluster.log(leader).propose(bytes("alone"));
    cluster.await(
        "the leader steps down", () -> cluster.log(leader).status().role() != LogRole.LEADER);
    assertTrue(failureOf(alone).isPresent());
    assertEquals(List.of("before"), cluster.machine(leader).texts());
    for (var id : rest) {
      cluster.restart(id);
    }
    propose(leader(ids), "after");
    for (var id : ids) {
      cluster.await(
          "the last entry is applied", () -> cluster.machine(id).texts().contains("after"));
      assertSame(id, leader);
    }
  }

  @Test
  void timeSinceLeaderContactGrowsUntilALeaderIsElected() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    assertEquals(OptionalLong.of(0), cluster.log(leader).status().leaderContactMillis());
    for (var id : without(ids, leader)) {
      cluster.await(id + " has contact with the leader", () -> leaderContactMillis(id) < 1_500);
      cluster.stop(id);
    }
    cluster.await(
        "the former leader reports no recent leader contact",
        () -> leaderContactMillis(leader) > 1_500);
    var late = without(ids, leader).getFirst();
    cluster.restart(late);
    cluster.await(
        "the former leader has leader contact again", () -> leaderContactMillis(leader) < 1_500);
    cluster.await("the restarted node has leader contact", () -> leaderContactMillis(late) < 1_500);
  }

  @Test
  void aListenerTracksTheTimeSinceLeaderContact() throws Exception {
    var ids = cluster.start(1);
    var listener = cluster.join("late");
    cluster
        .log("n0")
        .changeMembers(new MemberChange.Add(listener))
        .get(LONG_SECONDS, TimeUnit.SECONDS);
    cluster.await(
        "the non-voting member has contact with the leader",
        () -> leaderContactMillis("late") < 1_500);
    cluster.stop(ids.getFirst());
    cluster.await(
        "the non-voting member has lost contact with the leader",
        () -> leaderContactMillis("late") > 3_000);
  }

  private long leaderContactMillis(String id) {
    return cluster.log(id).status().leaderContactMillis().orElse(Long.MAX_VALUE);
  }

  @Test
  void aLeaderMadeWitnessTransfersLeadershipForGood() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    cluster
        .log(leader)
        .changeMembers(new MemberChange.SetVote(leader, Vote.WITNESS))
        .get(LONG_SECONDS, TimeUnit.SECONDS);
    cluster.await("another node is the leader", () -> !leader(ids).equals(leader));
    String next = leader(ids);
    cluster.kill(next);
    String last = without(without(ids, leader), next).getFirst();
    cluster.await(
        "the remaining voter is the leader",
        () -> cluster.log(last).status().role() == LogRole.LEADER);
    cluster.restart(next);
    cluster
        .log(last)
        .changeMembers(new MemberChange.SetVote(leader, Vote.VOTER))
        .get(LONG_SECONDS, TimeUnit.SECONDS);
    cluster.log(last).transferLeadership(leader).get(LONG_SECONDS, TimeUnit.SECONDS);
    cluster.await("the former witness is the leader again", () -> leader(ids).equals(leader));
  }

  @Test
  void leadershipIsTransferred() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    propose(leader, "before");
    String next = without(ids, leader).getFirst();
    cluster.log(leader).transferLeadership(next).get(LONG_SECONDS, TimeUnit.SECONDS);
    cluster.await("leadership has been transferred", () -> leader(ids).equals(next));
    propose(next, "after");
    awaitSame(ids, 2);
  }

  @Test
  void leadershipIsReportedAfterEarlierEntriesAreApplied() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    String next = without(ids, leader).getFirst();
    var appliedAtGain = new CopyOnWriteArrayList<Integer>();
    var lost = new CopyOnWriteArrayList<Long>();
    var gained = new CopyOnWriteArrayList<Long>();
    cluster
        .log(next)
        .subscribe(
            new LogListener() {
              @Override
              public void leadershipGained(long term) {
                gained.add(term);
                appliedAtGain.add(cluster.machine(next).size());
              }
            });
    cluster
        .log(leader)
        .subscribe(
            new LogListener() {
              @Override
              public void leadershipGained(long term) {
                gained.add(term);
              }

              @Override
              public void leadershipLost(long term) {
                lost.add(term);
              }
            });
    cluster.await(
        "a new subscriber on the leader is notified of the leadership", () -> gained.size() == 1);
    for (int i = 0; i < 100; i++) {
      propose(leader, "entry " + i);
    }
    cluster.log(leader).transferLeadership(next).get(LONG_SECONDS, TimeUnit.SECONDS);
    cluster.await("the subscribers are notified", () -> gained.size() == 2 && lost.size() == 1);
    assertEquals(gained.getFirst(), lost.getFirst());
    assertTrue(gained.getLast() > lost.getFirst());
    assertEquals(List.of(100), appliedAtGain);
  }

  @Test
  void followersLearnOfABroadcastCommit() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    long index = propose(leader, "entry");
    cluster.log(leader).broadcastCommit().get(LONG_SECONDS, TimeUnit.SECONDS);
    for (var id : ids) {
      cluster.await(
          "every node has the commit index",
          () -> cluster.log(id).status().committedIndex() >= index);
    }
    awaitSame(ids, 1);
  }

  @Test
  void aCommitBroadcastCanBeRepeatedFromItsCallback() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    var log = cluster.log(leader);
    var spread = List.of(broadcastRepeatedly(log, 200), broadcastRepeatedly(log, 200));
    for (int i = 0; i < 100; i++) {
      propose(leader, "entry " + i);
    }
    cluster.await(
        "all commit broadcasts have completed",
        () -> spread.stream().allMatch(CompletableFuture::isDone));
  }

  private static CompletableFuture<Void> broadcastRepeatedly(ReplicatedLog log, int times) {
    return times == 0
        ? CompletableFuture.completedFuture(null)
        : log.broadcastCommit().thenCompose(_ -> broadcastRepeatedly(log, times - 1));
  }

  @Test
  void aNewMemberReceivesEarlierEntries() throws Exception {
    var ids = new ArrayList<>(cluster.start(1));
    for (int i = 0; i < 50; i++) {
      propose("n0", "entry " + i);
    }
    var listener = cluster.join("late");
    assertEquals(Set.of(), cluster.log("late").status().members());
    change("n0", new MemberChange.Add(listener));
    ids.add("late");
    awaitSame(ids, 50);
    cluster.await(
        "the new node is a non-voting member",
        () -> cluster.log("late").status().role() == LogRole.LISTENER);
    propose("n0", "more");
    awaitSame(ids, 51);
  }

  @Test
  void aNewMemberReceivesASnapshotIfTheLogIsPurged() throws Exception {
    var ids = new ArrayList<>(cluster.start(1));
    // Take two snapshots, because the log is purged only up to the older snapshot.
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 100; i++) {
        propose("n0", "entry " + round + "/" + i);
      }
      snapshot("n0");
    }
    for (int i = 0; i < 100; i++) {
      propose("n0", "tail " + i);
    }
    change("n0", new MemberChange.Add(cluster.join("late")));
    ids.add("late");
    awaitSame(ids, 300);
    assertEquals(1, cluster.machine("late").restores());
    cluster.stop("late");
    cluster.restart("late");
    awaitSame(ids, 300);
  }

  @Test
  void aReturningMemberCatchesUp() throws Exception {
    var ids = cluster.start(3);
    String away = without(ids, leader(ids)).getFirst();
    propose(leader(ids), "first");
    awaitSame(ids, 1);
    cluster.stop(away);
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 100; i++) {
        propose(leader(ids), "entry " + round + "/" + i);
      }
      for (var id : without(ids, away)) {
        cluster.await(
            "the entries are applied", () -> cluster.machine(id).size() == leaderSize(ids, away));
        snapshot(id);
      }
    }
    cluster.restart(away);
    awaitSame(ids, 201);
  }

  @Test
  void aRestartBeginsWithTheSnapshot() throws Exception {
    cluster.start(1);
    for (int i = 0; i < 20; i++) {
      propose("n0", "entry " + i);
    }
    snapshot("n0");
    propose("n0", "after");
    cluster.stop("n0");
    cluster.restart("n0");
    cluster.await("all entries are applied", () -> cluster.machine("n0").size() == 21);
    assertEquals(1, cluster.machine("n0").restores());
    assertEquals("after", cluster.machine("n0").texts().getLast());
    assertEquals(List.of(), cluster.machine("n0").violations());
  }

  @Test
  void committedEntriesAreReadableOnEveryNode() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    for (int i = 0; i < 20; i++) {
      propose(leader, "entry " + i);
    }
    awaitSame(ids, 20);
    for (var id : ids) {
      var applied = cluster.machine(id).entries();
      assertEquals(applied, readAfter(id, -1, Integer.MAX_VALUE));
      assertEquals(applied, readAfter(id, -1, 20)); // two or three entries per read
      assertEquals(applied, readAfter(id, -1, 1));
      long middle = applied.get(9).index();
      assertEquals(applied.subList(10, 20), readAfter(id, middle, 100));
      long end = applied.getLast().index();
      assertEquals(List.of(), readAfter(id, end, 100));
    }
  }

  /// Reads all committed entries after an index, in batches of about `bytesMax` bytes.
  private List<RecordingMachine.Applied> readAfter(String id, long index, int bytesMax)
      throws Exception {
    var read = new ArrayList<RecordingMachine.Applied>();
    long at = index;
    while (true) {
      var piece = cluster.log(id).committedAfter(at, bytesMax).orElseThrow();
      assertEquals(at, piece.after());
      for (var entry : piece.entries()) {
        assertTrue(entry.index() > at && entry.index() <= piece.last());
        String text = new String(entry.bytes(), StandardCharsets.UTF_8);
        read.add(new RecordingMachine.Applied(entry.index(), text));
      }
      if (piece.last() == at) {
        return read;
      }
      at = piece.last();
    }
  }

  @Test
  void purgedEntriesAreReportedAsUnavailable() throws Exception {
    cluster.start(1);
    propose("n0", "first");
    cluster.stop("n0");
    cluster.restart("n0"); // the new term starts a new segment file
    leader(List.of("n0"));
    // Take two snapshots, because the log is purged only up to the older snapshot.
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 20; i++) {
        propose("n0", "entry " + round + "/" + i);
      }
      snapshot("n0");
    }
    long last = propose("n0", "last");
    cluster.await(
        "the first entries are purged", () -> cluster.log("n0").committedAfter(-1, 100).isEmpty());
    assertEquals(
        List.of(new RecordingMachine.Applied(last, "last")), readAfter("n0", last - 1, 100));
  }

  @Test
  void membersAreAddedPromotedDemotedReplacedAndRemoved() throws Exception {
    var ids = new ArrayList<>(cluster.start(3));
    String leader = leader(ids);
    var others = without(ids, leader);
    var spare = cluster.join("spare");
    var second = cluster.join("second");
    change(leader, new MemberChange.Add(spare));
    change(leader, new MemberChange.Add(second));
    assertEquals(Vote.LISTENER, voteOf(leader, "spare"));
    change(leader, new MemberChange.Promote("spare", Vote.VOTER));
    assertEquals(Vote.VOTER, voteOf(leader, "spare"));
    change(leader, new MemberChange.Demote("spare"));
    assertEquals(Vote.LISTENER, voteOf(leader, "spare"));
    change(leader, new MemberChange.Replace(others.getFirst(), "spare", LogMember.Vote.VOTER));
    assertEquals(Vote.VOTER, voteOf(leader, "spare"));
    assertFalse(memberIds(leader).contains(others.getFirst()));
    cluster.await(
        "the replaced node reports its removal",
        () -> cluster.log(others.getFirst()).status().health() instanceof LogHealth.Removed);
    change(leader, new MemberChange.Remove("second"));
    assertEquals(Set.of(leader, others.get(1), "spare"), memberIds(leader));
    propose(leader, "after all");
    awaitSame(List.of(leader, others.get(1), "spare"), 1);
    assertEquals(cluster.log(leader).members(), cluster.machine(leader).members());
  }

  @Test
  void invalidMemberChangesAreRefused() throws Exception {
    var ids = cluster.start(3);
    String leader = leader(ids);
    String other = without(ids, leader).getFirst();
    var refused =
        List.of(
            new MemberChange.Promote(other, Vote.VOTER),
            new MemberChange.Demote("nobody"),
            new MemberChange.Demote(leader),
            new MemberChange.Remove(leader),
            new MemberChange.Remove("nobody"),
            new MemberChange.Replace(other, "nobody", LogMember.Vote.VOTER),
            new MemberChange.Add(new LogMember(other, "127.0.0.1", 1, Vote.LISTENER)));
    for (var change : refused) {
      assertInstanceOf(
          MemberChangeRefusedException.class,
          failureOf(cluster.log(leader).changeMembers(change)).orElseThrow(),
          change.toString());
    }
    assertInstanceOf(
        MemberChangeRefusedException.class,
        failureOf(cluster.log(leader).transferLeadership("nobody")).orElseThrow());
  }

  @Test
  void aListenerNeitherLeadsNorVotes() throws Exception {
    var ids = cluster.start(2);
    String leader = leader(ids);
    change(leader, new MemberChange.Add(cluster.join("listener")));
    propose(leader, "before");
    awaitSame(List.of("n0", "n1", "listener"), 1);
    String other = without(ids, leader).getFirst();
    cluster.stop(other);
    var alone = cluster.log(leader).propose(bytes("no majority"));
    cluster.await(
        "the leader steps down, because a non-voting member does not count for the majority",
        () -> cluster.log(leader).status().role() != LogRole.LEADER);
    assertTrue(failureOf(alone).isPresent());
    assertEquals(LogRole.LISTENER, cluster.log("listener").status().role());
    assertEquals(1, cluster.machine("listener").size());
    cluster.restart(other);
    assertNotEquals("listener", leader(ids));
  }

  @Test
  void aClosedLogRejectsRequests() throws Exception {
    cluster.start(1);
    var log = cluster.log("n0");
    cluster.stop("n0");
    var failure = failureOf(log.propose(bytes("late"))).orElseThrow();
    assertEquals(
        LogUnavailableException.Reason.STOPPED,
        assertInstanceOf(LogUnavailableException.class, failure).reason());
    assertEquals(LogRole.NONE, log.status().role());
    log.requestSnapshot();
    log.close();
  }

  private void assertSame(String id, String other) throws Exception {
    cluster.await(
        id + " has the same entries as " + other,
        () -> cluster.machine(id).entries().equals(cluster.machine(other).entries()));
  }

  private int leaderSize(List<String> ids, String away) throws Exception {
    return cluster.machine(leader(without(ids, away))).size();
  }

  /// Waits until every node has applied `count` entries, and asserts that all nodes applied the
  /// same entries.
  private void awaitSame(List<String> ids, int count) throws Exception {
    for (var id : ids) {
      cluster.await(
          id + " has applied " + count + " entries (initially " + cluster.machine(id).size() + ")",
          () -> cluster.machine(id).size() >= count);
    }
    var expected = cluster.machine(ids.getFirst()).entries();
    assertEquals(count, expected.size());
    for (var id : ids) {
      assertEquals(expected, cluster.machine(id).entries(), id);
      assertEquals(List.of(), cluster.machine(id).violations(), id);
    }
  }

  private void snapshot(String id) throws Exception {
    long applied = cluster.log(id).status().appliedIndex();
    cluster.log(id).requestSnapshot();
    cluster.await(
        id + " has taken a snapshot", () -> cluster.log(id).status().snapshotIndex() >= applied);
  }

  private String leader(List<String> ids) throws Exception {
    var found = new ArrayList<String>();
    cluster.await(
        "exactly one of " + ids + " is the leader",
        () -> {
          found.clear();
          for (var id : ids) {
            if (cluster.log(id).status().role() == LogRole.LEADER) {
              found.add(id);
            }
          }
          return found.size() == 1;
        });
    return found.getFirst();
  }

  private long propose(String id, String text) throws Exception {
    return cluster.log(id).propose(bytes(text)).get(LONG_SECONDS, TimeUnit.SECONDS);
  }

  private void change(String leader, MemberChange change) throws Exception {
    cluster.log(leader).changeMembers(change).get(LONG_SECONDS, TimeUnit.SECONDS);
  }

  private Vote voteOf(String at, String id) {
    return cluster.log(at).members().stream()
        .filter(member -> member.peerId().equals(id))
        .findFirst()
        .orElseThrow()
        .vote();
  }

  private Set<String> memberIds(String at) {
    var ids = new HashSet<String>();
    cluster.log(at).members().forEach(member -> ids.add(member.peerId()));
    return ids;
  }

  private static List<String> without(List<String> ids, String id) {
    return ids.stream().filter(other -> !other.equals(id)).toList();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static Optional<Throwable> failureOf(CompletableFuture<?> future) throws Exception {
    try {
      future.get(LONG_SECONDS, TimeUnit.SECONDS);
      return Optional.empty();
    } catch (ExecutionException e) {
      return Optional.of(Objects.requireNonNull(e.getCause()));
    }
  }
}
