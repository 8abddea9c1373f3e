package io.swarmdns.authority.dnssec.hsm;

/// The device is there, and lacks a key.
final class KeyMissing extends DeviceFailure {
  private static final long serialVersionUID = 1;

  KeyMissing(String message) {
    super(message);
  }
}
