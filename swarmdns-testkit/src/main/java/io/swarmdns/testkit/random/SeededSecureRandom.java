package io.swarmdns.testkit.random;

import java.security.SecureRandom;
import java.util.Random;
import java.util.random.RandomGenerator;

/// A deterministic [SecureRandom] that is backed by a seeded generator. Use it for DNSSEC keys
/// whose tags a test compares, because two random keys have the same tag once in 65,536 runs.
public final class SeededSecureRandom extends SecureRandom {
  private static final long serialVersionUID = 1;

  private final transient RandomGenerator random;

  public SeededSecureRandom(RandomGenerator random) {
    this.random = random;
  }

  public SeededSecureRandom(long seed) {
    this(new Random(seed));
  }

  @Override
  public void nextBytes(byte[] bytes) {
    random.nextBytes(bytes);
  }
}
