package io.swarmdns.gossip.identity;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Who a node, or an administrator, is: the key, the certificate with its chain, and on primaries
/// the issuer's key. Everything in it has been checked to belong together; the time has not.
public final class Identity {
  private static final String HMAC = "HmacSHA256";

  /// An issuing certificate with its key.
  ///
  /// @param signer the key of the swarm's first issuing certificate: what backups are signed with
  ///   is derived from it, and stays when issuers are replaced
  public record IssuerKey(X509Certificate certificate, PrivateKey key, PrivateKey signer) {
    /// @param certificate X.509
    /// @param key PKCS #8
    /// @param signer PKCS #8; empty: the same key
    public static IssuerKey of(ByteString certificate, ByteString key, ByteString signer)
        throws GeneralSecurityException {
      PrivateKey issuerKey = Pem.key(key.toByteArray());
      return new IssuerKey(
          Certificates.read(certificate),
          issuerKey,
          signer.isEmpty() ? issuerKey : Pem.key(signer.toByteArray()));
    }

    /// Secrets that primaries alone have, 32 bytes each. The first changes when the issuer is
    /// replaced, so that whoever had the former key does not know it; the last never does. They are
    /// one until then.
    ///
    /// @param purpose for each others
    public byte[] secret(String purpose) {
      byte[] first = secret(signer, purpose);
      byte[] now = secret(key, purpose);
      return Arrays.equals(first, now)
          ? now
          : ByteBuffer.allocate(now.length + first.length).put(now).put(first).array();
    }

    private static byte[] secret(PrivateKey from, String purpose) {
      try {
        var mac = Mac.getInstance(HMAC);
        mac.init(new SecretKeySpec(((ECPrivateKey) from).getS().toByteArray(), HMAC));
        return mac.doFinal(("swarmdns secret 1 " + purpose).getBytes(StandardCharsets.US_ASCII));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("every Java has " + HMAC, e);
      }
    }

    @Override
    public String toString() {
      return "Issuing[key hidden]";
    }
  }

  private final PrivateKey key;
  private final List<X509Certificate> chain;
  private final CertifiedSubject subject;
  private final Optional<IssuerKey> issuerKey;

  /// @param chain the subject's certificate, its issuer's, the root
  /// @throws GeneralSecurityException when these do not belong together
  public Identity(PrivateKey key, List<X509Certificate> chain, Optional<IssuerKey> issuerKey)
      throws GeneralSecurityException {
    if (chain.size() != ClusterCertChain.LENGTH_MAX) {
      throw new CertificateException("certificate, issuer and root are expected");
    }
    this.key = key;
    this.chain = List.copyOf(chain);
    this.issuerKey = issuerKey;
    // At a time at which all of the chain had begun: whether it has expired is looked at when it is
    // used, so that expired ones can be told from foreign ones.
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

  /// The subject's certificate, its issuer's, the root.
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

  /// The authority, where the issuer's key is here.
  public Optional<ClusterCa> authority(InstantSource clock) throws GeneralSecurityException {
    if (issuerKey.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new ClusterCa(root(), issuerKey.get(), clock));
  }

  /// The same subject with another issuing certificate and its key.
  ///
  /// @throws GeneralSecurityException when it is not this swarm's
  public Identity withIssuerKey(IssuerKey other) throws GeneralSecurityException {
    return new Identity(key, chain, Optional.of(other));
  }

  /// The same key under a newer certificate.
  ///
  /// @throws GeneralSecurityException when it is not this subject's, this key's and this swarm's
  public Identity renewed(List<X509Certificate> newChain, Instant now)
      throws GeneralSecurityException {
    if (newChain.isEmpty() || !newChain.getLast().equals(root())) {
      throw new CertificateException("the new certificate comes with another root");
    }
    CertifiedSubject about =
        ClusterCertChain.verify(newChain, root(), now, ClusterCertChain.Purpose.CLIENT);
    if (!about.equals(subject)) {
      throw new CertificateException("the new certificate is for " + about.uri());
    }
    return new Identity(key, newChain, issuerKey);
  }

  public boolean isExpired(Instant now) {
    return !now.isBefore(certificate().getNotAfter().toInstant());
  }

  @Override
  public String toString() {
    return "Identity[" + subject.uri() + "]";
  }
}
