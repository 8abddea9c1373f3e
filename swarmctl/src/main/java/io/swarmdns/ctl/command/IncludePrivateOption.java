package io.swarmdns.ctl.command;

import picocli.CommandLine.Option;

/// The `--include-private` option of grants, secondary servers and catalogs.
public final class IncludePrivateOption {
  @Option(
      names = "--include-private",
      description = "Also cover the private zones that are not named exactly.")
  private boolean isGiven;

  public boolean isGiven() {
    return isGiven;
  }
}
