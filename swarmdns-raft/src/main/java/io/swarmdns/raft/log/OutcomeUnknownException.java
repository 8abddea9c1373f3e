package io.swarmdns.raft.log;

import org.jspecify.annotations.Nullable;

/// Leadership was lost, or the log failed, after the operation had started. The operation might
/// already be committed, might be committed later, or might never be committed. If the caller
/// retries, the state machine must be able to detect the duplicate.
public final class OutcomeUnknownException extends LogException {
  private static final long serialVersionUID = 1;

  public OutcomeUnknownException(String why, @Nullable Throwable cause) {
    super("it is unknown whether the change was or will be committed: " + why, cause);
  }
}
