package io.swarmdns.ctl.typed;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses the date and time of a scheduled change (RFC 3339, with optional seconds). A time without
/// an offset is local, and a time without a date means the next such time.
public final class FutureTime implements ITypeConverter<Instant> {
  private static final int YEAR_MAX = 9999;

  @Override
  public Instant convert(@Nullable String text) {
    return parse(String.valueOf(text), Instant.now(), SystemTimeZone::checkedOffsetAt);
  }

  /// @param localZone returns the local offset from UTC at a time
  static Instant parse(String text, Instant now, Function<Instant, ZoneOffset> localZone) {
    var iso = toIso(text);
    try {
      var parsed =
          (iso.contains("T") ? DateTimeFormatter.ISO_DATE_TIME : DateTimeFormatter.ISO_TIME)
              .parse(iso);
      var offset = parsed.query(TemporalQueries.offset());
      Function<Instant, ZoneOffset> zone = offset == null ? localZone : _ -> offset;
      var time =
          parsed.isSupported(ChronoField.YEAR)
              ? LocalDateTime.from(parsed)
              : next(LocalTime.from(parsed), now, zone);
      if (Math.abs(time.getYear()) > YEAR_MAX) {
        throw new DateTimeException("the year is out of range");
      }
      return instant(time, zone);
    } catch (DateTimeException _) {
      throw new TypeConversionException(
          "'%s' is not a date with a time, such as 2027-03-01T22:00 (local time), 2027-03-01T22:00Z or 2027-03-01T22:00+01:00, nor a time such as 22:00"
              .formatted(text));
    }
  }

  static String toIso(String text) {
    return text.strip()
        .toUpperCase(Locale.ROOT)
        .replaceFirst("^(\\S+)\\s+(?=\\d)", "$1T")
        .replaceFirst("(?<=^|T)(?=\\d:)", "0")
        .replaceFirst("\\s*(UTC|GMT|Z)$", "Z")
        .replaceFirst("\\s*([+-]\\d\\d):?(\\d\\d)$", "$1:$2");
  }

  private static LocalDateTime next(
      LocalTime time, Instant now, Function<Instant, ZoneOffset> zone) {
    var localNow = LocalDateTime.ofInstant(now, zone.apply(now));
    var today = localNow.with(time);
    // A time can occur again today if the clocks are put back.
    boolean isAhead =
        today.isAfter(localNow)
            || offsets(today, zone).stream().anyMatch(it -> today.toInstant(it).isAfter(now));
    return isAhead ? today : today.plusDays(1);
  }

  /// Returns the offsets with which a local time occurs, in chronological order.
  static List<ZoneOffset> offsets(LocalDateTime time, Function<Instant, ZoneOffset> zone) {
    return Stream.of(time.minusDays(1), time, time.plusDays(1))
        .map(near -> zone.apply(near.toInstant(ZoneOffset.UTC)))
        .distinct()
        .filter(offset -> zone.apply(time.toInstant(offset)).equals(offset))
        .toList();
  }

  private static Instant instant(LocalDateTime time, Function<Instant, ZoneOffset> zone) {
    var offsets = offsets(time, zone);
    if (offsets.isEmpty()) {
      throw new TypeConversionException(
          "%s does not exist in the local time zone, because the clocks are put forward then; choose another time"
              .formatted(time));
    }
    if (offsets.size() > 1) {
      throw new TypeConversionException(
          "%s is ambiguous in the local time zone, because the clocks are put back then; write %1$s%s or %1$s%s"
              .formatted(time, offsets.getFirst(), offsets.getLast()));
    }
    return time.toInstant(offsets.getFirst());
  }
}
