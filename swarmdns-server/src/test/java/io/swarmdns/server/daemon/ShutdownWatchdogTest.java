package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ShutdownWatchdogTest {
  @Test
  void aHungShutdownIsHalted() throws Exception {
    var never = new CountDownLatch(1);
    var cut = new CountDownLatch(1);
    var ending = Thread.ofVirtual().start(() -> await(never));
    ShutdownWatchdog.start(ending, Duration.ofMillis(50), cut::countDown);
    assertTrue(cut.await(30, TimeUnit.SECONDS));
    never.countDown();
    ending.join();
  }

  @Test
  void aTimelyShutdownIsNotHalted() throws Exception {
    var cut = new CountDownLatch(1);
    var ending = Thread.ofVirtual().start(() -> {});
    ending.join();
    ShutdownWatchdog.start(ending, Duration.ofMillis(20), cut::countDown);
    assertFalse(cut.await(100, TimeUnit.MILLISECONDS));
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
