package io.swarmdns.gossip.channel;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/// What ends a call that is not done.
public final class GrpcError {
  private GrpcError() {}

  /// @param why for people
  public static StatusRuntimeException of(Status status, String why) {
    return status.withDescription(why).asRuntimeException();
  }
}
