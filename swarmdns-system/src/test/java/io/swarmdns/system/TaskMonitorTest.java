package io.swarmdns.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TaskMonitorTest {
  private long seconds;
  private final TaskMonitor monitor =
      new TaskMonitor("copy", () -> TimeUnit.SECONDS.toNanos(seconds));

  private String cause() {
    return monitor.failure().map(TaskFailure::cause).orElse("");
  }

  @Test
  void onlyALastingFailureIsReported() {
    monitor.run(() -> {
      throw new IOException("refused");
    });
    assertEquals("", cause());
    seconds = 30;
    assertEquals("refused", cause());
    monitor.run(() -> {});
    assertEquals("", cause());
  }

  @Test
  void aHungStepIsNamedAndStaysReportedWhenItTimesOut() {
    var seen = new ArrayList<String>();
    monitor.run(() -> {
      seconds += 50;
      TaskMonitor.step("reading");
      seconds += 50;
      seen.add(cause());
      seconds += 10;
      seen.add(cause());
      TaskMonitor.failRun("timed out");
    });
    seen.add(cause());
    assertEquals(List.of("", "reading has not finished within 60 s", "timed out"), seen);
  }
}
