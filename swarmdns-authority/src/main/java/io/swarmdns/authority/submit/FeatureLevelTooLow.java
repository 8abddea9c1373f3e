package io.swarmdns.authority.submit;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/// Ends a call that needs a higher [io.swarmdns.authority.state.FeatureLevel] than the cluster has.
public final class FeatureLevelTooLow extends StatusRuntimeException {
  private static final long serialVersionUID = 1L;

  private final int required;

  FeatureLevelTooLow(int required) {
    super(
        Status.FAILED_PRECONDITION.withDescription(
            "not every node is known to understand this: start the nodes that are down, and upgrade"
                + " those that do not; see swarmctl status"));
    this.required = required;
  }

  /// The feature level that the call needs.
  public int required() {
    return required;
  }
}
