package io.swarmdns.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PointInTimeTest {
  private static final Instant NOW = Instant.parse("2026-02-01T00:00:00Z");

  @Test
  void commonTimeFormatsAreParsed() {
    var noon = Instant.parse("2026-01-31T12:00:00Z");
    for (var text :
        List.of(
            "2026-01-31T12:00:00Z",
            "2026-01-31T13:00:00+01:00",
            "2026-01-31 12:00:00Z",
            "2026-01-31 12:00",
            " 2026-01-31t12:00z ",
            "12h",
            "720m")) {
      assertEquals(noon, PointInTime.parse(text, NOW), text);
    }
    assertEquals(noon.minus(Duration.ofHours(12)), PointInTime.parse("2026-01-31", NOW));
  }

  @Test
  void otherTextIsRejected() {
    for (var text : List.of("", "yesterday", "31.01.2026", "2026-02-30", "2026-01-31T25:00")) {
      assertThrows(IllegalArgumentException.class, () -> PointInTime.parse(text, NOW), text);
    }
  }

  @Test
  void aTimeOfWholeSecondsIncludesItsSecond() {
    long second = Instant.parse("2026-01-31T12:00:00Z").toEpochMilli();
    assertEquals(second + 999, PointInTime.lastMillis(Instant.ofEpochMilli(second)));
    assertEquals(second + 250, PointInTime.lastMillis(Instant.ofEpochMilli(second + 250)));
  }

  @Test
  void aFractionOfZeroMillisecondsDoesNotIncludeTheRestOfItsSecond() {
    long second = Instant.parse("2026-01-31T12:00:00Z").toEpochMilli();
    assertEquals(second, PointInTime.lastMillis("2026-01-31T12:00:00.000Z", NOW));
    assertEquals(second, PointInTime.lastMillis("2026-01-31 12:00:00.000431", NOW));
    assertEquals(second, PointInTime.lastMillis(Instant.ofEpochMilli(second).plusNanos(431_000)));
    assertEquals(second + 999, PointInTime.lastMillis("2026-01-31T12:00:00Z", NOW));
  }
}
