package io.swarmdns.authority.tsig;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;

/// A TSIG key: a named secret that this cluster shares with another server or client.
///
/// @param secret the key's bytes, which are not copied and must not be modified
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TsigSharedKey(DomainName name, TsigAlgorithm algorithm, byte[] secret) {
  /// Looks up a TSIG key by name in the cluster's settings.
  public static Optional<TsigSharedKey> of(Settings settings, DomainName name) {
    return settings
        .get(Kind.TSIG_KEY, name.toString())
        .map(Setting::getTsigKey)
        .filter(key -> !key.getSecret().isEmpty())
        .flatMap(key -> of(name, key));
  }

  /// Converts a stored key; empty if this version does not support its algorithm.
  private static Optional<TsigSharedKey> of(DomainName name, TsigKey key) {
    return TsigAlgorithm.named(key.getAlgorithm())
        .map(algorithm -> new TsigSharedKey(name, algorithm, key.getSecret().toByteArray()));
  }

  /// The number of bytes that a TSIG record with this key adds to a message.
  public int recordBytes() {
    return name.wireLength() + 26 + algorithm.wireName().wireLength() + algorithm.macBytes();
  }

  @Override
  public String toString() {
    return name + " (" + algorithm + ")"; // Never include the secret.
  }
}
