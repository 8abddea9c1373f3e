package io.swarmdns.ctl.config;

import io.swarmdns.ctl.outcome.CommandFailure;
import java.util.Comparator;

/// Where something stands.
///
/// @param line 0: it is no line of a file
public record ConfigLocation(String file, int line) implements Comparable<ConfigLocation> {
  private static final Comparator<ConfigLocation> IN_ORDER =
      Comparator.comparing(ConfigLocation::file).thenComparingInt(ConfigLocation::line);

  /// What ends the command, because it is unclear what is meant here.
  ///
  /// @param what is wrong, and what to do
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
