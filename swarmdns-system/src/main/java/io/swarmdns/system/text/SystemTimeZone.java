package io.swarmdns.system.text;

import io.swarmdns.system.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;

/// The time zone of the system's own programs. Java has its own copy of the time zone data, and
/// misreads values of `TZ` such as `CET-1CEST,M3.5.0,M10.5.0/3`.
public final class SystemTimeZone {
  /// `struct tm` starts with nine `int` fields, which `long tm_gmtoff` follows.
  private static final int GMTOFF_OFFSET = 40;

  private static final int TM_BYTES_MAX = 64;

  private static final SystemCall LOCALTIME_R = SystemCall.of("localtime_r");

  private SystemTimeZone() {}

  public static ZoneOffset offsetAt(Instant time) {
    try (var arena = Arena.ofConfined()) {
      var seconds = arena.allocateFrom(ValueLayout.JAVA_LONG, time.getEpochSecond());
      var fields = arena.allocate(TM_BYTES_MAX, Long.BYTES);
      if (LOCALTIME_R.call(seconds.address(), fields.address(), 0) == 0) {
        throw new DateTimeException("the system cannot represent the time " + time);
      }
      return ZoneOffset.ofTotalSeconds((int) fields.get(ValueLayout.JAVA_LONG, GMTOFF_OFFSET));
    }
  }

  /// Like [#offsetAt], for a time that a user has typed. The C library silently uses UTC if the
  /// data of a named zone is not installed, and it reads `GMT+2` as two hours behind UTC.
  ///
  /// @throws IllegalArgumentException if `TZ` names a zone whose offset differs from the system's
  static ZoneOffset checkedOffsetAt(Instant time) {
    var offset = offsetAt(time);
    var name = Objects.requireNonNullElse(System.getenv("TZ"), "").replaceFirst("^:", "");
    if (namedOffset(name, time).filter(named -> !named.equals(offset)).isPresent()) {
      throw new IllegalArgumentException(
          "is an unclear local time, because this system gives TZ=%s the unexpected offset %s; add an offset or Z to the time, or install current time zone data"
              .formatted(name, offset.equals(ZoneOffset.UTC) ? "+00:00" : offset));
    }
    return offset;
  }

  private static Optional<ZoneOffset> namedOffset(String name, Instant time) {
    try {
      return Optional.of(ZoneId.of(name).getRules().getOffset(time));
    } catch (DateTimeException _) {
      return Optional.empty(); // a path or a POSIX rule
    }
  }
}
