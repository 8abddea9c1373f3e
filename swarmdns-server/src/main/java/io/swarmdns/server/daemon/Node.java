package io.swarmdns.server.daemon;

import io.swarmdns.admin.http.ApiMetrics;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.cluster.backup.BackupScheduler;
import io.swarmdns.cluster.clock.ClockFile;
import io.swarmdns.cluster.clock.ClockMonitor;
import io.swarmdns.cluster.health.PoolHealth;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.node.ZoneStores;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.stats.NodeStatistics;
import io.swarmdns.cluster.stats.StatisticsJob;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.status.RelayMetrics;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.GeoSection;
import io.swarmdns.server.geo.GeoCache;
import io.swarmdns.server.geo.GeoDatabase;
import io.swarmdns.server.log.Logging;
import io.swarmdns.server.log.ProblemAppender;
import io.swarmdns.server.metrics.BackupMetrics;
import io.swarmdns.server.metrics.ClusterMetrics;
import io.swarmdns.server.metrics.GuardMetrics;
import io.swarmdns.server.metrics.HealthMetrics;
import io.swarmdns.server.metrics.JobMetrics;
import io.swarmdns.server.metrics.Metrics;
import io.swarmdns.server.metrics.NodeMetrics;
import io.swarmdns.server.metrics.ProblemMetrics;
import io.swarmdns.server.metrics.TransferMetrics;
import io.swarmdns.server.metrics.ZoneMetrics;
import io.swarmdns.server.metrics.ZoneTotals;
import io.swarmdns.server.status.ClusterReadiness;
import io.swarmdns.server.status.NodeStatus;
import io.swarmdns.server.status.StatusServer;
import io.swarmdns.server.warning.PlaceholderMonitor;
import io.swarmdns.server.warning.SignatureMonitor;
import io.swarmdns.server.zones.ZoneImageCache;
import io.swarmdns.system.BuildInfo;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.transport.core.SocketAddressText;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.select.Steering;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running SwarmDNS node. The constructor creates and connects all components, so it gives an
/// overview of the system.
///
/// Life cycle: construct, [#start], [#reload] any number of times, close. Thread-safe.
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /// The interval between attempts to free the memory of replaced zone versions. A version cannot
  /// be freed while an event loop is processing a batch of queries. Without the periodic retry,
  /// such a version would stay allocated until the next change.
  private static final Duration RECLAIM_INTERVAL = Duration.ofSeconds(1);

  /// The subdirectory of the data directory that stores this node's backups and copies of other
  /// nodes' backups.
  static final String VAULT_DIRECTORY = "backup";

  /// The file in the data directory that keeps the states of pool targets across a restart.
  private static final String VERDICT_FILE = "target-health";

  public static final int EXIT_REMOVED = 5;
  public static final int EXIT_DUPLICATE = 6;

  private static final Set<String> RELOADABLE_SECTIONS =
      Set.of("log", "answers", "cookies", "rate-limit", "query-log", "dnstap", "statistics", "geo");

  private final Configuration startupConfig;
  private volatile Configuration configuration;
  private final DataDirectory dataDirectory;
  private final ZoneImageCache cache;
  private final ZoneStore store;
  private final ServedZones served;
  private final ZoneTotals totals;
  private final SignatureMonitor signatures;
  private final PlaceholderMonitor placeholders;
  private final ZoneCompactor compactor = new ZoneCompactor();
  private final SharedTimer timer = new SharedTimer();
  private final ClockMonitor clock;
  private final ZoneLoadStatus loadStatus;
  private final QueryServer queries;
  private final NodeStatistics statistics;
  private final StatisticsJob statisticsJob;
  private final PoolHealth pools;
  private final GeoDatabase geo;
  private final NodeMode mode;
  private final HealthMonitor health;
  private final ProblemReporter problems;
  private final ProblemAppender logged = new ProblemAppender(System::nanoTime);
  private final ApiMetrics apiCounts = new ApiMetrics();
  private final Optional<Metrics> metrics;
  private @Nullable StatusServer statusServer;
  private final NodeStateTracker state = new NodeStateTracker(System::nanoTime);

  /// Creates a node from a configuration that was not read from a file.
  public Node(Configuration configuration) throws IOException {
    this(configuration, Optional.empty());
  }

  /// Locks the data directory and creates the components. The node answers no queries until
  /// [#start].
  ///
  /// @param file the configuration file, which is included in backups
  /// @throws IOException with a message for the operator
  public Node(Configuration configuration, Optional<Path> file) throws IOException {
    this.startupConfig = configuration;
    this.configuration = configuration;
    dataDirectory = DataDirectory.lock(configuration.node().dataDirectory());
    var files = new ClusterFiles(dataDirectory.path());
    boolean isStandalone = files.isStandalone();
    clock = new ClockMonitor(new ClockFile(files), InstantSource.system(), System::nanoTime);
    var imageFile = configuration.zones().imageCache() ? dataDirectory.imageFile() : null;
    cache =
        isStandalone || imageFile == null
            ? ZoneImageCache.open(imageFile)
            : ZoneImageCache.openSeedOnly(imageFile);
    store =
        new ZoneStore(cache.hasher(), new ZoneChecks(cache.hasher(), ZoneChecks.WholeZones.LOADED));
    served =
        new ServedZones(
            store, new Steering(configuration.cluster().region(), Thread::startVirtualThread));
    loadStatus = new ZoneLoadStatus(store, served);
    totals = new ZoneTotals(served, loadStatus::failed);
    signatures = new SignatureMonitor(served);
    placeholders = new PlaceholderMonitor(served);
    pools =
        new PoolHealth(
            configuration.cluster().region(),
            dataDirectory.path().resolve(VERDICT_FILE),
            served.steering().health(),
            timer,
            (node, reports) -> CheckRunners.create(configuration, node, reports, timer));
    if (isStandalone) {
      pools.startStandalone(new NodeOptions(configuration).memberName());
    }
    var options = new NodeOptions(configuration);
    statistics =
        new NodeStatistics(
            served, options.statisticsFile(dataDirectory.path()), options.statistics(), clock);
    if (!files.hasLog()) {
      statistics.markFirstStart();
    }
    statisticsJob = new StatisticsJob(statistics, timer);
    registerStore(store);
    timer.repeat("memory reclamation", RECLAIM_INTERVAL, RECLAIM_INTERVAL, store.epochs()::collect);
    queries = new QueryServer(configuration, served, statistics.sink());
    var zones = new ZoneStores(store, served, this::newStore, configuration.zones().imageCache());
    var context =
        new NodeContext(
            configuration,
            file,
            files,
            zones,
            queries,
            statistics,
            loadStatus,
            pools,
            timer,
            clock,
            state::enter);
    mode =
        isStandalone
            ? new StandaloneMode(context, cache)
            : new ClusterMode(context, this::onEvicted);
    var rules = served.steering().ruleTables();
    geo =
        new GeoDatabase(
            GeoCache.in(dataDirectory.path()),
            rules::setLocations,
            // The first test spares most nodes the scan of all zones.
            () -> rules.mayNeedLocations() && served.needsLocations(),
            InstantSource.system());
    problems = new ProblemReporter(context, mode, logged);
    health = new HealthMonitor(context, mode, signatures, placeholders, geo, problems::update);
    metrics =
        configuration.metrics().enabled()
            ? Optional.of(new Metrics(metricSources()))
            : Optional.empty();
  }

  private List<MetricSource> metricSources() {
    var sources = new ArrayList<>(queries.metrics());
    sources.add(apiCounts);
    sources.add(signatures);
    sources.add(samples -> pools.report().collect(samples));
    sources.add(pools.drains());
    sources.add(geo);
    sources.add(new ProblemMetrics(problems::problemsForMetrics));
    sources.add(statisticsJob);
    sources.add(new HealthMetrics(health::snapshot));
    sources.add(
        new NodeMetrics(
            BuildInfo.version(), new NodeOptions(startupConfig).nodeName(), state::state));
    sources.add(new RelayMetrics(() -> mode.relaying().map(RelayEndpoints::counters)));
    sources.add(
        new ClusterMetrics(
            () -> mode.cluster().flatMap(ClusterNode::summary),
            () -> mode.cluster().flatMap(ClusterNode::edits)));
    sources.add(
        new BackupMetrics(
            () -> mode.tasks().flatMap(ClusterTasks::backupSummary),
            () -> mode.tasks().flatMap(ClusterTasks::backups).map(BackupScheduler::journals)));
    sources.add(
        new JobMetrics(() -> mode.tasks().map(tasks -> tasks.servers().jobs()).orElse(List.of())));
    sources.add(
        new TransferMetrics(
            () -> mode.tasks().flatMap(tasks -> tasks.servers().secondarySummary()),
            () ->
                mode.tasks()
                    .flatMap(tasks -> tasks.servers().refreshScheduler())
                    .map(RefreshScheduler::counts)));

    sources.add(
        new GuardMetrics(
            () -> mode.tasks().map(tasks -> tasks.servers().settings()), InstantSource.system()));
    sources.add(
        new ZoneMetrics(
            totals,
            () ->
                mode.tasks()
                    .map(tasks -> tasks.servers().signaturesValidSeconds())
                    .orElse(OptionalLong.empty()),
            () -> mode.tasks().map(tasks -> tasks.servers().dsMismatches()),
            () -> mode.tasks().map(tasks -> tasks.servers().aliasFailures().size()).orElse(0),
            () -> mode.cluster().flatMap(ClusterNode::isHsmAvailable)));
    return sources;
  }

  /// Creates the zone store of an additional placement group. Its zones are served together with
  /// those of group 0.
  private ZoneStore newStore() {
    var another =
        new ZoneStore(
            cache.hasher(),
            new ZoneChecks(cache.hasher(), ZoneChecks.WholeZones.LOADED),
            served.epochs());
    registerStore(another);
    return another;
  }

  private void registerStore(ZoneStore fresh) {
    totals.count(fresh);
    signatures.watch(fresh);
    placeholders.watch(fresh);
    pools.watch(fresh);
    compactor.watch(fresh);
    statisticsJob.watch(fresh);
  }

  /// Returns the zone store of placement group 0.
  public ZoneStore store() {
    return store;
  }

  /// Waits until the node is ready.
  ///
  /// @throws IOException if the node is not ready within `max`
  public void awaitReady(Duration max) throws IOException, InterruptedException {
    state.awaitReady(max);
  }

  private Optional<ClusterReadiness> readiness() {
    return mode.cluster()
        .flatMap(member ->
            member.summary().map(summary -> new ClusterReadiness(summary, member.warnings())));
  }

  private NodeStatus status() {
    var cluster = mode.cluster();
    var status =
        loadStatus.status(
            state, readiness(), cluster.filter(ClusterNode::lagsWithoutLeader).isPresent());
    boolean isWithdrawn =
        cluster
            .filter(node -> startupConfig.relay().withdraws(node.routes().coverage()))
            .isPresent();
    return isWithdrawn ? status.withdrawn() : status;
  }

  /// Loads the zones and starts answering queries.
  ///
  /// @throws IOException with a message for the operator
  /// @throws InterruptedException if interrupted while loading zones
  public synchronized void start() throws IOException, InterruptedException {
    var name = new NodeOptions(startupConfig).nodeName();
    LOG.info(
        "starting SwarmDNS {} as node {}, on {}; commit {}",
        BuildInfo.version(),
        name,
        ServerVersion.platform(),
        BuildInfo.commit());
    logged.attach();
    state.enter(NodeState.CONFIGURE);
    if (metrics.isPresent()) {
      var address = startupConfig.metrics().address();
      var shown = metrics.get();
      statusServer = StatusServer.start(address, shown, queries.topQueries(), this::status);
      LOG.info(
          "serving metrics and health checks at http://{}",
          SocketAddressText.of(statusServer.address()));
    }
    // Resolvers would cache wrong answers if the node answered before it can locate clients.
    configure(startupConfig.geo());
    var interval = GeoDatabase.POLL_INTERVAL;
    timer.repeatOn(
        "geolocation reload", Thread::startVirtualThread, interval, interval, geo::reloadIfChanged);
    if (startupConfig.statistics().enabled()) {
      statisticsJob.start();
    } else {
      statisticsJob.stayDisabled();
    }
    mode.start();
    statisticsJob.startMaintenance();
    if (WebServices.areEnabled(startupConfig)) {
      mode.tasks().orElseThrow().openWeb(apiCounts, () -> metrics.map(Metrics::text).orElse(""));
    }
    state.markListening();
    clock.start(timer);
    health.start();
    problems.start();
    ThreadPriorities.lowerAllButEventLoops(name);
  }

  /// Shuts the node down and exits the process. Runs when the cluster has removed this node, or
  /// when another process is running as the same node. In both cases this node receives no more
  /// changes, so its answers would become stale.
  private void onEvicted() {
    Thread.ofPlatform()
        .name("dismissal")
        .start(() -> {
          try {
            close();
          } catch (IOException e) {
            LOG.error("{}", FailureText.of(e));
          } finally {
            System.exit(
                mode.cluster().filter(ClusterNode::isDuplicate).isPresent()
                    ? EXIT_DUPLICATE
                    : EXIT_REMOVED);
          }
        });
  }

  /// Applies the configuration sections that can change at run time, and reloads the zone files and
  /// the TLS certificate. If a file cannot be read, its previous contents stay in use.
  ///
  /// @throws InterruptedException if interrupted while loading zones
  public synchronized void reload(Configuration changed) throws InterruptedException {
    for (String section : sectionsNeedingRestart(startupConfig, changed)) {
      LOG.warn(
          "the changes in configuration section '{}' take effect only after a restart", section);
    }
    if (!changed.log().equals(configuration.log())) {
      Logging.configure(changed.log().level(), changed.log().format());
      logged.attach();
    }
    configuration = changed;
    queries.reload(changed);
    statistics.configure(new NodeOptions(changed).statistics());

    mode.reloadZoneFiles();
    configure(changed.geo());
  }

  static List<String> sectionsNeedingRestart(Configuration running, Configuration changed) {
    var sections = new ArrayList<>(running.sectionsThatDiffer(changed));
    sections.removeAll(RELOADABLE_SECTIONS);
    if (changed.statistics().enabled() != running.statistics().enabled()) {
      sections.add("statistics.enabled");
    }
    return sections;
  }

  /// Fails the readiness checks, and keeps working for `node.shutdown-delay`. Call this before
  /// [#close].
  public void delayShutdown() throws InterruptedException {
    var delay = startupConfig.node().shutdownDelay();
    if (state.beginShutdown() && delay.isPositive()) {
      LOG.info("answering queries for another {} ms (node.shutdown-delay)", delay.toMillis());
      Thread.sleep(delay);
    }
  }

  /// Stops listening, finishes the queries in flight, and releases all resources.
  @Override
  public synchronized void close() throws IOException {
    var _ = state.beginShutdown();
    health.close();
    problems.close();
    logged.detach();
    mode.tasks().ifPresent(ClusterTasks::handOverStatistics);
    pools.close();
    mode.leave();
    queries.drain();
    mode.close();
    queries.close();
    statisticsJob.close();
    if (statusServer != null) {
      statusServer.close();
    }
    metrics.ifPresent(Metrics::close);
    compactor.close();
    timer.shutdown();
    clock.close();
    cache.close();
    dataDirectory.close();
  }

  private void configure(GeoSection section) {
    served.steering().setSubnetSources(section.clientSubnetFrom());
    geo.configure(section.database());
  }
}
