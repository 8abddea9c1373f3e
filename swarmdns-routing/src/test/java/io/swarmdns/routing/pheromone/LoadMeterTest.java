package io.swarmdns.routing.pheromone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LoadMeterTest {
  private static final double MS = 1_000_000;

  private final SplittableRandom random = new SplittableRandom(20_260_801);
  private final LoadMeter meter = new LoadMeter();

  /// Records queries with exponentially distributed service times, which vary at least as much as
  /// those of a real node.
  private void answer(int queries, double meanNanos) {
    for (int i = 0; i < queries; i++) {
      meter.arrived();
      meter.answered((long) (-Math.log(1 - random.nextDouble()) * meanNanos));
    }
  }

  @Test
  void theServiceTimeIsUnknownUntilAQueryIsAnswered() {
    assertEquals(0, meter.serviceNanos());
    meter.arrived();
    meter.answered(5);
    assertEquals(5, meter.serviceNanos());
  }

  @Test
  void randomVariationBarelyMovesTheServiceTime() {
    answer(1_000, MS);
    double squares = 0;
    for (int i = 0; i < 1_000; i++) {
      answer(20, MS);
      squares += Math.pow(meter.serviceNanos() / MS - 1, 2) / 1_000;
    }
    double deviation = Math.sqrt(squares);
    assertTrue(deviation < 0.1, () -> "standard deviation " + deviation);
  }

  @Test
  void aTenfoldSlowdownShowsAfterTenQueries() {
    answer(1_000, MS);
    answer(10, 10 * MS);
    assertTrue(meter.serviceNanos() > 2 * MS, () -> meter.serviceNanos() + " ns");
  }

  @Test
  void theQueueCountsWaitingAndActiveQueries() {
    meter.arrived();
    meter.arrived();
    meter.arrived();
    meter.dropped();
    meter.answered(1);
    assertEquals(1, meter.queue());
  }
}
