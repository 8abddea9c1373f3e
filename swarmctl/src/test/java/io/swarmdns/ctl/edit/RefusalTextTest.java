package io.swarmdns.ctl.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import org.junit.jupiter.api.Test;

final class RefusalTextTest {
  private static String line(String message) {
    var problem = TextProblem.newBuilder().setMessage(message).setAdvice("write TYPEnnn");
    var refused = Refused.newBuilder().setKind(Refused.Kind.MALFORMED).addProblems(problem);
    return RefusalText.lines(refused.build(), "").getFirst();
  }

  @Test
  void aSteeringTypeThatAnOlderNodeRejectsRequiresAnUpgrade() {
    assertTrue(line("'POOL' is no type that a zone can hold").endsWith("all nodes first)"));
    assertTrue(line("unknown record type 'alias'").endsWith("all nodes first)"));
  }

  @Test
  void anotherUnknownTypeKeepsTheAdviceOfTheNode() {
    assertEquals(
        "unknown record type 'POOLS' (write TYPEnnn)", line("unknown record type 'POOLS'"));
  }
}
