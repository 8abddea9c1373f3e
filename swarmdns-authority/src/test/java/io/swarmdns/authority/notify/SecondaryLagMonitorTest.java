package io.swarmdns.authority.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.notify.SecondaryState.Reachability;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Checks that a lagging secondary server is logged once, and that its recovery is logged once.
class SecondaryLagMonitorTest {
  private final SecondaryLagMonitor monitor = new SecondaryLagMonitor();

  private List<String> check(int behind, Duration since) {
    var server =
        new SecondaryServer(
            ServerAddress.parse("2001:db8:0::53"),
            new NotifyOptions(Optional.empty(), List.of(), Map.of(), /* includesPrivate= */ false));
    var examples = behind == 0 ? List.<ZoneId>of() : List.of(ZoneId.ofOrigin("example.org"));
    return monitor.check(
        List.of(
            new SecondaryState(
                server,
                Reachability.UNREACHABLE,
                behind,
                0,
                since.toMillis(),
                examples,
                "does not answer",
                Optional.empty())));
  }

  @Test
  void lagAndRecoveryAreEachLoggedOnce() {
    assertEquals(List.of(), check(2, Duration.ofMinutes(9)));
    assertEquals(
        List.of(
            "secondary server [2001:db8::53]:53 does not answer; it has been out"
                + " of date for 11 min on 2 zones, including example.org."),
        check(2, Duration.ofMinutes(11)));
    assertEquals(List.of(), check(3, Duration.ofMinutes(12)));
    assertEquals(
        List.of("secondary server [2001:db8::53]:53 has caught up on all zones"),
        check(0, Duration.ZERO));
    assertEquals(List.of(), check(0, Duration.ZERO));
    assertEquals(1, check(1, Duration.ofMinutes(10)).size(), "a new period of lag is logged again");
  }
}
