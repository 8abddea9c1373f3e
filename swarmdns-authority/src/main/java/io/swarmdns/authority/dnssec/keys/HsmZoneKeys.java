package io.swarmdns.authority.dnssec.keys;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.authority.dnssec.hsm.HsmException;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Operations on DNSSEC keys that are stored in an HSM. The cluster's settings contain only the
/// label or ID of each private key. Stateless.
public final class HsmZoneKeys {
  private static final Logger LOG = LoggerFactory.getLogger(HsmZoneKeys.class);

  private HsmZoneKeys() {}

  public static boolean isInHsm(SigningKey key) {
    return !key.getDeviceKey().isEmpty();
  }

  /// Returns a reference to an existing key in the HSM. The key has no role yet.
  static SigningKey reference(
      String name, SigningAlgorithm algorithm, byte[] publicKey, long nowMillis) {
    return SigningKey.newBuilder()
        .setAlgorithm(algorithm.number())
        .setPublicKey(ByteString.copyFrom(publicKey))
        .setDeviceKey(name)
        .setCreatedMillis(nowMillis)
        .build();
  }

  /// Generates a key in the HSM. The key has no role yet.
  ///
  /// @throws HsmException if the HSM cannot generate the key
  public static SigningKey generate(
      ZoneId zone, SigningAlgorithm algorithm, Hsm hsm, SecureRandom random, long nowMillis) {
    var made = hsm.generateKey(zone, algorithm, random);
    return reference(made.name(), algorithm, made.publicKey(), nowMillis);
  }

  static ZoneKey.PrivateHalf signer(SigningKey key, Hsm hsm) {
    var name = key.getDeviceKey();
    byte[] dnskey = ZoneKeys.dnskeyRdata(key);
    return message -> hsm.sign(name, dnskey, message);
  }

  /// Returns the HSM keys that currently sign the zone, as a map from label or ID to DNSKEY RDATA.
  static Map<String, byte[]> activeKeys(SignedZone zone) {
    return zone.getKeysList().stream()
        .filter(HsmZoneKeys::isInHsm)
        .filter(key -> ZoneKeys.signsZone(key) || ZoneKeys.signsKeys(key))
        .collect(
            Collectors.toMap(SigningKey::getDeviceKey, ZoneKeys::dnskeyRdata, (one, _) -> one));
  }

  /// Returns the reason why this node cannot use the zone's HSM keys; empty if the keys are usable
  /// or the zone has none.
  public static Optional<String> warning(SignedZone zone, Hsm hsm) {
    var needed = activeKeys(zone);
    return needed.isEmpty() ? Optional.empty() : hsm.warning().or(() -> hsm.probe(needed));
  }

  private static Stream<String> names(SignedZone zone) {
    return zone.getKeysList().stream()
        .map(SigningKey::getDeviceKey)
        .filter(name -> !name.isEmpty());
  }

  /// Deletes from the HSM the keys that are in `before` but not in `now`, unless another zone uses
  /// them. Knot DNS also deletes retired keys.
  public static void deleteRetired(
      ZoneId zone, SignedZone before, SignedZone now, Settings cluster, Hsm hsm) {
    var old = names(before).collect(Collectors.toSet());
    names(now).forEach(old::remove);
    if (old.isEmpty()) {
      return;
    }
    Stream.concat(
            cluster.all(Kind.SIGNED_ZONE).stream()
                .filter(each -> !each.getKey().getName().equals(zone.toString())),
            cluster.all(Kind.DELETED_ZONE_KEYS).stream())
        .forEach(each -> names(each.getSignedZone()).forEach(old::remove));
    for (var name : old) {
      try {
        hsm.delete(name);
      } catch (HsmException e) {
        LOG.warn(
            ProblemMarkers.RECURRING,
            "cannot delete the unused key {} from the HSM: {}",
            name,
            e.getMessage());
      }
    }
  }
}
