package io.swarmdns.authority.dnssec.hsm;

/// Thrown when an HSM operation fails. The message is shown to operators.
public sealed class HsmException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  HsmException(String message) {
    super(message);
  }

  /// Thrown when the HSM works, but has another key under the requested label or ID.
  static final class WrongKey extends HsmException {
    private static final long serialVersionUID = 1;

    WrongKey(String key) {
      super(
          "the key %s in this node's HSM does not match the zone's DNSKEY record; copy the original key to that HSM"
              .formatted(key));
    }
  }

  /// Thrown when the HSM works but has no unique key with the requested label or ID.
  static final class KeyNotFound extends HsmException {
    private static final long serialVersionUID = 1;

    KeyNotFound(String message) {
      super(message);
    }
  }
}
