package io.swarmdns.peer.identity;

import io.swarmdns.system.pki.Pkcs10Request;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// The credentials of a node or an administrator: the private key, the certificate chain and, on
/// primary nodes, the issuing key. The constructor verifies that these parts match, but does not
/// check for expiry.
public final class Identity {

  private final PrivateKey key;
  private final List<X509Certificate> chain;
  private final CertifiedSubject subject;
  private final Optional<IssuerKey> issuerKey;

  /// @param chain the subject's certificate, the issuing certificate and the root certificate
  /// @throws GeneralSecurityException if the keys and certificates do not match
  public Identity(PrivateKey key, List<X509Certificate> chain, Optional<IssuerKey> issuerKey)
      throws GeneralSecurityException {
    if (chain.size() != ClusterCertChain.LENGTH_MAX) {
      throw new CertificateException(
          "the chain must have three certificates: end-entity, issuing and root");
    }
    this.key = key;
    this.chain = List.copyOf(chain);
    this.issuerKey = issuerKey;
    // Validate the chain as of the start of its validity period. Expiry is checked on use, so that
    // an expired certificate can be distinguished from one of another cluster.
    this.subject =
        ClusterCertChain.verify(
            chain, root(), ClusterCertChain.validFrom(chain), ClusterCertChain.Purpose.CLIENT);
    KeyPairCheck.check(certificate().getPublicKey(), key);
    if (issuerKey.isPresent()) {
      new ClusterCa(root(), issuerKey.get(), InstantSource.system());
    }
  }

  public PrivateKey key() {
    return key;
  }

  /// Returns the subject's certificate, the issuing certificate and the root certificate.
  public List<X509Certificate> chain() {
    return chain;
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  public X509Certificate root() {
    return chain.getLast();
  }

  public CertifiedSubject subject() {
    return subject;
  }

  public Optional<IssuerKey> issuerKey() {
    return issuerKey;
  }

  /// Returns the cluster's CA, or empty if this identity has no issuing key.
  public Optional<ClusterCa> authority(InstantSource clock) throws GeneralSecurityException {
    if (issuerKey.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new ClusterCa(root(), issuerKey.get(), clock));
  }

  /// Returns a copy of this identity with a different issuing certificate and issuing key.
  ///
  /// @throws GeneralSecurityException if the issuing key does not belong to this cluster
  public Identity withIssuerKey(IssuerKey other) throws GeneralSecurityException {
    return new Identity(key, chain, Optional.of(other));
  }

  /// Returns a copy of this identity with a renewed certificate for the same key.
  ///
  /// @throws GeneralSecurityException if the certificate is invalid, or is for a different subject,
  ///   key or cluster
  public Identity renewed(List<X509Certificate> newChain, Instant now)
      throws GeneralSecurityException {
    if (newChain.isEmpty() || !newChain.getLast().equals(root())) {
      throw new CertificateException("the renewed certificate has a different root certificate");
    }
    CertifiedSubject about =
        ClusterCertChain.verify(newChain, root(), now, ClusterCertChain.Purpose.CLIENT);
    if (!about.equals(subject)) {
      throw new CertificateException(
          "the renewed certificate is for a different subject: " + about.uri());
    }
    return new Identity(key, newChain, issuerKey);
  }

  public boolean isExpired(Instant now) {
    return !now.isBefore(certificate().getNotAfter().toInstant());
  }

  /// Returns a PKCS #10 request for a new certificate with the same key.
  public byte[] signingRequest() {
    return Pkcs10Request.of(new KeyPair(certificate().getPublicKey(), key));
  }

  @Override
  public String toString() {
    return "Identity[" + subject.uri() + "]";
  }
}
