package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the size limits and the eviction order of the IXFR journal.
final class IxfrJournalTest {
  private static final ZoneId ZONE = ZoneId.parse("a.example.");
  private static final int STEP_BYTES = 64 << 10;

  private int records;
  private final IxfrJournal steps = new IxfrJournal(_ -> records);

  private byte[] add(ZoneId zone) {
    byte[] step = new byte[STEP_BYTES];
    steps.add(zone, step);
    return step;
  }

  @Test
  void aSmallZoneKeepsItsNewestSteps() {
    byte[] last = {};
    for (int i = 0; i < 100; i++) {
      last = add(ZONE);
    }
    assertEquals(IxfrJournal.ZONE_BYTES_MIN / STEP_BYTES, steps.of(ZONE).size());
    assertSame(last, steps.of(ZONE).getLast());
  }

  @Test
  void aLargeZoneKeepsMoreSteps() {
    records = 100_000;
    for (int i = 0; i < 100; i++) {
      add(ZONE);
    }
    long bytes = (long) steps.of(ZONE).size() * STEP_BYTES;
    assertTrue(bytes > 3_000_000 && bytes <= 3_200_000, bytes + " bytes");
  }

  @Test
  void theLeastRecentlyChangedZoneIsEvicted() {
    add(ZONE);
    var other = ZoneId.parse("other.example.");
    add(other);
    add(ZONE);
    for (int zone = 0; steps.bytes() + STEP_BYTES <= IxfrJournal.BYTES_MAX; zone++) {
      add(ZoneId.parse("z" + zone + ".example."));
    }
    add(ZONE);
    assertEquals(List.of(), steps.of(other));
    assertEquals(3, steps.of(ZONE).size());
    assertEquals(IxfrJournal.BYTES_MAX, steps.bytes());
  }

  @Test
  void forgettingAZoneFreesItsBytes() {
    add(ZONE);
    steps.forget(ZONE);
    steps.forget(ZONE);
    assertEquals(List.of(), steps.of(ZONE));
    assertEquals(0, steps.bytes());
  }
}
