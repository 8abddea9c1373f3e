package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.system.LowPriorityThread;
import io.swarmdns.testkit.thread.CurrentThread;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class PatientThreadTest {
  @Test
  @Tag("slow")
  void theThreadHasTheLowestPriority() throws Exception {
    var nice = new FutureTask<>(CurrentThread::nice);
    try (var parent = Executors.newSingleThreadExecutor()) {
      assumeTrue(
          parent.submit(CurrentThread::resetNice).get() == 0, "only root can raise a priority");
      parent.execute(() -> LowPriorityThread.start("patient", nice));
    }
    assertEquals(19, nice.get());
  }
}
