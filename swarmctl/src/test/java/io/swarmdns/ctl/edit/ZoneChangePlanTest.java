package io.swarmdns.ctl.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.PlanSummary;
import java.util.List;
import org.junit.jupiter.api.Test;

class ZoneChangePlanTest {
  private static String summaryWithNewSoa(String soa) {
    var summary = PlanSummary.newBuilder().setOrigin("a.").setFromSerial(1).setToSerial(2);
    return ZoneChangePlan.summaryLine(
        summary.setRecordsAdded(2).setRecordsRemoved(1).build(),
        "-a. 60 IN SOA ns. me. 1 7 7 7 7\n" + soa + "\n+www.a. 60 IN A 192.0.2.1\n");
  }

  @Test
  void theSerialIsNotCountedAsARecord() {
    assertEquals(
        "a. serial 1 -> 2: 1 record added, 0 removed",
        summaryWithNewSoa("+a. 60 IN SOA ns. me. 2 7 7 7 7"));
  }

  @Test
  void anotherChangeOfTheSoaRecordIsCounted() {
    var counted = "a. serial 1 -> 2: 2 records added, 1 removed";
    assertEquals(counted, summaryWithNewSoa("+a. 60 IN SOA ns. you. 2 7 7 7 7"));
    assertEquals(counted, summaryWithNewSoa("+a. 99 IN SOA ns. me. 2 7 7 7 7"));
  }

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

  @Test
  void aDiffWithAnyOtherLineIsMoreThanASerialChange() {
    var soa = "a.test. 60 IN SOA ns.a.test. h.a.test. %d 7200 1800 1209600 %d\n";
    var serial = "-" + soa.formatted(1, 60) + "+" + soa.formatted(2, 60);
    assertTrue(SerialChange.isWhole(serial));
    assertFalse(SerialChange.isWhole(serial + "-; www.a.test. A: timed change 531b712f\n"));
    assertFalse(SerialChange.isWhole("-" + soa.formatted(1, 60) + "+" + soa.formatted(2, 30)));
  }
}
