package io.swarmdns.server.dnstap;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.server.config.DnstapSection;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.MessageTap.Protocol;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Connects the event loops to the configured dnstap sink. Thread-safe.
public final class Dnstap implements MetricSource, AutoCloseable {
  private final String node;
  private final Map<Protocol, Integer> ports = new EnumMap<>(Protocol.class);
  private final List<EventLoopTap> taps = new CopyOnWriteArrayList<>();
  private final LongAdder written = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private @Nullable DnstapSection settings;
  private volatile @Nullable DnstapWriter writer;

  /// @param listeners a batch does not have its local port, so the port is reported only for a
  ///   protocol that has just one
  public Dnstap(String node, Map<Protocol, List<InetSocketAddress>> listeners) {
    this.node = node;
    listeners.forEach((protocol, addresses) -> {
      if (addresses.stream().map(InetSocketAddress::getPort).distinct().count() == 1) {
        ports.put(protocol, addresses.getFirst().getPort());
      }
    });
  }

  /// Creates the tap of one more event loop.
  public synchronized MessageTap tap() {
    var tap = new EventLoopTap(ports);
    taps.add(tap);
    tap.setTarget(writer == null ? null : writer.newTarget(node));
    return tap;
  }

  /// Starts a new stream if the settings have changed.
  public synchronized void apply(DnstapSection next) {
    if (next.equals(settings)) {
      return;
    }
    close();
    settings = next;
    if (next.sink().isPresent()) {
      var started = new DnstapWriter(next, written, failed);
      writer = started;
      taps.forEach(tap -> tap.setTarget(started.newTarget(node)));
      started.start();
    }
  }

  @Override
  public synchronized void close() {
    taps.forEach(tap -> tap.setTarget(null));
    if (writer != null) {
      writer.stop();
    }
    writer = null;
  }

  @Override
  public void collect(MetricSamples samples) {
    samples.add(Metric.DNSTAP, written.sum(), "written");
    samples.add(Metric.DNSTAP, failed.sum(), "failed");
    samples.add(Metric.DNSTAP, taps.stream().mapToLong(EventLoopTap::dropped).sum(), "ring_full");
  }

  public Optional<TaskFailure> failure() {
    return Optional.ofNullable(writer).flatMap(DnstapWriter::failure);
  }
}
