package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.SignedZones.Which;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Makes keys for zones, sealed for primaries.
///
/// @param swarm the swarm's settings, which have the secret for that
public record KeyMaker(
    Supplier<Settings> swarm, KeyVault vault, InstantSource clock, SecureRandom random) {

  Optional<Setting> seal() {
    return swarm.get().get(Kind.KEY_SEAL, Settings.ONLY);
  }

  /// The keys that a zone begins with: they sign at once, because nobody trusts the zone yet.
  ///
  /// @param seal the swarm's, or one that is about to be
  /// @throws IllegalStateException where this node is no primary
  SignedZone first(DomainName zone, String policy, Optional<Setting> seal) {
    var how = swarm.get().signingPolicy(policy);
    var signed = SignedZone.newBuilder().setPolicy(policy);
    if (how.getTwoKeys()) {
      signed.addKeys(key(zone, how, Which.ENTRY, seal, Stage.COMING));
      signed.addKeys(key(zone, how, Which.ZONE, seal, Stage.ACTIVE));
    } else {
      signed.addKeys(key(zone, how, Which.ALL, seal, Stage.ACTIVE));
    }
    return signed.build();
  }

  /// The keys that a zone is signed with already, all of which go on.
  ///
  /// @throws IllegalArgumentException when one cannot be used
  SignedZone taken(DomainName zone, String policy, TakenKeys theirs, Optional<Setting> seal) {
    var signed = SignedZone.newBuilder().setPolicy(policy);
    if (policy.isEmpty()) {
      signed.setOwnPolicy(theirs.policy());
    }
    boolean hasZoneKey = theirs.pairs().stream().anyMatch(key -> !isEntryPoint(key));
    for (var pair : theirs.pairs()) {
      var key = ZoneKeys.taken(zone, pair, vault, secret(seal), clock.millis()).toBuilder();
      if (isEntryPoint(pair)) {
        key.setEntry(duty(Stage.ACTIVE));
      }
      if (!isEntryPoint(pair) || !hasZoneKey) {
        key.setZone(duty(Stage.ACTIVE));
      }
      signed.addKeys(key);
    }
    return theirs.outside().addTo(signed, clock.millis());
  }

  private static boolean isEntryPoint(ZoneKeyPair key) {
    return (key.getFlags() & KeyData.ENTRY_POINT) != 0;
  }

  byte[] secret(Optional<Setting> seal) {
    return vault
        .secret(seal)
        .orElseThrow(() -> new IllegalStateException("only primaries have zones' keys"));
  }

  /// @param stage of what signs the zone
  SigningKey key(
      DomainName zone, SigningPolicy policy, Which use, Optional<Setting> seal, Stage stage) {
    var algorithm = PolicyValues.algorithm(policy);
    var key =
        (policy.getDevice()
                ? DeviceKeys.make(zone, algorithm, vault.device(), random, clock.millis())
                : sealed(zone, algorithm, seal))
            .toBuilder();
    if (use != Which.ENTRY) {
      key.setZone(duty(stage));
    }
    if (use != Which.ZONE) {
      key.setEntry(duty(stage == Stage.EARLY ? stage : Stage.COMING));
    }
    return key.build();
  }

  private SigningKey sealed(DomainName zone, SigningAlgorithm algorithm, Optional<Setting> seal) {
    var pair = algorithm.generate(random);
    return ZoneKeys.seal(
        zone,
        algorithm,
        algorithm.publicKeyData(pair.getPublic()),
        pair.getPrivate(),
        vault,
        secret(seal),
        clock.millis());
  }

  private Duty duty(Stage stage) {
    return Duty.newBuilder().setStage(stage).setSinceMillis(clock.millis()).build();
  }

  /// With the keys that the policy wants by now: where one has been on duty for as long as it may,
  /// or the algorithm is another.
  SignedZone withNew(DomainName zone, SignedZone setting, SigningPolicy policy) {
    if (setting.getEnding() || KeyCourse.isChanging(setting)) {
      return setting;
    }
    int algorithm = PolicyValues.algorithm(policy).number();
    if (setting.getKeysList().stream().noneMatch(key -> key.getAlgorithm() == algorithm)) {
      return rolled(zone, setting, policy, Which.ALL, /* atOnce= */ false);
    }
    boolean isZoneDue = isDue(setting, SigningKey::getZone, policy.getZoneKeyDays());
    boolean isEntryDue = isDue(setting, SigningKey::getEntry, policy.getEntryKeyDays());
    if (!isZoneDue && !isEntryDue) {
      return setting;
    }
    var due = isZoneDue && isEntryDue ? Which.ALL : isZoneDue ? Which.ZONE : Which.ENTRY;
    return rolled(zone, setting, policy, due, /* atOnce= */ false);
  }

  private boolean isDue(SignedZone setting, Function<SigningKey, Duty> duty, int days) {
    long before = clock.millis() - Duration.ofDays(days).toMillis();
    return days > 0
        && setting.getKeysList().stream()
            .map(duty)
            .anyMatch(each -> each.getStage() == Stage.ACTIVE && each.getSinceMillis() < before);
  }

  /// With new keys that take over from those which there are, unless such are on their way. A zone
  /// that is to have one key gets one, and one with an algorithm that it does not show yet gets
  /// all.
  ///
  /// @param atOnce whether those on their way are not enough, as somebody else may have them
  SignedZone rolled(
      DomainName zone, SignedZone setting, SigningPolicy policy, Which use, boolean atOnce) {
    int algorithm = PolicyValues.algorithm(policy).number();
    var alike =
        setting.getKeysList().stream().filter(key -> key.getAlgorithm() == algorithm).toList();
    var stage = alike.stream().anyMatch(ZoneKeys::isShown) ? Stage.COMING : Stage.EARLY;
    var enough = atOnce ? Set.of(Stage.EARLY) : Set.of(Stage.EARLY, Stage.COMING);
    boolean hasEntry = alike.stream().anyMatch(key -> enough.contains(key.getEntry().getStage()));
    boolean hasZone = alike.stream().anyMatch(key -> enough.contains(key.getZone().getStage()));
    var next = setting.toBuilder();
    if (setting.getEnding()) {
      return setting;
    }
    if (!policy.getTwoKeys()) {
      if (!hasEntry) {
        add(next, zone, policy, Which.ALL, stage);
      }
      return next.build();
    }
    boolean isAll = use == Which.ALL || stage == Stage.EARLY;
    if (!hasEntry && (isAll || use == Which.ENTRY)) {
      add(next, zone, policy, Which.ENTRY, stage);
    }
    if (!hasZone && (isAll || use == Which.ZONE)) {
      add(next, zone, policy, Which.ZONE, stage);
    }
    return next.build();
  }

  /// Adds a key with a tag of its own: DS records and signatures name keys by their tags.
  private void add(
      SignedZone.Builder to, DomainName zone, SigningPolicy policy, Which use, Stage stage) {
    var taken = new HashSet<>(to.getParentKeysList());
    to.getKeysList().forEach(key -> taken.add(ZoneKeys.tag(key)));
    to.getForeignKeysList().forEach(key -> taken.add(KeyData.tag(key.toByteArray())));
    SigningKey key;
    do {
      key = key(zone, policy, use, seal(), stage);
    } while (taken.contains(ZoneKeys.tag(key)));
    to.addKeys(key);
  }
}
