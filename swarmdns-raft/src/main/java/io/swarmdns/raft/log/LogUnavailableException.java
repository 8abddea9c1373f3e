package io.swarmdns.raft.log;

import org.jspecify.annotations.Nullable;

/// The log on this node cannot perform the operation at present. The operation had no effect.
public final class LogUnavailableException extends LogException {
  private static final long serialVersionUID = 1;

  private final Reason reason;

  /// The reason why the log is unavailable.
  public enum Reason {
    /// The file system that contains the log is nearly full.
    DISK_FULL,
    /// This node is the leader, but has not yet applied all entries of earlier terms.
    NOT_READY,
    /// The log has stopped on this node, or is not open yet.
    STOPPED,
    /// Another membership change or leadership transfer is in progress.
    BUSY,
    /// The operation timed out.
    TIMEOUT
  }

  public LogUnavailableException(Reason reason, String message) {
    this(reason, message, null);
  }

  public LogUnavailableException(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
