package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class DeferredStarterTest {
  private final DeferredStarter<String> starter = new DeferredStarter<>();
  private final List<String> started = new CopyOnWriteArrayList<>();

  @Test
  void eachComponentStartsOnceWheneverItIsAdded() throws InterruptedException {
    var opener = Thread.ofPlatform().unstarted(() -> starter.add("during"));
    starter.add("before");

    starter.startAll(component -> {
      started.add(component);
      if (component.equals("before")) {
        opener.start();
        while (opener.getState() == Thread.State.RUNNABLE) {
          Thread.onSpinWait();
        }
      }
    });
    opener.join();
    starter.add("after");

    assertEquals(List.of("before", "during", "after"), started);
  }

  @Test
  void aRemovedComponentDoesNotStart() {
    starter.add("dropped");
    starter.add("kept");
    starter.remove("dropped");

    starter.startAll(started::add);

    assertEquals(List.of("kept"), started);
  }
}
