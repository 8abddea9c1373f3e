package io.swarmdns.peer.identity;

import io.swarmdns.system.pki.Pkcs10Request;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// The cluster's CA, which runs on primary nodes. It signs with the issuing key, an intermediate CA
/// below the root. The root key is not stored on any node. All CA keys use ECDSA with P-256.
/// Immutable and thread-safe.
public final class ClusterCa {
  public static final Duration ROOT_VALIDITY = Duration.ofDays(20 * 365L);
  public static final Duration ISSUER_VALIDITY = Duration.ofDays(5 * 365L);
  public static final Duration NODE_VALIDITY = Duration.ofDays(30);
  public static final Duration ADMIN_VALIDITY = Duration.ofDays(365);

  /// Certificates are backdated by this time so that nodes with slow clocks accept them.
  public static final Duration BACKDATED = Duration.ofMinutes(10);

  private static final int ID_BYTES = 16;
  // Serial numbers must be positive and fit in 20 bytes (RFC 5280 §4.1.2.2).
  private static final int SERIAL_BITS = 127;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final X509Certificate root;
  private final X509Certificate issuer;
  private final IssuerKey issuing;
  private final InstantSource clock;

  /// Creates a CA that signs with the given issuing key.
  ///
  /// @throws GeneralSecurityException if the root did not sign the issuing certificate, or the key
  ///   does not match that certificate
  public ClusterCa(X509Certificate root, IssuerKey issuing, InstantSource clock)
      throws GeneralSecurityException {
    issuer = issuing.certificate();
    this.issuing = issuing;
    issuer.verify(root.getPublicKey());
    KeyPairCheck.check(issuer.getPublicKey(), issuing.key());
    this.root = root;
    this.clock = clock;
  }

  /// The root key and the first issuing CA of a new cluster.
  ///
  /// @param rootKey the root's private key, which the operator must store offline; see
  ///   [IdentityDirectory#encodeRootKey]
  public record Founding(PrivateKey rootKey, ClusterCa authority) {}

  /// Creates the root certificate and the first issuing CA of a new cluster.
  public static Founding found(InstantSource clock) {
    KeyPair rootPair = Pkcs10Request.newKeys();
    String cluster = id(rootPair.getPublic());
    X500Name name = new X500Name("CN=SwarmDNS root " + cluster);
    X509Certificate root =
        certify(
            new Template(name, rootPair.getPublic(), ROOT_VALIDITY, new CaProfile(1)),
            name,
            rootPair.getPublic(),
            rootPair.getPrivate(),
            clock.instant(),
            Instant.MAX);
    return new Founding(rootPair.getPrivate(), withNewIssuer(rootPair.getPrivate(), root, clock));
  }

  /// Creates a CA with a new issuing key, certified by the existing root.
  public static ClusterCa withNewIssuer(
      PrivateKey rootKey, X509Certificate root, InstantSource clock) {
    KeyPair pair = Pkcs10Request.newKeys();
    X500Name name = new X500Name("CN=SwarmDNS issuer " + id(pair.getPublic()));
    X509Certificate issuer =
        certify(
            new Template(name, pair.getPublic(), ISSUER_VALIDITY, new CaProfile(0)),
            nameOf(root),
            root.getPublicKey(),
            rootKey,
            clock.instant(),
            root.getNotAfter().toInstant());
    try {
      var key = pair.getPrivate();
      return new ClusterCa(root, new IssuerKey(issuer, key), clock);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "the root key does not match the cluster's root certificate", e);
    }
  }

  /// Certifies the issuing key again, so that its certificate is valid now.
  ///
  /// @throws IdentityException if the root key is wrong, or the root certificate is not valid now
  public X509Certificate renewIssuer(PrivateKey rootKey, Duration validity)
      throws IdentityException {
    if (!KeyPairCheck.matches(root.getPublicKey(), rootKey)) {
      throw new IdentityException("the key is not the root key of cluster " + cluster());
    }
    Instant now = clock.instant();
    if (!Certificates.isValidAt(root, now)) {
      throw new IdentityException(
          "the root certificate is valid only from %s until %s, but the time is %s: correct the clock, or restore a backup into a new cluster with swarmdnsd restore"
              .formatted(root.getNotBefore().toInstant(), root.getNotAfter().toInstant(), now));
    }
    // The start stays, so that a replaced key cannot appear newer than its successor.
    Instant start = Collections.min(List.of(now, Certificates.created(issuer)));
    Instant end = Collections.max(List.of(now.plus(validity), issuer.getNotAfter().toInstant()));
    var template =
        new Template(
            nameOf(issuer), issuer.getPublicKey(), Duration.between(start, end), new CaProfile(0));
    return certify(
        template,
        nameOf(root),
        root.getPublicKey(),
        rootKey,
        start,
        root.getNotAfter().toInstant());
  }

  /// Returns a new enrolment ID: 16 random bytes in hexadecimal.
  public static String newEnrolment() {
    byte[] bytes = new byte[ID_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  public X509Certificate root() {
    return root;
  }

  public X509Certificate issuer() {
    return issuer;
  }

  /// Returns the issuing certificate and its keys in the form in which they are stored.
  public IssuerKey issuing() {
    return issuing;
  }

  public String cluster() {
    return ClusterId.of(root);
  }

  /// Issues a certificate. The caller must already have authenticated the subject.
  ///
  /// @param request a PKCS #10 signing request; only its public key and signature are used
  /// @return the new certificate, the issuing certificate and the root certificate
  /// @throws IdentityException if the request is malformed, its key type is unsupported, or the
  ///   issuing certificate is not currently valid
  public List<X509Certificate> certify(CertifiedSubject subject, byte[] request)
      throws IdentityException {
    if (!subject.cluster().equals(cluster())) {
      throw new IllegalArgumentException(
          "cannot issue a certificate for a subject of another cluster");
    }
    PublicKey key = CertificateRequest.read(request);
    Instant now = clock.instant();
    if (!now.isBefore(issuer.getNotAfter().toInstant())) {
      throw new IdentityException(
          "the cluster's issuing certificate expired on "
              + issuer.getNotAfter().toInstant()
              + ": check the clock, and then run on each primary node: swarmdnsd renew-issuer --root-key FILE");
    }
    if (now.isBefore(issuer.getNotBefore().toInstant())) {
      throw new IdentityException(
          "the cluster's issuing certificate is not yet valid at this node's time, "
              + now
              + ": correct the clock. If the certificate was created with a wrong clock, run on each primary node: swarmdnsd renew-issuer --root-key FILE");
    }
    boolean node = subject.kind() == CertifiedSubject.Kind.NODE;
    Template order =
        new Template(
            new X500Name("CN=" + subject.name()),
            key,
            node ? NODE_VALIDITY : ADMIN_VALIDITY,
            new LeafProfile(subject));
    X509Certificate certificate =
        certify(
            order,
            nameOf(issuer),
            issuer.getPublicKey(),
            issuing.key(),
            now,
            issuer.getNotAfter().toInstant());
    return List.of(certificate, issuer, root);
  }

  private sealed interface Profile {}

  /// @param pathLength the maximum number of intermediate CAs below this CA (`pathLenConstraint`)
  private record CaProfile(int pathLength) implements Profile {}

  private record LeafProfile(CertifiedSubject subject) implements Profile {}

  private record Template(X500Name name, PublicKey key, Duration validity, Profile profile) {}

  private static X509Certificate certify(
      Template order,
      X500Name issuerName,
      PublicKey issuerPublic,
      PrivateKey issuerPrivate,
      Instant now,
      Instant latestEnd) {
    Instant end = now.plus(order.validity());
    var builder =
        new JcaX509v3CertificateBuilder(
            issuerName,
            new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE),
            Date.from(now.minus(BACKDATED)),
            Date.from(end.isBefore(latestEnd) ? end : latestEnd),
            order.name(),
            order.key());
    try {
      addExtensions(builder, order);
      var ids = new JcaX509ExtensionUtils();
      builder.addExtension(
          Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(order.key()));
      builder.addExtension(
          Extension.authorityKeyIdentifier, false, ids.createAuthorityKeyIdentifier(issuerPublic));
      var signer =
          new JcaContentSignerBuilder(Pkcs10Request.signatureAlgorithm(issuerPublic))
              .build(issuerPrivate);
      return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    } catch (GeneralSecurityException | OperatorCreationException | CertIOException e) {
      throw new IllegalStateException("cannot create the certificate for " + order.name(), e);
    }
  }

  private static void addExtensions(JcaX509v3CertificateBuilder builder, Template order)
      throws CertIOException {
    switch (order.profile()) {
      case CaProfile(int below) -> {
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(below));
        builder.addExtension(
            Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      }
      case LeafProfile(CertifiedSubject subject) -> {
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        builder.addExtension(Extension.extendedKeyUsage, true, purposes(subject.kind()));
        builder.addExtension(
            Extension.subjectAlternativeName,
            false,
            new GeneralNames(
                new GeneralName[] {
                  new GeneralName(GeneralName.uniformResourceIdentifier, subject.uri()),
                  new GeneralName(GeneralName.dNSName, subject.tlsName())
                }));
      }
    }
  }

  /// Returns the extended key usage: nodes are TLS servers and clients, administrators only
  /// clients.
  private static ExtendedKeyUsage purposes(CertifiedSubject.Kind kind) {
    return switch (kind) {
      case NODE ->
          new ExtendedKeyUsage(
              new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});
      case ADMIN -> new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth);
    };
  }

  private static X500Name nameOf(X509Certificate certificate) {
    return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
  }

  private static String id(PublicKey key) {
    return HexFormat.of().formatHex(ClusterId.sha256(key.getEncoded()), 0, ID_BYTES);
  }
}
