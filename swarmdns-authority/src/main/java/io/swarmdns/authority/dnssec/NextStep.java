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
record NextStep(String text, long atMillis) {
  /// @param zoneTtlSeconds the longest in the zone, as far as it is known
  static Optional<NextStep> of(SignedZone zone, SigningPolicy policy, int zoneTtlSeconds) {
    if (zone.getStripping()) {
      return Optional.of(new NextStep("the signatures are being removed", 0));
    }
    var waits = new KeyWaits(zone, policy, zoneTtlSeconds);
    if (zone.getEnding()) {
      return Optional.of(ending(zone, waits));
    }
    var course = new Course(waits);
    return zone.getKeysList().stream()
        .flatMap(key -> Stream.of(course.zone(key), course.entry(key)))
        .flatMap(Optional::stream)
        .min(
            Comparator.comparing((NextStep step) -> step.atMillis() == 0)
                .thenComparingLong(NextStep::atMillis));
  }

  private static NextStep ending(SignedZone zone, KeyWaits waits) {
    return zone.getParentMillis() > 0 && zone.getParentKeysCount() == 0
        ? new NextStep(
            "the signatures go, once no resolver can have the old delegation", waits.trustMillis())
        : new NextStep("the parent is to remove all DS records of the zone", 0);
  }

  /// What the stages of one zone's keys come to.
  private record Course(KeyWaits waits) {
    private static Optional<NextStep> step(String text, long atMillis) {
      return Optional.of(new NextStep(text, atMillis));
    }

    Optional<NextStep> zone(SigningKey key) {
      var name = "key " + ZoneKeys.tag(key);
      long since = key.getZone().getSinceMillis();
      return switch (key.getZone().getStage()) {
        case EARLY ->
            key.getZone().getSettled()
                ? step(name + " is shown to resolvers", waits.zoneMillis(since))
                : step(name + " signs the zone beside the other algorithm", 0);
        case COMING -> step(name + " signs the zone", waits.keysMillis(since));
        case REPLACED ->
            !key.getZone().getSettled()
                ? step("signatures of " + name + " are being replaced", 0)
                : key.getEntry().getStage() == Stage.STAGE_UNSPECIFIED
                    ? step(name + " goes", waits.zoneMillis(since))
                    : Optional.empty(); // it stays for what else it does
        case LATE -> step(name + " goes with its signatures", waits.keysMillis(since));
        default -> Optional.empty();
      };
    }

    Optional<NextStep> entry(SigningKey key) {
      var name = "key " + ZoneKeys.tag(key);
      return switch (key.getEntry().getStage()) {
        case COMING -> {
          long wanted = waits.wantedMillis(key.getEntry());
          yield wanted == KeyWaits.NEVER
              ? Optional.empty()
              : step("the parent is to lead to " + name, wanted);
        }
        case WANTED ->
            step("waits for the parent: it is to have the DS record of " + name + " alone", 0);
        case REPLACED -> isFollowed() ? replaced(key, name) : Optional.empty();
        default -> Optional.empty();
      };
    }

    /// Until then it is the next key that waits for the parent.
    private boolean isFollowed() {
      return waits.zone().getParentMillis() > 0
          && waits.zone().getKeysList().stream()
              .anyMatch(key -> key.getEntry().getStage() == Stage.ACTIVE);
    }

    private Optional<NextStep> replaced(SigningKey key, String name) {
      if (waits.zone().getParentKeysList().contains(ZoneKeys.tag(key))) {
        return step("waits for the parent: the DS record of " + name + " is to go", 0);
      }
      long at = waits.replacedMillis(key.getEntry());
      var zone = key.getZone();
      boolean isIdle =
          zone.getStage() == Stage.STAGE_UNSPECIFIED
              || zone.getStage() == Stage.REPLACED
                  && zone.getSettled()
                  && at >= waits.zoneMillis(zone.getSinceMillis());
      return step(name + (isIdle ? " goes" : " signs the keys no more"), at);
    }
  }
}
