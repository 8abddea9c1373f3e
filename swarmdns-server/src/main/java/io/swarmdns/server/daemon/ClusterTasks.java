package io.swarmdns.server.daemon;

import io.grpc.BindableService;
import io.swarmdns.admin.AdminService;
import io.swarmdns.admin.http.ApiMetrics;
import io.swarmdns.admin.rpc.LocalNodeInfo;
import io.swarmdns.admin.rpc.SteeringState;
import io.swarmdns.authority.alias.CheckedHosts;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.backup.archive.SwarmPart;
import io.swarmdns.backup.files.Included;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.cluster.backup.BackupScheduler;
import io.swarmdns.cluster.backup.BackupSummaryCollector;
import io.swarmdns.cluster.backup.FileBackupScheduler;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.keys.DnssecKeyEscrow;
import io.swarmdns.cluster.backup.keys.FileBackupSigningService;
import io.swarmdns.cluster.backup.keys.IssuerKeyReconciler;
import io.swarmdns.cluster.backup.vault.BackupCopyReconciler;
import io.swarmdns.cluster.backup.vault.ClusterVaults;
import io.swarmdns.cluster.backup.vault.VaultMaintenance;
import io.swarmdns.cluster.backup.vault.VaultRegistry;
import io.swarmdns.cluster.backup.vault.VaultService;
import io.swarmdns.cluster.health.PoolHealth;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.node.ClusterHealth;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.node.PeerClocks;
import io.swarmdns.cluster.node.RetentionJob;
import io.swarmdns.cluster.node.StandaloneZoneImporter;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.stats.StatisticsPeers;
import io.swarmdns.cluster.stats.StatisticsPeers.Departure;
import io.swarmdns.cluster.status.BackupSummary;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.zones.FollowedDirectory;
import io.swarmdns.server.zones.LoadReport;
import io.swarmdns.server.zones.ZoneFileFollower;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.system.TaskFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The tasks of a cluster node other than answering queries: backups, following zone files,
/// exchanges with other DNS servers, and the admin service. Thread-safe.
final class ClusterTasks {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterTasks.class);
  private static final Duration CREDIT_INTERVAL = Duration.ofSeconds(3);

  private final ClusterNode node;
  private final Path dataDirectory;
  private final Configuration configuration;
  private final NodeOptions options;
  private final Optional<Path> file;
  private final Consumer<LoadReport> loadListener;
  private final PoolHealth pools;
  private final AuthorityServices servers;
  private final LocalNodeInfo facts;
  private volatile Optional<BackupScheduler> backups = Optional.empty();
  private volatile Optional<VaultMaintenance> vaultMaintenance = Optional.empty();
  private volatile Optional<VaultRegistry> vaults = Optional.empty();
  private volatile Optional<ClusterHealth> view = Optional.empty();
  private volatile @Nullable ZoneFileFollower follower;
  private volatile Optional<AdminService> adminService = Optional.empty();
  private volatile Optional<WebServices> web = Optional.empty();

  /// @param node the cluster node, already opened
  /// @param options the configuration at startup
  /// @param file the configuration file, which is included in backups
  /// @param loadListener receives the report of each load of the zone files
  /// @param servers handles the exchanges with other DNS servers
  ClusterTasks(
      ClusterNode node,
      Path dataDirectory,
      NodeOptions options,
      Optional<Path> file,
      Consumer<LoadReport> loadListener,
      PoolHealth pools,
      AuthorityServices servers,
      LocalNodeInfo facts) {
    this.facts = facts;
    this.node = node;
    this.dataDirectory = dataDirectory;
    this.options = options;
    configuration = options.configuration();
    this.file = file;
    this.loadListener = loadListener;
    this.pools = pools;
    this.servers = servers;
  }

  /// Connects the node to its cluster and starts all tasks.
  ///
  /// @param relaying empty if the node does not answer relayed queries
  void start(Optional<RelayEndpoints> relaying) throws IOException {
    var vault = vault();
    var files = fileBackups();
    node.join(
        relaying,
        services(
            new VaultService(
                vault,
                () -> node.state().settings().backups().backupSigner(),
                other -> NodePermissions.isRestricted(node.state().settings(), other),
                InstantSource.system()),
            new FileBackupSigningService(node::authority),
            pools.service()),
        context -> {
          var holders = new VaultRegistry(context, vault, configuration.backup().vaults());
          holders.startChecks();
          vaults = Optional.of(holders);
          var section = configuration.backup();
          var schedule =
              new BackupScheduler.Schedule(
                  section.every(), section.journalDelay(), section.copies());
          var saving = new BackupScheduler(context, vault, holders, schedule);
          saving.start();
          backups = Optional.of(saving);
          new BackupCopyReconciler(context, vault, holders, configuration.backup().copies())
              .start();
          new FileBackupScheduler(context, vault, holders, files).start();
          var maintenance =
              new VaultMaintenance(context, vault, holders, options.vaultMaintenance());
          maintenance.start();
          vaultMaintenance = Optional.of(maintenance);
          follower = follower(context);
          pools.join(context);
          var secondaries = servers.start(context);
          pools.resolveBy(new CheckedHosts(servers.aliases().orElseThrow().lookups()));
          new DnssecKeyEscrow(context).start();
          new IssuerKeyReconciler(context).start();
          new RetentionJob(context, maintenance::longestRetention).start();
          var clocks = new PeerClocks(context).newSkewMonitor();
          clocks.start(context.timer(), context.clock());
          view = Optional.of(new ClusterHealth(context, clocks));
          var admin =
              new AdminServiceFactory(
                      new ClusterVaults(context, vault, holders),
                      secondaries,
                      servers::jobs,
                      pools.view(),
                      new SteeringState(
                          pools.drains(), pools::plans, pools::report, servers::aliases),
                      CheckRunners.guard(configuration, () -> Optional.of(context)),
                      servers.served(),
                      servers.nameServerKeys(context),
                      servers.parentZones(context),
                      servers.refreshScheduler().orElseThrow().comparer(),
                      clocks,
                      facts)
                  .create(context);
          adminService = Optional.of(admin);
          context
              .timer()
              .repeatOn(
                  "ALIAS statistics",
                  context.workers(),
                  CREDIT_INTERVAL,
                  CREDIT_INTERVAL,
                  () ->
                      StatisticsPeers.sendCredits(
                          facts.statistics(), context.peers()::controlChannels));
          return AdminServiceFactory.controlServices(admin, facts.statistics(), context);
        });
  }

  /// Returns the options for backing up local files. On a standalone node, the backup includes the
  /// zone directory, because zones loaded from files are not in the replicated log.
  private FileBackupScheduler.Options fileBackups() throws IOException {
    var configured = options.fileBackups(file);
    if (new ClusterFiles(dataDirectory).isMember()) {
      return configured;
    }
    var zones = configuration.zones().directory().toAbsolutePath().normalize();
    if (dataDirectory.toAbsolutePath().normalize().startsWith(zones)) {
      LOG.warn(
          ProblemMarkers.UNTIL_RESTART,
          "the zone files in {} are not backed up, because that"
              + " directory contains the data directory",
          zones);
      return configured;
    }
    var included =
        Stream.concat(configured.included().stream(), Stream.of(new Included.Files(zones)));
    return new FileBackupScheduler.Options(
        included.distinct().toList(), configured.every(), configured.copies());
  }

  /// Starts the HTTP API, the web page and the dyndns service. Call this after [#start], once the
  /// node has loaded its zones.
  void openWeb(ApiMetrics counts, Supplier<String> metrics) throws IOException {
    var services =
        new WebServices(options, view.orElseThrow().context(), adminService.orElseThrow());
    web = Optional.of(services);
    services.open(counts, metrics);
  }

  Optional<WebServices> web() {
    return web;
  }

  /// Returns the gRPC services that this node offers to other nodes.
  private List<BindableService> services(BindableService... more) {
    return Stream.concat(servers.services().stream(), Stream.of(more)).toList();
  }

  /// Opens this node's vault. An unreadable vault is logged but does not fail startup, because the
  /// node must still answer queries.
  private DirectoryVault vault() {
    var all =
        new DirectoryVault(dataDirectory.resolve(Node.VAULT_DIRECTORY), options.backupCapacity());
    try {
      var cluster = node.trust().identity().subject().cluster();
      return SwarmPart.of(all, BackupSigners.identity(cluster));
    } catch (IOException e) {
      LOG.error(
          ProblemMarkers.UNTIL_RESTART,
          "cannot read the backups in {}: {}",
          all.directory(),
          ExceptionText.of(e));
      return all;
    }
  }

  /// Creates the thread that imports zone files, or returns null if there is nothing to import. If
  /// `swarm.follow` is set, the thread keeps importing changes from the zone directory. The thread
  /// also makes a one-time import of the zones that the node served while it was standalone.
  private @Nullable ZoneFileFollower follower(ClusterContext context) {
    boolean follows = configuration.cluster().follow();
    boolean importsFiles = Files.exists(context.files().zoneImportMarker());
    if (!follows && !importsFiles && !context.files().standaloneFiles().hasLog()) {
      return null;
    }
    var importer = new StandaloneZoneImporter(context);
    var directory = followedDirectory(context);
    return new ZoneFileFollower(
        () -> {
          if (!importer.importZones()) {
            return new FollowedDirectory.Outcome(LoadReport.EMPTY, false);
          }
          if (!follows && !Files.exists(context.files().zoneImportMarker())) {
            return new FollowedDirectory.Outcome(LoadReport.EMPTY, true);
          }
          var outcome = directory.load();
          return outcome.complete() && !follows && !finishImport(context, directory)
              ? new FollowedDirectory.Outcome(outcome.report(), false)
              : outcome;
        },
        loadListener);
  }

  /// Completes the one-time import of zone files. The imported zones are detached from their files,
  /// and can then be edited like any other zone of the cluster.
  ///
  /// @return false if the cluster cannot accept edits now
  private static boolean finishImport(ClusterContext context, FollowedDirectory directory)
      throws InterruptedException {
    if (!directory.release()) {
      return false;
    }
    try {
      Files.delete(context.files().zoneImportMarker());
      LOG.info("this node's zone files were imported into the cluster and are no longer read");
    } catch (IOException e) {
      LOG.warn("cannot delete {}: {}", context.files().zoneImportMarker(), ExceptionText.of(e));
    }
    return true;
  }

  private FollowedDirectory followedDirectory(ClusterContext context) {
    var settings = context.settingsWriter();
    var rootGroup = context.rootGroup();
    var names = new ZoneNameRegistry(rootGroup, rootGroup, settings);
    var imports = new ZoneImport(rootGroup, settings, names);
    return new FollowedDirectory(
        options.zoneFiles(),
        new FollowedDirectory.Context(
            context.name(),
            context.store(),
            context.state(),
            context.leader(),
            imports,
            settings,
            context.random()),
        context.clock());
  }

  /// Returns the backup scheduler, which reports the state of the journals; empty until it has
  /// started.
  Optional<BackupScheduler> backups() {
    return backups;
  }

  /// Returns this node's view of the cluster's health; empty until the node has joined.
  Optional<ClusterHealth> view() {
    return view;
  }

  /// Returns the status of backups; empty until vault maintenance has started.
  Optional<BackupSummary> backupSummary() {
    return vaultMaintenance.map(maintenance ->
        BackupSummaryCollector.of(node.state().settings(), maintenance.health(), Instant.now()));
  }

  AuthorityServices servers() {
    return servers;
  }

  List<Problem> vaultWarnings() {
    return vaults.map(VaultRegistry::warnings).orElse(List.of());
  }

  List<TaskFailure> failures() {
    var all = new ArrayList<>(node.failures());
    all.addAll(servers.failures());
    Optional.ofNullable(follower).flatMap(ZoneFileFollower::failure).ifPresent(all::add);
    return all;
  }

  /// Returns the problems of the whole cluster; empty until the node has joined.
  Optional<List<ClusterProblem>> problems() {
    return adminService.map(AdminService::problems);
  }

  /// Requests a reload of the zone files, if this node follows or imports any.
  void reloadZoneFiles() {
    var following = follower;
    if (following != null) {
      following.requestReload();
    }
  }

  /// Runs at every stop, because a node is removed only after it has stopped.
  void handOverStatistics() {
    view.map(ClusterHealth::context)
        .ifPresent(context -> {
          try {
            new StatisticsPeers(
                    context.name(), facts.statistics(), context.peers().controlChannels(0))
                .handOver(departure(context));
          } catch (IllegalStateException e) {
            LOG.warn("cannot hand over the last-query times: {}", ExceptionText.of(e));
          }
        });
  }

  private Departure departure(ClusterContext context) {
    var settings = node.state().settings();
    if (settings.groups().keySet().stream()
        .anyMatch(group -> context.peers().controlChannels(group).isEmpty())) {
      return Departure.LAST_HOLDER;
    }
    return settings
            .get(Kind.NODE, context.name())
            .filter(own -> own.getNode().getDraining())
            .isPresent()
        ? Departure.DRAINED
        : Departure.STOPPED;
  }

  /// Stops the HTTP services and stops following zone files.
  void close() {
    web.ifPresent(WebServices::close);
    var following = follower;
    if (following != null) {
      following.close();
    }
  }
}
