package io.swarmdns.server.daemon;

import io.swarmdns.admin.AdminService;
import io.swarmdns.admin.acme.CertificateJob;
import io.swarmdns.admin.node.ScaleDownJob;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.AdminContext.IssuerStore;
import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.admin.rpc.LocalNodeInfo;
import io.swarmdns.admin.rpc.SteeringState;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.guard.GuardWarnings;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.notify.NotifyService;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.xfrin.ZoneComparer;
import io.swarmdns.cluster.backup.vault.ClusterVaults;
import io.swarmdns.cluster.clock.ClockSkewMonitor;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.node.ControlServices;
import io.swarmdns.cluster.stats.NodeStatistics;
import io.swarmdns.cluster.stats.StatisticsService;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.store.ServedZones;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/// Builds the gRPC admin service from the components of a cluster node.
///
/// @param backups the vaults that store backups
/// @param secondaries sends NOTIFY messages to secondary servers when zones change
/// @param nameServers checks which DNSKEY records the name servers serve
/// @param parents looks up DS records and delegations in parent zones
/// @param comparer compares zones with other servers
record AdminServiceFactory(
    ClusterVaults backups,
    NotifyService secondaries,
    Supplier<List<JobScheduler.JobStatus>> jobs,
    HealthView health,
    SteeringState steering,
    AddressGuard checkGuard,
    ServedZones served,
    DnskeyCheck nameServers,
    ParentZones parents,
    ZoneComparer comparer,
    ClockSkewMonitor clocks,
    LocalNodeInfo facts) {
  private record IssuerUpdater(ClusterContext context) implements IssuerStore {
    @Override
    public X509Certificate ownIssuer() {
      return context.trust().identity().chain().get(1);
    }

    @Override
    public boolean hasKeys() {
      return !context.options().isStandalone()
          && context.trust().identity().issuerKey().isPresent();
    }

    @Override
    public void addPending(PrivateKey key) throws IOException, GeneralSecurityException {
      context.trust().updateIssuerKey(own -> own.keeping(List.of(key)), context.files().identity());
    }
  }

  /// Creates the service, and starts the jobs that renew the certificate and remove nodes on behalf
  /// of an orchestrator.
  AdminService create(ClusterContext context) {
    var trust = context.trust();
    var admin =
        new AdminContext(
            context.name(),
            trust.identity().root(),
            context.groups().apply(0).orElseThrow(),
            context.groups(),
            context.leaders(),
            context.peers()::controlChannels,
            context.holders()::controlPorts,
            node ->
                context
                    .peers()
                    .status(node)
                    .map(heard ->
                        new GossipNodeState(
                            heard.metadata(), heard.alive(), heard.lastAliveMillis())),
            context.pheromones(),
            context.authority(),
            new IssuerUpdater(context),
            context.zoneKeys(),
            nameServers,
            parents,
            () -> comparer,
            clocks::last,
            facts,
            new ZoneTextLoader(context.store().hasher(), context.clock()),
            context.files().dataDirectory(),
            backups::reachable,
            secondaries,
            jobs,
            health,
            steering,
            checkGuard,
            served,
            context.workers(),
            context.timer(),
            context.clock(),
            Thread::sleep,
            context.random());
    context.options().bootstrap().ifPresent(plan -> new ScaleDownJob(admin, plan).start());
    var service = new AdminService(admin);
    new CertificateJob(admin, service, CertificateJob.RESPONSE_TIMEOUT).start();
    return service;
  }

  static ControlServices controlServices(
      AdminService admin, NodeStatistics statistics, ClusterContext context) {
    var enrolment = context.options().bootstrap().map(admin::enrolment).orElseGet(admin::enrolment);
    return new ControlServices(
        List.of(admin, new StatisticsService(context.name(), statistics, context.workers())),
        enrolment,
        () -> publicWarnings(admin.warnings(), context.state().settings()));
  }

  /// `/ready` has no authentication, and any warning can quote a private zone or a view. A guard
  /// quotes records and keys.
  private static List<String> publicWarnings(List<String> warnings, Settings settings) {
    boolean isAllPublic =
        settings.views().isEmpty()
            && settings.all(Kind.PRIVATE_ZONE).isEmpty()
            && settings.all(Kind.RESERVED_ZONE).isEmpty()
            && new GuardWarnings(settings, System.currentTimeMillis()).all().findAny().isEmpty();
    return isAllPublic ? warnings : Collections.nCopies(warnings.size(), "see swarmctl status");
  }
}
