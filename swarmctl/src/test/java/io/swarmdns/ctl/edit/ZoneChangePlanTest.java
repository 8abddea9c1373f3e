package io.swarmdns.ctl.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.PlanSummary;
import java.util.List;
import org.junit.jupiter.api.Test;

class ZoneChangePlanTest {
  @Test
  void everyZoneOfAPlanCountsForItsResult() {
    var refused = PlanSummary.newBuilder().setOrigin("a.test.").setRecordsRemoved(2);
    refused.getEffectsBuilder().addRefusalsBuilder().setGuard("locked");
    var unchanged = PlanSummary.newBuilder().setOrigin("b.test.").build();
    for (var summary :
        List.of(
            ZoneChangePlan.combined(refused.build(), unchanged),
            ZoneChangePlan.combined(unchanged, refused.build()))) {
      var plan = new ZoneChangePlan(summary, null, List.of());
      assertEquals(ExitCode.REFUSED, plan.exitCode());
      assertEquals(2, plan.summary().getRecordsRemoved());
      assertFalse(plan.changesNothing());
    }
  }
}
