package io.swarmdns.transport.probe;

import io.swarmdns.system.pki.TrustStore;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/// Verifies a target's certificate chain and name (RFC 9525) after the TLS handshake. A chain that
/// has passed is remembered for some minutes, because verifying it costs more than the handshake.
/// Not thread-safe.
final class CertificateVerifier {
  static final String WRONG_NAME = "the certificate is not valid for ";

  private static final Duration REMEMBERED = Duration.ofMinutes(10);
  private static final int CHAINS_MAX = 50_000;
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private final TrustStore trust;
  private final InstantSource clock;

  /// The time until which each chain counts as verified, by the chain's digest and the host.
  private final Map<String, Instant> verified = new HashMap<>();

  CertificateVerifier(TrustStore trust, InstantSource clock) {
    this.trust = trust;
    this.clock = clock;
  }

  ProbeResult verify(Certificate[] presented, String host) throws GeneralSecurityException {
    var key = digest(presented, host);
    var now = clock.instant();
    if (verified.getOrDefault(key, Instant.MIN).isAfter(now)) {
      return ProbeResult.PASSED;
    }
    var chain = Arrays.copyOf(presented, presented.length, X509Certificate[].class);
    var expiry = chain[0].getNotAfter().toInstant();
    if (!expiry.isAfter(now)) {
      return new ProbeResult.Failed("the certificate has expired");
    }
    try {
      trust.checkServerTrusted(chain, "UNKNOWN"); // the JDK's name for a TLS 1.3 key exchange
    } catch (CertificateException e) {
      // The exception's message can quote the certificate.
      return trust.getAcceptedIssuers().length == 0
          ? new ProbeResult.Inconclusive("cannot read the trusted CAs; check health.ca-file")
          : new ProbeResult.Failed("the certificate is invalid or not signed by a trusted CA");
    }
    if (!hasName(chain[0], host)) {
      return new ProbeResult.Failed(WRONG_NAME + host);
    }
    if (verified.size() == CHAINS_MAX) {
      verified.clear();
    }
    var recheck = now.plus(REMEMBERED);
    verified.put(key, expiry.isBefore(recheck) ? expiry : recheck);
    return ProbeResult.PASSED;
  }

  private static String digest(Certificate[] chain, String host) throws GeneralSecurityException {
    var digest = MessageDigest.getInstance("SHA-256");
    for (var certificate : chain) {
      digest.update(certificate.getEncoded());
    }
    return HexFormat.of().formatHex(digest.digest()) + host;
  }

  private static boolean hasName(X509Certificate certificate, String host)
      throws CertificateException {
    var names = certificate.getSubjectAlternativeNames();
    var address = TargetAddresses.literal(host);
    return names != null
        && names.stream()
            .anyMatch(name ->
                name.get(1) instanceof String text
                    && (address.isPresent()
                        ? name.getFirst().equals(IP_ADDRESS)
                            && TargetAddresses.literal(text).equals(address)
                        : name.getFirst().equals(DNS_NAME) && matches(text, host)));
  }

  /// A wildcard stands for exactly one label, the leftmost (RFC 9525 §6.3).
  static boolean matches(String pattern, String host) {
    int dot = host.indexOf('.');
    return pattern.equalsIgnoreCase(host)
        || (dot > 0 && pattern.equalsIgnoreCase("*" + host.substring(dot)));
  }
}
