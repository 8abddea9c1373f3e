package io.swarmdns.authority.finding;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// A rule that refuses valid but dangerous changes.
public enum Guard {
  IN_USE,
  MASS_DELETION,
  LOCKED,

  /// Refuses to remove, as a side effect, records or private keys that no command can bring back.
  LOSS,

  /// Refuses to let, as a side effect, more clients or credentials read or change something.
  EXPOSURE,

  /// Refuses to make, as a side effect, existing names unresolvable or bogus.
  OUTAGE,

  /// Refuses to commit one of two readings of the input.
  GUESS;

  /// The guards that an owner enables and suspends for a zone. The others are always on, and each
  /// is the class of some [FindingCode]s.
  public static final List<Guard> OF_PROTECTION = List.of(IN_USE, MASS_DELETION, LOCKED);

  /// @throws IllegalArgumentException if no guard has this name
  public static Guard parse(String text) {
    return Stream.of(values())
        .filter(guard -> guard.toString().equalsIgnoreCase(text.strip().replace('_', '-')))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'%.40s' is not a guard; use loss, exposure, outage, guess, in-use, mass-deletion or locked"
                    .formatted(text)));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
