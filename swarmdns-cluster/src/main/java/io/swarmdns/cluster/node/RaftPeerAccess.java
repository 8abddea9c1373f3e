package io.swarmdns.cluster.node;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.gossip.identity.CertifiedKey;
import io.swarmdns.gossip.identity.CertifiedSubject;
import io.swarmdns.gossip.identity.ClusterTrust;
import io.swarmdns.gossip.log.ratis.PeerAccess;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/// On the log's port a node speaks as itself alone: as a peer of the log whose node is that of its
/// certificate, which is not revoked.
///
/// @param trust knows who was revoked
record RaftPeerAccess(ClusterTrust trust) implements PeerAccess {
  @Override
  public PeerPrincipal principal(X509Certificate certificate) throws CertificateException {
    var certified = CertifiedKey.of(certificate);
    var subject = certified.subject();
    if (subject.kind() != CertifiedSubject.Kind.NODE) {
      throw new CertificateException(subject.name() + " is not a node");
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
