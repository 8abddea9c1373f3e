package io.swarmdns.authority.dnssec.hsm;

/// The device is there, and lacks a key.
final class HsmKeyNotFoundException extends HsmException {
  private static final long serialVersionUID = 1;

  HsmKeyNotFoundException(String message) {
    super(message);
  }
}
