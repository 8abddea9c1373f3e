package io.swarmdns.authority.alias;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TtlEstimateTest {
  private final TtlEstimate estimate = new TtlEstimate();

  @Test
  void aCountdownKeepsTheOriginalTtl() {
    assertArrayEquals(
        new int[] {300},
        IntStream.range(0, 1_000).map(i -> estimate.add(300 - 5 * i % 300)).distinct().toArray());
  }

  @Test
  void aChangedTtlIsFollowedInBothDirections() {
    assertArrayEquals(
        new int[] {300, 200, 600},
        IntStream.of(300, 200, 200, 200, 200, 200, 200, 600)
            .map(estimate::add)
            .distinct()
            .toArray());
  }

  @Test
  void separateCachesRarelyChangeTheEstimate() {
    int[] values = new Random(1).ints(1_000, 1, 301).map(estimate::add).toArray();
    long changes =
        IntStream.range(1, values.length).filter(i -> values[i] != values[i - 1]).count();
    assertTrue(changes < 20, changes + " changes");
  }
}
