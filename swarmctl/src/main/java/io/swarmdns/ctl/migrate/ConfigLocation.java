package io.swarmdns.ctl.migrate;

import io.swarmdns.ctl.outcome.CommandFailure;
import java.util.Comparator;

/// A location in a configuration file.
///
/// @param line the line number, or 0 if the source has no lines, such as a command-line option
public record ConfigLocation(String file, int line) implements Comparable<ConfigLocation> {
  private static final Comparator<ConfigLocation> IN_ORDER =
      Comparator.comparing(ConfigLocation::file).thenComparingInt(ConfigLocation::line);

  /// Creates a usage error that names this location. Throwing the error ends the command.
  ///
  /// @param what the problem and its remedy
  public CommandFailure failure(String what) {
    return CommandFailure.usage(this + ": " + what);
  }

  @Override
  public int compareTo(ConfigLocation other) {
    return IN_ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return line == 0 ? file : file + ":" + line;
  }
}
