package io.swarmdns.ctl.edit;

import picocli.CommandLine.Option;

/// The `--private` option of the commands that create zones.
public final class PrivateOption {
  @Option(
      names = "--private",
      description =
          "Create the zone as private: it answers only clients with a query grant; see swarmctl"
              + " grant query. An existing zone must already be private.")
  private boolean isPrivate;

  public boolean isGiven() {
    return isPrivate;
  }
}
