package io.swarmdns.raft.log;

import org.jspecify.annotations.Nullable;

/// The base class for failures of replicated log operations.
public abstract sealed class LogException extends RuntimeException
    permits NotLeaderException,
        OutcomeUnknownException,
        LogUnavailableException,
        LogOverloadedException,
        MemberChangeRefusedException {
  private static final long serialVersionUID = 1;

  LogException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
