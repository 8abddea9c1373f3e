package io.swarmdns.admin.rpc;

import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.zone.name.ZoneId;
import java.util.concurrent.atomic.AtomicReference;

/// Completes the findings in replies with [FindingTexts]. A finding without a zone concerns the
/// zone of its request. The interceptor sees only findings that [HiddenZoneFilter] has passed.
final class DiagnosticsInterceptor implements ServerInterceptor {
  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var zone = new AtomicReference<>("");
    var completing =
        new SimpleForwardingServerCall<>(call) {
          // Safe, because the completion preserves the type of a message.
          @SuppressWarnings("unchecked")
          @Override
          public void sendMessage(R reply) {
            super.sendMessage(
                (R) FindingTexts.completed((Message) reply, String.valueOf(zone.get())));
          }
        };
    return new SimpleForwardingServerCallListener<>(next.startCall(completing, headers)) {
      @Override
      public void onMessage(Q request) {
        var named = zoneOf((Message) request);
        if (!named.isEmpty()) {
          zone.set(ZoneLocator.parseOrigin(named).map(ZoneId::toString).orElse(""));
        }
        super.onMessage(request);
      }
    };
  }

  private static String zoneOf(Message message) {
    return switch (message) {
      case ImportRequest upload -> upload.getHeader().getOrigin();
      case EditRequest edit when edit.getChangeset().getZonesCount() == 1 ->
          edit.getChangeset().getZones(0).getOrigin();
      case TimedEditRequest timed -> zoneOf(timed.getEdit());
      default -> {
        var origin = message.getDescriptorForType().findFieldByName("origin");
        yield origin != null && message.getField(origin) instanceof String text ? text : "";
      }
    };
  }
}
