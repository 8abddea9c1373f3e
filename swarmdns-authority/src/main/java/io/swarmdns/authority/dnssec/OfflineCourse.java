package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.KeyCourse.Facts;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;

/// The [KeyCourse] of a zone with a KSK outside the swarm: goes on only where that has signed what
/// the zone is to have then, and has keys come that were made in advance.
record OfflineCourse(DomainName origin, SigningPolicy policy, Facts facts) {
  /// What the zone's keys are to be now.
  SignedZone next(SignedZone zone) {
    var next = KeyCourse.next(begun(zone).orElse(zone), policy, facts);
    if (next.getKeysList().stream().noneMatch(SigningKey::getOffline)) {
      return next.toBuilder().clearOffline().clearPlannedKeys().build();
    }
    return isSigned(next) ? next : zone;
  }

  private boolean isSigned(SignedZone zone) {
    return OfflineKeys.haveSigned(origin, zone, policy, facts.nowMillis());
  }

  /// With the latest key whose time has come; empty where there is none, or another is on its way.
  private Optional<SignedZone> begun(SignedZone zone) {
    for (int i = zone.getPlannedKeysCount() - 1; i >= 0; i--) {
      var key = zone.getPlannedKeys(i);
      if (key.getPlannedMillis() <= facts.nowMillis() && !isBusy(zone, key)) {
        var next = begun(zone, i, Stage.COMING);
        if (isSigned(next)) {
          return Optional.of(next);
        }
        if (!isSigned(zone) && key.hasZone()) {
          // Nobody has led for weeks, and no resolver has anything of the zone any more.
          var late = begun(withoutZoneKeys(zone), i, Stage.ACTIVE);
          if (isSigned(late)) {
            return Optional.of(late);
          }
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isBusy(SignedZone zone, SigningKey next) {
    return next.hasZone()
        && zone.getKeysList().stream()
            .map(key -> key.getZone().getStage())
            .anyMatch(stage -> stage == Stage.COMING || stage == Stage.REPLACED);
  }

  private static SignedZone withoutZoneKeys(SignedZone zone) {
    var others = zone.getKeysList().stream().filter(SigningKey::hasEntry).toList();
    return zone.toBuilder().clearKeys().addAllKeys(others).build();
  }

  /// Those for the same that were to come before are not needed any more.
  private SignedZone begun(SignedZone zone, int number, Stage stage) {
    var key = zone.getPlannedKeys(number);
    var duty = Duty.newBuilder().setStage(stage).setSinceMillis(facts.nowMillis());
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
