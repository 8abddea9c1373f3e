package io.swarmdns.cluster.stats;

/// The query rates of the busiest RRsets, as exponential moving averages of the samples. A new key
/// replaces the quietest key of its set. Thread-safe.
final class UsageRates {
  private static final int SETS = 8192;
  private static final int KEYS_PER_SET = 8;

  /// The last hour then has 86 % of the weight.
  private static final double TIME_CONSTANT_MINUTES = 30;

  private static final double MINUTE_MILLIS = 60_000;

  private final long[] keys = new long[SETS * KEYS_PER_SET];
  private final float[] queries = new float[keys.length];

  /// The length of the observation, which decays like the counts.
  private double minutes;

  private long decayedMillis;

  UsageRates(long nowMillis) {
    decayedMillis = nowMillis;
  }

  synchronized void add(long key, long count) {
    int slot = slot(key);
    queries[slot] = (keys[slot] == key ? queries[slot] : 0) + (float) count;
    keys[slot] = key;
  }

  synchronized double perMinute(long key, long nowMillis) {
    int slot = slot(key);
    return keys[slot] == key
        ? queries[slot] / Math.max(1, minutes + (nowMillis - decayedMillis) / MINUTE_MILLIS)
        : 0;
  }

  /// Returns the key's slot, or else the one to replace.
  private int slot(long key) {
    int first = (int) (key % SETS) * KEYS_PER_SET;
    int quietest = first;
    for (int slot = first; slot < first + KEYS_PER_SET; slot++) {
      if (keys[slot] == key) {
        return slot;
      }
      if (queries[slot] < queries[quietest]) {
        quietest = slot;
      }
    }
    return quietest;
  }

  /// Does nothing if the last decay was less than a minute ago.
  synchronized void decay(long nowMillis) {
    double elapsed = Math.abs(nowMillis - decayedMillis) / MINUTE_MILLIS;
    if (elapsed >= 1) {
      float factor = (float) Math.exp(-elapsed / TIME_CONSTANT_MINUTES);
      for (int slot = 0; slot < queries.length; slot++) {
        queries[slot] *= factor;
      }
      minutes = (minutes + elapsed) * factor;
      decayedMillis = nowMillis;
    }
  }
}
