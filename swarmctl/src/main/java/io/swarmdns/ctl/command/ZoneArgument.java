package io.swarmdns.ctl.command;

import io.swarmdns.ctl.typed.ZoneOrigins;
import picocli.CommandLine.Parameters;

/// The zone that a command is about.
public final class ZoneArgument {
  @Parameters(index = "0", paramLabel = "ZONE", description = "The zone's name.")
  private String zone = "";

  /// Absolute: with the dot at its end.
  public String origin() {
    return ZoneOrigins.absolute(zone);
  }
}
