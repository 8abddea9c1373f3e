package io.swarmdns.testkit.hostile;

import java.util.Arrays;
import java.util.SplittableRandom;

/// What a server must expect in place of queries: noise, and queries that something has happened
/// to. For one thread.
public final class MalformedPackets {
  private static final int NOISE_MAX_BYTES = 600;
  private static final int CHANGES_MAX = 3;
  private static final int EXCESS_MAX_BYTES = 1000;

  private final SplittableRandom random;

  /// @param random decides; the same one gives the same packets
  public MalformedPackets(SplittableRandom random) {
    this.random = random;
  }

  /// Random bytes, from none to 599.
  public byte[] noise() {
    byte[] noise = new byte[random.nextInt(NOISE_MAX_BYTES)];
    random.nextBytes(noise);
    return noise;
  }

  /// A copy of the query with up to three bytes changed, in one case of six cut short and in
  /// another with up to 999 bytes of zero at its end. Some stay as they were.
  public byte[] damaged(byte[] query) {
    byte[] packet = query.clone();
    for (int changes = random.nextInt(CHANGES_MAX + 1); changes > 0; changes--) {
      packet[random.nextInt(packet.length)] = (byte) random.nextInt();
    }
    return switch (random.nextInt(6)) {
      case 0 -> Arrays.copyOf(packet, random.nextInt(packet.length));
      case 1 -> Arrays.copyOf(packet, packet.length + random.nextInt(EXCESS_MAX_BYTES));
      default -> packet;
    };
  }
}
