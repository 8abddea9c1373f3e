package io.swarmdns.raft.log;

import io.swarmdns.system.ExceptionText;

/// A defect in the state machine has prevented a committed entry from being applied. The state may
/// contain a part of the entry, so reopening the log does not help.
public final class EntryFailedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final long index;

  /// @param change describes the entry for the operator
  public EntryFailedException(long index, String change, Throwable cause) {
    super(
        "cannot apply entry %d (%s): %s".formatted(index, change, ExceptionText.unexpected(cause)),
        cause);
    this.index = index;
  }

  public LogHealth.Halted health() {
    return new LogHealth.Halted(index, String.valueOf(getMessage()));
  }
}
