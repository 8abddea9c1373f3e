package io.swarmdns.ctl.command;

import io.swarmdns.backup.archive.PointInTime;
import io.swarmdns.ctl.typed.PastTime;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses a [PointInTime] or a [PastTime].
public final class InstantConverter implements ITypeConverter<Instant> {
  @Override
  public Instant convert(@Nullable String text) {
    try {
      return parse(String.valueOf(text));
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  private static Instant parse(String text) {
    var now = Instant.now();
    return PastTime.parse(text, now).orElseGet(() -> PointInTime.parse(text, now));
  }

  /// Parses an inclusive time limit into the last millisecond that the limit includes.
  public static final class Inclusive implements ITypeConverter<Instant> {
    @Override
    public Instant convert(@Nullable String text) {
      try {
        var typed = String.valueOf(text);
        var now = Instant.now();
        return Instant.ofEpochMilli(
            PastTime.parse(typed, now)
                .map(time ->
                    typed.contains(".") ? time.toEpochMilli() : PointInTime.lastMillis(time))
                .orElseGet(() -> PointInTime.lastMillis(typed, now)));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
