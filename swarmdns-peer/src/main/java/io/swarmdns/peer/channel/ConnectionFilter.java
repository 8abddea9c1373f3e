package io.swarmdns.peer.channel;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.CertifiedSubject;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// Identifies the caller once per connection, and counts the connections of each certificate
/// subject. A connection beyond the limit is marked so that its calls are rejected. The idle
/// timeout eventually closes such a connection.
final class ConnectionFilter extends ServerTransportFilter {
  static final Attributes.Key<Caller> CALLER = Attributes.Key.create("swarmdns-caller");

  /// Set only if the caller presented a certificate.
  static final Attributes.Key<CertifiedKey> CERTIFICATE =
      Attributes.Key.create("swarmdns-certificate");

  static final Attributes.Key<Boolean> OVER_LIMIT = Attributes.Key.create("swarmdns-surplus");

  private final ConcurrentMap<String, Integer> byEnrolment = new ConcurrentHashMap<>();
  private final Caller plaintextCaller;
  private final ChannelCounters counters;

  /// @param plaintextCaller the identity assigned to connections without TLS, which are those on
  ///   the Unix socket
  ConnectionFilter(Caller plaintextCaller, ChannelCounters counters) {
    this.plaintextCaller = plaintextCaller;
    this.counters = counters;
  }

  @Override
  public Attributes transportReady(Attributes attributes) {
    SSLSession session = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (session == null) {
      return attributes.toBuilder().set(CALLER, plaintextCaller).build();
    }
    Optional<CertifiedKey> certificate = certificateOf(session);
    if (certificate.isEmpty()) {
      return attributes.toBuilder().set(CALLER, new Caller.Anonymous()).build();
    }
    CertifiedSubject subject = certificate.get().subject();
    int count = byEnrolment.merge(subject.enrolment(), 1, Integer::sum);
    boolean overLimit = count > ServerLimits.CONNECTIONS_PER_SUBJECT_MAX;
    if (overLimit) {
      counters.excessConnections().increment();
    }
    return attributes.toBuilder()
        .set(CALLER, new Caller.Certified(subject))
        .set(CERTIFICATE, certificate.get())
        .set(OVER_LIMIT, overLimit)
        .build();
  }

  @Override
  public void transportTerminated(Attributes attributes) {
    if (attributes != null
        && attributes.get(CALLER) instanceof Caller.Certified(CertifiedSubject subject)) {
      byEnrolment.computeIfPresent(
          subject.enrolment(), (key, count) -> count <= 1 ? null : count - 1);
    }
  }

  private static Optional<CertifiedKey> certificateOf(SSLSession session) {
    try {
      Certificate[] chain = session.getPeerCertificates();
      return chain.length > 0 && chain[0] instanceof X509Certificate certificate
          ? Optional.of(CertifiedKey.of(certificate))
          : Optional.empty();
    } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
      // The client sent no certificate. (An unparsable certificate would already have failed the
      // handshake.)
      return Optional.empty();
    }
  }
}
