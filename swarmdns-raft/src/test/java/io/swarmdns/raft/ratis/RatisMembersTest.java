package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.MemberChange;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/// Tests membership changes during which a node stops or becomes unreachable.
@Tag("slow")
final class RatisMembersTest {
  /// The Ratis code injection point that runs when a node receives an AppendEntries request.
  private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";

  @TempDir Path directory;
  private RatisCluster cluster;

  /// The number of configuration entries that each node still accepts before it rejects all
  /// AppendEntries requests, by peer ID.
  private final Map<String, AtomicInteger> configurationsLeft = new ConcurrentHashMap<>();

  @BeforeEach
  void make() throws Exception {
    cluster = new RatisCluster(directory, options -> options);
  }

  @AfterEach
  void close() {
    CodeInjectionForTesting.remove(APPEND_ENTRIES);
    cluster.close();
  }

  /// Starts a membership change on the leader `n0`, and cuts off the other nodes so that `n0` steps
  /// down.
  ///
  /// @param heard the number of configuration entries that the other nodes receive before being cut
  ///   off. The first entry has both the old and the new members, and the second entry has only the
  ///   new members
  private void loseLeader(MemberChange change, int heard, String... others) throws Exception {
    for (String other : others) {
      configurationsLeft.put(other, new AtomicInteger(heard));
    }
    cutOff();
    var _ = cluster.log("n0").changeMembers(change);
    cluster.await(
        "n0 steps down",
        () -> isCutOff(others[0]) && cluster.log("n0").status().role() != LogRole.LEADER);
  }

  private void losePromotion(int heard) throws Exception {
    cluster.start(1);
    follow("n1");
    loseLeader(new MemberChange.Promote("n1", Vote.VOTER), heard, "n1");
    assertEquals(LogRole.LISTENER, cluster.log("n1").status().role());
  }

  /// Adds a non-voting member and waits until it has caught up.
  private void follow(String id) throws Exception {
    cluster.change(new MemberChange.Add(cluster.join(id)));
    propose("n0", "one");
    cluster.await(
        "the new member has applied the entry", () -> cluster.machine(id).texts().contains("one"));
  }

  @Test
  void aMemberKeepsItsLogAndItsVoteAtAnotherAddress() throws Exception {
    cluster.start(2);
    cluster.propose("before");
    cluster.stop("n1");
    int port = cluster.restartOnNewPort("n1");
    cluster.log("n0").updateAddress("n1", "127.0.0.1", port);
    cluster.propose("after");
    cluster.await(
        "n1 has applied both entries",
        () -> cluster.machine("n1").texts().containsAll(List.of("before", "after")));
  }

  private void cutOff() {
    CodeInjectionForTesting.put(
        APPEND_ENTRIES,
        (local, _, arguments) -> {
          var left = configurationsLeft.get(local.toString());
          if (left != null
              && (left.get() < 0 || left.addAndGet(-configurationCount(arguments)) < 0)) {
            throw new IllegalStateException(local + " is cut off");
          }
          return true;
        });
  }

  private boolean isCutOff(String id) {
    var left = configurationsLeft.get(id);
    return left != null && left.get() < 0;
  }

  /// Counts the configuration entries in a request. On a busy machine, one request can contain
  /// several.
  private static int configurationCount(Object... arguments) {
    return (int)
        Stream.of(arguments)
            .filter(AppendEntriesRequestProto.class::isInstance)
            .map(AppendEntriesRequestProto.class::cast)
            .flatMap(append -> append.getEntriesList().stream())
            .filter(LogEntryProto::hasConfigurationEntry)
            .count();
  }

  private void propose(String id, String text) throws Exception {
    cluster.log(id).propose(text.getBytes(StandardCharsets.UTF_8)).get(90, TimeUnit.SECONDS);
  }

  private void assertBothVote() throws Exception {
    cluster.await(
        "n0 and n1 are voters", () -> voters(cluster.leader()).equals(Set.of("n0", "n1")));
    cluster.propose("two");
    for (String id : List.of("n0", "n1")) {
      cluster.await(
          id + " has applied the entry", () -> cluster.machine(id).texts().contains("two"));
    }
  }

  private Set<String> voters(String id) {
    return cluster.log(id).members().stream()
        .filter(member -> member.vote().isVoting())
        .map(LogMember::peerId)
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aListenerUnawareOfItsPromotionVotes(int heard) throws Exception {
    losePromotion(heard);
    CodeInjectionForTesting.remove(APPEND_ENTRIES);
    assertBothVote();
  }

  @Test
  void aListenerUnawareOfItsPromotionVotesAfterARestart() throws Exception {
    losePromotion(1);
    cluster.kill("n0");
    cluster.kill("n1");
    CodeInjectionForTesting.remove(APPEND_ENTRIES);
    cluster.restart("n1");
    cluster.restart("n0");
    assertBothVote();
  }

  @Test
  void aNewMemberKnowsItsGroupAsSoonAsItHasBeenAdded() throws Exception {
    cluster.start(1);
    for (var id : List.of("n1", "n2", "n3")) {
      cluster.change(new MemberChange.Add(cluster.join(id)));
      assertFalse(cluster.log(id).members().isEmpty());
    }
  }

  @Test
  void anElectionTimeoutDuringPromotionDoesNotDeadlock() throws Exception {
    cluster.start(3);
    follow("n3");
    var slow = new SlowPromotion("n3");
    var logs = (LoggerContext) LoggerFactory.getILoggerFactory();
    logs.addTurboFilter(slow);
    try {
      cluster.change(new MemberChange.Promote("n3", Vote.VOTER));
      cluster.propose("two");
      cluster.await(
          "n3 has applied the entry", () -> cluster.machine("n3").texts().contains("two"));
    } finally {
      logs.getTurboFilterList().remove(slow);
    }
    assertTrue(slow.happened);
  }

  /// Delays a node for longer than the election timeout when the node processes its promotion to
  /// voter. The delay is a logging filter, because Ratis logs at that point while holding the
  /// server's lock.
  private static final class SlowPromotion extends TurboFilter {
    private final RaftPeerId node;
    private volatile boolean happened;

    SlowPromotion(String node) {
      this.node = RaftPeerId.valueOf(node);
    }

    @Override
    public FilterReply decide(
        Marker marker, Logger log, Level level, String text, Object[] parts, Throwable cause) {
      if ("{}: set configuration {}".equals(text)
          && parts[0] instanceof RaftGroupMemberId member
          && member.getPeerId().equals(node)
          && parts[1] instanceof RaftConfiguration members
          && members.getPreviousPeers().isEmpty()
          && members.getPeer(node) != null) {
        happened = true;
        LockSupport.parkNanos(RatisCluster.TIMING.electionMax().multipliedBy(2).toNanos());
      }
      return FilterReply.NEUTRAL;
    }
  }

  static Stream<MemberChange> changes() {
    return Stream.of(
        new MemberChange.Demote("n2"),
        new MemberChange.Replace("n2", "n3", LogMember.Vote.VOTER),
        new MemberChange.Swap("n2", "n3", LogMember.Vote.VOTER));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void theLeaderCanChangeDuringAMemberChange(MemberChange change) throws Exception {
    cluster.start(3);
    follow("n3");
    loseLeader(change, 1, "n1", "n2", "n3");
    CodeInjectionForTesting.remove(APPEND_ENTRIES);
    cluster.await(
        "a leader accepts entries",
        () -> {
          cluster.propose("two");
          return true;
        });
    cluster.await("n1 has applied the entry", () -> cluster.machine("n1").texts().contains("two"));
  }

  @Test
  void anAdditionThatFailsLeavesTheOtherListenersAlone() throws Exception {
    cluster.start(1);
    follow("n1");
    follow("n2");
    configurationsLeft.put("n3", new AtomicInteger(-1));
    cutOff();
    var adding = cluster.log("n0").changeMembers(new MemberChange.Add(cluster.join("n3")));
    assertThrows(ExecutionException.class, () -> adding.get(90, TimeUnit.SECONDS));
    propose("n0", "two");
    for (String id : List.of("n1", "n2")) {
      cluster.await(
          id + " has applied the entry", () -> cluster.machine(id).texts().contains("two"));
    }
  }

  @Test
  void aDownListenerDoesNotBlockAddingAnother() throws Exception {
    cluster.start(1);
    follow("n1");
    cluster.kill("n1");
    follow("n2");
  }
}
