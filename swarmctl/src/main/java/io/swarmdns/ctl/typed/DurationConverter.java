package io.swarmdns.ctl.typed;

import io.swarmdns.system.text.DurationParser;
import java.time.Duration;

/// Parses a duration from a second to a year.
public final class DurationConverter extends TextConverter<Duration> {
  private static final Duration MIN = Duration.ofSeconds(1);
  private static final Duration MAX = Duration.ofDays(365);

  @Override
  Duration parse(String text) {
    return DurationParser.parse(text, MIN, MAX);
  }

  /// Parses the period of a temporary change. The unit is required, because `--for 7 days` would
  /// otherwise mean seven seconds, and a record with the data "days".
  public static final class WithUnit extends TextConverter<Duration> {
    @Override
    Duration parse(String text) {
      return DurationParser.parseWithUnit(text, MIN, MAX);
    }
  }

  /// Parses a duration of a health check, which can be shorter than a second.
  public static final class Millis extends TextConverter<Integer> {
    @Override
    Integer parse(String text) {
      return (int) DurationParser.parse(text, Duration.ofMillis(1), Duration.ofDays(1)).toMillis();
    }
  }
}
