package io.swarmdns.peer.identity;

import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;

/// Validates a certificate chain against the cluster's root (RFC 5280 §6) and extracts its subject.
public final class ClusterCertChain {
  /// The length of a full chain: the end-entity certificate, the issuing certificate and the root
  /// certificate.
  public static final int LENGTH_MAX = 3;

  /// The extended key usage that the end-entity certificate must allow.
  public enum Purpose {
    SERVER("1.3.6.1.5.5.7.3.1"),
    CLIENT("1.3.6.1.5.5.7.3.2");

    private final String oid;

    Purpose(String oid) {
      this.oid = oid;
    }
  }

  private ClusterCertChain() {}

  /// Returns the latest `notBefore` time in the chain, which is the earliest time at which the
  /// whole chain can be valid.
  public static Instant validFrom(List<X509Certificate> chain) {
    return chain.stream()
        .map(certificate -> certificate.getNotBefore().toInstant())
        .max(Instant::compareTo)
        .orElseThrow();
  }

  /// Validates a certificate chain and returns its subject.
  ///
  /// @param chain the chain, starting with the end-entity certificate; the root is optional
  /// @throws CertificateException if the chain is not valid for this cluster at the given time
  public static CertifiedSubject verify(
      List<X509Certificate> chain, X509Certificate root, Instant now, Purpose purpose)
      throws CertificateException {
    if (chain.isEmpty() || chain.size() > LENGTH_MAX) {
      throw new CertificateException("invalid certificate chain length: " + chain.size());
    }
    List<X509Certificate> path =
        chain.getLast().equals(root) ? chain.subList(0, chain.size() - 1) : chain;
    if (path.size() != LENGTH_MAX - 1) {
      throw new CertificateException(
          "the certificate chain must consist of an end-entity"
              + " certificate, its issuing certificate and this cluster's root");
    }
    validate(path, root, now);
    X509Certificate certificate = path.getFirst();
    List<String> purposes = certificate.getExtendedKeyUsage();
    if (purposes == null || !purposes.contains(purpose.oid)) {
      throw new CertificateException(
          "the certificate's extended key usage does not allow this TLS role (client or server)");
    }
    CertifiedSubject subject = CertifiedSubject.of(certificate);
    if (!subject.cluster().equals(ClusterId.of(root))) {
      throw new CertificateException("the certificate belongs to another cluster");
    }
    return subject;
  }

  private static void validate(List<X509Certificate> path, X509Certificate root, Instant now)
      throws CertificateException {
    try {
      CertPath certPath = CertificateFactory.getInstance("X.509").generateCertPath(path);
      PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(root, null)));
      // Disable CRL and OCSP checks. ClusterTrust checks revocation itself, by looking up the
      // enrolment ID in the replicated settings.
      parameters.setRevocationEnabled(false);
      parameters.setDate(Date.from(now));
      CertPathValidator.getInstance("PKIX").validate(certPath, parameters);
    } catch (GeneralSecurityException e) {
      throw new CertificateException(
          "the certificate chain failed validation against this cluster's root: " + reason(e, now),
          e);
    }
  }

  private static String reason(GeneralSecurityException e, Instant now) {
    Throwable cause = e.getCause();
    String text =
        String.valueOf(
            cause == null || cause.getMessage() == null ? e.getMessage() : cause.getMessage());
    return cause instanceof CertificateExpiredException
            || cause instanceof CertificateNotYetValidException
        ? text + "; the local time is " + now + ": check the clocks of both machines"
        : text;
  }
}
