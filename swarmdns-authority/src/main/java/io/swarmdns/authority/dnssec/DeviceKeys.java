package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.hsm.DeviceFailure;
import io.swarmdns.authority.dnssec.hsm.SigningDevice;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keys of zones whose private halves are in a device: the settings have their names. Stateless.
public final class DeviceKeys {
  private static final Logger LOG = LoggerFactory.getLogger(DeviceKeys.class);

  private DeviceKeys() {}

  static boolean isOne(SigningKey key) {
    return !key.getDeviceKey().isEmpty();
  }

  /// A key that is in the device already, and has no duties yet.
  static SigningKey named(String name, SigningAlgorithm algorithm, byte[] shown, long nowMillis) {
    return SigningKey.newBuilder()
        .setAlgorithm(algorithm.number())
        .setPublicKey(ByteString.copyFrom(shown))
        .setDeviceKey(name)
        .setCreatedMillis(nowMillis)
        .build();
  }

  /// A new key, which has no duties yet.
  ///
  /// @throws DeviceFailure when the device makes none, with the reason
  static SigningKey make(
      DomainName zone,
      SigningAlgorithm algorithm,
      SigningDevice device,
      SecureRandom random,
      long nowMillis) {
    var made = device.make(zone, algorithm, random);
    return named(made.name(), algorithm, made.shown(), nowMillis);
  }

  static ZoneKey.PrivateHalf signatures(SigningKey key, SigningDevice device) {
    var name = key.getDeviceKey();
    var algorithm = ZoneKeys.algorithm(key);
    return message -> device.sign(name, algorithm, message);
  }

  /// The keys in the device that a zone is signed with now, by their names.
  static Map<String, SigningAlgorithm> needed(SignedZone zone) {
    return zone.getKeysList().stream()
        .filter(DeviceKeys::isOne)
        .filter(key -> ZoneKeys.signsZone(key) || ZoneKeys.signsKeys(key))
        .collect(Collectors.toMap(SigningKey::getDeviceKey, ZoneKeys::algorithm, (one, _) -> one));
  }

  /// Why a zone cannot be signed here; empty: it can, as far as the device has to do with it.
  public static Optional<String> trouble(SignedZone zone, SigningDevice device) {
    var needed = needed(zone);
    return needed.isEmpty() ? Optional.empty() : device.trouble().or(() -> device.look(needed));
  }

  private static Stream<String> names(SignedZone zone) {
    return zone.getKeysList().stream()
        .map(SigningKey::getDeviceKey)
        .filter(name -> !name.isEmpty());
  }

  /// Deletes the keys that a zone has no more after they were replaced, as Knot does, unless
  /// another zone has them, too.
  static void deleteOld(
      DomainName zone, SignedZone before, SignedZone now, Settings swarm, SigningDevice device) {
    var old = names(before).collect(Collectors.toSet());
    names(now).forEach(old::remove);
    if (old.isEmpty()) {
      return;
    }
    swarm.all(Kind.SIGNED_ZONE).stream()
        .filter(each -> !each.getKey().getName().equals(zone.toString()))
        .forEach(each -> names(each.getSignedZone()).forEach(old::remove));
    for (var name : old) {
      try {
        device.delete(name);
      } catch (DeviceFailure e) {
        LOG.warn("key {} is of no use any more, and stays in the device: {}", name, e.getMessage());
      }
    }
  }
}
