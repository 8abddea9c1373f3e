package io.swarmdns.gossip.identity;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// What this node shows in TLS, and whom it lets in: certificates below the swarm's own root, good
/// for their side of the connection, of an accepted kind, and not revoked. Any thread.
///
/// The certificate can be swapped and the revocations may change at any time; connections that
/// stand already are the concern of the channel package.
public final class ClusterTrust {
  /// The name to expect in TLS of a node whose name is not known yet.
  public static final String ANY_NODE = "any.swarmdns";

  private final ClusterKeyManager keyManager;
  private final Enrolments enrolments;
  private final InstantSource clock;
  private final LongAdder refused = new LongAdder();

  public ClusterTrust(Identity identity, Enrolments enrolments, InstantSource clock) {
    this.keyManager = new ClusterKeyManager(identity);
    this.enrolments = enrolments;
    this.clock = clock;
  }

  /// Who this node is now.
  public Identity identity() {
    return keyManager.current();
  }

  /// Takes a renewed certificate: writes it, and shows it to new connections from now on.
  ///
  /// @throws GeneralSecurityException when it is not this node's
  public synchronized Identity renew(
      List<X509Certificate> chain, Instant now, IdentityDirectory directory)
      throws GeneralSecurityException, IOException {
    Identity renewed = identity().renewed(chain, now);
    directory.writeRenewed(renewed);
    keyManager.swap(renewed);
    return renewed;
  }

  /// Takes another issuing certificate with its key: writes it, and issues with it from now on.
  ///
  /// @throws GeneralSecurityException when it is not this swarm's
  public synchronized void installIssuerKey(Identity.IssuerKey issuing, IdentityDirectory directory)
      throws GeneralSecurityException, IOException {
    Identity issues = identity().withIssuerKey(issuing);
    directory.writeIssuerKey(issuing);
    keyManager.swap(issues);
  }

  /// @param enrolment 32 hexadecimal digits
  public boolean isRevoked(String enrolment) {
    return enrolments.isRevoked(enrolment);
  }

  /// Whether a certificate that leads to the root does not count any more: its enrolment was
  /// revoked, or its issuer was replaced and nobody knows its key.
  public boolean isRevoked(CertifiedKey certificate) {
    return isRevoked(certificate.subject().enrolment()) || isOrphaned(certificate);
  }

  private boolean isOrphaned(CertifiedKey certificate) {
    return enrolments.isReplaced(certificate.issuer()) && !enrolments.isKnown(certificate);
  }

  /// Whether this node's own certificate was issued by an issuer that was replaced.
  boolean isIssuerReplaced() {
    return enrolments.isReplaced(identity().certificate().getIssuerX500Principal().getName());
  }

  /// For every kind of server and client.
  public X509ExtendedKeyManager keyManager() {
    return keyManager;
  }

  /// Lets nodes in. For the peer and log ports, and for connections to nodes.
  public X509ExtendedTrustManager trustNodes() {
    return new ClusterTrustManager(this, EnumSet.of(CertifiedSubject.Kind.NODE));
  }

  /// Lets nodes and administrators in. For the control port.
  public X509ExtendedTrustManager trustNodesAndAdmins() {
    return new ClusterTrustManager(this, EnumSet.allOf(CertifiedSubject.Kind.class));
  }

  /// How many certificates were refused in handshakes.
  public long refused() {
    return refused.sum();
  }

  /// @throws CertificateException why the chain is refused, which is counted
  CertifiedSubject verify(
      List<X509Certificate> chain,
      Set<CertifiedSubject.Kind> kinds,
      ClusterCertChain.Purpose purpose)
      throws CertificateException {
    try {
      CertifiedSubject subject =
          ClusterCertChain.verify(chain, identity().root(), clock.instant(), purpose);
      if (!kinds.contains(subject.kind())) {
        throw new CertificateException(
            "only nodes are let in here, this is " + subject.kind().label() + " " + subject.name());
      }
      if (isRevoked(subject.enrolment())) {
        throw new CertificateException(
            "the enrolment of " + subject.name() + " was revoked: " + subject.enrolment());
      }
      CertifiedKey certificate = CertifiedKey.of(chain.getFirst());
      if (isOrphaned(certificate)) {
        throw new CertificateException(
            "the issuer of the certificate was replaced, and the swarm does not know this key of "
                + subject.name());
      }
      enrolments.accepted(certificate);
      return subject;
    } catch (CertificateException e) {
      refused.increment();
      throw e;
    }
  }

  /// As [#verify] does, for a server whose TLS name is known.
  void verifyServer(
      List<X509Certificate> chain, Set<CertifiedSubject.Kind> kinds, String expectedHost)
      throws CertificateException {
    CertifiedSubject subject = verify(chain, kinds, ClusterCertChain.Purpose.SERVER);
    if (expectedHost.endsWith(".node.swarmdns") && !expectedHost.equals(subject.tlsName())) {
      refused.increment();
      throw new CertificateException(
          "connected to " + subject.tlsName() + " where " + expectedHost + " was expected");
    }
  }
}
