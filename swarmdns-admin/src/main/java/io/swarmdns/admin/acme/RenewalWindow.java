package io.swarmdns.admin.acme;

import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.pki.CertificateValidity;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import org.shredzone.acme4j.exception.AcmeException;

/// Moves the renewal into the window that the CA suggests (ARI, RFC 9773). Only the leader keeps
/// the time of the next request. Not thread-safe.
final class RenewalWindow {
  private static final Duration INTERVAL_MIN = Duration.ofMinutes(1);
  private static final Duration INTERVAL_MAX = Duration.ofDays(1);
  private static final Duration INTERVAL_DEFAULT = Duration.ofHours(6);

  /// Follows an error and a suggested renewal, so that a faulty CA cannot cause a loop of orders.
  private static final Duration PAUSE = Duration.ofHours(1);

  private final NodeClock clock;
  private Instant nextRequest = Instant.MIN;

  RenewalWindow(NodeClock clock) {
    this.clock = clock;
  }

  /// The retries after a failure keep their own times.
  boolean needsUpdate(ManagedCertificate state) {
    return state.hasIssued()
        && state.getFailures() == 0
        && state.getOrderUrl().isEmpty()
        && !clock.monotonic().instant().isBefore(nextRequest);
  }

  void pause() {
    nextRequest = clock.monotonic().instant().plus(PAUSE);
  }

  /// Blocks.
  void update(AcmeSession ca, OrderProgress progress, CertificateKeys keys)
      throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
    if (!ca.hasRenewalInfo()) {
      nextRequest = clock.monotonic().instant().plus(INTERVAL_MAX);
      return;
    }
    var state = progress.state();
    var certificate = CertificateSetting.leaf(state.getIssued());
    var info =
        ca.session()
            .login(URI.create(state.getAccountUrl()).toURL(), keys.open(state.getAccountKey()))
            .bindRenewalInfo(certificate);
    var suggested = info.fetch().map(clock.instant()::until).orElse(INTERVAL_DEFAULT);
    long intervalMillis =
        Math.clamp(suggested.toMillis(), INTERVAL_MIN.toMillis(), INTERVAL_MAX.toMillis());
    long dueMillis =
        Math.max(
            clock.millis(),
            select(certificate, info.getSuggestedWindowStart(), info.getSuggestedWindowEnd()));
    if (dueMillis != state.getDueMillis()) {
      progress.save(next -> next.setDueMillis(dueMillis));
    }
    boolean renewsFirst = dueMillis - clock.millis() <= intervalMillis;
    nextRequest =
        clock
            .monotonic()
            .instant()
            .plusMillis(intervalMillis)
            .plus(renewsFirst ? PAUSE : Duration.ZERO);
  }

  /// The serial number is the seed, so that every leader selects the same time. The last quarter of
  /// the validity is left for retries.
  private static long select(X509Certificate certificate, Instant start, Instant end)
      throws AcmeException {
    if (start.toEpochMilli() >= end.toEpochMilli()) {
      throw new AcmeException("the window from " + start + " to " + end + " is empty");
    }
    long millis =
        new SplittableRandom(certificate.getSerialNumber().longValue())
            .nextLong(start.toEpochMilli(), end.toEpochMilli());
    var validity = CertificateValidity.of(certificate);
    return Math.min(millis, validity.end().minus(validity.length().dividedBy(4)).toEpochMilli());
  }
}
