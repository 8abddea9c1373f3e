package io.swarmdns.peer.enrolment;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.CertificateRequest;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.Enrolments;
import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.peer.identity.IssuerKey;
import io.swarmdns.peer.identity.NodeName;
import io.swarmdns.peer.identity.TokenBucket;
import io.swarmdns.proto.EnrolReply;
import io.swarmdns.proto.EnrolRequest;
import io.swarmdns.proto.EnrolmentGrpc;
import io.swarmdns.proto.ExpiredRenewalReply;
import io.swarmdns.proto.ExpiredRenewalRequest;
import io.swarmdns.proto.ProbeReply;
import io.swarmdns.proto.ProbeRequest;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.StandingReply;
import io.swarmdns.proto.StandingRequest;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The gRPC service that issues certificates to joining nodes, which have no certificate yet. A
/// request is validated before its join token is redeemed, so a malformed request does not consume
/// the token.
public final class EnrolmentService extends EnrolmentGrpc.EnrolmentImplBase {
  private static final int CONCURRENT_MAX = 8;
  private static final int ENROLMENT_BYTES = 16;
  private static final int ADDRESSES_MAX = 1024;
  private static final double ADDRESS_BURST = 10;
  private static final double ADDRESS_PER_SECOND = 0.5;
  private static final double GLOBAL_BURST = 50;
  private static final double GLOBAL_PER_SECOND = 10;
  private static final Context.Key<String> REMOTE = Context.key("swarmdns-remote-address");

  private final X509Certificate root;
  private final Supplier<Optional<ClusterCa>> authority;
  private final EnrolmentHandler handler;
  private final Enrolments enrolments;
  private final Function<StandingRequest, RecoveryStanding> recovery;
  private final LongSupplier nanoClock;
  private final InstantSource clock;
  private final TokenBucket globalBucket;
  private final Semaphore permits = new Semaphore(CONCURRENT_MAX);
  private final Map<String, TokenBucket> byAddress =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, TokenBucket> eldest) {
          return size() > ADDRESSES_MAX;
        }
      };

  /// Creates a service that uses the system clock when other nodes query this node's time.
  ///
  /// @param authority supplies the CA, or empty if this node has no issuing key
  /// @param recovery describes this node's side of a recovery to the caller
  /// @param nanoClock a monotonic clock such as [System#nanoTime]
  public EnrolmentService(
      X509Certificate root,
      Supplier<Optional<ClusterCa>> authority,
      EnrolmentHandler handler,
      Enrolments enrolments,
      Function<StandingRequest, RecoveryStanding> recovery,
      LongSupplier nanoClock) {
    this(root, authority, handler, enrolments, recovery, nanoClock, InstantSource.system());
  }

  /// @param clock the source of the time that is reported to other nodes
  EnrolmentService(
      X509Certificate root,
      Supplier<Optional<ClusterCa>> authority,
      EnrolmentHandler handler,
      Enrolments enrolments,
      Function<StandingRequest, RecoveryStanding> recovery,
      LongSupplier nanoClock,
      InstantSource clock) {
    this.root = root;
    this.authority = authority;
    this.handler = handler;
    this.enrolments = enrolments;
    this.recovery = recovery;
    this.nanoClock = nanoClock;
    this.clock = clock;
    this.globalBucket = new TokenBucket(GLOBAL_BURST, GLOBAL_PER_SECOND, nanoClock.getAsLong());
  }

  /// Returns the service with its required interceptors. Register this definition instead of the
  /// service itself.
  public ServerServiceDefinition definition() {
    return ServerInterceptors.intercept(
        this, new RemoteAddress(), new BootstrapSecret.ProofReader());
  }

  @Override
  public void enrol(EnrolRequest request, StreamObserver<EnrolReply> observer) {
    // Bootstrap requests are not rate-limited: they are retried automatically, and their proof is
    // verified before any expensive work.
    boolean isLimited = request.getBootstrapPeer().isEmpty();
    if ((isLimited && !isWithinRateLimit()) || !permits.tryAcquire()) {
      rejectRateLimited(observer);
      return;
    }
    try {
      observer.onNext(admit(request));
      observer.onCompleted();
    } catch (EnrolmentException e) {
      observer.onError(e.status().asRuntimeException());
    } finally {
      permits.release();
    }
  }

  /// A replayed request is harmless, because the certificate is useless without the private key.
  @Override
  public void renewExpired(
      ExpiredRenewalRequest request, StreamObserver<ExpiredRenewalReply> observer) {
    if (!isWithinRateLimit()) {
      rejectRateLimited(observer);
      return;
    }
    try {
      observer.onNext(
          ExpiredRenewalReply.newBuilder()
              .addAllCertificateChain(Certificates.encoded(certifyMember(request)))
              .build());
      observer.onCompleted();
    } catch (IdentityException | CertificateException e) {
      observer.onError(
          Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException());
    }
  }

  private List<X509Certificate> certifyMember(ExpiredRenewalRequest request)
      throws IdentityException, CertificateException {
    var issuer =
        authority
            .get()
            .orElseThrow(() -> new IdentityException("this node does not have the issuing key"));
    var subject = CertifiedSubject.ofUri(request.getSubject());
    byte[] signingRequest = request.getSigningRequest().toByteArray();
    var key =
        new CertifiedKey(subject, "", CertifiedKey.hash(CertificateRequest.read(signingRequest)));
    if (subject.kind() != CertifiedSubject.Kind.NODE
        || !subject.cluster().equals(issuer.cluster())
        || enrolments.isRevoked(subject.enrolment())
        || !enrolments.isKnown(key)) {
      throw new IdentityException(
          "the key is not registered for a node of this cluster; join the node again with a new token");
    }
    return issuer.certify(subject, signingRequest);
  }

  @Override
  public void probe(ProbeRequest request, StreamObserver<ProbeReply> observer) {
    try {
      var bootstrap = bootstrap();
      observer.onNext(
          ProbeReply.newBuilder()
              .setProof(new BootstrapSecret(bootstrap.plan().secretFile()).verifyCaller())
              .setRootFingerprint(ByteString.copyFrom(bootstrap.rootFingerprint()))
              .build());
      observer.onCompleted();
    } catch (EnrolmentException e) {
      observer.onError(e.status().asRuntimeException());
    }
  }

  private EnrolmentHandler.Bootstrap bootstrap() throws EnrolmentException {
    return handler
        .bootstrap()
        .orElseThrow(() -> EnrolmentException.denied("it has no swarm.bootstrap configuration"));
  }

  @Override
  public void standing(StandingRequest request, StreamObserver<StandingReply> observer) {
    if (!isWithinRateLimit()) {
      rejectRateLimited(observer);
      return;
    }
    if (request.getEnrolment().size() != ENROLMENT_BYTES) {
      observer.onError(
          EnrolmentException.malformed("the enrolment ID must have 16 bytes")
              .status()
              .asRuntimeException());
      return;
    }
    if (request.hasRecovery() && !StandingSignature.isValid(request, root)) {
      observer.onError(
          Status.PERMISSION_DENIED
              .withDescription("only nodes of this cluster may query its recoveries")
              .asRuntimeException());
      return;
    }
    String enrolment = HexFormat.of().formatHex(request.getEnrolment().toByteArray());
    var reply = StandingReply.newBuilder().setRevoked(enrolments.isRevoked(enrolment));
    if (request.hasRecovery()) {
      reply.setRecovery(recovery.apply(request));
    }
    observer.onNext(reply.setTimeMillis(clock.millis()).build());
    observer.onCompleted();
  }

  private static void rejectRateLimited(StreamObserver<?> observer) {
    observer.onError(
        Status.RESOURCE_EXHAUSTED
            .withDescription("too many requests: wait one minute, then try again")
            .asRuntimeException());
  }

  private boolean isWithinRateLimit() {
    long now = nanoClock.getAsLong();
    String remote = REMOTE.get();
    TokenBucket bucket;
    synchronized (byAddress) {
      bucket =
          byAddress.computeIfAbsent(
              remote == null ? "" : remote,
              address -> new TokenBucket(ADDRESS_BURST, ADDRESS_PER_SECOND, now));
    }
    return bucket.tryAcquire(now) && globalBucket.tryAcquire(now);
  }

  private EnrolReply admit(EnrolRequest request) throws EnrolmentException {
    boolean hasToken = request.getBootstrapPeer().isEmpty();
    if (!hasToken) {
      var _ = new BootstrapSecret(bootstrap().plan().secretFile()).verifyCaller();
    }
    ClusterCa issuer =
        authority
            .get()
            .orElseThrow(() -> EnrolmentException.of(EnrolmentHandler.Refusal.NOT_AN_ISSUER));
    if (hasToken && request.getTokenSecret().size() != JoinToken.SECRET_BYTES) {
      throw EnrolmentException.malformed("the join token's secret must have 32 bytes");
    }
    if (!NodeName.isValid(request.getNode())) {
      throw EnrolmentException.malformed(
          "a node name must have 1 to 63 characters from a-z, 0-9"
              + " and -, and must not start or end with -");
    }
    byte[] signingRequest = request.getSigningRequest().toByteArray();
    String enrolment = enrolmentOf(signingRequest);
    byte[] secretHash = ClusterId.sha256(request.getTokenSecret().toByteArray());
    var verdict =
        hasToken
            ? handler.redeemToken(secretHash, request.getNode(), enrolment)
            : admitPeer(request, enrolment);
    return switch (verdict) {
      case EnrolmentHandler.Deferred(String reason) -> throw EnrolmentException.deferred(reason);
      case EnrolmentHandler.Refused(EnrolmentHandler.Refusal refusal) ->
          throw EnrolmentException.of(refusal);
      case EnrolmentHandler.Granted granted ->
          reply(
              issuer,
              new CertifiedSubject(
                  issuer.cluster(), CertifiedSubject.Kind.NODE, request.getNode(), enrolment),
              signingRequest,
              granted);
    };
  }

  /// Admits a caller that has authenticated with the bootstrap secret. The caller must also respond
  /// to a probe at its configured address. Without this check, any holder of the secret could claim
  /// the name and role of another node in `swarm.bootstrap.peers`.
  private EnrolmentHandler.Verdict admitPeer(EnrolRequest request, String enrolment)
      throws EnrolmentException {
    var bootstrap = bootstrap();
    String node = request.getNode();
    var peer =
        bootstrap
            .plan()
            .admitting(request.getBootstrapPeer(), node)
            .orElseThrow(() ->
                EnrolmentException.deferred(
                    node
                        + " is not in this member's swarm.bootstrap.peers; add it and restart the member"));
    var state =
        new BootstrapProbe(new BootstrapSecret(bootstrap.plan().secretFile()))
            .probe(peer.address());
    if (state instanceof PeerState.Waiting waiting && waiting.enrolment().equals(enrolment)) {
      return bootstrap.admit(node, peer.role(), enrolment);
    }
    String reason =
        state instanceof PeerState.Unreachable(var why)
            ? why
            : "a different node responds at that address";
    return new EnrolmentHandler.Deferred(
        "this member cannot verify " + node + " at " + peer.address() + ": " + reason);
  }

  /// Derives the enrolment ID: the first 16 bytes of the SHA-256 hash of the public key. The ID is
  /// as random as the key, and stays the same when the node retries after a lost response.
  private static String enrolmentOf(byte[] signingRequest) throws EnrolmentException {
    try {
      return enrolmentOf(CertificateRequest.read(signingRequest));
    } catch (IdentityException e) {
      throw EnrolmentException.malformed(String.valueOf(e.getMessage()));
    }
  }

  static String enrolmentOf(PublicKey key) {
    return HexFormat.of().formatHex(ClusterId.sha256(key.getEncoded()), 0, ENROLMENT_BYTES);
  }

  private EnrolReply reply(
      ClusterCa issuer,
      CertifiedSubject subject,
      byte[] signingRequest,
      EnrolmentHandler.Granted granted)
      throws EnrolmentException {
    try {
      List<X509Certificate> chain = issuer.certify(subject, signingRequest);
      EnrolReply.Builder reply =
          EnrolReply.newBuilder()
              .setRole(granted.role())
              .setPredecessors(granted.predecessors())
              .setSwarm(issuer.cluster())
              .addAllRecoveries(
                  recovery.apply(StandingRequest.getDefaultInstance()).getRecoveriesList())
              .setEnrolment(ByteString.copyFrom(HexFormat.of().parseHex(subject.enrolment())))
              .addAllCertificateChain(Certificates.encoded(chain));
      granted.peers().stream()
          .limit(Admission.PEERS_MAX)
          .forEach(peer -> reply.addPeers(peer.toString()));
      if (granted.role() == Role.PRIMARY) {
        IssuerKey issuing = issuer.issuing();
        reply
            .setIssuerKey(ByteString.copyFrom(issuing.key().getEncoded()))
            .setSignerKey(ByteString.copyFrom(issuing.signer().getEncoded()))
            .addAllInactiveKeys(issuing.encodedInactive());
      }
      return reply.build();
    } catch (IdentityException e) {
      throw new EnrolmentException(
          Status.INTERNAL.withDescription("cannot issue a certificate: " + e.getMessage()));
    }
  }

  /// Stores the caller's IP address in the gRPC context, for rate limiting.
  private static final class RemoteAddress implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
      Context context = Context.current().withValue(REMOTE, textOf(remote));
      return Contexts.interceptCall(context, call, headers, next);
    }

    private static String textOf(@Nullable SocketAddress remote) {
      return remote instanceof InetSocketAddress inet && inet.getAddress() != null
          ? inet.getAddress().getHostAddress()
          : "";
    }
  }
}
