package io.swarmdns.authority.dnssec.hsm;

/// What a device did not do, with the reason for people.
public sealed class HsmException extends IllegalStateException permits HsmKeyNotFoundException {
  private static final long serialVersionUID = 1;

  HsmException(String message) {
    super(message);
  }
}
