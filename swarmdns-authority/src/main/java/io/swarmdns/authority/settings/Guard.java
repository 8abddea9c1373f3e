package io.swarmdns.authority.settings;

import java.util.Locale;
import java.util.stream.Stream;

/// A rule that refuses valid but dangerous changes.
public enum Guard {
  IN_USE,
  MASS_DELETION,
  LOCKED;

  /// @throws IllegalArgumentException if no guard has this name
  public static Guard parse(String text) {
    return Stream.of(values())
        .filter(guard -> guard.toString().equalsIgnoreCase(text.strip().replace('_', '-')))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'%.40s' is not a guard; use in-use, mass-deletion or locked".formatted(text)));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
