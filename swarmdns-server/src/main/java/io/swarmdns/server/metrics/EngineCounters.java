package io.swarmdns.server.metrics;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.answer.QueryCounters;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The counters of all query engines of the node, summed on each read. Thread-safe.
public final class EngineCounters {
  private final List<QueryCounters> all = new CopyOnWriteArrayList<>();

  /// Creates and registers the counters for one more query engine. The counters are never removed,
  /// so that the totals do not drop when the engine's thread exits.
  public QueryCounters add() {
    var counters = new QueryCounters();
    all.add(counters);
    return counters;
  }

  /// Returns the sum of one counter over all engines.
  public long sum(ToLongFunction<QueryCounters> counter) {
    long sum = 0;
    for (var counters : all) {
      sum += counter.applyAsLong(counters);
    }
    return sum;
  }

  /// Returns the number of queries over all transports.
  public long queries() {
    return Stream.of(Transport.values())
        .mapToLong(transport -> sum(each -> each.queries(transport)))
        .sum();
  }
}
