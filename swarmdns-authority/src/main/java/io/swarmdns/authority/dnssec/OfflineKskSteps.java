package io.swarmdns.authority.dnssec;

import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// What happens next to a zone with a KSK outside the swarm, once nothing else does: keys come that
/// were made in advance, and somebody has to have the next request signed. Stateless.
final class OfflineKskSteps {
  /// Before the last signatures are over.
  private static final Duration WARNING_PERIOD = Duration.ofDays(30);

  private OfflineKskSteps() {}

  /// What waits for a signature before anything else happens: somebody wants another key.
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
    long notice = zone.getOffline().getUntilMillis() - WARNING_PERIOD.toMillis();
    var request = new RolloverStep("the KSK is to sign the next request", notice);
    return Stream.concat(
            Stream.of(request), zone.getPlannedKeysList().stream().map(key -> step(zone, key)))
        .min(Comparator.comparingLong(RolloverStep::atMillis));
  }

  /// That the KSK has to sign soon; empty as long as it has not.
  static Optional<String> problem(DomainName origin, SignedZone zone, Instant now) {
    var until = Instant.ofEpochMilli(zone.getOffline().getUntilMillis());
    return !zone.hasOffline() || zone.getEnding() || now.isBefore(until.minus(WARNING_PERIOD))
        ? Optional.empty()
        : Optional.of(
            "the offline KSK of "
                + origin
                + " has signed until "
                + until.truncatedTo(ChronoUnit.SECONDS)
                + "; days later the zone fails. Have it sign the next request: swarmctl dnssec"
                + " request "
                + origin
                + " FILE");
  }

  private static RolloverStep step(SignedZone zone, SigningKey key) {
    var name = "key " + ZoneKeys.tag(key);
    return new RolloverStep(
        isRequested(zone, key)
            ? name + " comes"
            : name + " comes, once the KSK has signed the next request",
        key.getPlannedMillis());
  }
}
