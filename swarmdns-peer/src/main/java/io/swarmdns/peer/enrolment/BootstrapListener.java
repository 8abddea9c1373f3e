package io.swarmdns.peer.enrolment;

import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.EnrolmentGrpc;
import io.swarmdns.proto.ProbeReply;
import io.swarmdns.proto.ProbeRequest;
import io.swarmdns.proto.WaitingNode;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Listens on the control port while the node is waiting to join or found a cluster. Responds only
/// to bootstrap probes. Thread-safe.
public final class BootstrapListener implements AutoCloseable {
  private static final int REQUEST_MAX_BYTES = 1024;
  private static final int CALLS_PER_CONNECTION_MAX = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final KeyPair key = Pkcs10Request.newKeys();
  private final Server server;
  private volatile String objection = "it has not probed its peers yet";

  /// @throws IOException if the address cannot be bound
  public BootstrapListener(InetSocketAddress bind, BootstrapPlan plan, BootstrapPeer self)
      throws IOException {
    var node =
        WaitingNode.newBuilder()
            .setPeer(self.id())
            .setEnrolment(EnrolmentService.enrolmentOf(key.getPublic()))
            .addAllFounders(plan.founderList())
            .build();
    var service = new ProbeService(new BootstrapSecret(plan.secretFile()), node);
    server =
        NettyServerBuilder.forAddress(bind)
            .sslContext(temporaryTls())
            .maxInboundMessageSize(REQUEST_MAX_BYTES)
            .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
            .handshakeTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .maxConnectionIdle(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .directExecutor()
            .addService(ServerInterceptors.intercept(service, new BootstrapSecret.ProofReader()))
            .build()
            .start();
  }

  /// Creates a TLS context with a temporary certificate, because a TLS server needs one. No client
  /// validates this certificate, and its issuing key is discarded.
  private static SslContext temporaryTls() throws IOException {
    var issuer = ClusterCa.found(InstantSource.system()).authority();
    var pair = Pkcs10Request.newKeys();
    var subject =
        new CertifiedSubject(
            issuer.cluster(), CertifiedSubject.Kind.NODE, "waiting", ClusterCa.newEnrolment());
    var certificate = issuer.certify(subject, Pkcs10Request.of(pair)).getFirst();
    return GrpcSslContexts.configure(
            SslContextBuilder.forServer(pair.getPrivate(), certificate), SslProvider.JDK)
        .protocols("TLSv1.3")
        .build();
  }

  /// Returns the key pair with which this node must enrol. The enrolling member probes this node's
  /// configured address, and accepts only the key that this listener announces there.
  public KeyPair key() {
    return key;
  }

  int port() {
    return server.getPort();
  }

  /// Sets the [BootstrapDecision#objection] to include in subsequent probe responses.
  public void announce(Optional<String> current) {
    objection = current.orElse("");
  }

  /// Releases the control port, so that the node can bind it again as a cluster member.
  @Override
  public void close() {
    try {
      server.shutdownNow().awaitTermination(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class ProbeService extends EnrolmentGrpc.EnrolmentImplBase {
    private final BootstrapSecret secret;
    private final WaitingNode node;

    ProbeService(BootstrapSecret secret, WaitingNode node) {
      this.secret = secret;
      this.node = node;
    }

    @Override
    public void probe(ProbeRequest request, StreamObserver<ProbeReply> observer) {
      try {
        observer.onNext(
            ProbeReply.newBuilder()
                .setProof(secret.verifyCaller())
                .setWaiting(node.toBuilder().setObjection(objection))
                .build());
        observer.onCompleted();
      } catch (EnrolmentException e) {
        observer.onError(e.status().asRuntimeException());
      }
    }
  }
}
