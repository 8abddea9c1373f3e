package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.ServerAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Tracks unresponsive primary servers, so that not every zone of such a server waits for a
/// timeout. An unresponsive server is held down, which means that it gets no queries, for one
/// minute. The refresh of a single zone then tests whether the server responds again. Thread-safe.
final class PrimaryReachability {
  static final long HOLD_DOWN_MILLIS = Duration.ofMinutes(1).toMillis();

  private record HoldDown(String reason, long untilMillis) {}

  private final InstantSource clock;
  private final Map<ServerAddress, HoldDown> unreachable = new ConcurrentHashMap<>();

  /// The servers that responded to their most recent query.
  private final Set<ServerAddress> reachable = ConcurrentHashMap.newKeySet();

  private final Set<ServerAddress> recovered = ConcurrentHashMap.newKeySet();

  /// For each server that missed a single query, the time until which it is skipped.
  private final Map<ServerAddress, Long> skippedUntil = new ConcurrentHashMap<>();

  PrimaryReachability(InstantSource clock) {
    this.clock = clock;
  }

  void unreachable(ServerAddress primary, String reason) {
    reachable.remove(primary);
    unreachable.put(primary, new HoldDown(reason, clock.millis() + HOLD_DOWN_MILLIS));
  }

  /// Records that a primary server did not answer a single query. For one minute, the server is
  /// queried only if all servers that precede it in a zone's list fail.
  void skip(ServerAddress primary) {
    skippedUntil.put(primary, clock.millis() + HOLD_DOWN_MILLIS);
  }

  boolean isSkipped(ServerAddress primary) {
    return clock.millis() < skippedUntil.getOrDefault(primary, Long.MIN_VALUE);
  }

  void markReachable(ServerAddress primary) {
    reachable.add(primary);
    if (unreachable.remove(primary) != null) {
      recovered.add(primary);
    }
  }

  /// Allows queries to a server again, because a NOTIFY or an operator's request suggests that it
  /// is reachable.
  void clearHoldDown(ServerAddress primary) {
    skippedUntil.remove(primary);
    unreachable.computeIfPresent(
        primary, (_, holdDown) -> new HoldDown(holdDown.reason(), Long.MIN_VALUE));
  }

  /// Returns the failure because of which queries to a primary server are suspended; empty if they
  /// are not suspended.
  Optional<String> holdDownReason(ServerAddress primary) {
    return Optional.ofNullable(unreachable.get(primary))
        .filter(holdDown -> clock.millis() < holdDown.untilMillis())
        .map(HoldDown::reason);
  }

  /// Whether a refresh from this primary server is expected to finish quickly. That is the case if
  /// the server responds, or if queries to the server are suspended so that the refresh fails
  /// immediately.
  boolean isFast(ServerAddress primary) {
    return reachable.contains(primary) || holdDownReason(primary).isPresent();
  }

  /// Returns and clears the set of servers that have started responding again.
  Set<ServerAddress> takeRecovered() {
    var some = Set.copyOf(recovered);
    recovered.removeAll(some);
    return some;
  }
}
