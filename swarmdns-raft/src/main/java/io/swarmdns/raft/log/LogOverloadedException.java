package io.swarmdns.raft.log;

/// The entry was not appended because too many proposals are in flight. Retry after some of them
/// have completed.
public final class LogOverloadedException extends LogException {
  private static final long serialVersionUID = 1;

  public LogOverloadedException(String message) {
    super(message, null);
  }
}
