package io.swarmdns.admin.http;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.ReplyBudget;
import io.swarmdns.admin.rpc.WorkingMemory;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Charges the calls that an HTTP request makes to the admin service to the request's reservation.
/// A call first waits for its [WorkingMemory]. A reply that does not fit ends the call with the
/// budget's rejection.
record ReplyCharger(ReplyBudget.Reservation reservation, WorkingMemory estimates)
    implements ClientInterceptor {
  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    var call = next.newCall(method, options);
    return new SimpleForwardingClientCall<>(call) {
      @Override
      public void start(ClientCall.Listener<R> listener, Metadata headers) {
        super.start(new ChargingListener<>(listener, call), headers);
      }

      @Override
      public void sendMessage(Q request) {
        try {
          reservation.admitStep(estimates.of(request));
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw Status.CANCELLED.withCause(e).asRuntimeException();
        }
        super.sendMessage(request);
      }
    };
  }

  private final class ChargingListener<R> extends SimpleForwardingClientCallListener<R> {
    private final ClientCall<?, R> call;
    private @Nullable Status rejection;

    ChargingListener(ClientCall.Listener<R> listener, ClientCall<?, R> call) {
      super(listener);
      this.call = call;
    }

    @Override
    public void onMessage(R reply) {
      if (rejection != null) {
        return;
      }
      try {
        reservation.add(((MessageLite) reply).getSerializedSize());
      } catch (StatusRuntimeException e) {
        rejection = e.getStatus();
        call.cancel("the reply exceeds the memory budget", null);
        return;
      }
      super.onMessage(reply);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      super.onClose(Objects.requireNonNullElse(rejection, status), trailers);
    }
  }
}
