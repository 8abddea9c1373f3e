package io.swarmdns.admin.acme;

import io.grpc.StatusRuntimeException;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.system.ExceptionText;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeServerException;

/// Decides when a failed order is tried again, and which of its steps are kept.
///
/// @param response the last response of the CA
record OrderFailure(Exception cause, AcmeSession.Response response) {
  private static final Backoff OUTAGE =
      new Backoff(Duration.ofSeconds(5), Duration.ofSeconds(5), Duration.ofHours(1));

  /// Let's Encrypt allows five failed validations of a name in an hour.
  private static final Backoff REFUSAL =
      new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(15), Duration.ofDays(1));

  /// The longest period of Let's Encrypt's limits.
  private static final Duration RATE_LIMIT_MAX = Duration.ofDays(7);

  /// A CA can keep failing or processing a single order.
  private static final int ATTEMPTS_PER_ORDER = 8;

  private static final int TOO_MANY_REQUESTS = 429;

  private record Backoff(Duration min, Duration first, Duration max) {
    private static final int DOUBLINGS_MAX = 10;

    /// The delay is at most a quarter of the time until or since the expiry.
    long millis(int earlier, long leftMillis) {
      long doubled = first.toMillis() << Math.min(earlier, DOUBLINGS_MAX);
      return Math.clamp(
          Math.min(doubled, Math.abs(leftMillis) / 4), min.toMillis(), max.toMillis());
    }
  }

  private String type() {
    return cause instanceof AcmeServerException refusal
        ? refusal.getType().toString().replace("urn:ietf:params:acme:error:", "")
        : "";
  }

  private boolean isRateLimit() {
    return type().equals("rateLimited") || response.status() == TOO_MANY_REQUESTS;
  }

  /// Whether the order cannot succeed.
  boolean isRefusal() {
    return cause instanceof AcmeOrder.InvalidOrderException
        || (!isRateLimit()
            && response.status() < HttpURLConnection.HTTP_INTERNAL_ERROR
            && !Set.of("", "serverInternal", "badNonce", "accountDoesNotExist").contains(type()));
  }

  ManagedCertificate.Builder schedule(ManagedCertificate state, long nowMillis) {
    var next =
        state.toBuilder()
            .setFailure("%.1200s".formatted(describe()))
            .setFailures(state.getFailures() + 1);
    if (type().equals("accountDoesNotExist")) {
      next.clearAccountUrl().clearOrderUrl();
    }
    // An order that the CA has deleted can fail with a plain HTTP error.
    if (isRefusal()
        || response.status() == HttpURLConnection.HTTP_NOT_FOUND
        || next.getFailures() % ATTEMPTS_PER_ORDER == 0) {
      next.clearOrderUrl();
    }
    long leftMillis =
        state.hasIssued() ? state.getIssued().getExpiresMillis() - nowMillis : Long.MAX_VALUE;
    long requestedMillis = requestedDelayMillis();
    long delayMillis = OUTAGE.millis(state.getFailures(), leftMillis);
    if (isRefusal() || (isRateLimit() && requestedMillis == 0)) {
      delayMillis = REFUSAL.millis(state.getRefusals(), leftMillis);
      next.setRefusals(state.getRefusals() + 1);
    }
    if (leftMillis > 0 && requestedMillis > leftMillis - leftMillis / 10) {
      // The certificate would expire meanwhile, and the CA may lift its limit early.
      requestedMillis =
          Math.min(requestedMillis, Math.max(leftMillis / 2, REFUSAL.min().toMillis()));
    }
    return next.setLimitedUntilMillis(
            isRateLimit() && requestedMillis > 0 ? nowMillis + requestedMillis : 0)
        .setDueMillis(nowMillis + Math.max(delayMillis, requestedMillis));
  }

  private long requestedDelayMillis() {
    return response.status() < HttpURLConnection.HTTP_BAD_REQUEST
        ? 0
        : Math.clamp(
            response.retryAfter().toMillis(),
            0,
            (isRateLimit() ? RATE_LIMIT_MAX : REFUSAL.max()).toMillis());
  }

  private String describe() {
    return switch (cause) {
      case AcmeNetworkException _ ->
          "cannot reach the CA: "
              + ExceptionText.of(Objects.requireNonNullElse(cause.getCause(), cause));
      case AcmeServerException refusal -> "the CA reports: " + refusal.getProblem();
      case StatusRuntimeException call -> String.valueOf(call.getStatus().getDescription());
      default -> ExceptionText.of(cause);
    };
  }
}
