package io.swarmdns.cluster.storage;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.raft.ratis.PeerAccess;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.BooleanSupplier;

/// Authenticates callers on a log port. A caller needs an unrevoked node certificate, and may only
/// use peer IDs that belong to the node in that certificate.
///
/// @param trust identifies the revoked certificates
record RaftPeerAccess(ClusterTrust trust, BooleanSupplier suspended) implements PeerAccess {
  @Override
  public String recovery() {
    return trust.recovery();
  }

  @Override
  public boolean isSuspended() {
    return suspended.getAsBoolean();
  }

  @Override
  public PeerPrincipal principal(X509Certificate certificate) throws CertificateException {
    var certified = CertifiedKey.of(certificate);
    var subject = certified.subject();
    if (subject.kind() != CertifiedSubject.Kind.NODE) {
      throw new CertificateException(
          "the certificate of " + subject.name() + " is not a node certificate");
    }
    return new PeerPrincipal() {
      @Override
      public boolean isTrusted() {
        return !trust.isRevoked(certified);
      }

      @Override
      public boolean isPeer(String peerId) {
        return PeerIds.node(peerId).equals(subject.name());
      }
    };
  }
}
