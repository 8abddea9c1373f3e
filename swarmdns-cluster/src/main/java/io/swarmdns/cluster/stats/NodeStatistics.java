package io.swarmdns.cluster.stats;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.proto.NodeReport;
import io.swarmdns.proto.NodeReportRequest;
import io.swarmdns.proto.RRsetUsage;
import io.swarmdns.proto.StatisticsFrame;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TrustedTime;
import io.swarmdns.zone.limit.Network;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.usage.ResponseClass;
import io.swarmdns.zone.usage.TrafficSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The query statistics of one node. They never enter the replicated log or a backup; the admin
/// service merges the nodes' reports on request. A [StatisticsJob] does the periodic work.
/// Thread-safe.
public final class NodeStatistics {
  private static final Logger LOG = LoggerFactory.getLogger(NodeStatistics.class);

  private static final Duration SKEW_MAX = Duration.ofMinutes(2);

  private final ServedZones served;
  private final StatisticsFile file;
  private final NodeClock clock;
  private final TrafficSink sink;
  private final TrafficHistory history = new TrafficHistory();
  private final TopLists lists;
  private final UsageRates rates;
  private final TailSessions tails;
  private final CountCollector counts;
  final ObservationTracker observation;
  final LastQueryTimes times;
  final AliasCredits aliases;
  private volatile StatisticsOptions options;
  private volatile boolean isLoaded;

  /// No stored time is later than this. The times from the file are unknown until the first
  /// correction.
  private long latestMillis = Long.MAX_VALUE;

  /// Nothing is recorded before [#open].
  public NodeStatistics(
      ServedZones served, StatisticsFile file, StatisticsOptions options, NodeClock clock) {
    this.served = served;
    this.file = file;
    this.options = options;
    this.clock = clock;
    sink = new TrafficSink(file.keys());
    lists = new TopLists(served, history);
    counts = new CountCollector(sink, served, history, clock.millis());
    rates = new UsageRates(clock.monotonic().millis());
    tails = new TailSessions(sink, served.epochs());
    observation = new ObservationTracker(clock.notBehind().millis());
    times = new LastQueryTimes(sink, served, observation, clock.notBehind());
    aliases = new AliasCredits(served, sink.keys, times, rates);
    configure(options);
  }

  public TrafficSink sink() {
    return sink;
  }

  public void configure(StatisticsOptions changed) {
    options = changed;
    sink.excluded = changed.excluded().stream().map(Network::of).toList();
  }

  /// Follows the zones of an empty store.
  ///
  /// @param onGrowth requests an early call of [#collectSamples]; must not block
  public void watch(ZoneStore store, Runnable onGrowth) {
    store.addListener((zone, before, after) -> {
      if (hasNotes(before) || hasNotes(after)) {
        aliases.zoneChanged(zone);
      }
      if (times.addRecords(records(after) - records(before))) {
        onGrowth.run();
      }
    });
  }

  private static boolean hasNotes(@Nullable ZoneVersion zone) {
    return zone != null && !zone.notes().byOwner().isEmpty();
  }

  private static int records(@Nullable ZoneVersion zone) {
    return zone == null ? 0 : zone.recordCount();
  }

  /// Starts the recording. The file is read later, so that it does not delay the first answers.
  public void open() {
    times.open();
  }

  /// Declares that the node has never answered a query, so that its late start is no gap.
  public void markFirstStart() {
    if (Files.notExists(file.path())) {
      observation.markFirstStart();
    }
  }

  /// Adds the saved statistics. After any damage, a new observation starts.
  public void load() {
    boolean isComplete = file.clearComplete();
    long startMillis = observation.get().getSinceMillis();
    try {
      var saved =
          file.read(
              sink.keys,
              frame -> {
                if (frame.hasUsage()) {
                  times.restore(frame.getUsage());
                } else if (frame.hasTraffic()) {
                  history.restore(frame.getTraffic());
                }
              });
      observation.restore(saved);
      if (!isComplete) {
        observation.addGap(saved.getUntilMillis(), startMillis);
      }
    } catch (NoSuchFileException _) {
      LOG.debug("no saved statistics in {}", file.path());
    } catch (IOException e) {
      LOG.warn(
          "cannot read {}, so earlier query statistics are incomplete: {}",
          file.path(),
          ExceptionText.of(e));
    }
    isLoaded = true;
  }

  /// Must be called about once a second.
  public synchronized void collectSamples() {
    long nowMillis = clock.notBehind().millis();
    latestMillis = Math.max(latestMillis, nowMillis);
    times.makeRoom(0);
    clock.trustedTime().ifPresent(times::dropExpired);
    if (nowMillis - clock.millis()
        > NodeClock.STEP_MAX
            .toMillis()) { // The query path records times that are too old to count.
      observation.skip(nowMillis);
    }
    observation.extend(nowMillis);
    tails.expire(clock.monotonic().millis());
    rates.decay(clock.monotonic().millis());
    sink.drainSamples(sample -> {
      lists.add(sample, Resolution.minute(nowMillis));
      for (int i = 0; i < sample.keyCount; i++) {
        rates.add(sample.keys[i], sample.weight);
        aliases.sampled(sample.keys[i], sample.weight);
      }
    });
  }

  private synchronized void collectCounts(Predicate<ZoneId> isNeeded) {
    if (served.knowsAllZones()) {
      sink.countPostponed();
    }
    counts.collect(clock.notBehind().millis(), isNeeded, options.metricZones());
  }

  private synchronized void collectAll(Predicate<ZoneId> isNeeded) {
    collectSamples();
    collectCounts(isNeeded);
    lists.flush();
  }

  /// Collects the counts, and enforces the limits. One thread must call this method every few
  /// seconds, once the node has loaded its zones.
  public void maintain() {
    collectCounts(_ -> false);
    boolean hasAllZones = served.knowsAllZones() && served.freshness() == Freshness.CURRENT;
    if (served.knowsAllZones()) {
      aliases.collect();
    }
    if (hasAllZones) {
      times.dropAbsent();
    }
    var trusted = clock.trustedTime();
    trusted.ifPresent(this::correctFutureTimes);
    trusted.ifPresent(now -> history.compactIfDue(now, options.historyBytesMax()));
    history.limit(
        trusted,
        options.historyBytesMax(),
        zone -> hasAllZones && served.current().get(zone) == null);
  }

  private synchronized void correctFutureTimes(TrustedTime now) {
    if (latestMillis > now.millis() + SKEW_MAX.toMillis()) {
      collectAll(_ -> true);
      latestMillis = now.millis();
      times.limitTimes(now);
      observation.limitTimes(now);
      history.limitTimes(now);
    }
  }

  /// Whether statistics are enabled, and the saved ones have been read.
  public boolean isAvailable() {
    return isLoaded && sink.usage != null;
  }

  NodeReport.Builder report(NodeReportRequest request) {
    var report = NodeReport.newBuilder();
    if (request.hasTail()) {
      return report.setTail(tails.poll(request.getTail(), clock.monotonic().millis()));
    }
    if (request.hasTraffic()) {
      var zone = request.getTraffic().getZone();
      collectAll(zone.equals(TrafficHistory.ALL_QUERIES) ? _ -> false : ZoneId.parse(zone)::equals);
      history.report(request.getTraffic(), report);
    } else {
      collectSamples();
    }
    long nowMillis = clock.millis();
    var zones = new HashMap<String, ZoneId>();
    for (var rrset : request.getUsageList()) {
      long key =
          sink.keys.of(
              zones.computeIfAbsent(rrset.getZone(), ZoneId::parse),
              DomainName.ofWire(rrset.getOwner().toByteArray(), 0, rrset.getOwner().size()),
              rrset.getType());
      report.addUsage(
          RRsetUsage.newBuilder()
              .setLastQueryMillis(
                  Math.min(nowMillis, TimeUnit.SECONDS.toMillis(times.lastSeconds(key))))
              .setQueriesPerMinute(rates.perMinute(key, clock.monotonic().millis())));
    }
    return report
        .setObservation(observation.get())
        .setFirstQueryMillis(history.firstQueryMillis(request.getObservedZone()));
  }

  /// Returns the recent queries for the zones of each placement group, or empty without statistics.
  public Optional<Map<Integer, Long>> queriesByGroup(Duration period) {
    if (!isAvailable()) {
      return Optional.empty();
    }
    collectCounts(_ -> true);
    int sinceMinute = Resolution.minute(clock.millis() - period.toMillis());
    var queries = new HashMap<Integer, Long>();
    for (var zone : served.current().zones()) {
      queries.merge(zone.group(), history.queries(zone.id().toString(), sinceMinute), Long::sum);
    }
    return Optional.of(queries);
  }

  /// The metrics have no authentication, so they name only public zones.
  synchronized void addMetrics(MetricSamples samples) {
    samples.add(Metric.STATISTICS_BYTES, history.bytes(), "history");
    samples.add(Metric.STATISTICS_BYTES, times.bytes(), "usage");
    for (var zone : options.metricZones()) {
      if (served.current().get(zone) != null && served.knowsAllZones() && !served.isPrivate(zone)) {
        var sums = counts.sinceStart(zone);
        ResponseClass.ALL.forEach(response ->
            samples.add(
                Metric.ZONE_QUERIES, sums.queries(response), zone.toString(), response.label()));
      }
    }
  }

  /// Holds no lock while it writes. Only one thread may call this method.
  public void save() throws IOException {
    collectAll(_ -> true);
    var observed = observation.get();
    file.write(
        sink.keys,
        history.bytes() + times.size() * Long.BYTES,
        frames -> {
          times.export(chunk -> frames.accept(StatisticsFrame.newBuilder().setUsage(chunk)));
          history.save(zone -> frames.accept(StatisticsFrame.newBuilder().setTraffic(zone)));
          frames.accept(StatisticsFrame.newBuilder().setObservation(observed));
        });
  }

  StatisticsFile file() {
    return file;
  }

  /// Saves the statistics and ends the recording. Call this method after the last query.
  public void close() throws IOException {
    try (times) {
      if (isAvailable()) {
        sink.countPostponed();
        save();
        file.markComplete();
      }
    }
  }
}
