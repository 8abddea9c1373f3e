package io.swarmdns.peer.identity;

import java.io.IOException;

/// Reports an invalid or missing key, certificate or join token. The message is shown to the
/// operator: it names the problem and the remedy, and never contains a secret.
public final class IdentityException extends IOException {
  private static final long serialVersionUID = 1L;

  public IdentityException(String message) {
    super(message);
  }

  public IdentityException(String message, Throwable cause) {
    super(message, cause);
  }
}
