package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.raft.log.LogMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the cluster status, including its warnings and their advice.
class StatusTest {
  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private SwarmStatus status() {
    return node.admin().getStatus(StatusRequest.getDefaultInstance());
  }

  private void assertWarning(String part) {
    var warnings = status().getWarningsList();
    assertTrue(warnings.stream().anyMatch(text -> text.contains(part)), warnings.toString());
  }

  private void assertNoWarning(String part) {
    var warnings = status().getWarningsList();
    assertTrue(warnings.stream().noneMatch(text -> text.contains(part)), warnings.toString());
  }

  @Test
  void theStatusListsNodesWithRolesAndVotes() throws Exception {
    node.enrol("n2", Role.BACKUP, false);
    var status = status();
    assertEquals(node.authority.cluster(), status.getSwarm());
    assertEquals("n1", status.getAskedNode());
    assertEquals("n1", status.getLeader());
    assertEquals(3, status.getWantedVoters());
    assertEquals(2, status.getNodesCount());
    assertEquals(NodeStatus.Vote.LEADER, status.getNodes(0).getVote());
    assertEquals(NodeStatus.Liveness.ALIVE_NODE, status.getNodes(0).getLiveness());
    assertEquals("eu", status.getNodes(0).getMetadata().getRegion());
    assertEquals(NodeStatus.Vote.NOT_IN_LOG, status.getNodes(1).getVote());
    assertEquals(NodeStatus.Liveness.SILENT, status.getNodes(1).getLiveness());
    assertEquals(Role.BACKUP, status.getNodes(1).getRole());
    assertWarning("n2 is unreachable");
    assertWarning("only 1 of the desired 3 voters");
    assertNoWarning("knows of no leader");
    assertNoWarning("certificate");
  }

  private static LogMember voter(String name) {
    return new LogMember(name + ".1", "127.0.0.1", 3, LogMember.Vote.VOTER);
  }

  @Test
  void aNodeThatLostItsLogHasNoVoteUntilItIsGivenOne() throws Exception {
    node.enrol("n2", Role.PRIMARY, true);
    node.log.members(voter("n1"), voter("n2"));
    assertEquals(NodeStatus.Vote.VOTER, status().getNodes(1).getVote());
    node.setLogPeerId("n2", "n2.2");
    assertEquals(NodeStatus.Vote.NOT_IN_LOG, status().getNodes(1).getVote());
    assertWarning("only 1 of the desired 3 voters");
  }

  @Test
  void everyWarningSaysWhatToDo() throws Exception {
    node.enrol("n2", Role.PRIMARY, true);
    node.log.members(voter("n1"), voter("n2"));
    assertWarning("2 voters, and an even number tolerates no more failures than 1");
    assertWarning("in one region (eu)");

    node.board.recordLocal(
        AppliedReport.newBuilder()
            .setNode("n1")
            .setIndex(1_000)
            .setDigest(ByteString.copyFromUtf8("a"))
            .build());
    node.board.recordPeer(
        AppliedReport.newBuilder()
            .setNode("n2")
            .setIndex(1_000)
            .setDigest(ByteString.copyFromUtf8("b"))
            .build());
    assertWarning("the zone data on n2 differs from that on n1");
    assertTrue(status().getNodes(1).getDigestDiffers());
    assertEquals(1_000, status().getNodes(1).getAppliedIndex());

    assertWarning("backups are not set up");
    node.log.leader(false);
    assertWarning("knows of no leader");
    assertWarning("run swarmctl status on the other nodes. Only if none has a leader");
    assertEquals("", status().getLeader());
  }

  /// A node with a wrong clock sees all other nodes as unreachable, which is no reason to remove
  /// them.
  @Test
  void clockSkewIsReportedWithoutAdvisingRemoval() throws Exception {
    node.enrol("n2", Role.PRIMARY, false);
    node.enrol("n3", Role.PRIMARY, false);
    assertWarning("swarmctl node remove n2");
    var days = Duration.ofDays(27);
    node.clocks =
        new ClockSkew(
            Map.of("n1", Duration.ZERO, "n2", days.negated(), "n3", days.negated().plusMillis(9)));

    node.log.leader(false);
    assertTrue(
        status().getWarnings(0).startsWith("the clock of n1 is 27 days ahead"),
        status().toString());
    assertNoWarning("swarmctl node remove");

    node.clocks = new ClockSkew(Map.of("n1", Duration.ZERO, "n2", days, "n3", Duration.ZERO));
    assertWarning("n2 is unreachable. Correct that node's clock");
  }

  @Test
  void aWatcherGetsTheStatusImmediatelyAndOnChange() throws Exception {
    var watched = node.admin().watchStatus(StatusRequest.getDefaultInstance());
    assertEquals(1, watched.next().getNodesCount());
    node.enrol("n2", Role.BACKUP, true);
    int nodes = 1;
    for (int i = 0; i < 10 && nodes == 1; i++) {
      nodes = watched.next().getNodesCount();
    }
    assertEquals(2, nodes);
    // The status is also sent periodically when nothing changes.
    watched.next();
  }

  @Test
  void aSilentLeaderIsNoLeader() {
    node.log.loseContact();
    assertEquals("", status().getLeader());
    assertWarning("swarmdnsd recover");
  }
}
