package io.swarmdns.authority.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.ClusterProblem.Severity;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeTrouble;
import io.swarmdns.proto.StatusWarning;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Fixes the released forms of a problem.
class ProblemMessagesTest {
  private static NodeMetadata node(String name, NodeTrouble.Builder trouble) {
    return NodeMetadata.newBuilder().setName(name).addTroubles(trouble).build();
  }

  private static Problem received(NodeTrouble.Builder trouble) {
    return ProblemMessages.fromGossip(node("n1", trouble)).getFirst();
  }

  private static NodeTrouble.Builder trouble(String code, String text) {
    return NodeTrouble.newBuilder().setCode(code).setText(text);
  }

  @Test
  void aNodesOwnProblemKeepsItsFieldsInEveryForm() {
    var problem =
        new Problem(ProblemKind.DISK_FULL, "no space. None", "Free some. Then wait")
            .about("group 1")
            .since(7_000);
    var text = "no space. None. Free some. Then wait";
    var sent =
        trouble("full", text).setSubject("group 1").setRemedyLength(20).setSinceMillis(7_000);
    assertEquals(sent.build(), ProblemMessages.toGossip(problem));

    var received = received(sent);
    assertEquals(problem.reportedBy("n1"), received);
    assertEquals("at n1 since 1970-01-01T00:00:07Z: " + text, ProblemMessages.toSentence(received));
    assertEquals(
        StatusWarning.newBuilder()
            .setCode("full")
            .setText(text)
            .addNodes("n1")
            .setSinceMillis(7_000)
            .setSubject("group 1")
            .setRemedy("Free some. Then wait")
            .build(),
        ProblemMessages.toWarning(received));
    var listed =
        ClusterProblem.newBuilder()
            .setCode("disk-full")
            .setSeverity(Severity.CRITICAL)
            .setSubject("group 1")
            .setSinceMillis(7_000)
            .setMessage("no space. None")
            .setRemedy("Free some. Then wait")
            .addNodes("n1")
            .setTitle("A disk is full")
            .setManual("troubleshooting.md")
            .setManualSection("disk-failures-and-snapshots")
            .build();
    assertEquals(listed, ProblemMessages.toClusterProblem(received));
    assertEquals(
        received.withReleasedCode("disk-full"), ProblemMessages.fromClusterProblem(listed));
  }

  @Test
  void aRemedyThatContinuesTheMessageIsListedAsPartOfIt() {
    var remedy = Remedy.clause("see ", ShellCommand.of("swarmctl catalog show", "a b"));
    var problem =
        new Problem(ProblemKind.CATALOG, "not applied", remedy).inZone(ZoneId.parse("a."));
    var text = "not applied; see swarmctl catalog show 'a b'";

    assertEquals(text, ProblemMessages.toSentence(problem));
    assertEquals(
        StatusWarning.newBuilder().setCode("catalog").setZone("a.").setText(text).build(),
        ProblemMessages.toWarning(problem));
    var listed = ProblemMessages.toClusterProblem(problem);
    assertEquals(text, listed.getMessage());
    assertEquals(ProblemKind.CATALOG.remedy(), listed.getRemedy());
    assertEquals("zone a.", listed.getSubject());
  }

  @Test
  void theKindsRemedyIsRecognizedInTheTextOfAnOlderNode() {
    var problem = received(trouble("restart-pending", "changed. Restart the node"));
    assertEquals("changed", ProblemMessages.toClusterProblem(problem).getMessage());
    assertEquals("changed. Restart the node", ProblemMessages.toWarning(problem).getText());
    assertEquals("", ProblemMessages.toWarning(problem).getRemedy());
  }

  @Test
  void anotherUnmarkedRemedyStaysInTheMessage() {
    var listed =
        ProblemMessages.toClusterProblem(received(trouble("restart-pending", "changed. Reload")));
    assertEquals("changed. Reload", listed.getMessage());
    assertEquals("Restart the node", listed.getRemedy());
  }

  @Test
  void anUnknownKindKeepsItsCodeAndItsRemedy() {
    var problem = received(trouble("new-kind", "broken. Fix it").setRemedyLength(6));
    assertEquals("new-kind", ProblemMessages.toWarning(problem).getCode());
    assertEquals(
        ClusterProblem.newBuilder()
            .setCode("new-kind")
            .setSeverity(Severity.WARNING)
            .setSubject("node n1")
            .setMessage("broken")
            .setRemedy("Fix it")
            .addNodes("n1")
            .build(),
        ProblemMessages.toClusterProblem(problem));
  }

  @Test
  void aMissingCodeIsListedAsUnknown() {
    var problem = received(trouble("", "broken"));
    assertEquals("", ProblemMessages.toWarning(problem).getCode());
    assertEquals("unknown", ProblemMessages.toClusterProblem(problem).getCode());
  }

  @Test
  void anImpossibleRemedyLengthLosesNoText() {
    for (int length : List.of(3, 100, -1)) {
      assertEquals(
          "broken. Fix it",
          received(trouble("disk", "broken. Fix it").setRemedyLength(length)).message());
    }
  }

  @Test
  void equalTextsOfNewerAndOlderNodesBecomeOneProblem() {
    var newer = node("n1", trouble("disk", "low. Fix it").setRemedyLength(6).setSinceMillis(5));
    var other = node("n2", trouble("cpu", "slow"));
    var older = node("n3", trouble("", "low. Fix it").setSinceMillis(9));

    var problems = ProblemMessages.fromGossip(List.of(newer, other, older));

    assertEquals(List.of("low", "slow"), problems.stream().map(Problem::message).toList());
    assertEquals("disk", problems.getFirst().code());
    assertEquals(List.of("n1", "n3"), problems.getFirst().nodes());
    assertEquals(5, problems.getFirst().sinceMillis());
  }

  @Test
  void aSecondaryZoneIsReportedOnceAlthoughItsHoldersComputeDifferentExpiryTimes() {
    var problems =
        ProblemMessages.fromGossip(
            List.of(
                unrefreshed("n1", "a.", "expires at 2027-01-19T10:00:01Z"),
                unrefreshed("n2", "a.", "expires at 2027-01-19T10:00:02Z"),
                unrefreshed("n3", "a.", "(and 2 more) expires at 2027-01-19T10:00:01Z"),
                unrefreshed("n4", "a.", "expired at 2027-01-19T09:00:00Z")));

    assertEquals(
        List.of(List.of("n1", "n2"), List.of("n3"), List.of("n4")),
        problems.stream().map(Problem::nodes).toList());
  }

  private static NodeMetadata unrefreshed(String node, String zone, String expiry) {
    var problem = new Problem(ProblemKind.PRIMARIES, zone + " " + expiry).about("zone " + zone);
    return NodeMetadata.newBuilder()
        .setName(node)
        .addTroubles(ProblemMessages.toGossip(problem))
        .build();
  }
}
