package io.swarmdns.ctl.zone;

import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ZoneEdit;
import picocli.CommandLine.Option;

/// The `--no-sign` option of the commands that create zones.
final class NoSignOption {
  @Option(
      names = "--no-sign",
      description = "Leave a new zone unsigned, in spite of swarmctl zone defaults --sign.")
  private boolean isGiven;

  boolean isGiven() {
    return isGiven;
  }

  void applyTo(ImportHeader.Builder header) {
    if (isGiven) {
      header.setSign(false);
    }
  }

  void applyTo(ZoneEdit.Builder creation) {
    if (isGiven) {
      creation.setSign(false);
    }
  }
}
