package io.swarmdns.authority.tsig;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;

/// A secret that this swarm shares with another server or program.
///
/// @param secret shared, must not be changed
@SuppressWarnings("ArrayRecordComponent") // nobody compares keys
public record TsigSharedKey(DomainName name, TsigAlgorithm algorithm, byte[] secret) {
  /// The key of this name in the swarm's settings.
  public static Optional<TsigSharedKey> of(Settings settings, DomainName name) {
    return settings
        .get(Kind.TSIG_KEY, name.toString())
        .map(Setting::getTsigKey)
        .filter(key -> !key.getSecret().isEmpty())
        .flatMap(key -> of(name, key));
  }

  /// Empty when this version does not know the algorithm.
  private static Optional<TsigSharedKey> of(DomainName name, TsigKey key) {
    return TsigAlgorithm.named(key.getAlgorithm())
        .map(algorithm -> new TsigSharedKey(name, algorithm, key.getSecret().toByteArray()));
  }

  /// Length of what a signature adds to a message.
  public int recordBytes() {
    return name.wireLength() + 26 + algorithm.wireName().wireLength() + algorithm.macBytes();
  }

  @Override
  public String toString() {
    return name + " (" + algorithm + ")"; // never the secret
  }
}
