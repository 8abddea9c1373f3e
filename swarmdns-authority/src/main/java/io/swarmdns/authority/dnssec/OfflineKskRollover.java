package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.KeyRollover.Inputs;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.system.TrustedTime;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;

/// Applies [KeyRollover] to a zone with an offline KSK. Introduces pre-generated keys when they are
/// due, and advances only to states for which the KSK has signed the key RRsets.
public record OfflineKskRollover(DomainName origin, SigningPolicy policy, Inputs inputs) {
  /// Returns the signing state after all transitions that are due and pre-signed.
  public SignedZone next(SignedZone zone, TrustedTime now) {
    var next = KeyRollover.next(introducePlanned(zone).orElse(zone), policy, inputs, now);
    if (next.getKeysList().stream().noneMatch(SigningKey::getOffline)) {
      return next.toBuilder().clearOffline().clearPlannedKeys().build();
    }
    return isSigned(next) ? next : zone;
  }

  private boolean isSigned(SignedZone zone) {
    return OfflineKsks.haveSigned(origin, zone, policy, inputs.nowMillis());
  }

  /// Introduces the latest planned key that is due. Returns empty if no key is due, a ZSK rollover
  /// is in progress, or the offline KSK has not signed the resulting DNSKEY RRset.
  private Optional<SignedZone> introducePlanned(SignedZone zone) {
    for (int i = zone.getPlannedKeysCount() - 1; i >= 0; i--) {
      var key = zone.getPlannedKeys(i);
      if (key.getPlannedMillis() <= inputs.nowMillis() && !isZskRolling(zone, key)) {
        var next = introducePlanned(zone, i, Stage.COMING);
        if (isSigned(next)) {
          return Optional.of(next);
        }
        if (!isSigned(zone) && key.hasZone()) {
          // The offline signatures for the current keys have expired, so the rollover must have
          // been stalled for weeks without a leader. No resolver still caches records of the zone,
          // so the new ZSK can be active immediately.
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

  /// Introduces one planned key, and discards the earlier planned keys of the same role.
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
