package io.swarmdns.server.querylog;

import io.swarmdns.zone.answer.QueryTap;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.ServedZones;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// Finds the zones and clients with the most queries, by sampling the traffic for two seconds on
/// request. Sampling costs nothing between requests, and avoids a metrics time series for every
/// zone. Thread-safe.
public final class TopQueries {
  private static final int POLLS = 20;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int SHOWN_MAX = 20;

  /// The maximum number of queries decoded per event loop and poll. The decoded queries are
  /// weighted to stand for the remaining ones.
  private static final int SAMPLES_MAX = 250;

  /// Names outside all served zones are grouped by this many trailing labels.
  private static final int NOT_SERVED_LABELS = 2;

  /// Stands for all private zones and all zones that exist only in views, because the metrics
  /// endpoint has no authentication.
  private static final String HIDDEN = "(private)";

  private final ServedZones zones;
  private final List<QueryLogTap> taps = new CopyOnWriteArrayList<>();
  private String last = "";
  private long lastNanos = System.nanoTime();

  public TopQueries(ServedZones zones) {
    this.zones = zones;
  }

  /// Creates the tap for one more event loop.
  public QueryTap tap() {
    var tap = new QueryLogTap();
    taps.add(tap);
    return tap;
  }

  /// Samples queries for two seconds and returns the result as JSON. Concurrent callers receive the
  /// same result.
  public String json() throws InterruptedException {
    long requestNanos = System.nanoTime();
    synchronized (this) {
      if (lastNanos - requestNanos <= 0) {
        last = sample();
        lastNanos = System.nanoTime();
      }
      return last;
    }
  }

  private String sample() throws InterruptedException {
    var tally = new Tally();
    var rings = new ArrayList<QueryLogRing>();
    try {
      for (var tap : taps) {
        rings.add(new QueryLogRing());
        tap.setTarget(
            new QueryLogTap.Target(new QueryLogFilter(List.of(), List.of()), rings.getLast()));
      }
      for (int i = 0; i < POLLS; i++) {
        Thread.sleep(POLL_INTERVAL);
        rings.forEach(tally::drain);
      }
    } finally {
      taps.forEach(tap -> tap.setTarget(null));
    }
    return tally.json();
  }

  /// The query counts of one sampling period, by zone and by client.
  private final class Tally {
    private final long startNanos;
    private final Map<String, Double> served = new HashMap<>();
    private final Map<String, Double> notServed = new HashMap<>();
    private final Map<String, Double> clients = new HashMap<>();
    private final Map<QueryLogRing, Long> dropped = new HashMap<>();

    /// The name under which the queries for each origin are counted.
    private final Map<DomainName, String> labels = new HashMap<>();

    Tally() {
      for (var zone : zones.current().zones()) {
        if (!zone.id().isInDefaultView() || zones.isPrivate(zone.id())) {
          labels.putIfAbsent(zone.origin(), HIDDEN);
        } else {
          labels.put(zone.origin(), zone.origin().toString());
        }
      }
      startNanos = System.nanoTime();
    }

    void drain(QueryLogRing ring) {
      var samples = new ArrayList<LoggedQuery>();
      long count = 0;
      for (; count < QueryLogRing.CAPACITY && ring.peek() != 0; count++) {
        if (count < SAMPLES_MAX) {
          samples.add(QueryLogRecord.read(ring.peek()));
        }
        ring.release();
      }
      long lost = ring.dropped() - dropped.getOrDefault(ring, 0L);
      dropped.merge(ring, lost, Long::sum);
      for (var query : samples) {
        add(query, (double) (count + lost) / samples.size());
      }
    }

    private void add(LoggedQuery query, double weight) {
      clients.merge(query.clientText(), weight, Double::sum);
      if (query.name().length == 0) {
        return;
      }
      var above = DomainName.ofWire(query.name(), 0, query.name().length).upwards().toList();
      var zone = above.stream().filter(labels::containsKey).findFirst().map(labels::get);
      var shortened = above.get(Math.max(0, above.size() - 1 - NOT_SERVED_LABELS));
      (zone.isPresent() ? served : notServed)
          .merge(zone.orElseGet(shortened::toString), weight, Double::sum);
    }

    String json() {
      double seconds = (double) (System.nanoTime() - startNanos) / 1e9;
      return "{\"zones\":%s,\n \"not_served\":%s,\n \"clients\":%s}\n"
          .formatted(rates(served, seconds), rates(notServed, seconds), rates(clients, seconds));
    }

    private static String rates(Map<String, Double> counts, double seconds) {
      return counts.entrySet().stream()
          .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
          .limit(SHOWN_MAX)
          .map(each -> {
            var text = new StringBuilder();
            JsonText.quote(text, each.getKey());
            return text.append(':').append(Math.max(1, Math.round(each.getValue() / seconds)));
          })
          .collect(Collectors.joining(",", "{", "}"));
    }
  }
}
