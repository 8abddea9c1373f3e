package io.swarmdns.admin.certificate;

import io.grpc.StatusRuntimeException;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.system.ExceptionText;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;

/// Decides when a failed order is tried again, and which of its steps are kept.
final class OrderRetries {
  private static final Duration OUTAGE_FIRST = Duration.ofSeconds(5);
  private static final Duration OUTAGE_MAX = Duration.ofHours(1);

  /// Let's Encrypt allows five failed validations of a name in an hour.
  private static final Duration REFUSAL_FIRST = Duration.ofMinutes(15);

  private static final Duration REFUSAL_MAX = Duration.ofDays(1);
  private static final int DOUBLINGS_MAX = 10;

  private OrderRetries() {}

  static ManagedCertificate.Builder after(
      Exception failure, ManagedCertificate.Builder next, long nowMillis) {
    var type =
        failure instanceof AcmeServerException refusal
            ? refusal.getType().toString().replace("urn:ietf:params:acme:error:", "")
            : "";
    boolean isRefusal =
        failure instanceof AcmeOrder.InvalidOrderException
            || !Set.of("", "serverInternal", "badNonce", "accountDoesNotExist").contains(type);
    if (type.equals("accountDoesNotExist")) {
      next.clearAccountUrl().clearOrderUrl();
    }
    // An order that the CA has deleted can fail with a plain HTTP error.
    if (isRefusal || String.valueOf(failure.getMessage()).startsWith("HTTP 404")) {
      next.clearOrderUrl();
    }
    if (failure instanceof AcmeRateLimitedException limit) {
      limit.getRetryAfter().ifPresent(time -> next.setLimitedUntilMillis(time.toEpochMilli()));
    }
    long delayMillis =
        Math.min(
            (isRefusal ? REFUSAL_FIRST : OUTAGE_FIRST).toMillis()
                << Math.min(next.getFailures(), DOUBLINGS_MAX),
            (isRefusal ? REFUSAL_MAX : OUTAGE_MAX).toMillis());
    return next.setFailure("%.1000s".formatted(describe(failure)))
        .setFailures(next.getFailures() + 1)
        .setDueMillis(Math.max(nowMillis + delayMillis, next.getLimitedUntilMillis()));
  }

  private static String describe(Exception failure) {
    return switch (failure) {
      case AcmeNetworkException _ ->
          "cannot reach the CA: "
              + ExceptionText.of(Objects.requireNonNullElse(failure.getCause(), failure));
      case AcmeServerException refusal -> "the CA reports: " + refusal.getProblem();
      case StatusRuntimeException call -> String.valueOf(call.getStatus().getDescription());
      default -> ExceptionText.of(failure);
    };
  }
}
