package io.swarmdns.system.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationParserTest {
  private static final Duration MIN = Duration.ofMillis(1);
  private static final Duration MAX = Duration.ofDays(365);

  @ParameterizedTest
  @CsvSource({
    "30, PT30S",
    "500ms, PT0.5S",
    "500 ms, PT0.5S",
    "10 s, PT10S",
    "2m, PT2M",
    "1h30M, PT1H30M",
    "5 min, PT5M",
    "5 Minutes, PT5M",
    "1 hr, PT1H",
    "365d, P365D",
    "2W, P14D"
  })
  void everySpellingHasOneMeaningAndSurvivesFormatting(String text, Duration expected) {
    assertEquals(expected, DurationParser.parse(text, MIN, MAX));
    assertEquals(expected, DurationParser.parseWithUnit(DurationParser.format(expected), MIN, MAX));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "-1s", "1h30", "1.5h", "1 month", "ms", "1 2", "99999999999999999999ms"})
  void otherTextIsNoDuration(String text) {
    var error =
        assertThrows(IllegalArgumentException.class, () -> DurationParser.parse(text, MIN, MAX));
    assertEquals("is not a duration such as 30s, 5m, 1h30m or 7d", error.getMessage());
  }

  @ParameterizedTest
  @CsvSource({
    "90, has no unit",
    "12M, minutes or months",
    "0s, between 1ms and 365d",
    "366d, between 1ms and 365d"
  })
  void anUnclearUnitOrAValueOutOfRangeIsRefused(String text, String reason) {
    var error =
        assertThrows(
            IllegalArgumentException.class, () -> DurationParser.parseWithUnit(text, MIN, MAX));
    assertTrue(String.valueOf(error.getMessage()).contains(reason), error.getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1000ms", "5min", "5 m"})
  void zoneFilesHaveOnlyTheSpellingsOfBind(String text) {
    assertEquals(DurationParser.NONE, DurationParser.seconds(text));
  }
}
