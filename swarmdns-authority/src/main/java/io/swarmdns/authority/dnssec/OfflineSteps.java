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
final class OfflineSteps {
  /// Before the last signatures are over.
  private static final Duration NOTICE = Duration.ofDays(30);

  private OfflineSteps() {}

  /// What waits for a signature before anything else happens: somebody wants another key.
  static Optional<NextStep> unsigned(SignedZone zone) {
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

  static Optional<NextStep> next(SignedZone zone) {
    if (!zone.hasOffline() || zone.getEnding() || zone.getStripping()) {
      return Optional.empty();
    }
    long notice = zone.getOffline().getUntilMillis() - NOTICE.toMillis();
    var request = new NextStep("the KSK is to sign the next request", notice);
    return Stream.concat(
            Stream.of(request), zone.getPlannedKeysList().stream().map(key -> step(zone, key)))
        .min(Comparator.comparingLong(NextStep::atMillis));
  }

  /// That the KSK has to sign soon; empty as long as it has not.
  static Optional<String> problem(DomainName origin, SignedZone zone, Instant now) {
    var until = Instant.ofEpochMilli(zone.getOffline().getUntilMillis());
    return !zone.hasOffline() || zone.getEnding() || now.isBefore(until.minus(NOTICE))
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

  private static NextStep step(SignedZone zone, SigningKey key) {
    var name = "key " + ZoneKeys.tag(key);
    return new NextStep(
        isRequested(zone, key)
            ? name + " comes"
            : name + " comes, once the KSK has signed the next request",
        key.getPlannedMillis());
  }
}
