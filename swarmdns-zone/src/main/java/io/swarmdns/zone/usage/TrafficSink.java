package io.swarmdns.zone.usage;

import io.swarmdns.zone.limit.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Connects the query engines of a node with the collector of its statistics. The engines write
/// exact counts ([ZoneCounters]), the time of each RRset's last answer ([UsageTable]), and samples
/// ([SampleRing]). Thread-safe, but only one thread at a time may drain.
public final class TrafficSink {
  private static final int POSTPONED_MAX = 20_000;

  public final UsageKeys keys;
  public final ZoneCounters outsideZones = new ZoneCounters(null);

  /// Null while nothing is recorded. An engine reads this field and the next two once per batch,
  /// inside its epoch.
  public volatile @Nullable UsageTable usage;

  /// The clients whose queries appear only in tails.
  public volatile List<Network> excluded = List.of();

  public volatile List<QueryTail> tails = List.of();

  /// A stack of the counters with new queries, so that idle zones cost the collector nothing.
  private final AtomicReference<@Nullable ZoneCounters> changed = new AtomicReference<>();

  private final List<SampleRing> rings = new CopyOnWriteArrayList<>();
  private final BlockingQueue<Runnable> postponed = new LinkedBlockingQueue<>(POSTPONED_MAX);

  public TrafficSink(UsageKeys keys) {
    this.keys = keys;
  }

  public SampleRing addRing() {
    var ring = new SampleRing();
    rings.add(ring);
    return ring;
  }

  public void count(ZoneCounters zone, int responseIndex, int queries) {
    zone.add(responseIndex, queries, changed);
  }

  /// Delays the counting of a relayed query until this node knows the query's zone. Returns false
  /// if too many are waiting.
  public boolean postpone(Runnable count) {
    return postponed.offer(count);
  }

  public void countPostponed() {
    var due = new ArrayList<Runnable>();
    postponed.drainTo(due);
    due.forEach(Runnable::run);
  }

  public void takeChanged(Consumer<ZoneCounters> collector) {
    var next = changed.getAndSet(null);
    while (next != null) {
      var taken = next;
      next = taken.unlink();
      collector.accept(taken);
    }
  }

  public void drainSamples(Consumer<QuerySample> collector) {
    rings.forEach(ring -> ring.drain(collector));
  }
}
