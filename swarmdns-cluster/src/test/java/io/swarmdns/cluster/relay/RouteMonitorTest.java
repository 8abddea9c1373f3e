package io.swarmdns.cluster.relay;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.cluster.relay.RouteMonitor.Coverage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RouteMonitorTest {
  private long seconds;
  private final RouteMonitor monitor = new RouteMonitor(() -> TimeUnit.SECONDS.toNanos(seconds));

  @Test
  void onlyLastingFailuresAreReported() {
    var broken = new RouteMonitor.Observation(Set.of("n2"), Set.of(1), Coverage.NO_ZONE);
    monitor.update(broken);
    assertEquals(List.of(), monitor.warnings());
    assertEquals(Coverage.ALL_ZONES, monitor.coverage());

    seconds += 20;
    monitor.update(broken);
    assertRaised("broken-route", monitor.warnings());
    assertRaised("no-holder", monitor.warnings());
    assertEquals(Coverage.NO_ZONE, monitor.coverage());

    monitor.update(new RouteMonitor.Observation(Set.of(), Set.of(), Coverage.ALL_ZONES));
    monitor.update(broken);
    assertEquals(List.of(), monitor.warnings());
  }
}
