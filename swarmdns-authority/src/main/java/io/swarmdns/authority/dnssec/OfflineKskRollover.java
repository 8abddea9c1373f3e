package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.KeyRollover.Inputs;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;

/// The [KeyRollover] of a zone with a KSK outside the swarm: goes on only where that has signed
/// what the zone is to have then, and has keys come that were made in advance.
record OfflineKskRollover(DomainName origin, SigningPolicy policy, Inputs inputs) {
  /// What the zone's keys are to be now.
  SignedZone next(SignedZone zone) {
    var next = KeyRollover.next(introducePlanned(zone).orElse(zone), policy, inputs);
    if (next.getKeysList().stream().noneMatch(SigningKey::getOffline)) {
      return next.toBuilder().clearOffline().clearPlannedKeys().build();
    }
    return isSigned(next) ? next : zone;
  }

  private boolean isSigned(SignedZone zone) {
    return OfflineKsks.haveSigned(origin, zone, policy, inputs.nowMillis());
  }

  /// With the latest key whose time has come; empty where there is none, or another is on its way.
  private Optional<SignedZone> introducePlanned(SignedZone zone) {
    for (int i = zone.getPlannedKeysCount() - 1; i >= 0; i--) {
      var key = zone.getPlannedKeys(i);
      if (key.getPlannedMillis() <= inputs.nowMillis() && !isZskRolling(zone, key)) {
        var next = introducePlanned(zone, i, Stage.COMING);
        if (isSigned(next)) {
          return Optional.of(next);
        }
        if (!isSigned(zone) && key.hasZone()) {
          // Nobody has led for weeks, and no resolver has anything of the zone any more.
          var late = introducePlanned(withoutZsks(zone), i, Stage.ACTIVE);
          if (isSigned(late)) {
            return Optional.of(late);
          }
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isZskRolling(SignedZone zone, SigningKey next) {
    return next.hasZone()
        && zone.getKeysList().stream()
            .map(key -> key.getZone().getStage())
            .anyMatch(stage -> stage == Stage.COMING || stage == Stage.REPLACED);
  }

  private static SignedZone withoutZsks(SignedZone zone) {
    var others = zone.getKeysList().stream().filter(SigningKey::hasEntry).toList();
    return zone.toBuilder().clearKeys().addAllKeys(others).build();
  }

  /// Those for the same that were to come before are not needed any more.
  private SignedZone introducePlanned(SignedZone zone, int number, Stage stage) {
    var key = zone.getPlannedKeys(number);
    var duty = Duty.newBuilder().setStage(stage).setSinceMillis(inputs.nowMillis());
    var begun = key.toBuilder().clearPlannedMillis();
    if (key.hasZone()) {
      begun.setZone(duty);
    } else {
      begun.setEntry(duty);
    }
    var left =
        zone.getPlannedKeysList().stream()
            .filter(each ->
                each.hasZone() != key.hasZone() || each.getPlannedMillis() > key.getPlannedMillis())
            .toList();
    return zone.toBuilder().addKeys(begun).clearPlannedKeys().addAllPlannedKeys(left).build();
  }
}
