package io.swarmdns.authority.update;

/// Why an update is not made.
public final class UpdateRefused extends Exception {
  private static final long serialVersionUID = 1;

  private final int rcode;

  /// @param rcode what the client is told
  /// @param reason for the log
  public UpdateRefused(int rcode, String reason) {
    super(reason);
    this.rcode = rcode;
  }

  public int rcode() {
    return rcode;
  }
}
