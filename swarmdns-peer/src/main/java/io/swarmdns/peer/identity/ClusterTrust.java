package io.swarmdns.peer.identity;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// Holds this node's TLS identity and validates the certificates of peers. A certificate is
/// accepted if it chains to the cluster's root, has the right extended key usage and subject kind,
/// and is not revoked. Thread-safe.
///
/// The node's certificate and the revocations can change at any time. The `channel` package applies
/// revocations to established connections.
public final class ClusterTrust {
  /// The TLS host name to use when connecting to a node with an unknown name.
  public static final String ANY_NODE = "any.swarmdns";

  private final ClusterKeyManager keyManager;
  private final Enrolments enrolments;
  private final InstantSource clock;
  private final LongAdder refused = new LongAdder();

  /// The creation time of each issuing certificate that a peer has presented, by name. Only the
  /// root key can add to them.
  private final Map<String, Instant> issuers = new ConcurrentHashMap<>();

  public ClusterTrust(Identity identity, Enrolments enrolments, InstantSource clock) {
    this.keyManager = new ClusterKeyManager(identity);
    this.enrolments = enrolments;
    this.clock = clock;
  }

  /// Returns this node's current identity.
  public Identity identity() {
    return keyManager.current();
  }

  /// Stores a renewed certificate on disk and uses it for new connections.
  ///
  /// @throws GeneralSecurityException if the certificate is not valid for this node
  public synchronized Identity renew(
      List<X509Certificate> chain, Instant now, IdentityDirectory directory)
      throws GeneralSecurityException, IOException {
    Identity renewed = identity().renewed(chain, now);
    directory.writeRenewed(renewed);
    keyManager.swap(renewed);
    return renewed;
  }

  /// Changes the issuing keys of this primary node, on disk and then in memory.
  ///
  /// @throws GeneralSecurityException if the issuing key does not belong to this cluster
  public synchronized void updateIssuerKey(
      UnaryOperator<IssuerKey> change, IdentityDirectory directory)
      throws GeneralSecurityException, IOException {
    var before = identity().issuerKey().orElseThrow();
    var after = change.apply(before);
    if (!after.equals(before)) {
      Identity changed = identity().withIssuerKey(after);
      directory.writeIssuerKey(after);
      keyManager.swap(changed);
    }
  }

  /// @param enrolment the enrolment ID, 32 hexadecimal digits
  public boolean isRevoked(String enrolment) {
    return enrolments.isRevoked(enrolment);
  }

  /// Returns whether a certificate must be rejected although it chains to the root. A certificate
  /// is rejected in two cases:
  /// - Its enrolment has been revoked.
  /// - Its issuing key has been replaced, and the subject's public key is not registered in the
  ///   cluster.
  public boolean isRevoked(CertifiedKey certificate) {
    return isRevoked(certificate.subject().enrolment()) || isOrphaned(certificate);
  }

  private boolean isOrphaned(CertifiedKey certificate) {
    return enrolments.isReplaced(certificate.issuer())
        && !enrolments.isKnown(certificate)
        && !enrolments.isSuccessor(issuers.getOrDefault(certificate.issuer(), Instant.EPOCH));
  }

  /// Returns whether this node's certificate was signed by an issuing key that has been replaced.
  boolean isIssuerReplaced() {
    return enrolments.isReplaced(identity().certificate().getIssuerX500Principal().getName());
  }

  /// See [Enrolments#recovery].
  public String recovery() {
    return enrolments.recovery();
  }

  public Enrolments enrolments() {
    return enrolments;
  }

  /// Returns the key manager that all TLS servers and clients of this node use.
  public X509ExtendedKeyManager keyManager() {
    return keyManager;
  }

  /// Returns a trust manager that accepts only nodes. It is used on the peer port, on the
  /// replicated log's port, and for outgoing connections to nodes.
  public X509ExtendedTrustManager trustNodes() {
    return new ClusterTrustManager(this, EnumSet.of(CertifiedSubject.Kind.NODE));
  }

  /// Returns a trust manager that accepts nodes and administrators. It is used on the control port.
  public X509ExtendedTrustManager trustNodesAndAdmins() {
    return new ClusterTrustManager(this, EnumSet.allOf(CertifiedSubject.Kind.class));
  }

  /// Returns the number of certificates rejected in TLS handshakes.
  public long refused() {
    return refused.sum();
  }

  /// Validates a peer's certificate chain, and counts each rejection.
  ///
  /// @throws CertificateException if the chain is rejected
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
            "only node certificates are accepted, but the certificate belongs to "
                + subject.kind().label()
                + " "
                + subject.name());
      }
      if (isRevoked(subject.enrolment())) {
        throw new CertificateException(
            "the enrolment of "
                + subject.name()
                + " has been revoked (enrolment ID "
                + subject.enrolment()
                + ")");
      }
      CertifiedKey certificate = CertifiedKey.of(chain.getFirst());
      issuers.put(certificate.issuer(), Certificates.created(chain.get(1)));
      if (isOrphaned(certificate)) {
        throw new CertificateException(
            "the certificate of "
                + subject.name()
                + " was signed by a replaced issuing key, and its"
                + " public key is not registered in the cluster");
      }
      enrolments.accepted(certificate);
      return subject;
    } catch (CertificateException e) {
      refused.increment();
      throw e;
    }
  }

  /// Validates a server's chain with [#verify]. If a specific node is expected, also checks that
  /// the certificate has that node's TLS name.
  void verifyServer(
      List<X509Certificate> chain, Set<CertifiedSubject.Kind> kinds, String expectedHost)
      throws CertificateException {
    CertifiedSubject subject = verify(chain, kinds, ClusterCertChain.Purpose.SERVER);
    if (expectedHost.endsWith(".node.swarmdns") && !expectedHost.equals(subject.tlsName())) {
      refused.increment();
      throw new CertificateException(
          "expected to connect to "
              + expectedHost
              + ", but the server's certificate is for "
              + subject.tlsName());
    }
  }
}
