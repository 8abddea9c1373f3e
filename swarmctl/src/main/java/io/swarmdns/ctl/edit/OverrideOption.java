package io.swarmdns.ctl.edit;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The option `--override`.
public final class OverrideOption {
  @Option(
      names = "--override",
      paramLabel = "GUARD",
      split = ",",
      converter = GuardConverter.class,
      description =
          "Apply this change although this guard refuses it: loss, exposure, outage, guess, in-use, mass-deletion or locked; may be repeated. --yes does not imply this.")
  private List<String> guards = List.of();

  public List<String> guards() {
    return guards;
  }

  /// Checks the name of a guard.
  public static final class GuardConverter implements ITypeConverter<String> {
    @Override
    public String convert(@Nullable String text) {
      var name = String.valueOf(text).strip().toLowerCase(Locale.ROOT).replace('_', '-');
      if (!List.of("loss", "exposure", "outage", "guess", "in-use", "mass-deletion", "locked")
          .contains(name)) {
        throw new TypeConversionException(
            "'"
                + text
                + "' is not a guard; use loss, exposure, outage, guess, in-use, mass-deletion or locked");
      }
      return name;
    }
  }
}
