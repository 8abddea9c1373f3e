package io.swarmdns.gossip.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.Phase;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests SWIM membership with real sockets, TLS and clocks.
@Tag("slow")
class SwimMembershipTest {
  /// Longer than SWIM takes to declare a member dead. `scripts/bench detect` measures that time.
  private static final Duration DETECTION_PERIOD = Duration.ofSeconds(6);

  private final TestCluster cluster = new TestCluster();
  private final List<TestNode> nodes = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void close() {
    nodes.forEach(TestNode::close);
  }

  private TestNode start(Identity identity, int port, TestNode... seeds) throws IOException {
    TestNode node =
        TestNode.start(
            cluster,
            identity,
            directory,
            port,
            List.of(seeds).stream().map(TestNode::at).toArray(HostPort[]::new));
    nodes.add(node);
    return node;
  }

  private List<TestNode> three() throws IOException {
    TestNode a = start(cluster.node("a"), 0);
    TestNode b = start(cluster.node("b"), 0, a);
    TestNode c = start(cluster.node("c"), 0, a);
    Poll.until("a sees b and c", () -> a.sees("b", "c"));
    Poll.until("b sees a and c", () -> b.sees("a", "c"));
    Poll.until("c sees a and b", () -> c.sees("a", "b"));
    return List.of(a, b, c);
  }

  private static Member member(TestNode at, String name) {
    return at.membership.members().stream()
        .filter(member -> member.name().equals(name))
        .findAny()
        .orElseThrow(() -> new AssertionError(name + " is not a member"));
  }

  @Test
  void membersFindEachOtherThroughOneAndSeeMetadata() throws IOException {
    List<TestNode> three = three();
    TestNode b = three.get(1);
    TestNode c = three.get(2);
    Member seen = member(c, "b");
    assertEquals("r-b", seen.metadata().getRegion());
    assertEquals(b.at(), seen.address());
    assertEquals(b.identity.subject().enrolment(), seen.enrolment());
    Poll.until(
        "c is notified that a and b have joined",
        () -> c.events.containsAll(List.of("joined a", "joined b")));
  }

  @Test
  void aSilentSeedDoesNotBlockTheStart() throws IOException {
    TestNode a = start(cluster.node("a"), 0);
    int endlessSync = Integer.MAX_VALUE;
    var profile = new DetectionProfile(500, 250, 3, 3, 250, 8, 3, 5_000, endlessSync, 2_000);
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var b =
            TestNode.start(
                cluster,
                cluster.node("b"),
                directory,
                0,
                profile,
                new HostPort("127.0.0.1", silent.getLocalPort()),
                a.at())) {
      Poll.until("b sees a", () -> b.sees("a"));
    }
  }

  @Test
  void aRestartedMemberDoesNotWaitForTheSyncTimeout() throws IOException {
    TestNode a = start(cluster.node("a"), 0);
    TestNode b = start(cluster.node("b"), 0, a);
    Poll.until("a sees b", () -> a.sees("b"));
    int port = b.at().port();
    long unsent = a.membership.counters().unsent().sum();
    b.kill();
    Poll.until("a has failed to reconnect", () -> a.membership.counters().unsent().sum() > unsent);
    int endlessSync = Integer.MAX_VALUE;
    var profile = new DetectionProfile(500, 250, 3, 3, 250, 8, 3, 5_000, endlessSync, 2_000);
    try (var again = TestNode.start(cluster, b.identity, directory, port, profile, a.at())) {
      Poll.until("b sees a", () -> again.sees("a"));
    }
  }

  @Test
  void aChangeOfMetadataReachesAll() throws IOException {
    List<TestNode> three = three();
    TestNode a = three.get(0);
    for (Phase phase : List.of(Phase.INITIALIZE, Phase.READY)) {
      a.membership.update(metadata -> metadata.toBuilder().setPhase(phase).build());
      for (TestNode other : three.subList(1, 3)) {
        Poll.until(
            other.name() + " sees " + phase,
            () -> member(other, "a").metadata().getPhase() == phase);
        Poll.until("the subscribers are notified", () -> other.events.contains("updated a"));
      }
    }
  }

  @Test
  void aMemberThatClosesHasLeft() throws IOException {
    List<TestNode> three = three();
    TestNode b = three.get(1);
    nodes.remove(b);
    b.close();
    for (TestNode other : List.of(three.get(0), three.get(2))) {
      Poll.until("the subscribers are notified", () -> other.events.contains("left b LEAVING"));
      assertTrue(other.membership.members().stream().noneMatch(m -> m.name().equals("b")));
    }
  }

  @Test
  void aKilledMemberIsDeclaredDeadAndRejoins() throws IOException {
    List<TestNode> three = three();
    TestNode b = three.get(1);
    int port = b.server.port();

    b.kill();
    for (TestNode other : List.of(three.get(0), three.get(2))) {
      Poll.until("b is declared dead", () -> other.events.contains("left b DEAD"));
    }
    TestNode again = start(b.identity, port);
    // The restarted node has no seeds, so it finds the other nodes through its member file.
    for (TestNode other : List.of(three.get(0), three.get(2))) {
      String third = other.name().equals("a") ? "c" : "a";
      Poll.until("b has rejoined", () -> other.sees("b", third) || other.sees(third, "b"));
    }
    Poll.until("b sees a and c", () -> again.sees("a", "c"));
  }

  @Test
  void aDeadMemberThatKnowsNobodyIsFoundAgain() throws IOException {
    List<TestNode> three = three();
    TestNode b = three.get(1);
    int port = b.server.port();
    b.kill();
    for (TestNode other : List.of(three.get(0), three.get(2))) {
      Poll.until("b is declared dead", () -> other.events.contains("left b DEAD"));
    }

    TestNode again =
        TestNode.start(
            cluster, b.identity, Files.createDirectory(directory.resolve("empty")), port);
    nodes.add(again);

    Poll.until("b sees a and c", () -> again.sees("a", "c"));
  }

  @Test
  void aQuickRestartIsSeenAsANewProcess() throws IOException {
    List<TestNode> three = three();
    TestNode b = three.get(1);
    long before = member(three.get(0), "b").boot();
    b.kill();
    TestNode again = start(b.identity, 0);
    again.membership.update(metadata -> metadata.toBuilder().setRegion("moved").build());
    for (TestNode other : List.of(three.get(0), three.get(2))) {
      Poll.until(
          "the new process is a member at its new address",
          () ->
              other.membership.members().stream()
                  .anyMatch(m ->
                      m.name().equals("b")
                          && m.boot() > before
                          && m.address().equals(again.at())
                          && m.metadata().getRegion().equals("moved")));
    }
    // Declaring the old process dead must not remove the new process.
    Poll.throughout(
        DETECTION_PERIOD,
        "b keeps its new address",
        () ->
            Stream.of(three.get(0), three.get(2))
                .allMatch(other -> member(other, "b").address().equals(again.at())));
  }

  @Test
  void aSecondProcessDoesNotReplaceARunningMember() throws IOException {
    List<TestNode> three = three();
    TestNode a = three.get(0);
    TestNode b = three.get(1);
    start(b.identity, 0);
    Poll.until(
        "the second process's frames are dropped",
        () -> a.membership.counters().dropped(DropReason.DUPLICATE) > 0);
    assertEquals(b.at(), member(a, "b").address());
  }

  @Test
  void aRevokedMemberIsGoneAtOnceAndStaysAway() throws IOException {
    List<TestNode> three = three();
    TestNode b = three.get(1);
    cluster.revoke(b.identity);
    for (TestNode other : List.of(three.get(0), three.get(2))) {
      other.server.closeRevokedCalls();
      other.membership.removeRevoked();
      assertTrue(other.membership.members().stream().noneMatch(m -> m.name().equals("b")));
    }
    var others = List.of(three.get(0), three.get(2));
    Poll.throughout(
        DETECTION_PERIOD,
        "b is not a member",
        () ->
            others.stream()
                .flatMap(other -> other.membership.members().stream())
                .noneMatch(m -> m.name().equals("b")));
    for (TestNode other : others) {
      Poll.until("a connection attempt by b is rejected", () -> other.trust.refused() > 0);
    }
  }
}
