package io.swarmdns.cluster.node;

import com.google.protobuf.ByteString;
import io.swarmdns.cluster.clock.ClockSkewMonitor;
import io.swarmdns.peer.enrolment.EnrolmentClient;
import io.swarmdns.peer.identity.CertificateRenewal;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.RenewRequest;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Obtains a new certificate for this node. A node with the issuing key issues its own certificate;
/// other nodes request one from any primary node. A node only issues its own certificate if its
/// clock agrees with the reachable nodes, because those nodes would reject a certificate that is
/// not yet valid.
final class NodeCertificateSource implements CertificateRenewal.Source {
  private static final long TIMEOUT_SECONDS = 10;

  /// How long after startup to wait for another node's time. A starting machine may reach no other
  /// node at first; after this timeout, the certificate is issued without the comparison.
  private static final Duration CLOCK_CHECK_TIMEOUT = Duration.ofMinutes(2);

  private final ClusterContext context;
  private final List<HostPort> seeds;
  private final ClockSkewMonitor clocks;
  private final long startNanos = System.nanoTime();

  /// @param seeds the peer addresses of nodes that the local log may not list
  NodeCertificateSource(ClusterContext context, List<HostPort> seeds) {
    this.seeds = seeds;
    this.context = context;
    clocks = new PeerClocks(context).newSkewMonitor();
  }

  @Override
  public boolean needsIssuerKey() {
    return IssuingKeyService.isMissingAt(context);
  }

  @Override
  public void fetchIssuerKey() throws IOException, GeneralSecurityException {
    IssuingKeyService.activateCurrent(context);
  }

  @Override
  public List<X509Certificate> request(byte[] signingRequest) throws IOException {
    try {
      return requestAsMember(signingRequest);
    } catch (IOException e) {
      var addresses = new LinkedHashSet<>(new PeerClocks(context).controlPorts());
      addresses.addAll(RemovalHandler.controlPorts(seeds));
      addresses.remove(new HostPort(context.options().host(), context.options().controlPort()));
      var identity = context.trust().identity();
      if (addresses.isEmpty()
          || Certificates.isValidAt(identity.certificate(), context.clock().instant())) {
        throw e;
      }
      try {
        return new EnrolmentClient(context.clock()).renew(identity, addresses);
      } catch (IOException second) {
        throw new IOException(e.getMessage() + "; " + second.getMessage(), second);
      }
    }
  }

  private List<X509Certificate> requestAsMember(byte[] signingRequest) throws IOException {
    var issuer = context.authority().get();
    if (issuer.isPresent()) {
      compareClocks();
      return issuer.get().certify(context.trust().identity().subject(), signingRequest);
    }
    var request =
        RenewRequest.newBuilder().setSigningRequest(ByteString.copyFrom(signingRequest)).build();
    return context
        .peers()
        .callAnyPrimary(
            "a certificate",
            primary ->
                Certificates.read(
                    PeerGrpc.newBlockingV2Stub(primary)
                        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .renew(request)
                        .getCertificateChainList()));
  }

  /// @throws IOException if this node's clock differs from the other nodes' clocks, or cannot be
  ///   compared yet
  private void compareClocks() throws IOException {
    var all = clocks.poll();
    if (!all.mayIssue(context.name())) {
      throw new IOException(
          all.warning().orElse("this node's clock differs from the clocks of the other nodes"));
    }
    boolean isOnly = context.log().status().members().size() == 1;
    boolean isAnswered = all.offsets().size() > 1;
    if (!isOnly && !isAnswered && System.nanoTime() - startNanos < CLOCK_CHECK_TIMEOUT.toNanos()) {
      throw new IOException(
          "cannot verify this node's clock: no other node has reported its time yet");
    }
  }
}
