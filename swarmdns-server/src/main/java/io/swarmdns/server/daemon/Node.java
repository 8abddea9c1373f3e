package io.swarmdns.server.daemon;

import io.swarmdns.admin.http.ApiMetrics;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.clock.ClockFile;
import io.swarmdns.cluster.clock.ClockMonitor;
import io.swarmdns.cluster.health.PoolHealth;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.node.ZoneStores;
import io.swarmdns.cluster.stats.NodeStatistics;
import io.swarmdns.cluster.stats.StatisticsJob;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.GeoSection;
import io.swarmdns.server.geo.GeoCache;
import io.swarmdns.server.geo.GeoDatabase;
import io.swarmdns.server.log.Logging;
import io.swarmdns.server.log.ProblemAppender;
import io.swarmdns.server.metrics.Metrics;
import io.swarmdns.server.metrics.NodeMetrics;
import io.swarmdns.server.metrics.ProblemMetrics;
import io.swarmdns.server.metrics.ZoneMetrics;
import io.swarmdns.server.metrics.ZoneTotals;
import io.swarmdns.server.status.ClusterReadiness;
import io.swarmdns.server.status.NodeStatus;
import io.swarmdns.server.status.StatusServer;
import io.swarmdns.server.warning.PlaceholderMonitor;
import io.swarmdns.server.warning.RecoveryWarnings;
import io.swarmdns.server.warning.ResourceMonitor;
import io.swarmdns.server.warning.SignatureMonitor;
import io.swarmdns.server.warning.TlsCertificateMonitor;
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
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running SwarmDNS node. The constructor creates and connects the components that answer
/// queries, and [ClusterServices] adds those that need the replicated log.
///
/// Life cycle: construct, [#start], [#reload] any number of times, close. Thread-safe.
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /// The interval between attempts to free the memory of replaced zone versions. A version cannot
  /// be freed while an event loop is processing a batch of queries. Without the periodic retry,
  /// such a version would stay allocated until the next change.
  private static final Duration RECLAIM_INTERVAL = Duration.ofSeconds(1);

  /// A node exports these metrics even while it has no [ClusterServices].
  private static final List<Metric> ZERO_WITHOUT_SERVICES =
      List.of(
          Metric.ALIAS_FAILURES,
          Metric.GUARD_REFUSALS,
          Metric.TRANSFERS_HELD,
          Metric.ZONES_UNCONFIRMED,
          Metric.SWARM_EDITORS_STALLED);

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
  private final Monitoring monitoring = new Monitoring();
  private final ResourceMonitor resources;
  private final TlsCertificateMonitor certificates =
      new TlsCertificateMonitor(InstantSource.system());
  private final ProblemReporter problems;
  private final ProblemAppender logged = new ProblemAppender(System::nanoTime);
  private final ApiMetrics apiCounts = new ApiMetrics();
  private final Optional<Metrics> metrics;
  private final NodeStateTracker state = new NodeStateTracker(System::nanoTime);

  // The HTTP ports, which start() opens. Guarded by this.
  private @Nullable StatusServer statusServer;
  private @Nullable WebServices web;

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
    var options = new NodeOptions(configuration);
    dataDirectory = DataDirectory.lock(configuration.node().dataDirectory());
    var files = new ClusterFiles(dataDirectory.path());
    boolean isStandalone = files.isStandalone();
    monitoring.addTaskFailures(timer::failures);
    monitoring.addMetrics(new NodeMetrics(BuildInfo.version(), options.nodeName(), state::state));
    monitoring.addMetrics(apiCounts);
    monitoring.addProblem(() -> RecoveryWarnings.ofFencedLogs(files.fencedGroups()));
    monitoring.addProblem(
        () -> file.flatMap(path -> new BootstrapFiles(configuration, path).rootKeyWarning()));

    clock = new ClockMonitor(new ClockFile(files), InstantSource.system(), System::nanoTime);
    monitoring.addProblem(clock::warning);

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
    timer.repeat("memory reclamation", RECLAIM_INTERVAL, RECLAIM_INTERVAL, store.epochs()::collect);

    loadStatus = new ZoneLoadStatus(store, served);
    monitoring.addProblem(loadStatus::warning);

    totals = new ZoneTotals(served, loadStatus::failed);
    monitoring.addMetrics(new ZoneMetrics(totals));

    signatures = new SignatureMonitor(served);
    monitoring.addProblem(() -> signatures.check(clusterSettings(), Instant.now()));
    monitoring.addMetrics(signatures);

    placeholders = new PlaceholderMonitor(served);
    monitoring.addProblem(placeholders::check);

    pools = newPoolHealth();
    if (isStandalone) {
      pools.startStandalone(options.memberName());
    }

    statistics =
        new NodeStatistics(
            served, options.statisticsFile(dataDirectory.path()), options.statistics(), clock);
    if (!files.hasLog()) {
      statistics.markFirstStart();
    }
    statisticsJob = new StatisticsJob(statistics, timer);
    monitoring.addMetrics(statisticsJob);
    registerStore(store);

    geo = newGeoDatabase();

    queries = new QueryServer(configuration, served, statistics.sink(), monitoring);
    certificates.watch(queries::certificates);
    monitoring.addProblems(certificates::check);
    monitoring.addMetrics(certificates);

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
            geo,
            signatures,
            monitoring,
            timer,
            clock,
            state::enter);
    mode =
        isStandalone
            ? new StandaloneMode(context, cache)
            : new ClusterMode(context, this::onEvicted);

    resources = new ResourceMonitor(MemoryMonitor.INSTANCE::report, context::diskReserveBytes);
    monitoring.addProblems(resources::check);
    monitoring.addMetrics(resources);

    problems = new ProblemReporter(context, mode, logged);
    monitoring.addMetrics(new ProblemMetrics(problems::problemsForMetrics));

    MetricSource zeros = samples -> ZERO_WITHOUT_SERVICES.forEach(samples::addZeroIfAbsent);
    metrics =
        configuration.metrics().enabled()
            ? Optional.of(new Metrics(List.of(monitoring, zeros)))
            : Optional.empty();
  }

  private PoolHealth newPoolHealth() throws IOException {
    var health =
        new PoolHealth(
            startupConfig.cluster().region(),
            dataDirectory.path().resolve(VERDICT_FILE),
            served.steering().health(),
            timer,
            (node, reports) -> CheckRunners.create(startupConfig, node, reports, timer));
    monitoring.addProblems(health.drains()::warnings);
    monitoring.addProblems(() -> health.report().warnings());
    monitoring.addMetrics(health.drains());
    monitoring.addMetrics(samples -> health.report().collect(samples));
    return health;
  }

  private GeoDatabase newGeoDatabase() {
    var rules = served.steering().ruleTables();
    var database =
        new GeoDatabase(
            GeoCache.in(dataDirectory.path()),
            rules::setLocations,
            // The first test spares most nodes the scan of all zones.
            () -> rules.mayNeedLocations() && served.needsLocations(),
            InstantSource.system());
    monitoring.addProblem(database::warning);
    monitoring.addMetrics(database);
    return database;
  }

  private Settings clusterSettings() {
    return mode.services().map(started -> started.cluster().settings()).orElse(Settings.EMPTY);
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
      openWeb(mode.services().orElseThrow());
    }
    state.markListening();
    clock.start(timer);
    resources.start(timer);
    timer.repeat(
        "thread check",
        CarrierWatchdog.INTERVAL,
        CarrierWatchdog.INTERVAL,
        () -> {
          CarrierWatchdog.check();
          ThreadPriorities.lowerChildrenOfEventLoops();
        });
    problems.start();
    ThreadPriorities.lowerAllButEventLoops(name);
  }

  /// Opens the HTTP API, the web page and the dyndns service.
  private void openWeb(ClusterServices services) throws IOException {
    var options = new NodeOptions(startupConfig, queries.certificate());
    var opened = new WebServices(options, services.cluster(), services.admin());
    web = opened;
    certificates.watch(opened::certificates);
    opened.open(apiCounts, () -> metrics.map(Metrics::text).orElse(""));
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
    problems.close();
    logged.detach();
    mode.services()
        .ifPresent(started -> new StatisticsHandover(started.cluster(), statistics).run());
    pools.close();
    if (web != null) {
      web.close();
    }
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
