package io.swarmdns.server.signing;

import io.swarmdns.authority.dnssec.ZoneKeys;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Keys that many zones share: it takes longer to make one of RSA than to sign a zone. Thread-safe.
final class KeyStock {
  private static final int EACH = 4;

  /// Most zones are signed by the two that are recommended.
  private static final List<SigningAlgorithm> USUAL =
      List.of(SigningAlgorithm.ECDSAP256SHA256, SigningAlgorithm.ED25519);

  private final Map<SigningAlgorithm, List<KeyPair>> pairs = new EnumMap<>(SigningAlgorithm.class);

  static SigningAlgorithm algorithm(RandomGenerator random) {
    var all = SigningAlgorithm.values();
    return random.nextInt(10) < 7
        ? USUAL.get(random.nextInt(USUAL.size()))
        : all[random.nextInt(all.length)];
  }

  /// @param number of the keys with this algorithm
  synchronized ZoneKey key(SigningAlgorithm algorithm, int flags, int number) {
    var made = pairs.computeIfAbsent(algorithm, _ -> new ArrayList<>());
    while (made.size() < EACH) {
      made.add(algorithm.generate());
    }
    var pair = made.get(number % EACH);
    byte[] shown = KeyData.of(flags, algorithm.number(), algorithm.publicKeyData(pair.getPublic()));
    return new ZoneKey(shown, ZoneKeys.privateSigner(algorithm, pair.getPrivate()));
  }
}
