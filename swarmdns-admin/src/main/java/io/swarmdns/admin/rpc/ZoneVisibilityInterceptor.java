package io.swarmdns.admin.rpc;

import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.swarmdns.zone.name.ZoneId;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/// Enforces [ZoneVisibility] for every admin call of a caller that is restricted to zones. It
/// rejects a request that names a hidden zone, and redacts the replies; see [HiddenZoneFilter]. It
/// runs after routing, so that the node that holds a zone decides.
record ZoneVisibilityInterceptor(AdminContext context) implements ServerInterceptor {

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var visibility = ZoneVisibility.ofCaller(context);
    if (visibility.scope().all()) {
      return next.startCall(call, headers);
    }
    var redacting = new RedactingCall<>(call, new HiddenZoneFilter(visibility));
    return new CheckingListener<>(redacting, next.startCall(redacting, headers));
  }

  private static final class CheckingListener<Q> extends ForwardingServerCallListener<Q> {
    private final RedactingCall<Q, ?> call;
    private ServerCall.Listener<Q> handler;

    CheckingListener(RedactingCall<Q, ?> call, ServerCall.Listener<Q> handler) {
      this.call = call;
      this.handler = handler;
    }

    @Override
    protected ServerCall.Listener<Q> delegate() {
      return handler;
    }

    @Override
    public void onMessage(Q request) {
      call.filter
          .find((Message) request)
          .ifPresentOrElse(this::deny, () -> handler.onMessage(request));
    }

    private void deny(ZoneId zone) {
      handler.onCancel(); // Lets an upload release its resources.
      handler = new ServerCall.Listener<>() {};
      var reason =
          "zone %s is not available to your credentials; ask an owner for access that names this zone"
              .formatted(zone);
      call.closeOnce(Status.PERMISSION_DENIED.withDescription(reason), new Metadata());
    }
  }

  private static final class RedactingCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final HiddenZoneFilter filter;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile boolean isWithheld;

    RedactingCall(ServerCall<Q, R> call, HiddenZoneFilter filter) {
      super(call);
      this.filter = filter;
    }

    // Safe, because redaction preserves the type of a message.
    @SuppressWarnings("unchecked")
    @Override
    public void sendMessage(R reply) {
      filter
          .redact((Message) reply)
          .ifPresentOrElse(rest -> super.sendMessage((R) rest), () -> isWithheld = true);
    }

    @Override
    public void close(Status status, Metadata trailers) {
      var reason = Objects.requireNonNullElse(status.getDescription(), "");
      boolean isDenied = isWithheld || filter.visibility().mentionsHiddenZone(reason);
      closeOnce(
          isDenied ? Status.PERMISSION_DENIED.withDescription(HiddenZoneFilter.WITHHELD) : status,
          trailers);
    }

    /// The handler of an upload may have ended the call before its first request arrives.
    void closeOnce(Status status, Metadata trailers) {
      if (!isClosed.getAndSet(true)) {
        super.close(status, trailers);
      }
    }
  }
}
