package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.DnssecOperations.KeyRole;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/// Generates keys in advance, so that an offline KSK can sign the future DNSKEY RRsets.
public record KeyPregenerator(ZoneKeyGenerator keys, ZoneId id, SigningPolicy policy) {
  /// Returns the zone's signing state after generating and scheduling every key that will be needed
  /// before `untilMillis`.
  ///
  /// @param online whether the next KSK will be stored in the cluster instead of offline
  public SignedZone generateUntil(SignedZone zone, long untilMillis, boolean online) {
    var next = zone;
    if (online != zone.getPlannedKeysList().stream().anyMatch(SigningKey::hasEntry)) {
      next = online ? withPlannedKey(next, KeyRole.KSK, keys.clock().millis()) : withoutKsks(next);
    }
    long last = lastZskMillis(next);
    if (last == 0) {
      last = keys.clock().millis();
      next = withPlannedKey(next, KeyRole.ZSK, last); // The zone has used a CSK until now.
    }
    long days = Duration.ofDays(policy.getZoneKeyDays()).toMillis();
    while (days > 0 && last + days < untilMillis) {
      last = Math.max(last + days, keys.clock().millis());
      next = withPlannedKey(next, KeyRole.ZSK, last);
    }
    return next;
  }

  /// Plans a new ZSK, to be published as soon as the offline KSK has signed a DNSKEY RRset that
  /// contains the new key.
  ///
  /// @param atOnce if true and another ZSK is already pre-published, that ZSK is activated
  ///   immediately and no new key is planned
  SignedZone startRollover(SignedZone zone, boolean atOnce) {
    var expedited = zone.toBuilder();
    expedited.getKeysBuilderList().stream()
        .filter(key -> key.getZone().getStage() == Stage.COMING)
        .forEach(key -> key.getZoneBuilder().setSinceMillis(0));
    var next = expedited.build();
    return atOnce && !next.equals(zone)
        ? next
        : withPlannedKey(zone, KeyRole.ZSK, keys.clock().millis());
  }

  private static SignedZone withoutKsks(SignedZone zone) {
    var others = zone.getPlannedKeysList().stream().filter(key -> !key.hasEntry()).toList();
    return zone.toBuilder().clearPlannedKeys().addAllPlannedKeys(others).build();
  }

  /// Returns the start time of the newest current or planned ZSK, or 0 if the zone has no ZSK.
  private static long lastZskMillis(SignedZone zone) {
    long active =
        zone.getKeysList().stream()
            .filter(key -> key.hasZone() && !key.hasEntry())
            .filter(key -> List.of(Stage.COMING, Stage.ACTIVE).contains(key.getZone().getStage()))
            .mapToLong(key -> key.getZone().getSinceMillis())
            .max()
            .orElse(0);
    return zone.getPlannedKeysList().stream()
        .filter(SigningKey::hasZone)
        .mapToLong(SigningKey::getPlannedMillis)
        .reduce(active, Math::max);
  }

  private SignedZone withPlannedKey(SignedZone zone, KeyRole role, long plannedMillis) {
    var planned = zone.toBuilder();
    // Keep the KSK's algorithm, even if the policy has changed.
    int algorithm = zone.getKeys(0).getAlgorithm();
    var same = policy.toBuilder().setAlgorithm(algorithm).build();
    var key = keys.generate(id, zone, same, role, keys.seal(), Stage.COMING).toBuilder();
    key.setPlannedMillis(plannedMillis);
    planned.addPlannedKeys(key);
    var sorted =
        planned.getPlannedKeysList().stream()
            .sorted(Comparator.comparingLong(SigningKey::getPlannedMillis))
            .toList();
    return planned.clearPlannedKeys().addAllPlannedKeys(sorted).build();
  }
}
