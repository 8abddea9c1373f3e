package io.swarmdns.server.daemon;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.StubResolver;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.cluster.health.PoolHealth;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.system.pki.TrustStore;
import io.swarmdns.transport.probe.NettyCheckRunner;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.CheckRunner;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Creates the [CheckRunner] of a node from its configuration.
final class CheckRunners {
  private CheckRunners() {}

  /// @throws IOException if `health.ca-file` is unusable
  static CheckRunner create(
      Configuration configuration,
      PoolHealth node,
      Consumer<CheckRunner.Report> reports,
      SharedTimer timer)
      throws IOException {
    return new NettyCheckRunner(
        guard(configuration, node::cluster),
        trust(configuration),
        node::resolve,
        node::details,
        reports,
        timer.watch(new TaskMonitor("health checks")));
  }

  static TrustStore trust(Configuration configuration) throws IOException {
    var caFile = configuration.health().caFile();
    if (caFile.isPresent()) {
      try {
        var _ = TrustStore.read(caFile.get());
      } catch (IOException e) {
        throw new IOException("cannot use health.ca-file: " + ExceptionText.of(e), e);
      }
    }
    return TrustStore.of(caFile);
  }

  static AddressGuard guard(
      Configuration configuration, Supplier<Optional<ClusterContext>> cluster) {
    var controlPorts =
        new ControlPorts(
            configuration, () -> cluster.get().map(CheckRunners::nodes).orElse(List.of()));
    return new AddressGuard(configuration.health().allowNetworks(), controlPorts);
  }

  private static List<NodeMetadata> nodes(ClusterContext context) {
    return context.state().settings().nodes().keySet().stream()
        .flatMap(node -> context.peers().status(node).stream())
        .map(status -> status.metadata())
        .toList();
  }

  /// Returns the client of `alias.resolvers`.
  static StubResolver resolver(Configuration configuration) {
    var sockets = new SystemSockets(configuration.transfers().sourceAddresses());
    return StubResolver.of(
        new DnsClient(TransferLimits.SMALL, sockets, InstantSource.system(), new SecureRandom()),
        configuration.alias().resolvers().stream()
            .map(server -> new ServerAddress(server.getAddress(), server.getPort()))
            .toList());
  }
}
