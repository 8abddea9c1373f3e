package io.swarmdns.server.daemon;

import io.swarmdns.system.pki.TrustStore;
import io.swarmdns.transport.core.TlsOptions;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Describes the certificates that this node's services present.
record ServedCertificates(NodeOptions options) {
  /// The type of a subject alternative name (RFC 5280 §4.2.1.6).
  private static final int DNS_NAME = 2;

  /// Returns for each encrypted service whether clients can verify its certificate.
  Map<String, Boolean> trustByService() {
    var configuration = options.configuration();
    var frontends = options.frontends();
    var services = new TreeMap<String, TlsOptions>();
    Map.of(
            "api",
            configuration.api().port(),
            "doh",
            configuration.doh(),
            "dyndns",
            configuration.dyndns())
        .forEach((section, port) ->
            options
                .http(port)
                .tls()
                .filter(_ -> port.enabled())
                .ifPresent(tls -> services.put(section, tls)));
    if (configuration.tls().enabled()) {
      services.put("tls", frontends.tls());
    }
    if (configuration.doq().enabled()) {
      services.put("doq", frontends.tls());
    }
    var trust = new TreeMap<String, Boolean>();
    services.forEach((section, tls) ->
        trust.put(section, leaf(tls).filter(ServedCertificates::isVerifiable).isPresent()));
    return trust;
  }

  /// Returns a host name from the certificate of the web page, preferably one that starts with this
  /// node's name.
  Optional<String> webHost() {
    var label = options.nodeName().replaceFirst("\\..*", "") + ".";
    return options
        .http(options.configuration().api().port())
        .tls()
        .flatMap(ServedCertificates::leaf)
        .stream()
        .flatMap(ServedCertificates::names)
        .min(
            Comparator.<String, Boolean>comparing(name -> !name.startsWith(label))
                .thenComparingInt(
                    name -> name.startsWith("*.") ? name.length() : Integer.MAX_VALUE))
        .map(name -> name.replace("*.", label));
  }

  private static Stream<String> names(X509Certificate certificate) {
    try {
      return Stream.ofNullable(certificate.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(name -> name.getFirst().equals(DNS_NAME))
          .map(name -> name.get(1).toString());
    } catch (CertificateException _) {
      return Stream.empty();
    }
  }

  private static Optional<X509Certificate> leaf(TlsOptions tls) {
    try {
      return switch (tls.identity()) {
        case TlsOptions.SelfSigned _ -> Optional.empty();
        case TlsOptions.Supplied supplied ->
            supplied.source().get().map(entry -> (X509Certificate) entry.getCertificate());
        case TlsOptions.PemFiles files ->
            Optional.of((X509Certificate) TrustStore.read(files.certificateChain()).getFirst());
      };
    } catch (IOException _) {
      return Optional.empty(); // The listener logs an unusable file.
    }
  }

  private static boolean isVerifiable(X509Certificate certificate) {
    try {
      certificate.checkValidity();
      return !certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
    } catch (CertificateException _) {
      return false;
    }
  }
}
