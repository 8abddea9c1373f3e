package io.swarmdns.cluster.relay;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// Finds the peers and the placement groups that this node has been unable to reach for some time.
/// One thread calls [#update]; the other methods are thread-safe.
public final class RouteMonitor {
  /// The delay between calls of [#update].
  public static final Duration INTERVAL = Duration.ofSeconds(2);

  /// These times cover a reconnection and, for a peer, the time until gossip reports its death.
  private static final Duration GROUP_DELAY = Duration.ofSeconds(5);

  private static final Duration PEER_DELAY = Duration.ofSeconds(20);

  /// The zones for which a node can answer, locally or by relaying.
  public enum Coverage {
    ALL_ZONES,
    SOME_ZONES,
    /// The node also reaches no majority of the voters, so other nodes can probably answer for more
    /// zones.
    SOME_ZONES_IN_MINORITY,
    NO_ZONE
  }

  /// The state of the routes at one moment.
  ///
  /// @param unlinkedPeers the live peers without a relay link
  /// @param missingGroups the groups that have zones, but neither a local copy nor a linked holder
  public record Observation(
      Set<String> unlinkedPeers, Set<Integer> missingGroups, Coverage coverage) {}

  private final LongSupplier nanoTime;
  private final Map<String, Long> unlinkedSince = new TreeMap<>();
  private final Map<Integer, Long> missingSince = new TreeMap<>();
  private volatile List<Problem> warnings = List.of();
  private volatile Coverage coverage = Coverage.ALL_ZONES;

  public RouteMonitor(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  public void update(Observation now) {
    var groups = lasting(now.missingGroups(), missingSince, GROUP_DELAY);
    var peers = lasting(now.unlinkedPeers(), unlinkedSince, PEER_DELAY);
    var found = new ArrayList<Problem>();
    if (!groups.isEmpty()) {
      found.add(
          new Problem(
              ProblemKind.NO_HOLDER,
              "queries get SERVFAIL, because no holder of these placement groups is reachable: "
                  + groups));
    }
    if (!peers.isEmpty()) {
      found.add(new Problem(ProblemKind.BROKEN_ROUTE, "queries cannot be relayed to " + peers));
    }
    warnings = List.copyOf(found);
    coverage = groups.isEmpty() ? Coverage.ALL_ZONES : now.coverage();
  }

  /// Lists the subjects that have failed in every observation for at least `delay`.
  private <T> String lasting(Set<T> failing, Map<T, Long> since, Duration delay) {
    long now = nanoTime.getAsLong();
    since.keySet().retainAll(failing);
    failing.forEach(subject -> since.putIfAbsent(subject, now));
    return since.entrySet().stream()
        .filter(entry -> now - entry.getValue() >= delay.toNanos())
        .map(entry -> entry.getKey().toString())
        .collect(Collectors.joining(", "));
  }

  public List<Problem> warnings() {
    return warnings;
  }

  public Coverage coverage() {
    return coverage;
  }
}
