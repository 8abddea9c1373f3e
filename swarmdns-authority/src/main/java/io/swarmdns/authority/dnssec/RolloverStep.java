package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// A description of the next step in a zone's key rollover, for the status output.
///
/// @param atMillis the time of the step; 0 if the step waits for an operator, for the parent zone
///   or for signing to finish
/// @param expiry the reason for that time, if the step waits for resolver caches
public record RolloverStep(String text, long atMillis, Optional<CacheExpiry> expiry) {
  public RolloverStep(String text, long atMillis) {
    this(text, atMillis, Optional.empty());
  }

  private RolloverStep(String text, CacheExpiry expiry) {
    this(text, expiry.millis(), Optional.of(expiry).filter(_ -> expiry.millis() > 0));
  }

  /// @param zoneTtlSeconds the largest TTL in the zone, if known
  public static Optional<RolloverStep> of(
      SignedZone zone, SigningPolicy policy, int zoneTtlSeconds) {
    return of(
        new RolloverTiming(zone, policy, zoneTtlSeconds),
        change -> change.instruction(DsChange.AT_REGISTRAR));
  }

  /// @param dsText describes a step that concerns the parent zone
  public static Optional<RolloverStep> of(
      RolloverTiming timing, Function<DsChange, String> dsText) {
    var zone = timing.zone();
    if (zone.getDormant()) {
      return untimed("the zone is unsigned until a key is active and published");
    }
    if (zone.getStripping()) {
      return untimed("the signatures are being removed");
    }
    var planner = new Planner(timing, dsText);
    if (zone.getEnding()) {
      return planner.unsigningStep();
    }
    var awaited = MultiSignerKeys.awaitedStep(zone);
    if (awaited.isPresent()) {
      return untimed(awaited.get());
    }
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

  /// Whether the zone's largest TTL, which takes a scan of the zone, can affect the next step.
  public static boolean dependsOnZoneTtl(SignedZone zone) {
    if (zone.getEnding() || zone.getStripping()) {
      return false;
    }
    var ksks = zone.getKeysList().stream().map(key -> key.getEntry().getStage()).toList();
    boolean isFirstKsk = ksks.contains(Stage.COMING) && !ksks.contains(Stage.ACTIVE);
    return isFirstKsk
        || zone.getKeysList().stream()
            .map(key -> key.getZone().getStage())
            .anyMatch(stage -> stage == Stage.EARLY || stage == Stage.REPLACED);
  }

  private static Optional<RolloverStep> untimed(String text) {
    return Optional.of(new RolloverStep(text, 0));
  }

  /// Derives the next step for each key from the key's state.
  private record Planner(RolloverTiming timing, Function<DsChange, String> dsText) {
    private static Optional<RolloverStep> step(String text, CacheExpiry expiry) {
      return Optional.of(new RolloverStep(text, expiry));
    }

    Optional<RolloverStep> unsigningStep() {
      var change = DsChange.ofUnsigning(timing.zone());
      return change.isPresent()
          ? untimed(dsText.apply(change.get()))
          : step(
              "the old DS records will have expired from caches and the signatures will be removed",
              timing.trustWait());
    }

    Optional<RolloverStep> zskStep(SigningKey key) {
      var name = "key " + ZoneKeys.tag(key);
      long since = key.getZone().getSinceMillis();
      return switch (key.getZone().getStage()) {
        case EARLY ->
            key.getZone().getSettled()
                ? step(name + " will be published in the DNSKEY RRset", timing.zoneWait(since))
                : untimed(
                    "signatures by "
                        + name
                        + " are being added alongside those of the old algorithm");
        case COMING -> step(name + " will start signing the zone", timing.dnskeyWait(since));
        case REPLACED ->
            !key.getZone().getSettled()
                ? untimed("the signatures by " + name + " are being replaced")
                : key.getEntry().getStage() == Stage.STAGE_UNSPECIFIED
                    ? step(name + " will be removed", timing.zoneWait(since))
                    : Optional.empty(); // The key stays because it still has the KSK role.
        case LATE -> step(name + " and its signatures will be removed", timing.dnskeyWait(since));
        default -> Optional.empty();
      };
    }

    Optional<RolloverStep> kskStep(SigningKey key) {
      var change = DsChange.ofKey(timing.zone(), key);
      if (change.isPresent()) {
        return untimed(dsText.apply(change.get()));
      }
      return switch (key.getEntry().getStage()) {
        case COMING -> {
          var upcoming = new DsChange(DsChange.Kind.UPCOMING, ZoneKeys.tag(key));
          yield timing
              .dsSubmitWait(key.getEntry())
              .flatMap(expiry -> step(dsText.apply(upcoming), expiry));
        }
        case REPLACED -> DsChange.hasActiveDs(timing.zone()) ? oldKskStep(key) : Optional.empty();
        default -> Optional.empty();
      };
    }

    private Optional<RolloverStep> oldKskStep(SigningKey key) {
      var removal = timing.kskRemovalWait(key.getEntry());
      var zone = key.getZone();
      boolean isIdle =
          zone.getStage() == Stage.STAGE_UNSPECIFIED
              || zone.getStage() == Stage.REPLACED
                  && zone.getSettled()
                  && removal.millis() >= timing.zoneExpiry(zone.getSinceMillis());
      var event = isIdle ? " will be removed" : " will stop signing the DNSKEY RRset";
      return step("key " + ZoneKeys.tag(key) + event, removal);
    }
  }
}
