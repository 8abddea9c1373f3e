package io.swarmdns.server.daemon;

import io.swarmdns.server.metrics.EngineCounters;
import io.swarmdns.zone.answer.QueryTap;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.usage.TrafficSink;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// Creates the node's query engines, one per event loop, and distributes their shared settings.
/// Thread-safe.
final class Responders implements Supplier<Responder> {
  private final ServedZones zones;
  private final EngineCounters counters;
  private final Supplier<QueryTap> taps;
  private final TrafficSink traffic;
  private final List<Responder> responders = new CopyOnWriteArrayList<>();
  private volatile ResponderSettings settings;

  Responders(
      ServedZones zones,
      ResponderSettings settings,
      EngineCounters counters,
      Supplier<QueryTap> taps,
      TrafficSink traffic) {
    this.traffic = traffic;
    this.zones = zones;
    this.settings = settings;
    this.counters = counters;
    this.taps = taps;
  }

  /// Creates a query engine for the calling thread.
  @Override
  public Responder get() {
    var engine = new Responder(zones, settings, counters.add(), taps.get(), traffic);
    responders.add(engine);
    engine.settings(settings);
    return engine;
  }

  /// Replaces the settings. Each engine uses the new settings from its next batch of queries.
  void settings(ResponderSettings next) {
    settings = next;
    responders.forEach(engine -> engine.settings(next));
  }
}
