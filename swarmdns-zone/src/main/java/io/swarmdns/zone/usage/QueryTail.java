package io.swarmdns.zone.usage;

import io.swarmdns.zone.limit.Network;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Receives the first queries that match a filter, and counts the others. Lock-free.
public final class QueryTail {
  private static final int CAPACITY = 50;

  private final @Nullable ZoneId zone;
  private final Network clients;
  private final List<QuerySample> samples =
      Stream.generate(QuerySample::new).limit(CAPACITY).toList();
  private final AtomicLong matches = new AtomicLong();

  public QueryTail(Optional<ZoneId> zone, Network clients) {
    this.zone = zone.orElse(null);
    this.clients = clients;
  }

  /// Returns a sample to fill, or null if the query does not match or no sample is left.
  public @Nullable QuerySample claim(@Nullable ZoneId answering, long clientHigh, long clientLow) {
    if (!clients.contains(clientHigh, clientLow) || (zone != null && !zone.equals(answering))) {
      return null;
    }
    long index = matches.getAndIncrement();
    return index < CAPACITY ? samples.get((int) index) : null;
  }

  public List<QuerySample> completed() {
    return samples.stream().filter(sample -> sample.timeMillis != 0).toList();
  }

  public long matches() {
    return matches.get();
  }
}
