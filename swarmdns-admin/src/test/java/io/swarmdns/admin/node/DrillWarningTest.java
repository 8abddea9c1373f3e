package io.swarmdns.admin.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.proto.BackupDrill;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DrillWarningTest {
  private final BackupDrill.Builder drill = BackupDrill.newBuilder().setNode("n1");

  @Test
  void aGoodDrillCausesNoWarning() {
    assertEquals(Optional.empty(), BackupWarnings.ofDrill(drill.build()));
  }

  @Test
  void theWarningOmitsAStackTraceThatAnEarlierReleaseStored() {
    assertEquals(
        Optional.of(
            "at n1 since 1970-01-01T00:00:00Z: the last restore drill failed (no zstd)."
                + " Fix the cause, then run swarmctl backup drill --key FILE again"),
        BackupWarnings.ofDrill(drill.setFailure("no zstd\n\tat Main.main").build())
            .map(ProblemMessages::toSentence));
  }

  @Test
  void theWarningNamesTheDifferingGroups() {
    var warning = BackupWarnings.ofDrill(drill.addDiffering(2).build()).orElseThrow().text();
    assertTrue(warning.contains("differs for placement groups [2]"), warning);
  }
}
