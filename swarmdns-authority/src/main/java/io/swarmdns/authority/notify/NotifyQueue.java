package io.swarmdns.authority.notify;

import io.swarmdns.authority.notify.SecondaryState.Reachability;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which NOTIFY messages and SOA queries to send to one secondary server, and when. Does no
/// I/O, and takes the current time as an argument.
///
/// The queue stores a zone only from the time of a change until the secondary server has caught up.
/// The number of messages in flight is bounded. A server that is down gets only one message at a
/// time, with exponential backoff, however many zones are pending. Not thread-safe.
final class NotifyQueue {
  /// The maximum number of messages that await a response.
  static final int IN_FLIGHT_MAX = 64;

  /// The maximum number of messages in one burst, and the pause after a full burst.
  static final int BURST_MAX = 50;

  static final long BURST_PAUSE_MILLIS = 100;

  /// The minimum interval between two NOTIFY messages for the same zone.
  static final long NOTIFY_PAUSE_MILLIS = 1_000;

  /// The number of consecutive unanswered messages after which the secondary server is considered
  /// down.
  private static final int UNANSWERED_MAX = 8;

  /// The pause after a failure, if there is a reason to contact a server that is down.
  private static final long EARLY_RETRY_MILLIS = 3_000;

  private static final int DOUBLINGS_MAX = 20;
  private static final int EXAMPLES_MAX = 5;

  /// The first zone in this order represents the server's state, which thus changes only with its
  /// cause.
  private static final Comparator<PendingNotify> REPORTED_FIRST =
      Comparator.comparing((PendingNotify zone) -> zone.ahead().isEmpty())
          .thenComparing(zone -> zone.error().isEmpty())
          .thenComparingLong(zone -> zone.sinceMillis)
          .thenComparing(zone -> zone.zone().id());

  private final Map<ZoneId, PendingNotify> pending = new HashMap<>();

  /// The pending zones, ordered by due time. An entry is stale and is skipped if its time differs
  /// from the zone's current due time.
  private final PriorityQueue<Due> queue = new PriorityQueue<>();

  /// The zones for which a NOTIFY was sent within the last second, with the time of that NOTIFY,
  /// oldest first.
  private final LinkedHashMap<ZoneId, Long> lastNotified = new LinkedHashMap<>();

  private SecondaryServer server;
  private Reachability contact = Reachability.UNKNOWN;

  /// Why the last unanswered message has failed.
  private String silence = "";

  private int inFlight;
  private int unanswered;

  /// The failed attempts since the server is considered down. Concurrent messages are one attempt.
  private int failedRounds;

  private long failedMillis;
  private long readyMillis = Long.MIN_VALUE;

  /// One message to the secondary server.
  record Task(SecondaryServer server, ChangedZone zone, NotifyAction type) {}

  private record Due(PendingNotify zone, long atMillis) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return Long.compare(atMillis, other.atMillis);
    }

    boolean isCurrent() {
      return zone.dueMillis() == atMillis && !zone.isInFlight();
    }
  }

  NotifyQueue(SecondaryServer server) {
    this.server = server;
  }

  SecondaryServer server() {
    return server;
  }

  /// Applies a change to the server's zones or TSIG key, and retries all pending zones immediately.
  void server(SecondaryServer next, long nowMillis) {
    server = next;
    forgetIf(zone -> !next.options().covers(zone.id()));
    unanswered = 0;
    retryNow(nowMillis);
  }

  /// Queues a zone because the secondary server might not have the current version.
  void changed(ChangedZone zone, long nowMillis) {
    var known = pending.get(zone.id());
    if (known == null) {
      known = new PendingNotify(zone, nowMillis);
      pending.put(zone.id(), known);
    } else {
      known.changed(zone, nowMillis);
    }
    enqueue(known);
    if (isDown() && zone.knownChanged()) {
      // The server may have contacted only other nodes since its return.
      retryEarly();
    }
  }

  /// Shortens the backoff, because the server has sent a request. A firewall may still block our
  /// messages.
  void onRequest(long nowMillis) {
    if (isDown()) {
      retryEarly();
    } else if (unanswered > 0 && pending.size() < UNANSWERED_MAX) {
      // With so few zones, their own backoff grows before the server is considered down.
      retryNow(nowMillis);
    }
  }

  private void retryEarly() {
    readyMillis = Math.min(readyMillis, failedMillis + EARLY_RETRY_MILLIS);
  }

  private void enqueue(PendingNotify zone) {
    if (!zone.isInFlight()) { // A zone in flight is queued again when the reply arrives.
      queue.add(new Due(zone, zone.dueMillis()));
    }
  }

  /// Drops the matching zones, because they were deleted or another node now sends their NOTIFY
  /// messages.
  void forgetIf(Predicate<ChangedZone> gone) {
    if (pending.values().removeIf(zone -> gone.test(zone.zone()))) {
      queue.removeIf(due -> !isPending(due.zone()));
    }
    // Reset the server's status if no zones are left, because no further messages would keep the
    // status current.
    if (pending.isEmpty()) {
      contact = Reachability.UNKNOWN;
    }
  }

  @SuppressWarnings("ReferenceEquality") // a dropped zone may have been added again
  private boolean isPending(PendingNotify zone) {
    return pending.get(zone.zone().id()) == zone;
  }

  /// Whether the server was last seen with a higher serial for the zone than this cluster.
  boolean isAhead(ZoneId zone) {
    return Optional.ofNullable(pending.get(zone)).flatMap(PendingNotify::ahead).isPresent();
  }

  boolean isIdle() {
    return pending.isEmpty() && inFlight == 0;
  }

  /// Returns the messages to send now, and marks them as in flight.
  List<Task> due(long nowMillis) {
    var tasks = new ArrayList<Task>();
    if (nowMillis < readyMillis) {
      return tasks;
    }
    expireLastNotified(nowMillis);
    int most = isDown() ? 1 - inFlight : Math.min(BURST_MAX, IN_FLIGHT_MAX - inFlight);
    while (tasks.size() < most) {
      var next = next();
      if (next == null || (next.atMillis() > nowMillis && !isDown())) {
        break;
      }
      queue.remove();
      send(next.zone(), nowMillis, tasks);
    }
    if (tasks.size() == BURST_MAX) {
      readyMillis = nowMillis + BURST_PAUSE_MILLIS;
    }
    return tasks;
  }

  private void send(PendingNotify zone, long nowMillis, List<Task> tasks) {
    var action = zone.nextMessage();
    if (action == NotifyAction.NOTIFY) {
      var last = lastNotified.get(zone.zone().id());
      if (last != null) {
        zone.postpone(last + NOTIFY_PAUSE_MILLIS);
        enqueue(zone);
        return;
      }
      lastNotified.put(zone.zone().id(), nowMillis);
    }
    zone.sent();
    inFlight++;
    tasks.add(new Task(server, zone.zone(), action));
  }

  private void expireLastNotified(long nowMillis) {
    var oldest = lastNotified.values().iterator();
    while (oldest.hasNext() && oldest.next() + NOTIFY_PAUSE_MILLIS <= nowMillis) {
      oldest.remove();
    }
  }

  private @Nullable Due next() {
    while (!queue.isEmpty() && !queue.peek().isCurrent()) {
      queue.remove();
    }
    return queue.peek();
  }

  /// Processes the result of a message, and schedules the zone's next message if one is needed.
  void onReply(Task task, SecondaryReply reply, long nowMillis) {
    // Never go below zero: if this server was removed and added again, the task might come from its
    // previous queue.
    inFlight = Math.max(0, inFlight - 1);
    updateContact(reply, nowMillis);
    var zone = pending.get(task.zone().id());
    if (zone == null || !zone.isInFlight()) {
      return; // The zone was dropped while the message was in flight.
    }
    if (zone.onReply(task, reply, nowMillis)) {
      pending.remove(task.zone().id());
    } else {
      enqueue(zone);
    }
  }

  /// Discards a task because its zone no longer exists.
  void onZoneGone(Task task) {
    // Never go below zero: if this server was removed and added again, the task might come from its
    // previous queue.
    inFlight = Math.max(0, inFlight - 1);
    pending.remove(task.zone().id());
  }

  private void updateContact(SecondaryReply reply, long nowMillis) {
    switch (reply) {
      case SecondaryReply.NoResponse(String reason) -> {
        silence = reason;
        contact = Reachability.UNREACHABLE;
        unanswered++;
        if (isDown()) {
          readyMillis =
              nowMillis
                  + Math.min(
                      PendingNotify.BACKOFF_MAX.toMillis(),
                      1_000L << Math.min(failedRounds, DOUBLINGS_MAX));
          failedRounds += inFlight == 0 ? 1 : 0;
          failedMillis = nowMillis;
        }
      }
      case SecondaryReply.Refused _,
          SecondaryReply.NotifyRefused _,
          SecondaryReply.Acknowledged _,
          SecondaryReply.Serial _,
          SecondaryReply.Ahead _ ->
          markReachable(nowMillis);
    }
  }

  private void markReachable(long nowMillis) {
    contact = Reachability.REACHABLE;
    if (isDown()) {
      unanswered = 0;
      retryNow(nowMillis);
    }
    unanswered = 0;
  }

  /// Makes all pending zones due immediately, cancelling any backoff.
  private void retryNow(long nowMillis) {
    failedRounds = 0;
    readyMillis = nowMillis;
    queue.clear();
    for (var zone : pending.values()) {
      zone.postpone(nowMillis);
      enqueue(zone);
    }
  }

  private boolean isDown() {
    return unanswered >= UNANSWERED_MAX;
  }

  /// Returns the time at which to call [#due] again, or `Long.MAX_VALUE` if nothing can be sent
  /// until a zone changes or a reply arrives.
  long nextMillis() {
    var next = next();
    if (next == null || inFlight >= (isDown() ? 1 : IN_FLIGHT_MAX)) {
      return Long.MAX_VALUE;
    }
    return isDown() ? readyMillis : Math.max(readyMillis, next.atMillis());
  }

  SecondaryState state(long nowMillis) {
    long since =
        pending.values().stream().mapToLong(zone -> zone.sinceMillis).min().orElse(nowMillis);
    var ahead = pending.values().stream().filter(zone -> zone.ahead().isPresent()).toList();
    var first = pending.values().stream().min(REPORTED_FIRST);
    return new SecondaryState(
        server,
        contact,
        pending.size(),
        ahead.size(),
        nowMillis - since,
        Stream.concat(Stream.concat(first.stream(), ahead.stream()), pending.values().stream())
            .map(zone -> zone.zone().id())
            .distinct()
            .limit(EXAMPLES_MAX)
            .toList(),
        first.map(this::cause).orElse(""),
        first
            .filter(zone -> contact != Reachability.UNREACHABLE && zone.ahead().isEmpty())
            .flatMap(PendingNotify::refusal));
  }

  private String cause(PendingNotify zone) {
    if (contact == Reachability.UNREACHABLE) {
      return silence;
    }
    return zone.ahead().map(ahead -> ahead.reason(zone.zone().id())).orElse(zone.error());
  }
}
