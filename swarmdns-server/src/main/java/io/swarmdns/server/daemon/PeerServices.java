package io.swarmdns.server.daemon;

import io.grpc.BindableService;
import io.grpc.Status;
import io.swarmdns.authority.alias.AliasJob;
import io.swarmdns.authority.alias.AliasTargetService;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.delegation.ZoneCutService;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.ptr.ForwardZoneService;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.xfrin.NotifyForwarder;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.cluster.backup.keys.FileBackupSigningService;
import io.swarmdns.cluster.backup.vault.VaultService;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.request.DnsRequestHandler;
import io.swarmdns.cluster.request.ForwardedRequestService;
import io.swarmdns.cluster.request.TransferProxyService;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The gRPC services that a node offers on its peer port, besides those of the [ClusterNode]. The
/// port opens before the node's jobs exist, so four services find them only after [#connect].
/// Thread-safe.
final class PeerServices {
  private record Jobs(TransferServices transfers, AliasJob aliases, ParentZones parents) {}

  private final List<BindableService> all;
  private volatile Optional<Jobs> jobs = Optional.empty();

  PeerServices(NodeContext local, ClusterNode node, DirectoryVault vault) {
    Supplier<Settings> settings = () -> node.state().settings();
    var served = local.zones().served();
    var client =
        new DnsClient(
            TransferLimits.DEFAULT, local.sockets(), InstantSource.system(), new SecureRandom());
    all =
        List.of(
            new ForwardedRequestService(settings, this::requestHandler),
            new AliasTargetService(served, settings, () -> jobs.map(Jobs::aliases)),
            new ForwardZoneService(served, settings),
            new ZoneCutService(() -> jobs.map(Jobs::parents)),
            new TransferProxyService(settings, client),
            new NotifyForwarder(() -> jobs.map(started -> started.transfers().refresh())),
            new VaultService(
                vault,
                () -> settings.get().backups().backupSigner(),
                other -> NodePermissions.isRestricted(settings.get(), other),
                InstantSource.system()),
            new FileBackupSigningService(node::authority),
            local.pools().service());
  }

  List<BindableService> all() {
    return all;
  }

  void connect(TransferServices transfers, AliasJob aliases, ParentZones parents) {
    jobs = Optional.of(new Jobs(transfers, aliases, parents));
  }

  private DnsRequestHandler requestHandler() {
    return jobs.flatMap(started -> started.transfers().requestHandler())
        .orElseThrow(
            () -> Status.UNAVAILABLE.withDescription("this node is starting").asRuntimeException());
  }
}
