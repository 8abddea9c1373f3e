package io.swarmdns.peer.channel;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.ClusterTrust;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Authenticates every gRPC call, and checks for revocation again on each request message. Callers
/// with a revoked certificate are rejected. Callers without a certificate can use only the services
/// in `openServices`.
///
/// Active streaming calls are tracked so that a revocation can abort them. Unary calls are allowed
/// to finish, so a caller that revokes its own certificate still receives the response.
final class AuthInterceptor implements ServerInterceptor {
  private static final Status REVOKED =
      Status.UNAUTHENTICATED.withDescription("the caller's enrolment has been revoked");

  private final ClusterTrust trust;
  private final Set<String> openServices;
  private final ChannelCounters counters;
  private final Set<ActiveCall> activeCalls = ConcurrentHashMap.newKeySet();

  private record ActiveCall(CertifiedKey certificate, AbortableCall<?, ?> call) {
    // Compare by identity: two calls are distinct even if they have the same caller.
    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(call);
    }
  }

  /// @param openServices the names of the services that callers without a certificate may use
  AuthInterceptor(ClusterTrust trust, Set<String> openServices, ChannelCounters counters) {
    this.trust = trust;
    this.openServices = openServices;
    this.counters = counters;
  }

  /// Aborts each active streaming call if its caller's certificate has been revoked.
  void closeRevokedCalls() {
    activeCalls.removeIf(call -> {
      boolean revoked = trust.isRevoked(call.certificate());
      if (revoked) {
        counters.revokedCalls().increment();
        call.call().abort(REVOKED);
      }
      return revoked;
    });
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Attributes attributes = call.getAttributes();
    Caller caller = attributes.get(ConnectionFilter.CALLER);
    if (Boolean.TRUE.equals(attributes.get(ConnectionFilter.OVER_LIMIT))) {
      return refuse(
          call,
          Status.RESOURCE_EXHAUSTED.withDescription(
              "the caller has too many open connections to this node"));
    }
    return switch (caller == null ? new Caller.Anonymous() : caller) {
      case Caller.Certified certified -> certified(certified, call, headers, next);
      case Caller.KeyHolder _ ->
          throw new IllegalStateException(
              "a gRPC connection cannot be authenticated by an API key");
      case Caller.LocalOwner owner -> proceed(owner, call, headers, next);
      case Caller.Anonymous anonymous -> {
        String service = call.getMethodDescriptor().getServiceName();
        if (service != null && openServices.contains(service)) {
          yield proceed(anonymous, call, headers, next);
        }
        counters.anonymousCalls().increment();
        yield refuse(
            call,
            Status.UNAUTHENTICATED.withDescription(
                "a client certificate of this cluster is required: join the cluster as a node,"
                    + " or have an owner create a certificate with: swarmctl admin create"));
      }
    };
  }

  private <Q, R> ServerCall.Listener<Q> certified(
      Caller.Certified caller,
      ServerCall<Q, R> call,
      Metadata headers,
      ServerCallHandler<Q, R> next) {
    CertifiedKey certificate =
        Objects.requireNonNull(call.getAttributes().get(ConnectionFilter.CERTIFICATE));
    if (trust.isRevoked(certificate)) {
      counters.revokedCalls().increment();
      return refuse(call, REVOKED);
    }
    AbortableCall<Q, R> guarded = new AbortableCall<>(call);
    ActiveCall entry = new ActiveCall(certificate, guarded);
    if (call.getMethodDescriptor().getType() != MethodDescriptor.MethodType.UNARY) {
      activeCalls.add(entry);
    }
    ServerCall.Listener<Q> listener = proceed(caller, guarded, headers, next);
    if (guarded.isClosed()) {
      activeCalls.remove(entry);
    }
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onMessage(Q message) {
        if (trust.isRevoked(certificate)) {
          counters.revokedCalls().increment();
          guarded.abort(REVOKED);
        }
        if (!guarded.isClosed()) {
          super.onMessage(message);
        }
      }

      @Override
      public void onHalfClose() {
        if (!guarded.isClosed()) {
          super.onHalfClose();
        }
      }

      @Override
      public void onComplete() {
        activeCalls.remove(entry);
        super.onComplete();
      }

      @Override
      public void onCancel() {
        activeCalls.remove(entry);
        super.onCancel();
      }
    };
  }

  private static <Q, R> ServerCall.Listener<Q> proceed(
      Caller caller, ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return Contexts.interceptCall(
        Context.current().withValue(Caller.KEY, caller), call, headers, next);
  }

  private static <Q, R> ServerCall.Listener<Q> refuse(ServerCall<Q, R> call, Status status) {
    call.close(status, new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
