package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// A description of the next step in a zone's key rollover, for the status output.
///
/// @param atMillis the time of the step; 0 if the step waits for an operator, for the parent zone
///   or for signing to finish
public record RolloverStep(String text, long atMillis) {
  /// The default place of a DS change; see [ParentZones#withLocalParent].
  static final String AT_REGISTRAR = " at your registrar";

  /// @param zoneTtlSeconds the largest TTL in the zone, if known
  public static Optional<RolloverStep> of(
      SignedZone zone, SigningPolicy policy, int zoneTtlSeconds) {
    if (zone.getDormant()) {
      return Optional.of(
          new RolloverStep("the zone is unsigned until a key is active and published", 0));
    }
    if (zone.getStripping()) {
      return Optional.of(new RolloverStep("the signatures are being removed", 0));
    }
    var timing = new RolloverTiming(zone, policy, zoneTtlSeconds);
    if (zone.getEnding()) {
      return Optional.of(unsigningStep(zone, timing));
    }
    var awaited = MultiSignerKeys.awaitedStep(zone);
    if (awaited.isPresent()) {
      return Optional.of(new RolloverStep(awaited.get(), 0));
    }
    var planner = new Planner(timing);
    return zone.getKeysList().stream()
        .flatMap(key ->
            zone.getManual()
                ? Stream.of(planner.kskStep(key))
                : Stream.of(planner.zskStep(key), planner.kskStep(key)))
        .flatMap(Optional::stream)
        .min(
            Comparator.comparing((RolloverStep step) -> step.atMillis() == 0)
                .thenComparingLong(RolloverStep::atMillis));
  }

  private static RolloverStep unsigningStep(SignedZone zone, RolloverTiming timing) {
    return zone.getParentMillis() > 0 && zone.getParentKeysCount() == 0
        ? new RolloverStep(
            "the old DS records will have expired from caches and the signatures will be removed",
            timing.trustExpiry())
        : new RolloverStep("remove all DS records of the zone" + AT_REGISTRAR, 0);
  }

  /// Derives the next step for each key from the key's state.
  private record Planner(RolloverTiming timing) {
    private static Optional<RolloverStep> step(String text, long atMillis) {
      return Optional.of(new RolloverStep(text, atMillis));
    }

    Optional<RolloverStep> zskStep(SigningKey key) {
      var name = "key " + ZoneKeys.tag(key);
      long since = key.getZone().getSinceMillis();
      return switch (key.getZone().getStage()) {
        case EARLY ->
            key.getZone().getSettled()
                ? step(name + " will be published in the DNSKEY RRset", timing.zoneExpiry(since))
                : step(
                    "signatures by "
                        + name
                        + " are being added alongside those of the old algorithm",
                    0);
        case COMING -> step(name + " will start signing the zone", timing.dnskeyExpiry(since));
        case REPLACED ->
            !key.getZone().getSettled()
                ? step("the signatures by " + name + " are being replaced", 0)
                : key.getEntry().getStage() == Stage.STAGE_UNSPECIFIED
                    ? step(name + " will be removed", timing.zoneExpiry(since))
                    : Optional.empty(); // The key stays because it still has the KSK role.
        case LATE -> step(name + " and its signatures will be removed", timing.dnskeyExpiry(since));
        default -> Optional.empty();
      };
    }

    Optional<RolloverStep> kskStep(SigningKey key) {
      var name = "key " + ZoneKeys.tag(key);
      return switch (key.getEntry().getStage()) {
        case COMING -> {
          long wanted = timing.dsSubmitTime(key.getEntry());
          yield wanted == RolloverTiming.NEVER
              ? Optional.empty()
              : step(name + " will be ready for a DS record" + AT_REGISTRAR, wanted);
        }
        case WANTED ->
            step(
                "waiting for the parent zone: add the DS record for "
                    + name
                    + AT_REGISTRAR
                    + ", and remove those of older keys",
                0);
        case REPLACED -> hasActiveDs() ? oldKskStep(key, name) : Optional.empty();
        default -> Optional.empty();
      };
    }

    /// Whether the parent zone has the DS record of an active KSK. While this is false, the status
    /// output shows the next step for the new KSK instead of the next step for the old KSK.
    private boolean hasActiveDs() {
      return timing.zone().getParentMillis() > 0
          && timing.zone().getKeysList().stream()
              .anyMatch(key -> key.getEntry().getStage() == Stage.ACTIVE);
    }

    private Optional<RolloverStep> oldKskStep(SigningKey key, String name) {
      if (timing.zone().getParentKeysList().contains(ZoneKeys.tag(key))) {
        return step(
            "waiting for the parent zone: remove the DS record for " + name + AT_REGISTRAR, 0);
      }
      long at = timing.kskRemovalTime(key.getEntry());
      var zone = key.getZone();
      boolean isIdle =
          zone.getStage() == Stage.STAGE_UNSPECIFIED
              || zone.getStage() == Stage.REPLACED
                  && zone.getSettled()
                  && at >= timing.zoneExpiry(zone.getSinceMillis());
      return step(name + (isIdle ? " will be removed" : " will stop signing the DNSKEY RRset"), at);
    }
  }
}
