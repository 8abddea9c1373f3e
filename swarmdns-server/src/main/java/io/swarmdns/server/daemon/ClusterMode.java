package io.swarmdns.server.daemon;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.status.RelayMetrics;
import io.swarmdns.routing.pheromone.LoopUtilization;
import io.swarmdns.zone.cookie.CookieSecrets;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The operating mode of a node that is a cluster member. The node's zones come from the replicated
/// log.
final class ClusterMode implements NodeMode {
  private final NodeContext context;
  private final ClusterNode node;
  private volatile @Nullable ClusterServices services;
  private volatile @Nullable RelayEndpoints relaying;
  private volatile boolean isReady;

  /// The cluster settings that were applied most recently.
  private volatile @Nullable Settings appliedSettings;

  /// @param onEvicted runs when the cluster has removed this node, or when another process is
  ///   running as the same node
  /// @throws IOException with a message for the operator
  ClusterMode(NodeContext context, Runnable onEvicted) throws IOException {
    this.context = context;
    if (context.configuration().cluster().follow()) {
      ConfigFileChecks.requireDirectory(context.configuration().zones().directory());
    }
    node =
        new ClusterNode(
            context.files(),
            context.options().cluster(context.files()),
            context.zones(),
            context.timer(),
            context.clock(),
            this::enter,
            onEvicted);
  }

  private void enter(NodeState phase) {
    context.stateListener().accept(phase);
    isReady = phase == NodeState.READY;
    if (isReady) {
      reloadZoneFiles();
    }
  }

  /// Starts the node. The zones on the local disk are served before other nodes are contacted,
  /// because all nodes of the cluster might be starting at the same time.
  @Override
  public void start() throws IOException {
    context.prepareFor(node);
    boolean early = node.serveDuringRestore();
    if (early) {
      startAnswering();
    }
    node.open();
    node.state().subscribe((_, _) -> applySettings());
    applySettings();
    if (!early) {
      startAnswering();
    }
    services = new ClusterServices(context, node, relaying());
    if (isReady) { // the node became ready before the services could be notified
      reloadZoneFiles();
    }
  }

  private void startAnswering() throws IOException {
    if (node.answersQueries()) {
      var relay =
          new RelayEndpoints(
              node.trust(),
              context.options().relaying(),
              context.queries().newResponder(),
              new LoopUtilization(context.queries()::loopCpuNanos),
              node.localCopies(),
              node.timer());
      relaying = relay;
      context.monitoring().addMetrics(new RelayMetrics(relay::counters));
      node.attachRelay(relay);
      context.queries().start(relay);
    }
  }

  /// Applies changed cluster settings: disconnects revoked peers and installs the shared DNS cookie
  /// secrets.
  @SuppressWarnings(
      // Every change creates a new Settings object, and a deep comparison would be expensive.
      "ReferenceEquality")
  private void applySettings() {
    var settings = node.state().settings();
    if (settings == appliedSettings) {
      return;
    }
    appliedSettings = settings;
    node.disconnectRevoked();
    settings
        .cookieSecrets()
        .map(list -> list.getSecretsList().stream().map(ByteString::toByteArray).toList())
        .ifPresent(secrets -> context.queries().clusterSecrets(CookieSecrets.of(secrets)));
  }

  @Override
  public void reloadZoneFiles() {
    services().ifPresent(ClusterServices::reloadZoneFiles);
  }

  @Override
  public Optional<ClusterNode> cluster() {
    return Optional.of(node);
  }

  @Override
  public Optional<ClusterServices> services() {
    return Optional.ofNullable(services);
  }

  private Optional<RelayEndpoints> relaying() {
    return Optional.ofNullable(relaying);
  }

  @Override
  public void leave() {
    services().ifPresent(ClusterServices::close);
    node.leave();
  }

  @Override
  public void close() {
    node.close();
    relaying().ifPresent(RelayEndpoints::close);
  }
}
