package io.swarmdns.server.daemon;

import io.swarmdns.admin.AdminService;
import io.swarmdns.authority.alias.AliasJob;
import io.swarmdns.authority.alias.AliasLookups;
import io.swarmdns.authority.alias.CheckedHosts;
import io.swarmdns.authority.delegation.DelegationJob;
import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.jobs.SigningScheduler;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.ptr.PtrJob;
import io.swarmdns.authority.steer.DrainExpiryJob;
import io.swarmdns.authority.steer.SteeringJob;
import io.swarmdns.authority.timed.jobs.TimedChangeJob;
import io.swarmdns.cluster.clock.ClockSkewMonitor;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.node.ClusterMonitor;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.node.PeerClocks;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.request.DnsRequestHandler;
import io.swarmdns.cluster.request.RequestDispatcher.Handlers;
import io.swarmdns.cluster.request.RequestForwarder;
import io.swarmdns.cluster.stats.StatisticsPeers;
import io.swarmdns.cluster.status.ClusterSummary;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.server.metrics.ClusterMetrics;
import io.swarmdns.server.metrics.EarlyWarningMetrics;
import io.swarmdns.server.metrics.GuardMetrics;
import io.swarmdns.server.metrics.JobMetrics;
import io.swarmdns.server.metrics.SigningMetrics;
import io.swarmdns.server.warning.NodeWarnings;
import io.swarmdns.server.warning.RecoveryWarnings;
import io.swarmdns.server.zones.ZoneFileFollower;
import io.swarmdns.system.SharedTimer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Connects a node to its cluster, and starts everything that needs the replicated log. The
/// constructor lists these services in the order of their start; a new background job belongs in
/// one of its steps. A standalone node has the same services, as a cluster of one. Thread-safe.
final class ClusterServices {
  private static final Duration CREDIT_INTERVAL = Duration.ofSeconds(3);
  private static final Duration METADATA_INTERVAL = Duration.ofSeconds(5);

  private final NodeContext local;
  private final ClusterNode node;
  private final ClusterContext cluster;
  private final ClusterMonitor clusterMonitor;
  private final Optional<ZoneFileFollower> follower;
  private final AdminService admin;
  private final SharedTimer timer;

  /// Is added to the node's sources only at the end, because a standalone node repeats a failed
  /// start.
  private final Monitoring monitoring = new Monitoring();

  /// @param node the cluster node, already opened
  /// @param relaying empty if the node does not answer relayed queries
  /// @throws IOException with a message for the operator
  ClusterServices(NodeContext local, ClusterNode node, Optional<RelayEndpoints> relaying)
      throws IOException {
    this.local = local;
    this.node = node;
    var backups = new BackupServices(local, node.trust());
    var peerServices = new PeerServices(local, node, backups.vault());
    var joining = node.join(relaying, peerServices.all());
    cluster = joining.context();

    var clocks = startClockComparison();
    clusterMonitor = new ClusterMonitor(cluster, clocks);
    watchClusterNode();
    var vaults = backups.start(cluster, monitoring);
    follower = followZoneFiles();
    var jobs = startJobScheduler();
    var others = new OtherDnsServers(cluster, local.sockets());
    var transfers = new TransferServices(local, others, jobs, monitoring);
    startSigning(jobs, others);
    var aliases = startSteering(jobs);
    startTimedChanges(jobs);
    peerServices.connect(transfers, aliases, others.parentZones());
    transfers.requestHandler().ifPresent(this::acceptDnsRequests);

    admin = AdminServiceFactory.start(local, others, vaults, transfers, aliases, jobs, clocks);
    joining.openControl(AdminServiceFactory.controlServices(admin, local.statistics(), cluster));
    local.monitoring().addAll(monitoring);

    timer = local.timer().child();
    startReportsToPeers();
  }

  private ClockSkewMonitor startClockComparison() {
    var peers = new PeerClocks(cluster);
    peers.connect();
    var clocks = peers.newSkewMonitor();
    clocks.start(cluster.timer(), cluster.clock());
    return clocks;
  }

  private Optional<ZoneFileFollower> followZoneFiles() {
    var started = new ZoneFileImport(local, cluster).start();
    monitoring.addTaskFailures(() -> started.flatMap(ZoneFileFollower::failure).stream().toList());
    return started;
  }

  /// Starts the scheduler of the jobs that run on the leader of a placement group.
  private JobContext startJobScheduler() {
    var scheduler = new JobScheduler(cluster.timer(), cluster.workers());
    monitoring.addTaskFailures(scheduler::failures);
    monitoring.addMetrics(new JobMetrics(scheduler::status));

    var events =
        new GroupEvents(cluster.state(), cluster.groups(), node::awaitsSettings, scheduler);
    node.onGroupsChanged(events::refresh);
    events.refresh();
    return new JobContext(
        cluster.name(),
        cluster.rootGroup(),
        events,
        cluster.settingsWriter(),
        new ZoneLocks(),
        cluster.random());
  }

  private void startSigning(JobContext jobs, OtherDnsServers others) {
    var signing =
        new SigningScheduler(
            jobs, cluster.signer(), cluster.zoneKeys(), others.parentZones(), others.dnskeyCheck());
    signing.start();
    new DelegationJob(jobs, others.parentZones()).start();
    monitoring.addProblem(node::hsmWarning);
    monitoring.addMetrics(
        new SigningMetrics(
            signing::secondsValid,
            () -> KnownDs.brokenCount(cluster.settings()),
            node::isHsmAvailable));
  }

  /// Starts the jobs that derive records from pools, from ALIAS targets and from other zones.
  private AliasJob startSteering(JobContext jobs) {
    var pools = local.pools();
    pools.join(cluster);

    var resolver = CheckRunners.resolver(local.configuration());
    var lookups =
        new AliasLookups(jobs, local.zones().served(), cluster.holders()::peerPorts, resolver);
    pools.resolveBy(new CheckedHosts(lookups));
    var aliases = new AliasJob(lookups, cluster.clock());
    aliases.start();
    monitoring.addProblem(() -> NodeWarnings.ofAliases(aliases.failures()));
    monitoring.addMetrics(samples -> samples.add(Metric.ALIAS_FAILURES, aliases.failures().size()));

    new PtrJob(jobs, cluster.holders()::peerPorts).start();

    var steering = new SteeringJob(jobs, pools.view());
    steering.start();
    monitoring.addProblem(() -> NodeWarnings.ofSteering(steering.problems()));

    new DrainExpiryJob(jobs, cluster.clock()).start();
    return aliases;
  }

  private void startTimedChanges(JobContext jobs) {
    var timed = new TimedChangeJob(jobs, cluster.clock());
    timed.start();
    monitoring.addProblems(() -> NodeWarnings.ofTimedChanges(timed.problems()));
  }

  private void acceptDnsRequests(DnsRequestHandler handler) {
    var forwarder =
        new RequestForwarder(local.zones().served(), cluster.holders(), handler.settings());
    local.queries().setHandlers(new Handlers(handler, forwarder));
  }

  private void startReportsToPeers() {
    var peers = cluster.peers();
    cluster
        .timer()
        .repeatOn(
            "ALIAS statistics",
            cluster.workers(),
            CREDIT_INTERVAL,
            CREDIT_INTERVAL,
            () -> StatisticsPeers.sendCredits(local.statistics(), peers::controlChannels));
    timer.repeatOn(
        "gossip metadata",
        cluster.workers(),
        METADATA_INTERVAL,
        METADATA_INTERVAL,
        () -> {
          peers.publishGeoDatabase(local.geo().description());
          peers.publishWebUrl(local.options().webUrl().orElse(""));
        });
  }

  /// Registers the problems and metrics of the [ClusterNode], which needs to have joined for them.
  private void watchClusterNode() {
    monitoring.addTaskFailures(node::failures);
    monitoring.addProblems(node.routes()::warnings);
    monitoring.addProblems(node::hostNameProblems);
    monitoring.addProblems(() -> RecoveryWarnings.of(node.recoveryFindings()));
    monitoring.addProblems(this::logProblems);
    monitoring.addProblem(this::diskProblem);
    monitoring.addProblems(
        () -> NodeWarnings.ofCertificates(clusterMonitor.certificateExpiries(), Instant.now()));
    monitoring.addProblem(() -> local.signatures().checkReleased(clusterMonitor::wasTransferred));
    monitoring.addMetrics(new ClusterMetrics(node::summary, node::edits));
    monitoring.addMetrics(new EarlyWarningMetrics(clusterMonitor::earlyWarnings));
    monitoring.addMetrics(new GuardMetrics(cluster::settings, InstantSource.system()));
  }

  private List<Problem> logProblems() {
    var problems = new ArrayList<Problem>();
    for (var group : clusterMonitor.localGroups().toList()) {
      NodeWarnings.ofLog(group.number(), group.log().status().health()).ifPresent(problems::add);
      problems.addAll(ClusterMonitor.delays(group));
    }
    return problems;
  }

  private Optional<Problem> diskProblem() {
    long freeBytes =
        node.summary()
            .map(ClusterSummary::diskFreeBytes)
            .orElse(OptionalLong.empty())
            .orElse(Long.MAX_VALUE);
    return NodeWarnings.ofDisk(local.files().dataDirectory(), freeBytes, local.diskReserveBytes());
  }

  ClusterContext cluster() {
    return cluster;
  }

  AdminService admin() {
    return admin;
  }

  /// Requests a reload of the zone files, if this node follows or imports any.
  void reloadZoneFiles() {
    follower.ifPresent(ZoneFileFollower::requestReload);
  }

  /// Stops following zone files. The other services stop with the [ClusterNode].
  void close() {
    timer.shutdown();
    follower.ifPresent(ZoneFileFollower::close);
  }
}
