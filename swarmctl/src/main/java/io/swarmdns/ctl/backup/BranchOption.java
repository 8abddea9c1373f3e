package io.swarmdns.ctl.backup;

import java.util.List;
import picocli.CommandLine.Option;

/// The option `--branch` of the commands that restore zones.
public final class BranchOption {
  @Option(
      names = "--branch",
      paramLabel = "ID",
      description =
          "Restore from this branch of a history that has forked. Warnings and errors list the IDs."
              + " Repeat the option for each placement group that has forked.")
  private List<String> ids = List.of();

  public List<String> ids() {
    return ids;
  }
}
