package io.swarmdns.ctl.typed;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses the date and time of a scheduled change (RFC 3339, with optional seconds). A time without
/// an offset is local.
public final class FutureTime implements ITypeConverter<Instant> {
  private static final int YEAR_MAX = 9999;

  @Override
  public Instant convert(@Nullable String text) {
    return parse(String.valueOf(text), ZoneId.systemDefault());
  }

  static Instant parse(String text, ZoneId localZone) {
    var iso =
        text.strip()
            .toUpperCase(Locale.ROOT)
            .replaceFirst("^(\\S+)\\s+(?=\\d)", "$1T")
            .replaceFirst("T(?=\\d:)", "T0")
            .replaceFirst("\\s*(UTC|GMT|Z)$", "Z")
            .replaceFirst("\\s*([+-]\\d\\d):?(\\d\\d)$", "$1:$2");
    try {
      var parsed =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(iso, OffsetDateTime::from, LocalDateTime::from);
      if (Math.abs(LocalDateTime.from(parsed).getYear()) > YEAR_MAX) {
        throw new DateTimeException("the year is out of range");
      }
      return parsed instanceof OffsetDateTime time
          ? time.toInstant()
          : local(LocalDateTime.from(parsed), localZone);
    } catch (DateTimeException _) {
      throw new TypeConversionException(
          "'%s' is not a date with a time, such as 2027-03-01T22:00 (local time), 2027-03-01T22:00Z or 2027-03-01T22:00+01:00"
              .formatted(text));
    }
  }

  private static Instant local(LocalDateTime time, ZoneId zone) {
    var offsets = zone.getRules().getValidOffsets(time);
    if (offsets.isEmpty()) {
      throw new TypeConversionException(
          "%s does not exist in the time zone %s, because the clocks are put forward then; choose another time"
              .formatted(time, zone));
    }
    if (offsets.size() > 1) {
      throw new TypeConversionException(
          "%s is ambiguous in the time zone %s, because the clocks are put back then; write %1$s%s or %1$s%s"
              .formatted(time, zone, offsets.getFirst(), offsets.getLast()));
    }
    return time.toInstant(offsets.getFirst());
  }
}
