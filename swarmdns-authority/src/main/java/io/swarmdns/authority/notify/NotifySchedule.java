package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What all secondaries are to be sent. Not thread-safe.
final class NotifySchedule {
  /// Servers from NS records at most: whoever writes these chooses how many there are.
  static final int NAME_SERVERS_MAX = 1_000;

  private final Map<ServerAddress, NotifyQueue> queues = new LinkedHashMap<>();
  private NotifySet notifySet = NotifySet.NONE;

  /// Sets who is told from now on.
  ///
  /// @return those that were not, or otherwise
  List<SecondaryServer> configure(NotifySet next, long nowMillis) {
    notifySet = next;
    var added = new HashMap<ServerAddress, SecondaryServer>();
    next.servers().forEach(server -> added.put(server.address(), server));
    queues
        .keySet()
        .removeIf(address -> !added.containsKey(address) && next.nameServers().isEmpty());
    var fresh = new ArrayList<SecondaryServer>();
    for (var server : next.servers()) {
      var known = queues.get(server.address());
      if (known == null) {
        queues.put(server.address(), new NotifyQueue(server));
        fresh.add(server);
      } else if (!known.server().equals(server)) {
        known.server(server, nowMillis);
        fresh.add(server);
      }
    }
    return fresh;
  }

  /// A server may not have a zone as it is.
  void changed(SecondaryServer server, ChangedZone zone, long nowMillis) {
    var queue = queueFor(server);
    if (queue != null) {
      queue.changed(zone, nowMillis);
    }
  }

  private @Nullable NotifyQueue queueFor(SecondaryServer server) {
    var known = queues.get(server.address());
    int most = NAME_SERVERS_MAX + notifySet.servers().size();
    if (known != null || notifySet.nameServers().isEmpty()) {
      return known; // or it was removed meanwhile
    }
    if (queues.size() >= most) {
      queues.values().removeIf(queue -> queue.isIdle() && !isConfigured(queue.server()));
    }
    return queues.size() >= most
        ? null
        : queues.computeIfAbsent(server.address(), _ -> new NotifyQueue(server));
  }

  /// Whether somebody has added the server, and not an NS record.
  private boolean isConfigured(SecondaryServer server) {
    return notifySet.servers().contains(server);
  }

  void forgetIf(Predicate<ChangedZone> gone) {
    queues.values().forEach(queue -> queue.forgetIf(gone));
  }

  /// What to send now.
  List<NotifyTask> due(long nowMillis) {
    var tasks = new ArrayList<NotifyTask>();
    queues.values().forEach(queue -> tasks.addAll(queue.due(nowMillis)));
    return tasks;
  }

  /// Takes what came of a message.
  void onReply(NotifyTask task, SecondaryReply reply, long nowMillis) {
    var queue = queues.get(task.server().address());
    if (queue != null) {
      queue.onReply(task, reply, nowMillis);
    }
  }

  /// A zone is not there any more for which something was due.
  void onZoneGone(NotifyTask task) {
    var queue = queues.get(task.server().address());
    if (queue != null) {
      queue.onZoneGone(task);
    }
  }

  /// When to ask for what is [#due] again; the largest number: not before something happens.
  long nextMillis() {
    return queues.values().stream().mapToLong(NotifyQueue::nextMillis).min().orElse(Long.MAX_VALUE);
  }

  List<SecondaryState> states(long nowMillis) {
    return queues.values().stream().map(queue -> queue.state(nowMillis)).toList();
  }
}
