package io.swarmdns.server.daemon;

import io.swarmdns.admin.AdminService;
import io.swarmdns.admin.HandlerComponents;
import io.swarmdns.admin.acme.CertificateJob;
import io.swarmdns.admin.node.ScaleDownJob;
import io.swarmdns.admin.node.StatusSources;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.admin.rpc.IssuerStore;
import io.swarmdns.admin.rpc.LocalNodeInfo;
import io.swarmdns.admin.rpc.SteeringState;
import io.swarmdns.authority.alias.AliasJob;
import io.swarmdns.authority.guard.GuardWarnings;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.vault.ClusterVaults;
import io.swarmdns.cluster.clock.ClockSkewMonitor;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.node.ControlServices;
import io.swarmdns.cluster.stats.NodeStatistics;
import io.swarmdns.cluster.stats.StatisticsService;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.SettingKey.Kind;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Builds the gRPC admin service from the components of a cluster node.
final class AdminServiceFactory {
  private AdminServiceFactory() {}

  private record IssuerUpdater(ClusterContext context) implements IssuerStore {
    @Override
    public Optional<ClusterCa> authority() {
      return context.authority().get();
    }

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
  static AdminService start(
      NodeContext local,
      OtherDnsServers others,
      ClusterVaults vaults,
      TransferServices transfers,
      AliasJob aliases,
      JobContext jobs,
      ClockSkewMonitor clocks) {
    var context = others.cluster();
    var pools = local.pools();
    var trust = context.trust();
    var admin =
        new AdminContext(
            context.name(),
            trust.identity().root(),
            context.groups().apply(0).orElseThrow(),
            context.groups(),
            context.peers()::controlChannels,
            context.holders()::controlPorts,
            group ->
                context.holders().acceptingChanges(context.state().settings()).controlPorts(group),
            node ->
                context
                    .peers()
                    .status(node)
                    .map(heard ->
                        new GossipNodeState(
                            heard.metadata(), heard.alive(), heard.lastAliveMillis())),
            context.zoneKeys(),
            others.parentZones(),
            nodeInfo(local, context),
            transfers.notifier(),
            new SteeringState(
                pools.view(),
                pools.drains(),
                pools::plans,
                pools::report,
                () -> Optional.of(aliases)),
            CheckRunners.guard(local.configuration(), () -> Optional.of(context)),
            local.zones().served(),
            context.workers(),
            context.timer(),
            context.clock(),
            Thread::sleep,
            context.random());
    context.options().bootstrap().ifPresent(plan -> new ScaleDownJob(admin, plan).start());
    var components =
        new HandlerComponents(
            new StatusSources(context.pheromones(), jobs.scheduler()::status, clocks::last),
            new IssuerUpdater(context),
            vaults::reachable,
            vaults,
            context.leaders(),
            jobs.events(),
            transfers.refresh()::comparer,
            transfers.refresh()::refusedNotifies,
            others.dnskeyCheck());
    var service = new AdminService(admin, components);
    new CertificateJob(admin, service, CertificateJob.RESPONSE_TIMEOUT).start();
    return service;
  }

  private static LocalNodeInfo nodeInfo(NodeContext local, ClusterContext context) {
    var options = local.options();
    return new LocalNodeInfo(
        options::webUrl,
        new ServedCertificates(options)::trustByService,
        local.queries()::count,
        () -> BackupSigners.of(context.trust().identity()).map(PointSigner::keys),
        local.files().dataDirectory(),
        local::diskReserveBytes,
        local.configuration().bootstrap().plan(),
        local.statistics());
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
