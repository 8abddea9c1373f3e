package io.swarmdns.authority.sim;

/// Something that must never be so has been so.
final class InvariantViolation extends AssertionError {
  private static final long serialVersionUID = 1;

  InvariantViolation(String what) {
    super(what);
  }
}
