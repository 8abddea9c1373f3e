package io.swarmdns.peer.channel;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/// A server call that any thread can abort at any time. After the call is closed, further
/// operations by the service are ignored. The methods are synchronized because gRPC's `ServerCall`
/// is not thread-safe.
final class AbortableCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private boolean closed;

  AbortableCall(ServerCall<Q, R> call) {
    super(call);
  }

  /// Closes the call with an error status, unless the call is already closed.
  synchronized void abort(Status status) {
    close(status, new Metadata());
  }

  synchronized boolean isClosed() {
    return closed;
  }

  @Override
  public synchronized void request(int numMessages) {
    if (!closed) {
      super.request(numMessages);
    }
  }

  @Override
  public synchronized void sendHeaders(Metadata headers) {
    if (!closed) {
      super.sendHeaders(headers);
    }
  }

  @Override
  public synchronized void sendMessage(R message) {
    if (!closed) {
      super.sendMessage(message);
    }
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!closed) {
      closed = true;
      super.close(status, trailers);
    }
  }
}
