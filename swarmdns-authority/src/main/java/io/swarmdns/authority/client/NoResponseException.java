package io.swarmdns.authority.client;

/// A primary could not be reached, or has said nothing. So it is with its other zones.
public final class NoResponseException extends TransferFailed {
  private static final long serialVersionUID = 1L;

  public NoResponseException(String reason) {
    super(reason);
  }
}
