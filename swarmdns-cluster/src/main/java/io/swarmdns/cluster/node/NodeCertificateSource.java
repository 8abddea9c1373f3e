package io.swarmdns.cluster.node;

import com.google.protobuf.ByteString;
import io.swarmdns.gossip.identity.CertificateRenewal;
import io.swarmdns.gossip.identity.Certificates;
import io.swarmdns.gossip.identity.Identity;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.RenewRequest;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Gets a new certificate for this node: from itself where it can issue, else from any primary.
/// Itself it issues only while the other nodes that answer have the same time: they would refuse a
/// certificate that begins later.
final class NodeCertificateSource implements CertificateRenewal.Source {
  private static final long TIMEOUT_SECONDS = 10;

  /// A machine that starts may reach nobody for a while; a node that is alone does without.
  private static final Duration CLOCK_CHECK_TIMEOUT = Duration.ofMinutes(2);

  private final ClusterContext context;
  private final ClockSkewMonitor clocks;
  private final long startNanos = System.nanoTime();

  NodeCertificateSource(ClusterContext context) {
    this.context = context;
    clocks = ClockSkewMonitor.of(context);
  }

  @Override
  public boolean needsIssuerKey() {
    return IssuingKeyService.isMissingAt(context);
  }

  @Override
  public Optional<Identity.IssuerKey> fetchIssuerKey() throws IOException {
    return IssuingKeyService.fetchIfMissing(context);
  }

  @Override
  public List<X509Certificate> request(byte[] signingRequest) throws IOException {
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

  /// @throws IOException when this node's time is not, or may not be, that of the others
  private void compareClocks() throws IOException {
    var all = clocks.poll();
    if (!all.mayIssue(context.name())) {
      throw new IOException(all.warning().orElse("the clock of this node is wrong"));
    }
    boolean isOnly = context.log().status().members().size() == 1;
    boolean isAnswered = all.offsets().size() > 1;
    if (!isOnly && !isAnswered && System.nanoTime() - startNanos < CLOCK_CHECK_TIMEOUT.toNanos()) {
      throw new IOException("no other node has said yet what time it is");
    }
  }
}
