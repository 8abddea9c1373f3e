package io.swarmdns.ctl.command;

import io.swarmdns.backup.archive.PointInTime;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses a [PointInTime].
public final class InstantConverter implements ITypeConverter<Instant> {
  @Override
  public Instant convert(@Nullable String text) {
    try {
      return PointInTime.parse(String.valueOf(text), Instant.now());
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  /// Parses an inclusive time limit into the last millisecond that the limit includes.
  public static final class Inclusive implements ITypeConverter<Instant> {
    @Override
    public Instant convert(@Nullable String text) {
      try {
        return Instant.ofEpochMilli(PointInTime.lastMillis(String.valueOf(text), Instant.now()));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
