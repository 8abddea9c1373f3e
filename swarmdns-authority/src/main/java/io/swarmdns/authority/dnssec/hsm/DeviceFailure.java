package io.swarmdns.authority.dnssec.hsm;

/// What a device did not do, with the reason for people.
public sealed class DeviceFailure extends IllegalStateException permits KeyMissing {
  private static final long serialVersionUID = 1;

  DeviceFailure(String message) {
    super(message);
  }
}
