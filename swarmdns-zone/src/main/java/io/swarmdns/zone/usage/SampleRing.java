package io.swarmdns.zone.usage;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Passes samples from one event loop to the collector. The first queries after each collection are
/// all sampled, so that light traffic is counted exactly. The probability then halves as the ring
/// fills, and the weight doubles, so a flood costs little more. One producer and one consumer;
/// lock-free.
public final class SampleRing {
  private static final int EXACT_SAMPLES = 256;
  private static final int SAMPLES_PER_HALVING = 24;
  private static final int HALVINGS_MAX = 20;
  private static final int CAPACITY = EXACT_SAMPLES + HALVINGS_MAX * SAMPLES_PER_HALVING;

  private final QuerySample[] samples =
      Stream.generate(QuerySample::new).limit(CAPACITY).toArray(QuerySample[]::new);
  private final SplittableRandom random = new SplittableRandom();
  private final AtomicLong published = new AtomicLong();
  private volatile long consumed;

  SampleRing() {}

  /// Returns a sample to fill and [#publish], or null if this query is not sampled.
  public @Nullable QuerySample claim() {
    int waiting = (int) (published.getPlain() - consumed);
    int weight = 1 << (Math.max(0, waiting - EXACT_SAMPLES) / SAMPLES_PER_HALVING);
    if ((random.nextInt() & (weight - 1)) != 0 || waiting == CAPACITY) {
      return null;
    }
    var sample = samples[(int) (published.getPlain() % CAPACITY)];
    sample.weight = weight;
    return sample;
  }

  public void publish() {
    published.setRelease(published.getPlain() + 1);
  }

  void drain(Consumer<QuerySample> collector) {
    long end = published.get();
    try {
      for (long next = consumed; next < end; next++) {
        collector.accept(samples[(int) (next % CAPACITY)]);
      }
    } finally {
      consumed = end;
    }
  }
}
