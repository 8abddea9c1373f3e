package io.swarmdns.bench;

import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/// A subcommand of `scripts/bench`. Its `call` method returns the exit code.
@Command(mixinStandardHelpOptions = true)
public abstract class BenchCommand implements Callable<Integer> {
  /// The exit code of a test that was skipped completely, and must not look as if it had passed.
  protected static final int NOT_RUN = 1;

  @ParentCommand
  @SuppressWarnings("NullAway.Init")
  public // set by picocli
  Bench bench;

  /// Prints a SKIPPED line if a prerequisite is missing on this machine.
  ///
  /// @return whether a prerequisite is missing
  public static boolean isSkipped(Optional<String> missingPrerequisite) {
    missingPrerequisite.ifPresent(reason -> System.err.println("SKIPPED: " + reason));
    return missingPrerequisite.isPresent();
  }
}
