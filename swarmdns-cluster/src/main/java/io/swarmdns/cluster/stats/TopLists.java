package io.swarmdns.cluster.stats;

import io.swarmdns.proto.TrafficStatistics;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.usage.QuerySample;
import io.swarmdns.zone.usage.ResponseClass;
import java.net.Inet4Address;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Turns samples into entries of top lists, and adds those to the history in batches. Not
/// thread-safe.
public final class TopLists {
  private static final int PENDING_ENTRIES_MAX = 10_000;
  private static final int IPV4_NETWORK_BITS = 24;
  private static final int IPV6_NETWORK_BITS = 48;
  private static final Set<Integer> UNBOUNDED_LISTS =
      Set.of(
          TrafficStatistics.NAMES_FIELD_NUMBER,
          TrafficStatistics.MISSING_NAMES_FIELD_NUMBER,
          TrafficStatistics.NETWORKS_FIELD_NUMBER);

  private final ServedZones served;
  private final TrafficHistory history;
  private final Map<String, Tally> pending = new HashMap<>();
  private final Map<String, Long> firstMillis = new HashMap<>();
  private final Map<String, Long> privateMillis = new HashMap<>();
  private int pendingEntries;
  private int pendingMinute;

  TopLists(ServedZones served, TrafficHistory history) {
    this.served = served;
    this.history = history;
  }

  void add(QuerySample sample, int minute) {
    if (minute != pendingMinute || pendingEntries > PENDING_ENTRIES_MAX) {
      flush();
      pendingMinute = minute;
    }
    var zone = sample.zone;
    var cluster = List.of(TrafficHistory.ALL_QUERIES);
    var both = zone == null ? cluster : List.of(TrafficHistory.ALL_QUERIES, zone.toString());
    var name = sample.queryName();
    var client = sample.client();
    var network =
        Prefix.around(
            client, client instanceof Inet4Address ? IPV4_NETWORK_BITS : IPV6_NETWORK_BITS);
    add(both, TrafficStatistics.TYPES_FIELD_NUMBER, RecordTypes.name(sample.type), sample);
    add(both, TrafficStatistics.TRANSPORTS_FIELD_NUMBER, sample.transport, sample);
    add(both, TrafficStatistics.NETWORKS_FIELD_NUMBER, network.toString(), sample);
    add(
        zone != null && isInHiddenChild(served, zone, name) ? cluster : both,
        sample.isMissing
            ? TrafficStatistics.MISSING_NAMES_FIELD_NUMBER
            : TrafficStatistics.NAMES_FIELD_NUMBER,
        name.toString(),
        sample);
    if (zone != null) {
      add(cluster, TrafficStatistics.ZONES_FIELD_NUMBER, both.getLast(), sample);
      firstMillis.putIfAbsent(both.getLast(), sample.timeMillis);
      if (served.isPrivate(zone)) {
        privateMillis.put(
            both.getLast(), Math.max(sample.timeMillis, TimeUnit.MINUTES.toMillis(minute)));
      }
    }
    if (sample.steered != null && sample.response == ResponseClass.NOERROR) {
      sample
          .steered
          .targets(sample.variant)
          .forEach(target -> add(both, TrafficStatistics.TARGETS_FIELD_NUMBER, target, sample));
    }
  }

  /// The first sample of a name or a network counts as one query. During a flood, each sampled
  /// random name would otherwise appear to have had thousands.
  private void add(List<String> zones, int list, String name, QuerySample sample) {
    for (var zone : zones) {
      var lists = pending.computeIfAbsent(zone, _ -> new Tally());
      boolean isNew = !lists.contains(list, name);
      lists.add(list, name, isNew && UNBOUNDED_LISTS.contains(list) ? 1 : sample.weight);
      pendingEntries += isNew ? 1 : 0;
    }
  }

  void flush() {
    pending.forEach((zone, lists) -> history.addLists(zone, lists, pendingMinute));
    firstMillis.forEach(history::markQueried);
    privateMillis.forEach(history::markPrivate);
    firstMillis.clear();
    privateMillis.clear();
    pending.clear();
    pendingEntries = 0;
  }

  /// Whether a name belongs to a private zone, or to a zone in a view, below the parent. The parent
  /// answers the clients that cannot see that zone, such as laptops outside the office.
  public static boolean isInHiddenChild(ServedZones served, ZoneId parent, DomainName name) {
    for (var origin = name;
        origin.wireLength() > parent.origin().wireLength();
        origin = origin.parent().orElseThrow()) {
      for (var view : served.views().names()) {
        var child = new ZoneId(origin, view);
        if (child.isInDefaultView()
            ? served.isPrivate(child)
            : served.current().get(child) != null) {
          return true;
        }
      }
    }
    return false;
  }
}
