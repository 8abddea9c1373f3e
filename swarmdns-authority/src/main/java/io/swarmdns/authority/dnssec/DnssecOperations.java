package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.KeyData;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// What people have done with the keys of zones. Blocks.
///
/// @param settings changes the swarm's
public record DnssecOperations(SettingsWriter settings, ZoneKeyGenerator keys) {
  /// Which keys are replaced.
  public enum KeyRole {
    ALL,
    ZSK,
    KSK
  }

  private Settings cluster() {
    return settings.state().settings();
  }

  /// Has a zone signed, or goes on with that.
  ///
  /// @param imported how it is signed already; empty: not at all
  /// @throws IllegalStateException where this node is no primary
  public void sign(String author, DomainName zone, String policy, Optional<ImportedKeys> imported)
      throws InterruptedException {
    var key = Settings.key(Kind.SIGNED_ZONE, zone.toString());
    settings.change(
        author,
        now -> {
          var known = now.signedZone(zone);
          if (known.isPresent()) {
            var next = KeyRollover.resumeSigning(known.get(), keys.clock().millis()).toBuilder();
            if (!policy.isEmpty()) {
              next.setPolicy(policy).clearOwnPolicy();
            }
            return next.build().equals(known.get())
                ? Optional.empty()
                : Optional.of(changed(now, zone, next.build()));
          }
          var change = SettingsChange.newBuilder().addAbsent(key);
          var seal = now.get(Kind.KEY_SEAL, Settings.SINGLETON);
          if (seal.isEmpty()) {
            seal = keys.sealer().newSeal(now.featureLevel());
            seal.ifPresent(made -> change.addAbsent(made.getKey()).addSet(made));
          }
          var signed =
              imported.isEmpty()
                  ? keys.initialKeys(zone, policy, seal)
                  : keys.importKeys(zone, policy, imported.get(), seal);
          return Optional.of(change.addSet(Setting.newBuilder().setKey(key).setSignedZone(signed)));
        },
        rejected -> {
          if (imported.isEmpty()) { // imported keys belong to the operator
            deleteGeneratedKeys(zone, rejected);
          }
        });
  }

  /// The next attempt generates other keys, so those of a rejected change would stay in the device.
  private void deleteGeneratedKeys(DomainName zone, SettingsChange rejected) {
    HsmZoneKeys.deleteRetired(
        zone,
        signedZone(rejected.getSetList()),
        signedZone(rejected.getExpectedList()),
        cluster(),
        keys.sealer().hsm());
  }

  private static SignedZone signedZone(List<Setting> settings) {
    return settings.stream()
        .filter(Setting::hasSignedZone)
        .map(Setting::getSignedZone)
        .findFirst()
        .orElse(SignedZone.getDefaultInstance());
  }

  private static SettingsChange.Builder changed(Settings now, DomainName zone, SignedZone next) {
    var before = now.get(Kind.SIGNED_ZONE, zone.toString()).orElseThrow();
    return SettingsChange.newBuilder()
        .addExpected(before)
        .addSet(before.toBuilder().setSignedZone(next));
  }

  /// @return false when the zone is not signed here
  boolean change(String author, DomainName zone, UnaryOperator<SignedZone> next)
      throws InterruptedException {
    if (cluster().signedZone(zone).isEmpty()) {
      return false;
    }
    settings.change(
        author,
        now -> {
          var before = now.signedZone(zone);
          return before
              .map(next)
              .filter(after -> !before.equals(Optional.of(after)))
              .map(after -> changed(now, zone, after));
        },
        rejected -> deleteGeneratedKeys(zone, rejected));
    return true;
  }

  /// Has a zone signed no more.
  ///
  /// @param atOnce whatever the parent has
  public boolean unsign(String author, DomainName zone, boolean atOnce)
      throws InterruptedException {
    return change(author, zone, before -> KeyRollover.startUnsigning(before, atOnce));
  }

  /// Takes somebody's word that the parent has what it should.
  public boolean confirmDs(String author, DomainName zone) throws InterruptedException {
    return change(
        author,
        zone,
        before -> {
          Set<Integer> tags =
              before.getEnding()
                  ? Set.of()
                  : before.getKeysList().stream()
                      .filter(ZoneKeys::needsDs)
                      .map(ZoneKeys::tag)
                      .collect(Collectors.toSet());
          return KeyRollover.withParentDs(
              before, tags, before.getParentTtlSeconds(), keys.clock().millis());
        });
  }

  /// Takes somebody's word that nobody has got the keys from nodes that were removed.
  public boolean keepExposedKeys(String author, DomainName zone) throws InterruptedException {
    return change(
        author, zone, before -> before.toBuilder().setKeptMillis(keys.clock().millis()).build());
  }

  /// Begins to replace keys.
  ///
  /// @param atOnce whether the new ones sign before all resolvers can know them
  public boolean roll(String author, DomainName zone, KeyRole role, boolean atOnce)
      throws InterruptedException {
    return change(
        author,
        zone,
        before -> {
          var policy = cluster().signingPolicy(before);
          if (before.hasOffline()) {
            return new KeyPregenerator(keys, zone, policy).startRollover(before, atOnce);
          }
          var next = keys.startRollover(zone, before, policy, role, atOnce);
          return atOnce ? KeyRollover.expedite(before, next) : next;
        });
  }

  /// The keys with their private halves.
  ///
  /// @throws IllegalStateException where this node is no primary
  public List<ZoneKeyPair> exportKeys(DomainName zone) {
    byte[] secret = keys.secret(keys.seal());
    return cluster().signedZone(zone).stream()
        .flatMap(signed -> signed.getKeysList().stream())
        .filter(key -> !key.getOffline())
        .map(key -> pair(zone, key, secret))
        .toList();
  }

  private static ZoneKeyPair pair(DomainName zone, SigningKey key, byte[] secret) {
    return ZoneKeyPair.newBuilder()
        .setFlags(KeyData.ZONE_KEY | (key.hasEntry() ? KeyData.ENTRY_POINT : 0))
        .setAlgorithm(key.getAlgorithm())
        .setPublicKey(key.getPublicKey())
        .setPrivateKey(ByteString.copyFrom(ZoneKeys.open(zone, key, secret).getEncoded()))
        .build();
  }
}
