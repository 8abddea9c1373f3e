package io.swarmdns.peer.channel;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/// Creates the exceptions that end a gRPC call with an error status.
public final class GrpcError {
  private GrpcError() {}

  /// @param why a human-readable description of the error
  public static StatusRuntimeException of(Status status, String why) {
    return status.withDescription(why).asRuntimeException();
  }
}
