package io.swarmdns.authority.dnssec;

import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// What happens next to the keys of a zone, in words.
///
/// @param atMillis 0: when somebody does something, or once all signatures are there
record RolloverStep(String text, long atMillis) {
  /// @param zoneTtlSeconds the longest in the zone, as far as it is known
  static Optional<RolloverStep> of(SignedZone zone, SigningPolicy policy, int zoneTtlSeconds) {
    if (zone.getStripping()) {
      return Optional.of(new RolloverStep("the signatures are being removed", 0));
    }
    var timing = new RolloverTiming(zone, policy, zoneTtlSeconds);
    if (zone.getEnding()) {
      return Optional.of(unsigningStep(zone, timing));
    }
    var planner = new Planner(timing);
    return zone.getKeysList().stream()
        .flatMap(key -> Stream.of(planner.zskStep(key), planner.kskStep(key)))
        .flatMap(Optional::stream)
        .min(
            Comparator.comparing((RolloverStep step) -> step.atMillis() == 0)
                .thenComparingLong(RolloverStep::atMillis));
  }

  private static RolloverStep unsigningStep(SignedZone zone, RolloverTiming timing) {
    return zone.getParentMillis() > 0 && zone.getParentKeysCount() == 0
        ? new RolloverStep(
            "the signatures go, once no resolver can have the old delegation", timing.trustExpiry())
        : new RolloverStep("the parent is to remove all DS records of the zone", 0);
  }

  /// What the stages of one zone's keys come to.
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
                ? step(name + " is shown to resolvers", timing.zoneExpiry(since))
                : step(name + " signs the zone beside the other algorithm", 0);
        case COMING -> step(name + " signs the zone", timing.dnskeyExpiry(since));
        case REPLACED ->
            !key.getZone().getSettled()
                ? step("signatures of " + name + " are being replaced", 0)
                : key.getEntry().getStage() == Stage.STAGE_UNSPECIFIED
                    ? step(name + " goes", timing.zoneExpiry(since))
                    : Optional.empty(); // it stays for what else it does
        case LATE -> step(name + " goes with its signatures", timing.dnskeyExpiry(since));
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
              : step("the parent is to lead to " + name, wanted);
        }
        case WANTED ->
            step("waits for the parent: it is to have the DS record of " + name + " alone", 0);
        case REPLACED -> hasActiveDs() ? oldKskStep(key, name) : Optional.empty();
        default -> Optional.empty();
      };
    }

    /// Until then it is the next key that waits for the parent.
    private boolean hasActiveDs() {
      return timing.zone().getParentMillis() > 0
          && timing.zone().getKeysList().stream()
              .anyMatch(key -> key.getEntry().getStage() == Stage.ACTIVE);
    }

    private Optional<RolloverStep> oldKskStep(SigningKey key, String name) {
      if (timing.zone().getParentKeysList().contains(ZoneKeys.tag(key))) {
        return step("waits for the parent: the DS record of " + name + " is to go", 0);
      }
      long at = timing.kskRemovalTime(key.getEntry());
      var zone = key.getZone();
      boolean isIdle =
          zone.getStage() == Stage.STAGE_UNSPECIFIED
              || zone.getStage() == Stage.REPLACED
                  && zone.getSettled()
                  && at >= timing.zoneExpiry(zone.getSinceMillis());
      return step(name + (isIdle ? " goes" : " signs the keys no more"), at);
    }
  }
}
