package io.swarmdns.ctl.steer;

import picocli.CommandLine.Option;

/// The `--change-types` option of the commands that change pools and steering policies.
public final class ChangeTypesOption {
  @Option(
      names = "--change-types",
      description =
          "Allow a change of pools or policies to add or remove the A or AAAA records of steered"
              + " names, for example when a pool gets its first IPv6 address.")
  private boolean given;

  public boolean given() {
    return given;
  }
}
