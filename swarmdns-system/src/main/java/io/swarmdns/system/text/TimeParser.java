package io.swarmdns.system.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parses all times that users type: a date, a time of day, or both, with an optional offset. The
/// syntax follows RFC 3339, with optional seconds.
///
/// Each method throws an `IllegalArgumentException` whose message has no subject, so that the
/// caller can prefix the invalid text.
///
/// @param localZone returns the local offset from UTC at a time
public record TimeParser(Instant now, Function<Instant, ZoneOffset> localZone) {
  private static final int YEAR_MAX = 9999;
  private static final Duration AGE_MAX = Duration.ofDays(365);

  /// Yesterday can lack a time, if the clocks were put forward.
  private static final int DAYS_BACK_MAX = 2;

  private static final DateTimeFormatter SYNTAX =
      new DateTimeFormatterBuilder()
          .appendOptional(DateTimeFormatter.ISO_LOCAL_DATE)
          .optionalStart()
          .appendLiteral('T')
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .optionalEnd()
          .appendPattern("[XXX]")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  /// The normalized text, and the parts that it has.
  private record Typed(
      String iso,
      @Nullable LocalDate date,
      @Nullable LocalTime time,
      @Nullable ZoneOffset offset) {}

  public static TimeParser ofSystem() {
    return new TimeParser(Instant.now(), SystemTimeZone::checkedOffsetAt);
  }

  /// Parses the time of a scheduled change. A time without an offset is local, and a time without a
  /// date means the next such time.
  public Instant future(String text) {
    var problem =
        "is not a date with a time, such as 2027-03-01T22:00 (local time), 2027-03-01T22:00Z or 2027-03-01T22:00+01:00, nor a time such as 22:00";
    var typed = split(text, problem);
    if (typed.time == null) {
      throw new IllegalArgumentException(problem);
    }
    var zone = zone(typed);
    var time = typed.date == null ? next(typed.time, zone) : typed.date.atTime(typed.time);
    var offsets = offsets(time, zone);
    if (offsets.isEmpty()) {
      throw new IllegalArgumentException(
          "does not exist in the local time zone, because the clocks are put forward on %s; choose another time"
              .formatted(time.toLocalDate()));
    }
    if (offsets.size() > 1) {
      throw new IllegalArgumentException(
          "is ambiguous in the local time zone, because the clocks are put back then; write %1$s%2$s or %1$s%3$s"
              .formatted(time, offsets.getFirst(), offsets.getLast()));
    }
    return time.toInstant(offsets.getFirst());
  }

  /// Parses an age such as `2h`, a time of day as its most recent occurrence, or a [#date].
  public Instant past(String text) {
    var problem =
        "is neither a time such as 2026-01-31T12:00Z or 15:06 nor an age from 1s to 365d, such as 2h";
    if (!text.contains(":") && !text.contains("-")) {
      try {
        return now.minus(DurationParser.parse(text, Duration.ofSeconds(1), AGE_MAX));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(problem, e);
      }
    }
    var typed = split(text, problem);
    return typed.date == null && typed.time != null
        ? previous(typed.time, zone(typed))
        : date(text);
  }

  /// Like [#past], for an inclusive limit. A time without a fraction includes its entire second,
  /// because zone histories show only whole seconds.
  public Instant pastInclusive(String text) {
    var time = past(text);
    boolean isWholeSecond = time.equals(time.truncatedTo(ChronoUnit.SECONDS));
    return isWholeSecond && !text.contains(".") ? time.plusMillis(999) : time;
  }

  /// Parses a date with an optional time. The offset is required unless local time is UTC: output
  /// shows UTC, but a time alone is local, so that a user may mean either.
  public Instant date(String text) {
    var problem = "is not a time such as 2030-01-31Z or 2030-01-31T12:00:00Z";
    var typed = split(text, problem);
    if (typed.date == null) {
      throw new IllegalArgumentException(problem);
    }
    var time = typed.date.atTime(Objects.requireNonNullElse(typed.time, LocalTime.MIDNIGHT));
    if (typed.offset != null) {
      return time.toInstant(typed.offset);
    }
    var utc = time.toInstant(ZoneOffset.UTC);
    var offsets = offsets(time, localZone);
    for (var offset : offsets.isEmpty() ? List.of(localZone.apply(utc)) : offsets) {
      if (!offset.equals(ZoneOffset.UTC)) {
        throw new IllegalArgumentException(
            "has no offset; write %1$sZ for UTC, or %1$s%2$s for local time"
                .formatted(typed.time == null ? time : typed.iso, offset));
      }
    }
    return utc;
  }

  private static Typed split(String text, String problem) {
    var iso =
        text.strip()
            .toUpperCase(Locale.ROOT)
            .replaceFirst("^(\\S+)\\s+(?=\\d)", "$1T")
            .replaceFirst("^(?=\\d+:)", "T")
            .replaceFirst("T(?=\\d:)", "T0")
            .replaceFirst("\\s*(UTC|GMT|Z)$", "Z")
            .replaceFirst("\\s*([+-]\\d\\d):?(\\d\\d)$", "$1:$2");
    try {
      var parsed = SYNTAX.parse(iso);
      var date = parsed.query(TemporalQueries.localDate());
      if (date != null && Math.abs(date.getYear()) > YEAR_MAX) {
        throw new DateTimeException("the year is out of range");
      }
      return new Typed(
          iso,
          date,
          parsed.query(TemporalQueries.localTime()),
          parsed.query(TemporalQueries.offset()));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(problem, e);
    }
  }

  private Function<Instant, ZoneOffset> zone(Typed typed) {
    var offset = typed.offset;
    return offset == null ? localZone : _ -> offset;
  }

  private LocalDateTime next(LocalTime time, Function<Instant, ZoneOffset> zone) {
    var localNow = LocalDateTime.ofInstant(now, zone.apply(now));
    var today = localNow.with(time);
    // A time can occur again today if the clocks are put back.
    boolean isAhead =
        today.isAfter(localNow)
            || offsets(today, zone).stream().anyMatch(it -> today.toInstant(it).isAfter(now));
    return isAhead ? today : today.plusDays(1);
  }

  private Instant previous(LocalTime timeOfDay, Function<Instant, ZoneOffset> zone) {
    var today = LocalDateTime.ofInstant(now, zone.apply(now)).with(timeOfDay);
    for (int days = 0; days <= DAYS_BACK_MAX; days++) {
      var time = today.minusDays(days);
      for (var offset : offsets(time, zone).reversed()) {
        if (!time.toInstant(offset).isAfter(now)) {
          return time.toInstant(offset);
        }
      }
    }
    throw new IllegalArgumentException("has not occurred recently; add a date and an offset");
  }

  /// Returns the offsets with which a local time occurs, in chronological order.
  private static List<ZoneOffset> offsets(LocalDateTime time, Function<Instant, ZoneOffset> zone) {
    return Stream.of(time.minusDays(1), time, time.plusDays(1))
        .map(near -> zone.apply(near.toInstant(ZoneOffset.UTC)))
        .distinct()
        .filter(offset -> zone.apply(time.toInstant(offset)).equals(offset))
        .toList();
  }
}
