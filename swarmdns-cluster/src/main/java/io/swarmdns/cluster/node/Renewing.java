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
final class Renewing implements CertificateRenewal.Renew {
  private static final long SECONDS_MAX = 10;

  /// A machine that starts may reach nobody for a while; a node that is alone does without.
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final SwarmParts parts;
  private final PeerClocks clocks;
  private final long beganNanos = System.nanoTime();

  Renewing(SwarmParts parts) {
    this.parts = parts;
    clocks = PeerClocks.of(parts);
  }

  @Override
  public boolean lacksIssuing() {
    return IssuingKeys.isMissingAt(parts);
  }

  @Override
  public Optional<Identity.Issuing> newIssuing() throws IOException {
    return IssuingKeys.missingAt(parts);
  }

  @Override
  public List<X509Certificate> ask(byte[] signingRequest) throws IOException {
    var issuer = parts.authority().get();
    if (issuer.isPresent()) {
      compareClocks();
      return issuer.get().certify(parts.trust().identity().subject(), signingRequest);
    }
    var request =
        RenewRequest.newBuilder().setSigningRequest(ByteString.copyFrom(signingRequest)).build();
    return parts
        .peers()
        .askPrimaries(
            "a certificate",
            primary ->
                Certificates.read(
                    PeerGrpc.newBlockingV2Stub(primary)
                        .withDeadlineAfter(SECONDS_MAX, TimeUnit.SECONDS)
                        .renew(request)
                        .getCertificateChainList()));
  }

  /// @throws IOException when this node's time is not, or may not be, that of the others
  private void compareClocks() throws IOException {
    var all = clocks.ask();
    if (!all.mayIssue(parts.name())) {
      throw new IOException(all.complaint().orElse("the clock of this node is wrong"));
    }
    boolean isOnly = parts.log().status().members().size() == 1;
    boolean isAnswered = all.ahead().size() > 1;
    if (!isOnly && !isAnswered && System.nanoTime() - beganNanos < PATIENCE.toNanos()) {
      throw new IOException("no other node has said yet what time it is");
    }
  }
}
