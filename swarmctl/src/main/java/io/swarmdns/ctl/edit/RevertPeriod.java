package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.DurationConverter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses the period of a temporary change. The unit is required, because `--for 7 days` would
/// otherwise mean seven seconds, and a record with the data "days".
public final class RevertPeriod implements ITypeConverter<Duration> {
  @Override
  public Duration convert(@Nullable String text) {
    var period = String.valueOf(text).strip();
    if (period.matches("\\d+")) {
      throw new TypeConversionException(
          "'%s' has no unit; write %1$ss, %1$sm, %1$sh or %1$sd".formatted(period));
    }
    if (period.matches("\\d+M")) {
      throw new TypeConversionException(
          "'%s' can mean minutes or months; write m for minutes, or d for days".formatted(period));
    }
    return new DurationConverter().convert(period);
  }
}
