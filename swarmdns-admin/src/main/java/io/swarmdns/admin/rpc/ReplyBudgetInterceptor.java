package io.swarmdns.admin.rpc;

import com.google.protobuf.MessageLite;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.channel.Caller;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Charges the replies of reading gRPC calls to the [ReplyBudget], until the transport has sent
/// them. This includes the replies that this node only passes on from another node.
///
/// In-process calls are exempt. They belong to an HTTP request or to another call, which would
/// otherwise wait for its own memory.
record ReplyBudgetInterceptor(OperationTable operations) implements ServerInterceptor {
  private static final Context.Key<ReplyBudget.Reservation> RESERVATION =
      Context.key("swarmdns-reply-memory");

  /// Waits until the current call may build its reply.
  static void admitCurrentCall(LongSupplier workingBytes) throws InterruptedException {
    var reservation = RESERVATION.get();
    if (reservation == null) {
      return;
    }
    if (ForwardedCallInterceptor.forwardedBy().isPresent()) {
      reservation.admitForwarded(workingBytes.getAsLong());
    } else {
      reservation.admit(workingBytes.getAsLong());
    }
  }

  /// Keeps the memory of the current call until the result is closed, even if the client cancels
  /// the call. Returns null if the call is exempt.
  static ReplyBudget.@Nullable Reservation retainCurrent() {
    var reservation = RESERVATION.get();
    return reservation == null ? null : reservation.retain();
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var row = operations.get(call.getMethodDescriptor());
    boolean isStepOfChange =
        row.isNeededByChanges() && ForwardedCallInterceptor.forwardedBy().isPresent();
    boolean mayRead = row.isBudgeted() || row.hasPreviews();
    if (!mayRead || isStepOfChange || AdminChannel.isCurrentCallInProcess()) {
      return next.startCall(call, headers);
    }
    var reservation = operations.replies().open(Caller.current());
    var listener =
        Contexts.interceptCall(
            Context.current().withValue(RESERVATION, reservation),
            row.isBudgeted() ? new ChargedCall<>(call, reservation) : call,
            headers,
            next);
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onComplete() {
        reservation.close();
        super.onComplete();
      }

      @Override
      public void onCancel() {
        reservation.close();
        super.onCancel();
      }
    };
  }

  /// Charges only the latest message, because flow control delays the next one. After a message
  /// that does not fit, the call sends nothing more, and ends with the rejection.
  private static final class ChargedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final ReplyBudget.Reservation reservation;
    private volatile @Nullable Status rejection;

    ChargedCall(ServerCall<Q, R> call, ReplyBudget.Reservation reservation) {
      super(call);
      this.reservation = reservation;
    }

    @Override
    public void sendMessage(R reply) {
      if (rejection != null) {
        return;
      }
      try {
        reservation.resize(((MessageLite) reply).getSerializedSize());
      } catch (StatusRuntimeException e) {
        rejection = e.getStatus();
        return;
      }
      super.sendMessage(reply);
    }

    @Override
    public void close(Status status, Metadata trailers) {
      super.close(Objects.requireNonNullElse(rejection, status), trailers);
    }
  }
}
