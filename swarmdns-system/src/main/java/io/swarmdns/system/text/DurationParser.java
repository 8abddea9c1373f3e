package io.swarmdns.system.text;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

/// Parses all durations: `3600`, `1h30m` or `2W`, as BIND and NSD do. Outside zone files, `500ms`
/// and `5 minutes` are valid too.
///
/// Error messages have no subject, so that the caller can prefix the invalid text.
public final class DurationParser {
  /// The result of [#seconds] if the text is not a valid duration.
  public static final long NONE = -1;

  private static final Pattern UNIT_WORD =
      Pattern.compile("(second|sec|minute|min|hour|hr|day|week)s?");

  /// The largest number that fits in the 32 bits of a TTL or an SOA field.
  private static final long MAX = 0xffff_ffffL;

  private DurationParser() {}

  /// Parses a duration that a user typed. A number without a unit means seconds.
  ///
  /// @throws IllegalArgumentException if the text is invalid or out of range
  public static Duration parse(String text, Duration min, Duration max) {
    var compact =
        UNIT_WORD
            .matcher(text.strip().toLowerCase(Locale.ROOT))
            .replaceAll(word -> word.group().substring(0, 1))
            .replaceAll("(?<=\\d) (?=\\D)", "");
    var duration =
        compact.matches("\\d{1,18}ms")
            ? Duration.ofMillis(Long.parseLong(compact.replace("ms", "")))
            : Duration.ofSeconds(seconds(compact));
    if (duration.isNegative()) {
      throw new IllegalArgumentException("is not a duration such as 30s, 5m, 1h30m or 7d");
    }
    if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
      throw new IllegalArgumentException("is not between " + format(min) + " and " + format(max));
    }
    return duration;
  }

  /// Like [#parse], where a wrong guess of the unit would do harm.
  public static Duration parseWithUnit(String text, Duration min, Duration max) {
    var typed = text.strip();
    if (typed.matches("\\d+")) {
      throw new IllegalArgumentException("has no unit; for seconds, write " + typed + "s");
    }
    if (typed.matches("\\d+ ?M")) {
      throw new IllegalArgumentException(
          "can mean minutes or months; write m for minutes, or d for days");
    }
    return parse(typed, min, max);
  }

  /// Formats a duration in days, seconds or milliseconds, without loss.
  public static String format(Duration duration) {
    if (duration.isPositive() && duration.equals(Duration.ofDays(duration.toDays()))) {
      return duration.toDays() + "d";
    }
    return duration.toMillisPart() == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
  }

  /// Like [#seconds(byte[], int, int)], for a whole string.
  public static long seconds(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    return seconds(bytes, 0, bytes.length);
  }

  /// Parses the syntax of zone files without allocating. Returns 0 to 2^32-1, or [#NONE].
  public static long seconds(byte[] text, int from, int end) {
    long total = 0;
    long number = 0;
    boolean digits = false;
    boolean units = false;
    for (int i = from; i < end; i++) {
      int c = text[i];
      if (c >= '0' && c <= '9') {
        digits = true;
        number = number * 10 + c - '0';
      } else {
        long unit = unit(c);
        if (unit == 0 || !digits) {
          return NONE;
        }
        total += number * unit;
        number = 0;
        digits = false;
        units = true;
      }
      if (number > MAX || total > MAX) {
        return NONE;
      }
    }
    // Like BIND, reject "1h30": once units are used, the last number needs a unit too.
    return from == end || units && digits ? NONE : total + number;
  }

  private static long unit(int letter) {
    return switch (letter) {
      case 's', 'S' -> 1;
      case 'm', 'M' -> 60;
      case 'h', 'H' -> 3600;
      case 'd', 'D' -> 86_400;
      case 'w', 'W' -> 604_800;
      default -> 0;
    };
  }
}
