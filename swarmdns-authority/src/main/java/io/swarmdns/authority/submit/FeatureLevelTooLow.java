package io.swarmdns.authority.submit;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/// Thrown when a call requires a higher [io.swarmdns.authority.settings.FeatureLevel] than the
/// cluster has.
public final class FeatureLevelTooLow extends StatusRuntimeException {
  private static final long serialVersionUID = 1L;

  private final int required;

  FeatureLevelTooLow(int required) {
    super(
        Status.FAILED_PRECONDITION.withDescription(
            "not every node is known to support this feature: start any nodes that are"
                + " down, and upgrade any that run an older version; see swarmctl status"));
    this.required = required;
  }

  /// The feature level that the call needs.
  public int required() {
    return required;
  }
}
