package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes into the log which secondaries stay behind, once, and when they have caught up.
final class SecondaryLagMonitor {
  /// What a transfer may take, and a restart.
  static final Duration LAG_THRESHOLD = Duration.ofMinutes(10);

  /// Lines at once: many zones may have name servers that are gone.
  private static final int LINES_MAX = 20;

  private static final Logger LOG = LoggerFactory.getLogger(SecondaryLagMonitor.class);

  private final Set<ServerAddress> reported = new HashSet<>();

  /// Called with all secondaries there are, now and then.
  ///
  /// @return what is new, as written into the log
  synchronized List<String> check(List<SecondaryState> now) {
    var late = now.stream().filter(SecondaryLagMonitor::isLate).toList();
    var fresh =
        late.stream()
            .filter(state -> reported.add(state.server().address()))
            .limit(LINES_MAX)
            .map(SecondaryLagMonitor::lateLine)
            .toList();
    fresh.forEach(LOG::warn);
    var back =
        now.stream()
            .filter(
                state -> state.zonesBehind() == 0 && reported.contains(state.server().address()))
            .map(state -> "secondary " + state.server().address() + " has all zones again")
            .toList();
    back.forEach(LOG::info);
    reported.retainAll(
        now.stream()
            .filter(state -> state.zonesBehind() > 0)
            .map(state -> state.server().address())
            .toList());
    return Stream.concat(fresh.stream(), back.stream()).toList();
  }

  private static boolean isLate(SecondaryState state) {
    return state.zonesBehind() > 0 && state.behindMillis() >= LAG_THRESHOLD.toMillis();
  }

  private static String lateLine(SecondaryState state) {
    return "secondary "
        + state.server().address()
        + (state.problem().isEmpty() ? " is behind" : " " + state.problem())
        + ": for "
        + Duration.ofMillis(state.behindMillis()).toMinutes()
        + " min it has lacked changes of "
        + state.zonesBehind()
        + (state.zonesBehind() == 1 ? " zone, " : " zones, such as ")
        + state.examples().getFirst();
  }
}
