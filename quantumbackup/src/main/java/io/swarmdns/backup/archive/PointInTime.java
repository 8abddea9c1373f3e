package io.swarmdns.backup.archive;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/// Parses a point in time that a user typed: `2026-01-31`, `2026-01-31T12:00`, `2026-01-31
/// 12:00:00Z`, or an age such as `2h`. Times are in UTC, as `swarmctl` shows them, unless they have
/// an offset, as in `2026-01-31T12:00:00+01:00`.
public final class PointInTime {
  private static final long DAYS_MAX = 365;
  private static final long SECOND_MILLIS = 1000;

  private PointInTime() {}

  /// Parses an absolute time, or an age relative to `now`.
  ///
  /// @throws IllegalArgumentException if the text is in neither format
  public static Instant parse(String text, Instant now) {
    String iso = text.strip().toUpperCase(Locale.ROOT).replace(' ', 'T');
    try {
      return Instant.parse(iso);
    } catch (DateTimeParseException e) {
      return incomplete(iso.replaceFirst("Z$", ""), text, now);
    }
  }

  /// Returns the last millisecond that a user-specified time includes. A time in whole seconds
  /// includes that entire second, because zone histories display only whole seconds. A time with a
  /// fraction of a second is used as given, even if the fraction is zero.
  ///
  /// @throws IllegalArgumentException if [#parse] rejects the text
  public static long lastMillis(String text, Instant now) {
    var time = parse(text, now);
    return text.contains(".") ? time.toEpochMilli() : lastMillis(time);
  }

  /// Returns the time in milliseconds. For a whole second, returns the last millisecond of that
  /// second.
  public static long lastMillis(Instant time) {
    long millis = time.toEpochMilli();
    boolean isWholeSecond = time.equals(Instant.ofEpochSecond(time.getEpochSecond()));
    return isWholeSecond ? millis + SECOND_MILLIS - 1 : millis;
  }

  private static Instant incomplete(String plain, String text, Instant now) {
    try {
      return plain.indexOf('T') > 0
          ? LocalDateTime.parse(plain).toInstant(ZoneOffset.UTC)
          : LocalDate.parse(plain).atStartOfDay(ZoneOffset.UTC).toInstant();
    } catch (DateTimeParseException e) {
      return now.minus(ago(text));
    }
  }

  private static Duration ago(String text) {
    try {
      return duration(text.strip());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'" + text + "' is neither a time such as 2026-01-31T12:00 nor an age such as 2h or 7d",
          e);
    }
  }

  /// Parses a duration such as `30` or `30s`, `5m`, `1h` or `7d`.
  ///
  /// @throws IllegalArgumentException if the text is malformed, or the duration is zero or more
  ///   than a year
  public static Duration duration(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    String digits = lower.replaceFirst("[smhd]$", "");
    try {
      long number = Long.parseLong(digits);
      if (number > 0 && number <= Duration.ofDays(DAYS_MAX).toSeconds()) {
        var duration = duration(number, lower.substring(digits.length()));
        if (duration.toDays() <= DAYS_MAX) {
          return duration;
        }
      }
    } catch (NumberFormatException e) {
      // Fall through to the exception below.
    }
    throw new IllegalArgumentException(
        "'" + text + "' is not a duration between 1s and 365d, such as 30s, 5m, 1h or 7d");
  }

  private static Duration duration(long number, String unit) {
    return switch (unit) {
      case "m" -> Duration.ofMinutes(number);
      case "h" -> Duration.ofHours(number);
      case "d" -> Duration.ofDays(number);
      default -> Duration.ofSeconds(number);
    };
  }
}
