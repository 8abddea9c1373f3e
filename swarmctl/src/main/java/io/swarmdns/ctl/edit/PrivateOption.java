package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.ZoneSetup;
import picocli.CommandLine.Option;

/// The options `--private` and `--public` of the commands that create zones.
public final class PrivateOption {
  @Option(
      names = "--private",
      description =
          "Create the zone as private: it answers only clients with a query grant; see swarmctl"
              + " grant query. An existing zone must already be private.")
  private boolean isPrivate;

  @Option(
      names = "--public",
      description = "Create the zone as public, although it is below a private zone.")
  private boolean isPublic;

  /// Returns whether `--private` was given.
  public boolean isGiven() {
    return isPrivate;
  }

  public ZoneSetup.Builder setup() {
    if (isPrivate && isPublic) {
      throw CommandFailure.usage("--private and --public cannot be used together");
    }
    return ZoneSetup.newBuilder().setPublic(isPublic);
  }
}
