package io.swarmdns.peer.channel;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.swarmdns.peer.identity.ClusterTrust;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Separates the two sides of a cluster recovery, whose certificates, terms and log indexes look
/// alike. Each request and response carries the ID of the sender's last recovery, and a call fails
/// unless both ends have the same ID. The client checks too, because older servers ignore the ID.
///
/// @param recovery supplies the ID of this node's last recovery; empty if there was none
/// @param isSuspended tests whether all calls must fail
public record RecoveryInterceptor(Supplier<String> recovery, BooleanSupplier isSuspended)
    implements ClientInterceptor, ServerInterceptor {
  private static final Metadata.Key<String> KEY =
      Metadata.Key.of("swarmdns-recovery", Metadata.ASCII_STRING_MARSHALLER);
  private static final Status SEPARATED =
      Status.UNAVAILABLE.withDescription("a recovery has separated the two nodes");

  RecoveryInterceptor(ClusterTrust trust) {
    this(trust::recovery, () -> false);
  }

  /// Returns an interceptor that also accepts calls without an ID, such as those of administrators.
  ServerInterceptor optional() {
    return new ServerInterceptor() {
      @Override
      public <Q, R> ServerCall.Listener<Q> interceptCall(
          ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return headers.containsKey(KEY)
            ? RecoveryInterceptor.this.interceptCall(call, headers, next)
            : next.startCall(call, headers);
      }
    };
  }

  /// Checked for each message, because a stream can outlast this node's ID.
  private boolean accepts(String id) {
    return id.equals(recovery.get()) && !isSuspended.getAsBoolean();
  }

  private static String id(Metadata headers) {
    return Objects.requireNonNullElse(headers.get(KEY), "");
  }

  private static Metadata withId(Metadata headers, String id) {
    if (!id.isEmpty()) {
      headers.put(KEY, id);
    }
    return headers;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var id = id(headers);
    if (!accepts(id)) {
      call.close(SEPARATED, new Metadata());
      return new ServerCall.Listener<>() {};
    }
    var guarded =
        new AbortableCall<>(
            new SimpleForwardingServerCall<Q, R>(call) {
              @Override
              public void sendHeaders(Metadata response) {
                super.sendHeaders(withId(response, id));
              }
            });
    return new SimpleForwardingServerCallListener<>(next.startCall(guarded, headers)) {
      @Override
      public void onMessage(Q message) {
        if (accepts(id)) {
          super.onMessage(message);
        } else {
          guarded.abort(SEPARATED);
        }
      }

      @Override
      public void onHalfClose() {
        if (accepts(id)) {
          super.onHalfClose();
        } else {
          guarded.abort(SEPARATED);
        }
      }
    };
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(ClientCall.Listener<R> listener, Metadata headers) {
        super.start(checked(listener), withId(headers, recovery.get()));
      }

      @Override
      public void sendMessage(Q message) {
        if (isSuspended.getAsBoolean()) {
          cancel(SEPARATED.getDescription(), null);
          throw SEPARATED.asRuntimeException();
        }
        super.sendMessage(message);
      }
    };
  }

  private <R> ClientCall.Listener<R> checked(ClientCall.Listener<R> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      private String id = "";

      @Override
      public void onHeaders(Metadata response) {
        id = id(response);
        super.onHeaders(response);
      }

      @Override
      public void onMessage(R message) {
        if (!accepts(id)) {
          throw SEPARATED.asRuntimeException(); // gRPC then cancels the call
        }
        super.onMessage(message);
      }
    };
  }
}
