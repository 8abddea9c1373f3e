package io.swarmdns.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PrefetcherTest {
  private final List<Integer> made = new CopyOnWriteArrayList<>();

  private String make(int number, int last) {
    made.add(number);
    return "thing " + number;
  }

  @Test
  void theNextItemIsPrefetchedButNoneBeyondTheLast() throws IOException {
    var ahead = new Prefetcher<>(this::make);
    for (int i = 3; i <= 6; i++) {
      assertEquals("thing " + i, ahead.get(i, 6));
      assertEquals("thing " + i, ahead.get(i, 6));
    }
    ahead.close();
    assertEquals(List.of(3, 4, 5, 6), made);
  }

  @Test
  void itemsCanBeRequestedOutOfOrder() throws IOException {
    try (var ahead = new Prefetcher<>(this::make)) {
      assertEquals("thing 0", ahead.get(0, 9));
      assertEquals("thing 5", ahead.get(5, 9));
      assertEquals("thing 0", ahead.get(0, 0));
    }
  }

  @Test
  void aFailureIsThrownWhenItsItemIsRequested() throws IOException {
    var ahead =
        new Prefetcher<Integer>((number, last) -> {
          if (number == 1) {
            throw new IOException("damaged");
          }
          return number;
        });
    assertEquals(0, ahead.get(0, 2));
    assertEquals("damaged", assertThrows(IOException.class, () -> ahead.get(1, 2)).getMessage());
    assertEquals(2, ahead.get(2, 2));
  }

  @Test
  void closingStopsPrefetching() throws Exception {
    var begun = new CountDownLatch(1);
    var working = new AtomicBoolean();
    var ahead =
        new Prefetcher<Integer>((number, last) -> {
          if (number == 1) {
            working.set(true);
            begun.countDown();
            try {
              TimeUnit.HOURS.sleep(1);
            } catch (InterruptedException e) {
              working.set(false);
            }
          }
          return number;
        });
    assertEquals(0, ahead.get(0, 1));
    begun.await();
    assertTrue(working.get());
    ahead.close();
    assertFalse(working.get());
  }
}
