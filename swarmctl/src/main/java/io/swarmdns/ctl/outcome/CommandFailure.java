package io.swarmdns.ctl.outcome;

import java.util.List;

/// Ends a command with an exit code and an error message that states what failed, where, and what
/// to do.
public final class CommandFailure extends RuntimeException {
  /// Distinguishes the failed calls from which a command can recover.
  public enum Reason {
    /// The object does not exist.
    ABSENT,
    /// No node responded, but a retry may succeed.
    TRANSIENT,
    OTHER
  }

  private final Reason reason;
  private final ExitCode exitCode;
  private final List<String> lines;

  public CommandFailure(ExitCode exitCode, List<String> lines) {
    this(exitCode, lines, Reason.OTHER);
  }

  private CommandFailure(ExitCode exitCode, List<String> lines, Reason reason) {
    super(String.join("\n", lines));
    this.reason = reason;
    this.exitCode = exitCode;
    this.lines = List.copyOf(lines);
  }

  public CommandFailure(ExitCode exitCode, String line) {
    this(exitCode, List.of(line));
  }

  public static CommandFailure usage(String line) {
    return new CommandFailure(ExitCode.USAGE, line);
  }

  public static CommandFailure failed(String line) {
    return new CommandFailure(ExitCode.FAILED, line);
  }

  public static CommandFailure refused(String line) {
    return new CommandFailure(ExitCode.REFUSED, line);
  }

  public static CommandFailure unreachable(String line) {
    return new CommandFailure(ExitCode.UNREACHABLE, line);
  }

  /// Throws the failures of a command for several zones as one, with the first failure's exit code.
  public static void throwIfAny(List<CommandFailure> failures) {
    if (!failures.isEmpty()) {
      throw new CommandFailure(
          failures.getFirst().exitCode(),
          failures.stream().flatMap(failure -> failure.lines().stream()).toList());
    }
  }

  public CommandFailure withReason(Reason other) {
    return new CommandFailure(exitCode, lines, other);
  }

  public Reason reason() {
    return reason;
  }

  public ExitCode exitCode() {
    return exitCode;
  }

  public List<String> lines() {
    return lines;
  }

  /// Rethrows this failure unless it has the expected exit code.
  public void rethrowUnless(ExitCode expected) {
    if (exitCode != expected) {
      throw this;
    }
  }

  /// Rethrows this failure if no node could be reached.
  public void rethrowIfUnreachable() {
    if (exitCode == ExitCode.UNREACHABLE) {
      throw this;
    }
  }
}
