package io.swarmdns.peer.identity;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Renews the node's certificate when one third of its validity period remains. The key pair stays
/// the same, so only one file is written and a crash cannot leave a key without its certificate. A
/// failed renewal is retried with exponential backoff, from one minute to one hour.
///
/// Renewal is immediate in two cases, and is then retried within seconds:
/// - The certificate has expired or is not yet valid, so peers reject it.
/// - The cluster's issuing key has been replaced. A node that itself issues certificates fetches
///   the new issuing key before renewing.
public final class CertificateRenewal implements AutoCloseable {
  /// Obtains a new certificate from the cluster for the authenticated caller. May block for up to
  /// one minute.
  @FunctionalInterface
  public interface Source {
    /// Returns whether this node needs to call [#fetchIssuerKey]. Does not block.
    default boolean needsIssuerKey() {
      return false;
    }

    /// Obtains and activates the cluster's new issuing key. Can block for up to one minute.
    default void fetchIssuerKey() throws IOException, GeneralSecurityException {}

    /// @param signingRequest a PKCS #10 certificate signing request
    /// @return the new certificate, the issuing certificate and the root certificate
    List<X509Certificate> request(byte[] signingRequest) throws IOException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
  private static final int RENEWAL_DIVISOR = 3;
  private static final Duration RETRY_DELAY_MIN = Duration.ofMinutes(1);
  private static final Duration RETRY_DELAY_MAX = Duration.ofHours(1);
  private static final Duration URGENT_DELAY_MIN = Duration.ofSeconds(1);
  private static final Duration URGENT_DELAY_MAX = Duration.ofSeconds(30);
  private static final int DOUBLINGS_MAX = 10;

  /// The maximum interval between checks of the wall clock. JVM timers stop while the machine is
  /// suspended, and do not follow clock adjustments.
  private static final Duration CHECK_INTERVAL_MAX = Duration.ofMinutes(1);

  private final ClusterTrust trust;
  private final IdentityDirectory directory;
  private final Source source;
  private final ScheduledExecutorService executor;
  private final InstantSource clock;
  private final TaskMonitor monitor = new TaskMonitor("certificate renewal");
  private int failures;
  private @Nullable Future<?> nextCheck;
  private volatile boolean closed;

  /// @param executor used only as a timer; renewal attempts may block and run on virtual threads
  public CertificateRenewal(
      ClusterTrust trust,
      IdentityDirectory directory,
      Source source,
      ScheduledExecutorService executor,
      InstantSource clock) {
    this.trust = trust;
    this.directory = directory;
    this.source = source;
    this.executor = executor;
    this.clock = clock;
  }

  /// Returns the time at which the current certificate is due for renewal.
  public Instant renewalTime() {
    X509Certificate certificate = trust.identity().certificate();
    Instant end = certificate.getNotAfter().toInstant();
    Duration life = Duration.between(certificate.getNotBefore().toInstant(), end);
    return end.minus(life.dividedBy(RENEWAL_DIVISOR));
  }

  public void start() {
    schedule(Duration.ZERO);
  }

  private synchronized void check() {
    monitor.run(() -> schedule(renewIfDue()));
  }

  private synchronized void schedule(Duration delay) {
    if (nextCheck != null) {
      nextCheck.cancel(false);
    }
    if (closed) {
      return;
    }
    try {
      nextCheck =
          executor.schedule(this::checkNow, Math.max(delay.toMillis(), 1), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("certificate renewal stopped: its executor has shut down");
    }
  }

  /// Checks immediately whether renewal is due. Called when the cluster's issuing key has been
  /// replaced, and when the clock has been set.
  public void checkNow() {
    if (!closed) {
      Thread.startVirtualThread(this::check);
    }
  }

  /// Renews the certificate if renewal is due.
  ///
  /// @return the delay until the next check
  synchronized Duration renewIfDue() {
    Instant now = clock.instant();
    Instant due = renewalTime();
    boolean isUrgent = !isValid() || trust.isIssuerReplaced() || source.needsIssuerKey();
    if (now.isBefore(due) && !isUrgent) {
      failures = 0;
      Duration left = Duration.between(now, due);
      return left.compareTo(CHECK_INTERVAL_MAX) < 0 ? left : CHECK_INTERVAL_MAX;
    }
    try {
      renewNow();
      failures = 0;
      return source.needsIssuerKey() ? URGENT_DELAY_MIN : CHECK_INTERVAL_MAX;
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      Duration retryDelay =
          isUrgent
              ? backOff(URGENT_DELAY_MIN, URGENT_DELAY_MAX)
              : backOff(RETRY_DELAY_MIN, RETRY_DELAY_MAX);
      LOG.warn(
          "cannot renew this node's certificate (valid from {} until {}): {}; retrying in {}",
          trust.identity().certificate().getNotBefore().toInstant(),
          trust.identity().certificate().getNotAfter().toInstant(),
          ExceptionText.of(e),
          retryDelay);
      if (failures > 1) {
        monitor.failed(ExceptionText.of(e));
      }
      return retryDelay;
    }
  }

  private Duration backOff(Duration min, Duration max) {
    return Collections.min(
        List.of(max, min.multipliedBy(1L << Math.min(failures++, DOUBLINGS_MAX))));
  }

  private boolean isValid() {
    return Certificates.isValidAt(trust.identity().certificate(), clock.instant());
  }

  private void renewNow() throws IOException, GeneralSecurityException {
    if (source.needsIssuerKey()) {
      try {
        source.fetchIssuerKey();
        LOG.info("installed the cluster's new issuing key");
      } catch (IOException e) {
        // Peers hand out the key only to a node that has a valid certificate.
        if (isValid()) {
          throw e;
        }
      }
    }
    var chain = source.request(trust.identity().signingRequest());
    Identity renewed = trust.renew(chain, clock.instant(), directory);
    LOG.info(
        "renewed this node's certificate, now valid until {}",
        renewed.certificate().getNotAfter().toInstant());
  }

  @Override
  public void close() {
    closed = true;
  }

  public TaskMonitor monitor() {
    return monitor;
  }
}
