package io.swarmdns.admin.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.proto.ClusterVerdict;
import io.swarmdns.proto.FailureTolerance.Verdict;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.NodeStatus.Liveness;
import io.swarmdns.proto.NodeStatus.Vote;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StatusVerdictTest {
  private static final String STILL = "All 4 zones are still answered. ";

  private final SwarmStatus.Builder status =
      SwarmStatus.newBuilder()
          .setFeatureLevel(FeatureLevel.CURRENT)
          .setAskedNode("n2")
          .setLeader("n1")
          .setZones(4)
          .addNodes(node("n1", Vote.LEADER))
          .addNodes(node("n2", Vote.VOTER))
          .addNodes(node("n3", Vote.VOTER));

  private static NodeStatus.Builder node(String name, Vote vote) {
    var node = NodeStatus.newBuilder().setVote(vote).setRole(Role.PRIMARY);
    node.setLiveness(Liveness.ALIVE_NODE).getMetadataBuilder().setName(name);
    return node;
  }

  private ClusterVerdict verdict() {
    return new StatusVerdict(status.build()).toMessage();
  }

  private void silence(int index) {
    status.getNodesBuilder(index).setLiveness(Liveness.SILENT);
  }

  private void assertEditable(String service) {
    assertEquals(service, verdict().getService());
    assertTrue(verdict().getEditable());
  }

  private void assertNotEditable(String service) {
    assertEquals(service, verdict().getService());
    assertFalse(verdict().getEditable());
  }

  @Test
  void aHealthyClusterAnswersAndChangesAllZones() {
    assertEditable("All 4 zones are answered, and can be changed.");
    assertEquals("", verdict().getUnreachable());
    assertEquals("All zones can be changed", verdict().getChanges());
    status.setZones(1);
    assertEditable("The zone is answered, and can be changed.");
  }

  @Test
  void anEmptyClusterMentionsOnlyAnObstacle() {
    status.setZones(0);
    assertEditable("There are no zones yet.");
    silence(0);
    assertNotEditable(
        "There are no zones yet. n2 cannot accept changes, because it cannot reach the leader n1.");
  }

  @Test
  void aFewUnreachableNodesAreNamedAndManyAreCounted() {
    silence(2);
    assertEquals("n3 is unreachable", verdict().getUnreachable());
    assertEditable("All 4 zones are still answered, and can be changed.");
    status.addNodes(node("n4", Vote.LISTENER).setLiveness(Liveness.SILENT));
    status.addNodes(node("n5", Vote.LISTENER).setLiveness(Liveness.SILENT));
    assertEquals("n3, n4, n5 are unreachable", verdict().getUnreachable());
    silence(0);
    assertEquals("4 nodes are unreachable", verdict().getUnreachable());
  }

  @Test
  void aNodeWithoutALeaderSpeaksOnlyForItself() {
    status.clearLeader().addGroupsWithoutLeader(0).getNodesBuilder(0).setVote(Vote.VOTER);
    assertNotEditable(STILL + "n2 cannot accept changes, because it knows of no leader.");
  }

  @Test
  void aFullDiskStopsChangesOnlyAtTheLeader() {
    status.getNodesBuilder(2).getMetadataBuilder().setDiskFull(true);
    assertTrue(verdict().getEditable());
    status.getNodesBuilder(0).getMetadataBuilder().setDiskFull(true);
    assertNotEditable(STILL + "No zone can be changed, because the disk of the leader n1 is full.");
  }

  @Test
  void aStalledGroupStopsAllChangesOnlyIfItIsGroupZero() {
    status.addStalledGroups(2);
    assertEditable(
        STILL + "Zones can be changed, except for zones in placement groups that are stalled: 2.");
    status.addStalledGroups(0);
    assertNotEditable(
        STILL + "No zone can be changed, because the leader n1 cannot receive or commit changes.");
  }

  @Test
  void aGroupWithoutALeaderIsAnsweredOnlyByALiveAndReadyCopy() {
    var changes = "Zones can be changed, except for zones in placement groups without a leader: 1.";
    var lost = "Some zones are not answered. " + changes;
    var holder = status.addGroupsWithoutLeader(1).getNodesBuilder(2);
    assertEditable(lost);
    var copy = holder.getMetadataBuilder().addGroupsBuilder().setGroup(1);
    assertEditable(lost);
    copy.setReady(true);
    assertEditable(STILL + changes);
    holder.setRole(Role.WITNESS);
    assertEditable(lost);
    holder.setRole(Role.PRIMARY).setLiveness(Liveness.SILENT);
    assertEditable(lost);
  }

  @Test
  void aLoneWitnessDoesNotClaimThatZonesAreAnswered() {
    status.addGroupsWithoutLeader(0).getNodesBuilder(1).setRole(Role.WITNESS);
    silence(0);
    silence(2);
    assertTrue(verdict().getService().startsWith("Some zones are not answered. "));
  }

  @Test
  void aLongListOfGroupsIsAbbreviated() {
    IntStream.rangeClosed(1, 12).forEach(status::addStalledGroups);
    assertTrue(verdict().getChanges().endsWith(" 9, 10 and 2 more"));
  }

  @Test
  void expiredZonesAreNotAnswered() {
    status.setExpiredZones(1);
    assertEditable(
        "1 zone has expired, and queries for it get SERVFAIL. All zones can be changed.");
  }

  @Test
  void zonesWithoutAHolderAreNotAnswered() {
    status.addProblemsBuilder().setCode("no-holder");
    assertEditable("Some zones are not answered. All zones can be changed.");
  }

  @Test
  void aFailedRefreshExcludesSecondaryZones() {
    status.addProblemsBuilder().setCode("primaries");
    assertEditable("All primary zones are answered, and can be changed.");
  }

  @Test
  void sealedKeysStopChangesOfSignedZones() {
    status.addProblemsBuilder().setCode("key-seal");
    assertEditable(STILL + "Zones can be changed, except for signed zones.");
  }

  @Test
  void aNodeThatCannotForwardChangesIsNamedOnce() {
    status.addProblemsBuilder().setCode("leader-link").addNodes("n3");
    status.addProblemsBuilder().setCode("leader-link").addNodes("n3");
    assertEditable(STILL + "Zones can be changed, but some changes fail at n3.");
  }

  @Test
  void theToleranceRefersToAFurtherFailureIfANodeIsUnreachable() {
    assertEquals("It is unknown whether a node may fail: why.", tolerance(Verdict.UNKNOWN));
    assertEquals("Any one node may fail.", tolerance(Verdict.TOLERANT));
    assertEquals("A node failure is not tolerated: why.", tolerance(Verdict.NOT_TOLERANT));
    silence(2);
    assertEquals("Any one further node may fail.", tolerance(Verdict.TOLERANT));
    assertEquals("Another node failure is not tolerated: why.", tolerance(Verdict.NOT_TOLERANT));
  }

  private String tolerance(Verdict verdict) {
    status.getFailureToleranceBuilder().setVerdict(verdict).setReason("why");
    return verdict().getTolerance();
  }
}
