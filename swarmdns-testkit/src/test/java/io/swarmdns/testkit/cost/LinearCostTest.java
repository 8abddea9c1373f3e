package io.swarmdns.testkit.cost;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class LinearCostTest {
  private static final byte[] INPUT = new byte[100];
  private static final Duration TOO_LONG = Duration.ofMillis(20);

  private static void compute() {
    var threads = ManagementFactory.getThreadMXBean();
    long endNanos = threads.getCurrentThreadCpuTime() + TOO_LONG.toNanos();
    while (threads.getCurrentThreadCpuTime() < endNanos) {
      Thread.onSpinWait();
    }
  }

  @Test
  void anExpensiveRejectionFails() {
    LinearCost.Parser parser =
        () -> {
          compute();
          throw new IOException("malformed");
        };

    assertThrows(AssertionError.class, () -> LinearCost.WIRE.check(INPUT, parser, 0));
  }

  @Test
  void aLargeAllocationFails() {
    var result = new AtomicReference<byte[]>();

    assertThrows(
        AssertionError.class,
        () -> LinearCost.WIRE.check(INPUT, () -> result.set(new byte[5 << 20]), 0));
  }

  @Test
  void neitherSlowFirstRunsNorPausesCount() {
    var runs = new AtomicInteger();

    LinearCost.WIRE.check(
        INPUT,
        () -> {
          if (runs.incrementAndGet() <= 5) {
            compute();
          }
          Thread.sleep(TOO_LONG);
        });

    assertTrue(runs.get() > 5);
  }
}
