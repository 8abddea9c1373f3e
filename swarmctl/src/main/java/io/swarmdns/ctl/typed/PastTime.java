package io.swarmdns.ctl.typed;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Optional;
import java.util.function.Function;

/// Parses a time of day, such as `15:06`, as its most recent occurrence. Accepts the same syntax as
/// [FutureTime].
public final class PastTime {
  /// Yesterday can lack the time, if the clocks were put forward.
  private static final int DAYS_BACK_MAX = 2;

  private PastTime() {}

  /// Returns empty if the text is not a time of day.
  public static Optional<Instant> parse(String text, Instant now) {
    return parse(text, now, SystemTimeZone::checkedOffsetAt);
  }

  /// @param localZone returns the local offset from UTC at a time
  static Optional<Instant> parse(
      String text, Instant now, Function<Instant, ZoneOffset> localZone) {
    TemporalAccessor parsed;
    try {
      parsed = DateTimeFormatter.ISO_TIME.parse(FutureTime.toIso(text));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
    var offset = parsed.query(TemporalQueries.offset());
    Function<Instant, ZoneOffset> zone = offset == null ? localZone : _ -> offset;
    var today = LocalDateTime.ofInstant(now, zone.apply(now)).with(LocalTime.from(parsed));
    for (int days = 0; days <= DAYS_BACK_MAX; days++) {
      var time = today.minusDays(days);
      for (var candidate : FutureTime.offsets(time, zone).reversed()) {
        if (!time.toInstant(candidate).isAfter(now)) {
          return Optional.of(time.toInstant(candidate));
        }
      }
    }
    return Optional.empty();
  }
}
