package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.system.pki.CertificateValidity;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Watches the expiry of the TLS certificates that the node presents to DNS and HTTP clients.
/// Thread-safe.
public final class TlsCertificateMonitor implements MetricSource {
  private static final String PURPOSE = "tls";

  private final InstantSource clock;
  private final List<Supplier<List<CertificateValidity>>> servers = new CopyOnWriteArrayList<>();

  public TlsCertificateMonitor(InstantSource clock) {
    this.clock = clock;
  }

  /// Includes the current certificates of a server.
  public void watch(Supplier<List<CertificateValidity>> server) {
    servers.add(server);
  }

  public List<Problem> check() {
    var now = clock.instant();
    return firstExpiry(overdue(now))
        .map(end -> NodeWarnings.ofCertificates(Map.of(PURPOSE, end), now))
        .orElse(List.of());
  }

  @Override
  public void collect(MetricSamples samples) {
    var now = clock.instant();
    firstExpiry(certificates())
        .map(end -> Duration.between(now, end))
        .ifPresent(left -> samples.add(Metric.CERTIFICATE_EXPIRY, left.toSeconds(), PURPOSE));
    samples.add(Metric.CERTIFICATES_OVERDUE, overdue(now).count());
  }

  private Stream<CertificateValidity> certificates() {
    return servers.stream().flatMap(server -> server.get().stream()).distinct();
  }

  private Stream<CertificateValidity> overdue(Instant now) {
    return certificates().filter(certificate -> certificate.isOverdue(now));
  }

  private static Optional<Instant> firstExpiry(Stream<CertificateValidity> certificates) {
    return certificates.map(CertificateValidity::end).min(Comparator.naturalOrder());
  }
}
