package io.swarmdns.server.daemon;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.acme.CertificateKeys;
import io.swarmdns.admin.acme.CertificateSetting;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Supplies this node's listeners with the certificate from the cluster's settings. It is empty on
/// nodes that cannot decrypt the key. Thread-safe.
final class ClusterCertificate implements Supplier<Optional<KeyStore.PrivateKeyEntry>> {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterCertificate.class);

  private @Nullable ZoneKeyGenerator keys;
  private ManagedCertificate.Issued known = ManagedCertificate.Issued.getDefaultInstance();
  private Optional<KeyStore.PrivateKeyEntry> current = Optional.empty();

  synchronized void follow(ZoneKeyGenerator keys) {
    this.keys = keys;
  }

  @Override
  public synchronized Optional<KeyStore.PrivateKeyEntry> get() {
    // The settings are empty while the node loads its state.
    if (keys == null || keys.cluster().get().nodes().isEmpty()) {
      return current;
    }
    var issued =
        CertificateSetting.in(keys.cluster().get())
            .orElse(ManagedCertificate.getDefaultInstance())
            .getIssued();
    var secrets = CertificateKeys.of(keys);
    if (!issued.equals(known) && secrets.areReadable()) {

      try {
        current = issued.hasKey() ? Optional.of(open(issued, secrets)) : Optional.empty();
        known = issued;
      } catch (GeneralSecurityException e) {
        LOG.error(
            ProblemMarkers.RECURRING,
            "cannot use the cluster's TLS certificate; run swarmctl certificate renew: {}",
            ExceptionText.of(e));
      }
    }
    return current;
  }

  private static KeyStore.PrivateKeyEntry open(
      ManagedCertificate.Issued issued, CertificateKeys secrets) throws GeneralSecurityException {
    var chain =
        CertificateFactory.getInstance("X.509")
            .generateCertificates(ByteString.copyFrom(issued.getChainList()).newInput());
    return new KeyStore.PrivateKeyEntry(
        secrets.open(issued.getKey()).getPrivate(), chain.toArray(X509Certificate[]::new));
  }
}
