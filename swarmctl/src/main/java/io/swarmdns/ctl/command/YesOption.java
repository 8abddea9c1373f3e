package io.swarmdns.ctl.command;

import picocli.CommandLine.Option;

/// Whether questions are answered beforehand.
public final class YesOption {
  @Option(
      names = {"-y", "--yes"},
      description = "Go on without being asked.")
  private boolean given;

  public boolean given() {
    return given;
  }
}
