package io.swarmdns.authority.dnssec.operator;

import io.grpc.Status;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.DnssecOperations;
import io.swarmdns.authority.dnssec.KeyRollover;
import io.swarmdns.authority.dnssec.KeyStateCheck;
import io.swarmdns.authority.dnssec.KeyStepCheck;
import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.LoweredTtls;
import io.swarmdns.authority.dnssec.ManualKeys;
import io.swarmdns.authority.dnssec.ParentDsMonitor;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.dnssec.RolloverTiming;
import io.swarmdns.authority.dnssec.SharedKeyOverlays;
import io.swarmdns.authority.dnssec.SigningPolicyValues;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.keys.HsmZoneKeys;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.KeyChange;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DnskeyPublicKey;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SignatureEnds;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.store.ZoneVersion;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Checks and commits one change of a key under the policy of [ManualKeys]. Not thread-safe.
public final class ManualKeyChange {
  /// The maximum number of keys of a zone, which bounds the size of its DNSKEY RRset.
  private static final int KEYS_MAX = 20;

  private final DnssecOperations operations;
  private final ZoneKeyGenerator keys;
  private final KeyStepCheck safety;
  private final GroupContext group;
  private final ZoneVersion zone;
  private final ZoneId zoneId;
  private final KeyChange change;

  /// The key that the last attempt has added, changed or deleted.
  private SigningKey changed = SigningKey.getDefaultInstance();

  /// @param zone a version on which the caller holds a lease
  public ManualKeyChange(
      DnssecOperations operations,
      ClusterSigner signer,
      GroupContext group,
      ZoneVersion zone,
      KeyChange change) {
    this.operations = operations;
    this.group = group;
    this.zone = zone;
    this.change = change;
    keys = operations.keys();
    zoneId = zone.id();
    safety = new KeyStepCheck(keys.cluster(), signer);
  }

  /// Commits the change and returns the key's ID. Blocks.
  ///
  /// @throws IllegalArgumentException if a new key is invalid
  public int commit(String author, ParentZones parents) throws InterruptedException {
    var cluster = keys.cluster().get();
    var before = cluster.zoneKeys(zoneId).orElse(SignedZone.getDefaultInstance());
    var lookup =
        parents.changedDs(
            new KnownDs(zoneId, before), cluster.signingPolicy(before).getParentsList());
    if (lookup.lag().isPresent() && !change.hasAdd()) {
      throw ManualKeys.refusal("nothing was changed, because " + lookup.lag().get().text());
    }
    var ds = lookup.agreed();
    operations
        .settings()
        .change(
            author,
            now -> Optional.of(attempt(now, ds)),
            rejected -> operations.deleteGeneratedKeys(zoneId, rejected));
    if (change.hasRemove()) {
      deleteFromHsmIfUnused();
    }
    return ZoneKeys.id(changed);
  }

  private void deleteFromHsmIfUnused() {
    var cluster = keys.cluster().get();
    // If the zone has no signing state, DNSSEC was disabled, which keeps the keys in the HSM.
    var key = SignedZone.newBuilder().addKeys(changed).build();
    var kept =
        cluster.zoneKeys(zoneId).orElse(change.hasAdd() ? SignedZone.getDefaultInstance() : key);
    HsmZoneKeys.deleteRetired(zoneId, key, kept, cluster, keys.sealer().hsm());
  }

  private SettingsChange.Builder attempt(Settings now, Optional<RRsetClient.Result> ds) {
    var stored = now.get(Kind.SIGNED_ZONE, zoneId.toString());
    var result = SettingsChange.newBuilder();
    var settingKey = Settings.key(Kind.SIGNED_ZONE, zoneId.toString());
    stored.ifPresentOrElse(result::addExpected, () -> result.addAbsent(settingKey));
    var known =
        now.zoneKeys(zoneId)
            .orElse(SignedZone.newBuilder().setStripping(true).setDormant(true).build());
    var before = withDs(known, ds);
    if (before.getEnding()) {
      before = withDs(withoutKeys(now, before), ds);
    }
    var after = apply(before, now, result);
    var problem = after.getEnding() ? Optional.<String>empty() : problem(now, before, after);
    if (problem.isPresent()) {
      deleteFromHsmIfUnused();
      throw ManualKeys.refusal(
          "nothing was changed, because validating resolvers would reject the zone: "
              + problem.get());
    }
    return result.addSet(Setting.newBuilder().setKey(settingKey).setSignedZone(after));
  }

  private SignedZone withDs(SignedZone state, Optional<RRsetClient.Result> ds) {
    return ds.filter(found -> ParentDsMonitor.isNews(state, found))
        .map(found -> ParentDsMonitor.withDs(zoneId, state, found, keys.clock().millis()))
        .orElse(state);
  }

  /// Returns the state with which a zone starts again while DNSSEC is being disabled.
  private SignedZone withoutKeys(Settings now, SignedZone ending) {
    var timing = new RolloverTiming(ending, now.signingPolicy(ending), 0);
    if (new ManualStepCheck(zoneId, timing, ending, keys.clock().millis()).isSecure()) {
      throw ManualKeys.refusal(
          "DNSSEC is being disabled, but resolvers may still depend on the old keys; set the zone's"
              + " 'dnssec' field to true to use them again, or see swarmctl dnssec status "
              + ShellCommand.word(zoneId));
    }
    return SignedZone.newBuilder().setStripping(true).setDormant(ending.getDormant()).build();
  }

  private SignedZone apply(SignedZone before, Settings now, SettingsChange.Builder result) {
    var manual = ManualKeys.toManual(before, keys.clock().millis());
    var all = new ArrayList<>(manual.getKeysList());
    if (change.hasAdd()) {
      changed = ZoneKeys.withFreeId(newKey(manual, now, keys.sealFor(now, result)), all);
      all.add(withState(changed));
    } else if (change.hasUpdate()) {
      changed = find(all, change.getUpdate());
      all.set(all.indexOf(changed), withState(changed));
    } else {
      changed = find(all, change.getRemove());
      all.remove(changed);
    }
    return all.isEmpty()
        ? KeyRollover.startUnsigning(before, /* atOnce= */ false)
        : ManualKeys.withKeys(manual, all, keys.clock().millis());
  }

  private SigningKey find(List<SigningKey> all, int id) {
    return all.stream()
        .filter(key -> ZoneKeys.id(key) == id)
        .findFirst()
        .orElseThrow(() -> GrpcError.of(Status.NOT_FOUND, zoneId + " has no DNSSEC key " + id));
  }

  private SigningKey withState(SigningKey key) {
    var next = key.toBuilder();
    next.getManualBuilder().setActive(change.getActive()).setPublished(change.getPublished());
    return next.build();
  }

  private SigningKey newKey(SignedZone state, Settings now, Optional<Setting> seal) {
    var pair = change.getAdd();
    if (state.getKeysCount() >= KEYS_MAX) {
      throw ManualKeys.refusal(
          "the zone already has " + KEYS_MAX + " keys; delete unused keys first");
    }
    if ((pair.getFlags() & ~KeyData.ENTRY_POINT) != KeyData.ZONE_KEY
        || !pair.getDeviceKey().isEmpty()) {
      throw new IllegalArgumentException(
          "a new key must have the flags 256 or 257, and no HSM label");
    }
    var policy = now.signingPolicy(state).toBuilder();
    int number =
        pair.getAlgorithm() != 0
            ? pair.getAlgorithm()
            : SigningPolicyValues.algorithm(policy.build()).number();
    var algorithm =
        SigningAlgorithm.of(number)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "DNSSEC algorithm " + number + " is not supported for signing"));
    if (pair.getPrivateKey().isEmpty()) {
      return keys.generateManual(
          zoneId,
          state,
          policy.setAlgorithm(number).build(),
          pair.getFlags(),
          change.getBits(),
          seal);
    }
    var key = importKey(algorithm, keys.secret(seal));
    if (state.getKeysList().stream()
        .anyMatch(each -> each.getPublicKey().equals(key.getPublicKey()))) {
      throw ManualKeys.refusal("the zone already has this key");
    }
    return key.toBuilder().setFlags(pair.getFlags()).build();
  }

  private SigningKey importKey(SigningAlgorithm algorithm, byte[] secret) {
    try {
      var privateKey = algorithm.privateKey(change.getAdd().getPrivateKey().toByteArray());
      byte[] publicKey = DnskeyPublicKey.of(algorithm, privateKey);
      if (!algorithm.supportsBits(algorithm.bits(publicKey))) {
        throw new IllegalArgumentException("an RSA key must have 1024 to 4096 bits");
      }
      return ZoneKeys.seal(
          zoneId, algorithm, publicKey, privateKey, keys.sealer(), secret, keys.clock().millis());
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("the private key is invalid: " + e.getMessage(), e);
    }
  }

  private Optional<String> problem(Settings now, SignedZone before, SignedZone after) {
    if (before.getStripping()) {
      var unsigned = SignedZone.getDefaultInstance();
      return (after.getStripping()
              ? Optional.<String>empty()
              : KeyStateCheck.problem(zoneId, unsigned, after))
          .map(reason -> reason + "; remove these records, or first import their key");
    }
    var caches = new ManualStepCheck(zoneId, timing(now, before), after, keys.clock().millis());
    return caches.isSecure()
        ? caches.problem().or(() -> safety.problem(zone, before, after))
        : Optional.empty();
  }

  /// Returns the timing with the TTLs that caches may hold now, which the leader records only
  /// hourly.
  private RolloverTiming timing(Settings now, SignedZone state) {
    long nowMillis = keys.clock().millis();
    var policy = now.signingPolicy(state);
    int ttl;
    LoweredTtls lowered;
    try (var overlays = new SharedKeyOverlays(group, zoneId)) {
      ttl =
          zone.isSigned()
              ? Math.max(SignatureEnds.of(zone).ttlSeconds(), overlays.ttlSeconds())
              : 0;
      lowered = LoweredTtls.of(overlays.replacedTtls(), ttl, state, now, nowMillis);
    }
    var tags = state.getKeysList().stream().map(ZoneKeys::tag).collect(Collectors.toSet());
    var inputs =
        new KeyRollover.Inputs(
            nowMillis, Math.max(ttl, lowered.dataSeconds()), tags, lowered.dnskeySeconds());
    var recorded = KeyRollover.nextAsManual(state, policy, inputs);
    return new RolloverTiming(recorded, policy, ttl);
  }
}
