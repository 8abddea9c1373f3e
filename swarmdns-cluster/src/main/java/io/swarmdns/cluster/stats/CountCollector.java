package io.swarmdns.cluster.stats;

import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.usage.ResponseClass;
import io.swarmdns.zone.usage.TrafficSink;
import io.swarmdns.zone.usage.ZoneCounters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Moves the exact counts from the query path into the history. That takes about 3 µs for each
/// zone, so with many active zones, most stay in their counters until the end of the minute. The
/// node's total is always current. Not thread-safe.
final class CountCollector {
  private static final int EARLY_ZONES_MAX = 2_000;

  private final TrafficSink sink;
  private final ServedZones served;
  private final TrafficHistory history;
  private final Map<ZoneId, Tally> sinceStart = new HashMap<>();
  private List<ZoneCounters> waiting = new ArrayList<>();

  /// The part of the waiting counts that the total already includes.
  private long[] included = new long[ResponseClass.ALL.size()];

  private int lastMinute;

  CountCollector(TrafficSink sink, ServedZones served, TrafficHistory history, long nowMillis) {
    this.sink = sink;
    this.served = served;
    this.history = history;
    lastMinute = Resolution.minute(nowMillis);
  }

  /// @param isNeeded selects the zones that must be current afterwards
  /// @param metricZones the zones for [#sinceStart]
  void collect(long nowMillis, Predicate<ZoneId> isNeeded, Set<ZoneId> metricZones) {
    boolean hasMinuteEnded = Resolution.minute(nowMillis) != lastMinute;
    lastMinute = Resolution.minute(nowMillis);
    int minute = hasMinuteEnded ? lastMinute - 1 : lastMinute;
    var changed = waiting;
    sink.takeChanged(changed::add);
    boolean takesAll = hasMinuteEnded || changed.size() <= EARLY_ZONES_MAX;
    var total = new Tally().add(Arrays.stream(included).map(count -> -count).toArray());
    waiting = new ArrayList<>();
    included = new long[included.length];
    for (var counters : changed) {
      var zone = counters.zone().orElse(null);
      if (zone == null) {
        total.add(counters.drain());
      } else if (takesAll || isNeeded.test(zone) || metricZones.contains(zone)) {
        long[] counts = counters.drain();
        total.add(counts);
        add(zone, counts, minute, nowMillis);
        if (metricZones.contains(zone) && !served.isPrivate(zone)) {
          sinceStart.computeIfAbsent(zone, _ -> new Tally()).add(counts);
        }
      } else {
        counters.addTo(included);
        waiting.add(counters);
      }
    }
    if (total.add(included).queries() > 0) {
      history.addCounts(TrafficHistory.ALL_QUERIES, total, minute);
    }
  }

  private void add(ZoneId id, long[] counts, int minute, long nowMillis) {
    var zone = id.toString();
    history.addCounts(zone, new Tally().add(counts), minute);
    history.markQueried(zone, nowMillis);
    if (served.isPrivate(id)) {
      history.markPrivate(zone, nowMillis);
    }
  }

  Tally sinceStart(ZoneId zone) {
    return sinceStart.getOrDefault(zone, new Tally());
  }
}
