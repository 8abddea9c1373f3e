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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Fixes the messages that carry a problem.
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
        trouble("disk-full", text).setSubject("group 1").setRemedyLength(20).setSinceMillis(7_000);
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
    assertEquals(received, ProblemMessages.fromClusterProblem(listed));
  }

  @Test
  void theRemedyIsSeparateFromTheMessage() {
    var remedy = Remedy.of("See ", ShellCommand.of("swarmctl catalog show", "a b"));
    var problem =
        new Problem(ProblemKind.CATALOG, "not applied", remedy).inZone(ZoneId.parse("a."));

    assertEquals(
        "not applied. See swarmctl catalog show 'a b'", ProblemMessages.toSentence(problem));
    var listed = ProblemMessages.toClusterProblem(problem);
    assertEquals("not applied", listed.getMessage());
    assertEquals("See swarmctl catalog show 'a b'", listed.getRemedy());
    assertEquals("zone a.", listed.getSubject());
  }

  @ParameterizedTest
  @CsvSource({
    "disk-full, full",
    "lost-changes-export, lost changes export",
    "root-key, root key",
    "editor-stalled, editor 3",
    "cpu, cpu"
  })
  void theListOfWarningsAndThePreviousReleaseHaveIrregularCodes(String code, String irregular) {
    for (var sent : List.of(code, irregular)) {
      var problem = received(trouble(sent, "broken").setSubject("group 3"));
      assertEquals(code, ProblemMessages.toClusterProblem(problem).getCode());
      assertEquals(irregular, ProblemMessages.toWarning(problem).getCode());
    }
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
  void anImpossibleRemedyLengthLosesNoText() {
    for (int length : List.of(3, 100, -1)) {
      assertEquals(
          "broken. Fix it",
          received(trouble("disk", "broken. Fix it").setRemedyLength(length)).message());
    }
  }

  @Test
  void equalTextsOfSeveralNodesBecomeOneProblem() {
    var first = node("n1", trouble("disk", "low. Fix it").setRemedyLength(6).setSinceMillis(5));
    var other = node("n2", trouble("cpu", "slow"));
    var second = node("n3", trouble("disk", "low. Fix it").setRemedyLength(6).setSinceMillis(9));

    var problems = ProblemMessages.fromGossip(List.of(first, other, second));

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
