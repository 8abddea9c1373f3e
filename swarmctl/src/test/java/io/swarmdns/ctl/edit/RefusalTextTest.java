package io.swarmdns.ctl.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RefusalTextTest {
  private static String line(String message) {
    var problem = TextProblem.newBuilder().setMessage(message).setAdvice("write TYPEnnn");
    var refused = Refused.newBuilder().setKind(Refused.Kind.MALFORMED).addProblems(problem);
    return RefusalText.lines(refused.build(), "").getFirst();
  }

  @Test
  void anotherUnknownTypeKeepsTheAdviceOfTheNode() {
    assertEquals(
        "the change: rejected: unknown record type 'POOLS' (write TYPEnnn)",
        line("unknown record type 'POOLS'"));
  }

  private static List<String> lines(Refused.Kind kind, String file, String... messages) {
    var refused = Refused.newBuilder().setKind(kind).setOrigin("a.");
    List.of(messages).forEach(message -> refused.addProblemsBuilder().setMessage(message));
    return RefusalText.lines(refused.build(), file);
  }

  @Test
  void theReasonOfTheNodeReplacesTheGeneralOne() {
    assertEquals(
        List.of("a.: rejected: the records are managed by the cluster"),
        lines(Refused.Kind.INVALID, "", "the records are managed by the cluster"));
    assertEquals(
        List.of("a.: rejected: the resulting zone would be invalid"),
        lines(Refused.Kind.INVALID, ""));
  }

  @Test
  void theGeneralRemedyIsAddedOnlyIfTheNodeGivesNone() {
    assertEquals(
        List.of("a.: rejected: busy; retry later"), lines(Refused.Kind.OVERLOADED, "", "busy"));
    var refused = Refused.newBuilder().setKind(Refused.Kind.OVERLOADED).setOrigin("a.");
    refused.addProblemsBuilder().setMessage("busy").setAdvice("retry soon");
    assertEquals(
        List.of("a.: rejected: busy (retry soon)"), RefusalText.lines(refused.build(), ""));
  }

  @Test
  void theProblemsOfAFileAreListedBeforeTheResult() {
    assertEquals(
        List.of("a.zone: one", "a.zone: two", "a.: rejected because of the 2 problems above"),
        lines(Refused.Kind.MALFORMED, "a.zone", "one", "two"));
  }
}
