package io.swarmdns.raft.log;

/// A membership change is invalid for the log's current configuration.
public final class MemberChangeRefusedException extends LogException {
  private static final long serialVersionUID = 1;

  public MemberChangeRefusedException(String message) {
    super(message, null);
  }
}
