package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

/// Limits concurrent SOA refresh queries to a fixed number of slots. A query to an unresponsive
/// primary server occupies a slot for several seconds. Each server therefore gets only a few slots,
/// and only one until the server is known to respond. Zones that failed their last refresh or have
/// never been refreshed can together occupy at most half of all slots. Not thread-safe.
final class SoaQueryLimiter {
  static final int CONCURRENT_MAX = 128;
  private static final int UNCONFIRMED_MAX = CONCURRENT_MAX / 2;
  private static final int PER_SERVER_MAX = 8;

  /// @param isUnconfirmed whether the zone's last refresh failed or the zone has never been
  ///   refreshed
  record QueueKey(ServerAddress server, boolean isUnconfirmed) {}

  /// Whether a refresh from a server is expected to finish quickly.
  private final Predicate<ServerAddress> isFast;

  /// The waiting zones of each queue. `waiting` is the inverse map, from zone to queue.
  private final Map<QueueKey, Queue<ZoneId>> queues = new LinkedHashMap<>();

  private final Map<ZoneId, QueueKey> waiting = new HashMap<>();

  private final Set<ZoneId> inFlight = new HashSet<>();

  /// The refreshes in progress that still occupy a slot of their primary server.
  private final Map<ZoneId, QueueKey> querying = new HashMap<>();

  private final Map<ServerAddress, Integer> perServer = new HashMap<>();
  private int unconfirmed;

  SoaQueryLimiter(Predicate<ServerAddress> isFast) {
    this.isFast = isFast;
  }

  /// Appends a zone to the queue for `key`, unless the zone is already in that queue.
  void add(ZoneId zone, QueueKey key) {
    var former = waiting.put(zone, key);
    if (key.equals(former)) {
      return;
    }
    if (former != null) {
      dequeue(zone, former);
    }
    queues.computeIfAbsent(key, _ -> new ArrayDeque<>()).add(zone);
  }

  private void dequeue(ZoneId zone, QueueKey key) {
    queues.computeIfPresent(
        key,
        (_, zones) -> {
          zones.remove(zone);
          return zones.isEmpty() ? null : zones;
        });
  }

  int waitingCount() {
    return waiting.size();
  }

  boolean isInFlight(ZoneId zone) {
    return inFlight.contains(zone);
  }

  /// Discards all waiting zones. Refreshes in progress continue.
  void clear() {
    queues.clear();
    waiting.clear();
  }

  /// Returns the next zone to refresh, and marks it as in flight. Empty if no waiting zone has a
  /// free slot.
  Optional<ZoneId> next() {
    var key =
        inFlight.size() < CONCURRENT_MAX
            ? queues.keySet().stream().filter(this::hasCapacity).findFirst()
            : Optional.<QueueKey>empty();
    return key.map(this::take);
  }

  private boolean hasCapacity(QueueKey key) {
    int max = isFast.test(key.server()) ? PER_SERVER_MAX : 1;
    return perServer.getOrDefault(key.server(), 0) < max
        && (!key.isUnconfirmed() || unconfirmed < UNCONFIRMED_MAX);
  }

  private ZoneId take(QueueKey key) {
    var zones = Objects.requireNonNull(queues.remove(key));
    var zone = zones.remove();
    if (!zones.isEmpty()) {
      queues.put(key, zones); // Move the queue to the end, for round-robin order.
    }
    waiting.remove(zone);
    inFlight.add(zone);
    querying.put(zone, key);
    perServer.merge(key.server(), 1, Integer::sum);
    unconfirmed += key.isUnconfirmed() ? 1 : 0;
    return zone;
  }

  void end(ZoneId zone) {
    releaseServer(zone);
    inFlight.remove(zone);
  }

  /// Frees the primary server's slot once the zone has been received. The remaining work is local.
  void releaseServer(ZoneId zone) {
    var key = querying.remove(zone);
    if (key != null) {
      perServer.computeIfPresent(key.server(), (_, count) -> count == 1 ? null : count - 1);
      unconfirmed -= key.isUnconfirmed() ? 1 : 0;
    }
  }
}
