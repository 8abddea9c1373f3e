package io.swarmdns.peer.identity;

import io.netty.handler.ssl.ResumableX509ExtendedTrustManager;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLEngine;

/// Adapts [ClusterTrust] to the JSSE trust manager interface. Netty also calls it for the sessions
/// that BoringSSL resumes.
final class ClusterTrustManager extends ChainTrustManager
    implements ResumableX509ExtendedTrustManager {
  private final ClusterTrust trust;
  private final Set<CertifiedSubject.Kind> kinds;

  ClusterTrustManager(ClusterTrust trust, Set<CertifiedSubject.Kind> kinds) {
    this.trust = trust;
    this.kinds = kinds;
  }

  @Override
  protected void checkClient(List<X509Certificate> chain) throws CertificateException {
    var unused = trust.verify(chain, kinds, ClusterCertChain.Purpose.CLIENT);
  }

  @Override
  protected void checkServer(List<X509Certificate> chain, String host) throws CertificateException {
    trust.verifyServer(chain, kinds, host);
  }

  @Override
  public void resumeClientTrusted(X509Certificate[] chain, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, "UNKNOWN", engine);
  }

  @Override
  public void resumeServerTrusted(X509Certificate[] chain, SSLEngine engine)
      throws CertificateException {
    checkServerTrusted(chain, "UNKNOWN", engine);
  }

  /// Returns only the cluster's root, so that clients can select the certificate to present.
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[] {trust.identity().root()};
  }
}
