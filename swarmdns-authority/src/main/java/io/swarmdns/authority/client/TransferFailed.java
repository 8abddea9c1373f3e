package io.swarmdns.authority.client;

/// Why a zone could not be had from a primary, for people.
public class TransferFailed extends Exception {
  private static final long serialVersionUID = 1L;

  public TransferFailed(String reason) {
    super(reason);
  }

  /// Whether nothing has come at all.
  public final boolean isNoResponse() {
    return this instanceof NoResponseException;
  }

  /// The reason as it is shown.
  public final String reason() {
    return String.valueOf(getMessage());
  }
}
