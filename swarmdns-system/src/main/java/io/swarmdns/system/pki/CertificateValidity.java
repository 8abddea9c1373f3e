package io.swarmdns.system.pki;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/// The validity period of a TLS certificate.
public record CertificateValidity(Instant start, Instant end) {
  private static final Duration NOTICE_MAX = Duration.ofDays(5);

  public static CertificateValidity of(X509Certificate certificate) {
    return new CertificateValidity(
        certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  public Duration length() {
    return start.until(end);
  }

  /// Whether the certificate should have been replaced. ACME clients renew when about a third of
  /// the validity is left.
  public boolean isOverdue(Instant now) {
    var left = now.until(end);
    return left.compareTo(NOTICE_MAX) <= 0 && left.compareTo(length().dividedBy(6)) <= 0;
  }
}
