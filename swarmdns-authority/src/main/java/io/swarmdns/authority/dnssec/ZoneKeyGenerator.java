package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.dnssec.DnssecOperations.KeyRole;
import io.swarmdns.authority.dnssec.keys.HsmZoneKeys;
import io.swarmdns.authority.dnssec.keys.UnreadableKeysException;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SignedZoneOrBuilder;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.system.NodeClock;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Generates and imports DNSSEC keys. Private keys outside an HSM are encrypted so that only
/// primary nodes can read them.
///
/// @param cluster supplies the cluster's settings, which contain the encrypted sealing secret
public record ZoneKeyGenerator(
    Supplier<Settings> cluster, ZoneKeySealer sealer, NodeClock clock, SecureRandom random) {

  public Optional<Setting> seal() {
    return cluster.get().get(Kind.KEY_SEAL, Settings.SINGLETON);
  }

  /// Returns false if the cluster has private keys that this node cannot decrypt.
  public boolean isSealReadable() {
    var seal = seal();
    return seal.isEmpty() || sealer.secret(seal).isPresent();
  }

  /// Returns the key seal. If the cluster has none yet, adds a new seal to the change.
  public Optional<Setting> sealFor(Settings now, SettingsChange.Builder change) {
    var seal = now.get(Kind.KEY_SEAL, Settings.SINGLETON);
    if (seal.isEmpty()) {
      seal = sealer.newSeal();
      seal.ifPresent(made -> change.addAbsent(made.getKey()).addSet(made));
    }
    return seal;
  }

  /// Generates the first keys of a zone. They sign immediately, because the zone has no chain of
  /// trust yet.
  ///
  /// @param seal the cluster's key seal setting, or a new one that is about to be stored
  /// @throws IllegalStateException if this node is not a primary node
  SignedZone initialKeys(ZoneId zone, String policy, Optional<Setting> seal) {
    return withInitialKeys(zone, SignedZone.newBuilder().setPolicy(policy), seal);
  }

  /// Adds the first keys to a signing state that has none.
  public SignedZone withInitialKeys(
      ZoneId zone, SignedZone.Builder signed, Optional<Setting> seal) {
    var signingPolicy = cluster.get().signingPolicy(signed.build());
    if (signingPolicy.getTwoKeys()) {
      signed.addKeys(generate(zone, signed, signingPolicy, KeyRole.KSK, seal, Stage.COMING));
      signed.addKeys(generate(zone, signed, signingPolicy, KeyRole.ZSK, seal, Stage.ACTIVE));
    } else {
      signed.addKeys(generate(zone, signed, signingPolicy, KeyRole.ALL, seal, Stage.ACTIVE));
    }
    return signed.build();
  }

  /// Imports the keys with which a zone is already signed.
  ///
  /// @throws IllegalArgumentException if a key cannot be used
  SignedZone importKeys(ZoneId zone, String policy, ImportedKeys imported, Optional<Setting> seal) {
    long now = clock.millis();
    var signed = imported.cachedTtls().setPolicy(policy);
    if (policy.isEmpty()) {
      signed.setOwnPolicy(imported.policy());
    }
    var roles = new ImportedKeyRoles(imported);
    for (var key : imported.keys()) {
      var stored = ZoneKeys.importKey(zone, key.pair(), sealer, secret(seal), now);
      var withRoles = roles.withRoles(key, stored, now);
      signed.addKeys(ZoneKeys.withFreeId(withRoles, signed.getKeysList()));
    }
    var next = imported.offlineKsks().addTo(signed, now);
    var parent = imported.parentDs();
    var dsRecords = parent.map(RRsetClient.Result::records).orElse(List.of());
    if (parent.isPresent()) {
      var tags = dsRecords.stream().map(KeyData::namedTag).collect(Collectors.toSet());
      next = KeyRollover.withParentDs(next, tags, parent.get().ttlSeconds(), now);
    }
    return next.toBuilder()
        .setImportedChain(true)
        .addAllParentDs(dsRecords.stream().map(ByteString::copyFrom).toList())
        .build();
  }

  public byte[] secret(Optional<Setting> seal) {
    return sealer.secret(seal).orElseThrow(() -> new UnreadableKeysException(sealer.failure()));
  }

  /// Generates a key with a tag that the zone does not use yet, because DS and RRSIG records
  /// identify keys by tag.
  ///
  /// @param stage the initial state of the key's ZSK role
  SigningKey generate(
      ZoneId zone,
      SignedZoneOrBuilder known,
      SigningPolicy policy,
      KeyRole role,
      Optional<Setting> seal,
      Stage stage) {
    return withFreeTag(known, () -> generateAny(zone, policy, role, seal, stage));
  }

  /// Generates a key without a role, for a zone whose keys are managed manually.
  ///
  /// @param bits the key size; 0 for the algorithm's default
  /// @throws IllegalArgumentException if keys of this size cannot be generated
  public SigningKey generateManual(
      ZoneId zone,
      SignedZone known,
      SigningPolicy policy,
      int flags,
      int bits,
      Optional<Setting> seal) {
    var algorithm = SigningPolicyValues.algorithm(policy);
    int size = bits == 0 ? algorithm.defaultBits() : bits;
    if (policy.getDevice() ? size != algorithm.defaultBits() : !algorithm.supportsBits(size)) {
      throw new IllegalArgumentException(
          "The algorithm does not support the given bit size. The default for %s%s is %d bits"
              .formatted(
                  algorithm, policy.getDevice() ? " in an HSM" : "", algorithm.defaultBits()));
    }
    return withFreeTag(
        known, () -> generatePair(zone, policy, size, seal).toBuilder().setFlags(flags).build());
  }

  private SigningKey withFreeTag(SignedZoneOrBuilder known, Supplier<SigningKey> generator) {
    var taken = new HashSet<>(known.getParentKeysList());
    known.getKeysList().forEach(key -> taken.add(ZoneKeys.tag(key)));
    known.getPlannedKeysList().forEach(key -> taken.add(ZoneKeys.tag(key)));
    known.getForeignKeysList().forEach(key -> taken.add(KeyData.tag(key.toByteArray())));
    var key = generator.get();
    while (taken.contains(ZoneKeys.tag(key))) {
      if (HsmZoneKeys.isInHsm(key)) {
        sealer.hsm().delete(key.getDeviceKey());
      }
      key = generator.get();
    }
    return key;
  }

  private SigningKey generateAny(
      ZoneId zone, SigningPolicy policy, KeyRole role, Optional<Setting> seal, Stage stage) {
    int bits = SigningPolicyValues.algorithm(policy).defaultBits();
    var key = generatePair(zone, policy, bits, seal).toBuilder();
    if (role != KeyRole.KSK) {
      key.setZone(newState(stage));
    }
    if (role != KeyRole.ZSK) {
      key.setEntry(newState(stage == Stage.EARLY ? stage : Stage.COMING));
    }
    return key.build();
  }

  private SigningKey generatePair(
      ZoneId zone, SigningPolicy policy, int bits, Optional<Setting> seal) {
    var algorithm = SigningPolicyValues.algorithm(policy);
    if (policy.getDevice()) {
      return HsmZoneKeys.generate(zone, algorithm, sealer.hsm(), random, clock.millis());
    }
    var pair = algorithm.generate(bits, random);
    return ZoneKeys.seal(
        zone,
        algorithm,
        algorithm.publicKeyData(pair.getPublic()),
        pair.getPrivate(),
        sealer,
        secret(seal),
        clock.millis());
  }

  private Duty newState(Stage stage) {
    return Duty.newBuilder().setStage(stage).setSinceMillis(clock.millis()).build();
  }

  /// Starts a rollover if a key has reached the lifetime set in the policy, or if the policy's
  /// algorithm has changed. Otherwise returns `setting` unchanged.
  public SignedZone rollIfDue(ZoneId zone, SignedZone setting, SigningPolicy policy) {
    if (setting.getManual() || setting.getEnding() || KeyRollover.isRolling(setting)) {
      return setting;
    }
    int algorithm = SigningPolicyValues.algorithm(policy).number();
    if (setting.getKeysList().stream().noneMatch(key -> key.getAlgorithm() == algorithm)) {
      return startRollover(zone, setting, policy, KeyRole.ALL, /* atOnce= */ false);
    }
    boolean isZskDue = isDue(setting, SigningKey::getZone, policy.getZoneKeyDays());
    boolean isKskDue = isDue(setting, SigningKey::getEntry, policy.getEntryKeyDays());
    if (!isZskDue && !isKskDue) {
      return setting;
    }
    var due = isZskDue && isKskDue ? KeyRole.ALL : isZskDue ? KeyRole.ZSK : KeyRole.KSK;
    return startRollover(zone, setting, policy, due, /* atOnce= */ false);
  }

  private boolean isDue(SignedZone setting, Function<SigningKey, Duty> duty, int days) {
    long before = clock.millis() - Duration.ofDays(days).toMillis();
    return days > 0
        && setting.getKeysList().stream()
            .map(duty)
            .anyMatch(each -> each.getStage() == Stage.ACTIVE && each.getSinceMillis() < before);
  }

  /// Adds successor keys for the given role, unless successors are already being introduced. If the
  /// policy specifies a single key, the successor is a CSK. An algorithm rollover replaces both the
  /// KSK and the ZSK.
  ///
  /// @param atOnce whether to replace pre-published successors too, because they might be
  ///   compromised
  SignedZone startRollover(
      ZoneId zone, SignedZone setting, SigningPolicy policy, KeyRole role, boolean atOnce) {
    int algorithm = SigningPolicyValues.algorithm(policy).number();
    var alike =
        setting.getKeysList().stream().filter(key -> key.getAlgorithm() == algorithm).toList();
    var stage = alike.stream().anyMatch(ZoneKeys::isPublished) ? Stage.COMING : Stage.EARLY;
    var enough = atOnce ? Set.of(Stage.EARLY) : Set.of(Stage.EARLY, Stage.COMING);
    boolean hasKsk = alike.stream().anyMatch(key -> enough.contains(key.getEntry().getStage()));
    boolean hasZsk = alike.stream().anyMatch(key -> enough.contains(key.getZone().getStage()));
    var next = setting.toBuilder();
    if (setting.getEnding()) {
      return setting;
    }
    if (!policy.getTwoKeys()) {
      if (!hasKsk) {
        add(next, zone, policy, KeyRole.ALL, stage);
      }
      return next.build();
    }
    boolean isAll = role == KeyRole.ALL || stage == Stage.EARLY;
    if (!hasKsk && (isAll || role == KeyRole.KSK)) {
      add(next, zone, policy, KeyRole.KSK, stage);
    }
    if (!hasZsk && (isAll || role == KeyRole.ZSK)) {
      add(next, zone, policy, KeyRole.ZSK, stage);
    }
    return next.build();
  }

  private void add(
      SignedZone.Builder to, ZoneId zone, SigningPolicy policy, KeyRole role, Stage stage) {
    to.addKeys(generate(zone, to, policy, role, seal(), stage));
  }
}
