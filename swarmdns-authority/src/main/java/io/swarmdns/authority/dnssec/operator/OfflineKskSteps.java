package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.RolloverStep;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes the upcoming steps for a zone with an offline KSK: the publication of pre-generated
/// keys, and the next signing request. Stateless.
final class OfflineKskSteps {
  /// How long before the end of the pre-signed period a new request becomes a pending step.
  private static final Duration NOTICE_PERIOD = Duration.ofDays(30);

  /// How long before that end the pending step also becomes a problem. It precedes the alert about
  /// expiring signatures, because a signing ceremony takes days to arrange.
  private static final Duration WARNING_PERIOD = Duration.ofDays(7);

  private OfflineKskSteps() {}

  /// Returns the next step of a rollover that an operator has started, if the rollover is waiting
  /// for the offline KSK to sign a new request. Otherwise returns empty.
  static Optional<RolloverStep> awaitingSignature(SignedZone zone) {
    return zone.getPlannedKeysList().stream()
        .filter(key ->
            !isRequested(zone, key)
                && key.getPlannedMillis() <= key.getCreatedMillis()
                && zone.hasOffline()
                && !zone.getEnding())
        .map(key -> step(zone, key))
        .findFirst();
  }

  private static boolean isRequested(SignedZone zone, SigningKey key) {
    return key.getCreatedMillis() <= zone.getOffline().getRequestedMillis();
  }

  static Optional<RolloverStep> next(SignedZone zone) {
    if (!zone.hasOffline() || zone.getEnding() || zone.getStripping()) {
      return Optional.empty();
    }
    long notice = zone.getOffline().getUntilMillis() - NOTICE_PERIOD.toMillis();
    var request = new RolloverStep("sign a new request with the offline KSK", notice);
    return Stream.concat(
            Stream.of(request), zone.getPlannedKeysList().stream().map(key -> step(zone, key)))
        .min(Comparator.comparingLong(RolloverStep::atMillis));
  }

  /// Whether a person should now have the offline KSK sign a new request.
  static boolean needsRequest(SignedZone zone, Instant now) {
    return zone.hasOffline()
        && (endsWithin(NOTICE_PERIOD, zone, now) || awaitingSignature(zone).isPresent());
  }

  private static boolean endsWithin(Duration period, SignedZone zone, Instant now) {
    return zone.hasOffline() && !zone.getEnding() && !now.isBefore(until(zone).minus(period));
  }

  private static Instant until(SignedZone zone) {
    return Instant.ofEpochMilli(zone.getOffline().getUntilMillis());
  }

  static String instruction(ZoneId id, SignedZone zone) {
    return "sign a new request with the offline KSK, whose signatures cover the time until %s; create it with %s"
        .formatted(until(zone).truncatedTo(ChronoUnit.SECONDS), requestCommand(id));
  }

  private static ShellCommand requestCommand(ZoneId id) {
    return ShellCommand.of("swarmctl dnssec request", id, "FILE");
  }

  /// Returns a warning if the signatures from the offline KSK are about to end; otherwise empty.
  static Optional<Problem> problem(ZoneId id, SignedZone zone, Instant now) {
    return !endsWithin(WARNING_PERIOD, zone, now)
        ? Optional.empty()
        : Optional.of(
            new Problem(
                    ProblemKind.DNSSEC,
                    "the signatures from the offline KSK of %s cover only the time until %s, and DNSSEC validation will fail a few days later"
                        .formatted(id, until(zone).truncatedTo(ChronoUnit.SECONDS)),
                    Remedy.of(
                        "Create a new request for the KSK to sign with: ", requestCommand(id)))
                .inZone(id));
  }

  private static RolloverStep step(SignedZone zone, SigningKey key) {
    var name = "key " + ZoneKeys.tag(key);
    return new RolloverStep(
        isRequested(zone, key)
            ? name + " will be published"
            : name + " will be published once the offline KSK has signed a new request",
        key.getPlannedMillis());
  }
}
