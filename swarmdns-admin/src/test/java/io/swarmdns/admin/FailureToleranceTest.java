package io.swarmdns.admin;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static io.swarmdns.testkit.junit.RaisedProblems.isRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.FailureTolerance.Verdict;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.QuorumReport;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SpreadZonesRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.raft.log.LogMember;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the statements about the failure of one node, starting from three healthy voters.
class FailureToleranceTest {
  private static final String NO_SPARE =
      " has no voter to spare (voters: 3, required: 2, working: 2)";

  private TestNode node;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
    node.updateMetadata("n1", metadata -> metadata.setPhase(Phase.READY));
    join("n2", Role.PRIMARY);
    join("n3", Role.PRIMARY);
    voters("n1", "n2", "n3");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void join(String name, Role role) throws Exception {
    node.enrol(name, role, true);
    node.updateMetadata(name, metadata -> metadata.setPhase(Phase.READY));
  }

  private void voters(String... names) {
    node.log.members(
        Stream.of(names)
            .map(name -> new LogMember(name + ".1", "127.0.0.1", 3, LogMember.Vote.VOTER))
            .toArray(LogMember[]::new));
  }

  /// Creates group 1 with ready copies, of which the first ones vote.
  private void group(int voters, String... holders) throws Exception {
    var names = List.of(holders);
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PLACED_GROUP, "1"))
            .setPlacedGroup(PlacedGroup.newBuilder().addAllNodes(names).setFounded(true))
            .build());
    for (var name : names) {
      var report =
          QuorumReport.newBuilder().setVoters(voters).setVotes(names.indexOf(name) < voters);
      var part = GroupPart.newBuilder().setGroup(1).setReady(true).setQuorum(report);
      node.updateMetadata(name, metadata -> metadata.clearGroups().addGroups(part));
    }
  }

  private void changeCopy(String name, Consumer<GroupPart.Builder> change) {
    node.updateMetadata(
        name,
        metadata -> {
          change.accept(metadata.getGroupsBuilder(0));
          return metadata;
        });
  }

  private SwarmStatus status() {
    return node.admin().getStatus(StatusRequest.getDefaultInstance());
  }

  private void assertVerdict(Verdict verdict, String reason) {
    var tolerance = status().getFailureTolerance();
    assertEquals(reason, tolerance.getReason());
    assertEquals(verdict, tolerance.getVerdict());
  }

  private String spread(int groups, int copies) {
    var request = SpreadZonesRequest.newBuilder().setGroups(groups).setCopies(copies);
    return node.admin().spreadZones(request.build()).getAdvice();
  }

  @Test
  void threeWorkingVotersTolerateAFailure() throws Exception {
    assertVerdict(Verdict.TOLERANT, "");
    group(3, "n1", "n2", "n3");
    assertVerdict(Verdict.TOLERANT, "");
    join("n3", Role.WITNESS);
    group(3, "n1", "n2", "n3");
    assertVerdict(Verdict.TOLERANT, "");
  }

  @Test
  void fiveVotersTolerateASecondFailure() throws Exception {
    join("n4", Role.PRIMARY);
    node.enrol("n5", Role.PRIMARY, false);
    voters("n1", "n2", "n3", "n4", "n5");
    assertVerdict(Verdict.TOLERANT, "");
  }

  @Test
  void aVoterThatIsDownStartingFullOrWithoutItsLogDoesNotCount() throws Exception {
    node.setGossipState("n3", Role.PRIMARY, false);
    node.updateMetadata("n3", metadata -> metadata.setPhase(Phase.READY));
    assertVerdict(Verdict.NOT_TOLERANT, "the cluster" + NO_SPARE);
    join("n3", Role.PRIMARY);
    node.updateMetadata("n3", metadata -> metadata.setPhase(Phase.INITIALIZE));
    assertVerdict(Verdict.NOT_TOLERANT, "the cluster" + NO_SPARE);
    join("n3", Role.PRIMARY);
    node.updateMetadata("n3", metadata -> metadata.setDiskFull(true));
    assertVerdict(Verdict.NOT_TOLERANT, "the cluster" + NO_SPARE);
    join("n3", Role.PRIMARY);
    node.updateMetadata("n3", metadata -> metadata.setLogPeerId("n3.2"));
    assertVerdict(Verdict.NOT_TOLERANT, "the cluster" + NO_SPARE);
  }

  @Test
  void witnessesCannotReplaceTheOnlyPrimaryNode() throws Exception {
    join("n2", Role.WITNESS);
    join("n3", Role.WITNESS);
    assertVerdict(
        Verdict.NOT_TOLERANT,
        "the cluster has fewer than two primary nodes among its working voters");
  }

  @Test
  void aGroupNeedsASecondCopyThatAnswersQueries() throws Exception {
    join("n4", Role.WITNESS);
    group(1, "n2", "n4");
    assertVerdict(Verdict.NOT_TOLERANT, "n2 has the only ready copy of placement group 1");
    changeCopy("n2", copy -> copy.setReady(false));
    assertVerdict(Verdict.NOT_TOLERANT, "placement group 1 has no ready copy");
  }

  @Test
  void aGroupsVoterThatIsBehindCutOffOrHaltedDoesNotCount() throws Exception {
    List<Consumer<GroupPart.Builder>> faults =
        List.of(
            copy -> copy.setReady(false),
            copy -> copy.getQuorumBuilder().setLeaderless(true),
            copy -> copy.getQuorumBuilder().setHaltedIndex(7));
    for (var fault : faults) {
      group(3, "n1", "n2", "n3");
      changeCopy("n3", fault);
      assertVerdict(Verdict.NOT_TOLERANT, "placement group 1" + NO_SPARE);
    }
  }

  @Test
  void aStalledGroupToleratesNoFailure() throws Exception {
    group(3, "n1", "n2", "n3");
    node.updateMetadata("n2", metadata -> metadata.addStalledGroups(1));
    assertVerdict(Verdict.NOT_TOLERANT, "placement group 1 is stalled");
  }

  @Test
  void aMissingReportMakesTheVerdictUnknownUnlessAnotherGroupDecides() throws Exception {
    group(3, "n1", "n2", "n3");
    changeCopy("n3", GroupPart.Builder::clearQuorum);
    assertVerdict(Verdict.UNKNOWN, "n3 does not report its vote in placement group 1");
    voters("n1");
    assertVerdict(Verdict.NOT_TOLERANT, "n1 is the only voter of the cluster");
  }

  @Test
  void aNodeWithoutALeaderGivesNoVerdict() {
    node.log.leader(false);
    assertVerdict(Verdict.UNKNOWN, "n1 is not in contact with a leader");
  }

  /// A new problem would change the exit code of `doctor --strict`.
  @Test
  void twoConfiguredCopiesTolerateNoFailureButAreNoProblem() throws Exception {
    var before = status().getWarningsList();
    spread(1, 2);
    group(1, "n2", "n3");
    assertVerdict(Verdict.NOT_TOLERANT, "n2 is the only voter of placement group 1");
    assertEquals(before, status().getWarningsList());
  }

  @Test
  void onlyReadyPrimaryNodesCountAsConfiguredCopies() throws Exception {
    join("n4", Role.BACKUP);
    group(3, "n1", "n2", "n3", "n4");
    assertFalse(isRaised("few-copies", status().getProblemsList()));
    changeCopy("n3", copy -> copy.setReady(false));
    assertRaised("few-copies", status().getProblemsList());
  }

  @Test
  void spreadingWarnsOfGroupsThatDependOnOneNode() throws Exception {
    assertEquals("", spread(0, 2));
    assertEquals("", spread(1, 3));
    assertTrue(spread(1, 2).startsWith("each placement group has one voter"));
    assertTrue(spread(1, 1).startsWith("each placement group has one copy"));
    join("n3", Role.BACKUP);
    assertTrue(spread(1, 3).startsWith("each placement group has one voter"));
    join("n3", Role.WITNESS);
    assertEquals("", spread(1, 2));
  }
}
