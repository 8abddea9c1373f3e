package io.swarmdns.authority.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.QuorumReport;
import io.swarmdns.proto.Role;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupQuorumTest {
  private static final int GROUP = 2;
  private static final PlacedGroup PLACED =
      PlacedGroup.newBuilder().addAllNodes(List.of("a", "b", "c")).setFounded(true).build();

  private static GroupQuorum.Holder holder(
      String name, boolean alive, QuorumReport.Builder report) {
    var metadata =
        NodeMetadata.newBuilder()
            .addGroups(GroupPart.newBuilder().setGroup(GROUP).setReady(true).setQuorum(report));
    return new GroupQuorum.Holder(name, Role.PRIMARY, alive, Optional.of(metadata.build()));
  }

  private static QuorumReport.Builder voter() {
    return QuorumReport.newBuilder().setVoters(3).setVotes(true);
  }

  private static GroupQuorum quorum(GroupQuorum.Holder... holders) {
    return new GroupQuorum(GROUP, PLACED, List.of(holders), "7534");
  }

  private static void assertWarns(GroupQuorum quorum, String... parts) {
    var warning = quorum.warning().orElseThrow().text();
    for (var part : parts) {
      assertTrue(warning.contains(part), warning);
    }
  }

  @Test
  void aHealthyGroupNeedsNoAttention() {
    var quorum =
        quorum(holder("a", true, voter()), holder("b", true, voter()), holder("c", false, voter()));
    assertEquals(Optional.empty(), quorum.warning());
    assertTrue(quorum.hasMajorityWithout("c"));
    assertFalse(quorum.hasMajorityWithout("a"));
  }

  @Test
  void aLostMajorityIsReportedWithVotersPortAndCommand() {
    var neverHeard = new GroupQuorum.Holder("c", Role.PRIMARY, false, Optional.empty());
    var quorum =
        quorum(
            holder("a", true, voter().setLeaderless(true)),
            holder("b", false, voter()),
            neverHeard);
    assertTrue(quorum.isLeaderless());
    assertWarns(quorum, "(a, b [silent], c [silent])", "port 7534", "group recover 2 --from a");
  }

  @Test
  void liveVotersWithoutALeaderPointToTheirPort() {
    var cutOff = voter().setLeaderless(true);
    var quorum =
        quorum(holder("a", true, cutOff), holder("b", true, cutOff), holder("c", true, cutOff));
    assertWarns(quorum, "port 7534", "reach each other");
    assertFalse(quorum.warning().orElseThrow().text().contains("recover"));
  }

  @Test
  void oneHolderThatIsCutOffDoesNotMakeTheGroupLeaderless() {
    var quorum =
        quorum(
            holder("a", true, voter()),
            holder("b", true, voter()),
            holder("c", true, voter().setLeaderless(true)));
    assertFalse(quorum.isLeaderless());
    assertWarns(quorum, "cannot reach c", "port 7534");
  }

  @Test
  void aGroupWithoutALiveHolderIsRestoredFromABackup() {
    assertWarns(
        quorum(holder("a", false, voter()), holder("b", false, voter())),
        "group recover 2 --from-backup");
  }

  @Test
  void theNewestCopyIsRecommended() {
    var listener = QuorumReport.newBuilder().setVoters(1).setLeaderless(true);
    var quorum =
        quorum(
            holder("a", true, listener.setLastIndex(5)),
            holder("b", true, listener.setLastIndex(9)));
    assertEquals("swarmctl group recover 2 --from b", quorum.recoveryCommand("").toString());
  }

  @Test
  void aPendingMoveReportsTheLaggingNode() {
    var moving =
        PlacedGroup.newBuilder()
            .addAllNodes(List.of("a", "b"))
            .addLeaving("c")
            .setFounded(true)
            .build();
    var holders =
        List.of(
            holder("a", true, voter()), holder("b", false, voter()), holder("c", true, voter()));
    assertWarns(
        new GroupQuorum(GROUP, moving, holders, "7534"),
        "b [silent] to catch up before c can leave");
  }

  @Test
  void aCopyOnAFullDiskNeedsNoRecovery() {
    var stopped = holder("a", true, QuorumReport.newBuilder().setLeaderless(true));
    var quorum =
        quorum(
            new GroupQuorum.Holder(
                "a",
                Role.PRIMARY,
                true,
                stopped.metadata().map(node -> node.toBuilder().setDiskFull(true).build())));
    assertWarns(quorum, "voters (a)", "Free disk space on a");
    assertFalse(quorum.warning().orElseThrow().text().contains("recover"));
  }
}
