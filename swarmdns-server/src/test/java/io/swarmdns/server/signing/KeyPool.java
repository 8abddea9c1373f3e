package io.swarmdns.server.signing;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.testkit.random.SeededSecureRandom;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Keys that many test zones share, because generating an RSA key takes longer than signing a zone.
/// Thread-safe.
final class KeyPool {
  private static final int KEYS_PER_ALGORITHM = 4;

  /// The two recommended algorithms, which sign most test zones.
  private static final List<SigningAlgorithm> COMMON_ALGORITHMS =
      List.of(SigningAlgorithm.ECDSAP256SHA256, SigningAlgorithm.ED25519);

  private final Map<SigningAlgorithm, List<KeyPair>> pairs = new EnumMap<>(SigningAlgorithm.class);

  static SigningAlgorithm algorithm(RandomGenerator random) {
    var all = SigningAlgorithm.values();
    return random.nextInt(10) < 7
        ? COMMON_ALGORITHMS.get(random.nextInt(COMMON_ALGORITHMS.size()))
        : all[random.nextInt(all.length)];
  }

  /// @param number selects one of the keys for this algorithm
  synchronized ZoneKey key(SigningAlgorithm algorithm, int flags, int number) {
    var made = pairs.computeIfAbsent(algorithm, _ -> new ArrayList<>());
    var random = new SeededSecureRandom(algorithm.number());
    while (made.size() < KEYS_PER_ALGORITHM) {
      made.add(algorithm.generate(random));
    }
    var pair = made.get(number % KEYS_PER_ALGORITHM);
    byte[] shown = KeyData.of(flags, algorithm.number(), algorithm.publicKeyData(pair.getPublic()));
    return new ZoneKey(shown, ZoneKeys.privateSigner(algorithm, pair.getPrivate()));
  }
}
