package io.swarmdns.zone.input;

import io.swarmdns.system.text.DurationParser;
import java.time.Duration;

/// Parses a TTL: a number of seconds, or numbers with units, such as `1h30m` or `5 min`.
public final class TtlInput {
  private static final Duration MAX = Duration.ofSeconds(Integer.MAX_VALUE);

  private TtlInput() {}

  /// Returns the TTL in seconds.
  ///
  /// @throws InvalidInputException if the text is not a valid TTL
  public static int parse(String text) {
    try {
      var ttl = DurationParser.parse(text, Duration.ZERO, MAX);
      if (ttl.toMillisPart() == 0) {
        return (int) ttl.toSeconds();
      }
    } catch (IllegalArgumentException _) {
      // The message below names a TTL instead of a duration.
    }
    throw new InvalidInputException(
        "'"
            + text
            + "' is not a valid TTL: use seconds (at most 2147483647),"
            + " or numbers with the units s, m, h, d or w");
  }

  /// Returns whether the text is a TTL in the syntax of a zone file.
  public static boolean isTtl(String text) {
    long seconds = DurationParser.seconds(text);
    return seconds != DurationParser.NONE && seconds <= MAX.toSeconds();
  }
}
