package io.swarmdns.server.daemon;

import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.enrolment.BootstrapDecision;
import io.swarmdns.peer.enrolment.BootstrapListener;
import io.swarmdns.peer.enrolment.BootstrapPeer;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.peer.enrolment.BootstrapProbe;
import io.swarmdns.peer.enrolment.BootstrapSecret;
import io.swarmdns.peer.enrolment.EnrolmentClient;
import io.swarmdns.peer.enrolment.PeerState;
import io.swarmdns.peer.identity.NodeName;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.metrics.Metrics;
import io.swarmdns.server.metrics.NodeMetrics;
import io.swarmdns.server.querylog.TopQueries;
import io.swarmdns.server.status.NodeStatus;
import io.swarmdns.server.status.StatusServer;
import io.swarmdns.system.BuildInfo;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates or joins a cluster before the node starts; [BootstrapDecision] chooses between the two.
/// Until the node is a cluster member, it answers only bootstrap probes and health checks. Not
/// thread-safe.
public final class Bootstrap {
  private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);
  private static final Duration PAUSE_MIN = Duration.ofMillis(200);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

  /// While the node waits for a cluster, an unchanged reason for waiting is logged again at this
  /// interval.
  private static final Duration LOG_REPEAT_INTERVAL = Duration.ofMinutes(1);

  private final Configuration configuration;
  private final BootstrapPlan plan;
  private final BootstrapSecret secret;
  private final ClusterFiles files;
  private final BootstrapFiles state;
  private final String name;
  private final BootstrapPeer self;
  private final BootstrapDecision decision;
  private final Optional<Restore> restore;

  private Map<BootstrapPeer, PeerState> previous = Map.of();

  /// Creates a cluster from backups. The caller has locked the data directory.
  @FunctionalInterface
  public interface Restore {
    void run(Path rootKey, Path adminIdentity) throws IOException, GeneralSecurityException;
  }

  /// Validates the bootstrap configuration without changing any file.
  ///
  /// @param file the configuration file
  /// @throws IOException if this node is not among the peers, or has no valid secret
  private Bootstrap(
      Configuration configuration, Path file, BootstrapPlan plan, Optional<Restore> restore)
      throws IOException {
    this.restore = restore;
    this.configuration = configuration;
    this.plan = plan;
    secret = new BootstrapSecret(plan.secretFile());
    secret.check();
    files = new ClusterFiles(configuration.node().dataDirectory());
    state = new BootstrapFiles(configuration, file);
    name = new NodeOptions(configuration).memberName();
    self = ownEntry();
    decision = new BootstrapDecision(plan, self);
  }

  /// Returns the bootstrap procedure; empty if bootstrap is not configured or the node is already a
  /// cluster member.
  public static Optional<Bootstrap> ifNeeded(Configuration configuration, Path file)
      throws IOException {
    var plan = configuration.bootstrap().plan();
    return plan.isPresent() && new ClusterFiles(configuration.node().dataDirectory()).isStandalone()
        ? Optional.of(new Bootstrap(configuration, file, plan.get(), Optional.empty()))
        : Optional.empty();
  }

  /// Returns a bootstrap procedure that restores a cluster instead of founding an empty one.
  /// Existing backups and `found: false` do not prevent the restore, but all other conditions for
  /// founding apply.
  public static Bootstrap restoring(Configuration configuration, Path file, Restore restore)
      throws IOException {
    var plan =
        configuration
            .bootstrap()
            .plan()
            .orElseThrow(
                () -> new IOException("--bootstrap requires swarm.bootstrap.peers in " + file));
    return new Bootstrap(configuration, file, plan.withFounding(), Optional.of(restore));
  }

  private BootstrapPeer ownEntry() throws IOException {
    if (!NodeName.isValid(name)) {
      throw new IOException(
          "'"
              + name
              + "' is not a valid node name: set node.name to 1 to 63 characters from a-z, 0-9 and -");
    }
    int port = configuration.cluster().port();
    return plan.peer(name)
        .or(() -> plan.peers().stream().filter(this::hasOwnAddress).findFirst())
        .filter(peer -> peer.address().port() == port)
        .orElseThrow(() ->
            new IOException(
                ("swarm.bootstrap.peers has no entry for this node (name %s,"
                        + " swarm.port %d); add %s=HOST:%d on all nodes, or set node.name")
                    .formatted(name, port, name, port)));
  }

  private boolean hasOwnAddress(BootstrapPeer peer) {
    var cluster = configuration.cluster();
    return peer.name().isEmpty()
        && cluster
            .address()
            .or(() -> LocalHostAddress.towards(List.of(peer.address())))
            .filter(host -> peer.address().host().equals(host))
            .isPresent()
        && peer.address().port() == cluster.port();
  }

  /// Blocks until the node has created or joined a cluster.
  ///
  /// @throws InterruptedException if the node is shut down while it waits
  public void run() throws IOException, InterruptedException {
    LOG.info(
        "node {} is not a cluster member yet; probing the nodes in swarm.bootstrap.peers", name);
    boolean wasStandalone = DataDirectory.wasUsed(files.dataDirectory());
    try (var directory = DataDirectory.lockForSetup(files.dataDirectory());
        var metrics =
            new Metrics(
                List.of(new NodeMetrics(BuildInfo.version(), name, () -> NodeState.SETUP)));
        var _ = healthEndpoint(metrics)) {
      if (wasStandalone) {
        files.requestZoneImport();
      }
      PrivateFiles.makeDirectory(BootstrapFiles.directory(files.dataDirectory()));
      files.saveAddress(self.address().host());
      var options = new NodeOptions(configuration).cluster(files);
      var control = options.binder().availableAddress(options.controlPort());
      try (var listener = new BootstrapListener(control, plan, self)) {
        if (!files.isMember()) { // Locking completes an interrupted join.
          awaitCluster(listener);
        }
      }
      directory.finishSetup();
    }
  }

  /// Starts the health endpoint, if enabled, so that an orchestrator sees that the waiting node is
  /// alive but not ready.
  private @Nullable StatusServer healthEndpoint(Metrics metrics) throws IOException {
    if (!configuration.metrics().enabled()) {
      return null;
    }
    var noZones = new ServedZones(new ZoneStore(NameHash.random(), ZoneValidator.NONE));
    return StatusServer.start(
        configuration.metrics().address(),
        metrics,
        new TopQueries(noZones),
        () -> new NodeStatus(NodeState.SETUP, 0, 0, List.of()));
  }

  private void awaitCluster(BootstrapListener listener) throws IOException, InterruptedException {
    String logged = "";
    long loggedNanos = 0;
    long pauseMillis = PAUSE_MIN.toMillis();
    for (var reason = probeRound(listener); reason.isPresent(); reason = probeRound(listener)) {
      boolean isNew = !reason.get().equals(logged);
      if (isNew || System.nanoTime() - loggedNanos > LOG_REPEAT_INTERVAL.toNanos()) {
        logged = reason.get();
        loggedNanos = System.nanoTime();
        LOG.info("waiting for a cluster: {}", logged);
      }
      pauseMillis =
          isNew ? PAUSE_MIN.toMillis() : Math.min(pauseMillis * 3 / 2, PAUSE_MAX.toMillis());
      Thread.sleep(pauseMillis);
    }
  }

  /// Probes all peers once, and then joins a cluster, creates one or keeps waiting.
  ///
  /// @return the reason for waiting; empty once the node is a member
  private Optional<String> probeRound(BootstrapListener listener)
      throws IOException, InterruptedException {
    var current = new BootstrapProbe(secret).probeAll(decision.others());
    // Skip the check for earlier backups if a cluster is running, so that an unreachable vault
    // cannot delay joining.
    boolean hasCluster = current.values().stream().anyMatch(PeerState.Member.class::isInstance);
    var evidence = hasCluster ? Optional.<String>empty() : evidence();
    listener.announce(decision.objection(evidence, current));
    var step = decision.next(evidence, previous, current);
    previous = current;
    return switch (step) {
      case BootstrapDecision.Wait(var reason) -> Optional.of(reason);
      case BootstrapDecision.Join cluster -> join(cluster, listener);
      case BootstrapDecision.Found _ -> {
        foundCluster();
        yield Optional.empty();
      }
    };
  }

  private Optional<String> evidence() {
    return restore.isPresent() ? state.localEvidence() : state.evidence();
  }

  private Optional<String> join(BootstrapDecision.Join cluster, BootstrapListener listener)
      throws IOException {
    state.beginEnrolment(cluster.rootFingerprint());
    EnrolmentClient.Joined joined;
    try {
      joined =
          new EnrolmentClient(InstantSource.system())
              .join(cluster, secret, self, name, listener.key());
    } catch (IOException e) {
      return Optional.of(FailureText.of(e));
    }
    files.setup().join(joined);
    LOG.info(
        "joined cluster {} with the role {}",
        joined.identity().subject().cluster(),
        joined.admission().role());
    return Optional.empty();
  }

  private void foundCluster() throws IOException {
    state.beginFounding();
    try {
      if (restore.isPresent()) {
        restore.get().run(state.rootKey(), state.adminIdentity());
        state.endFounding();
        return;
      }
      String cluster =
          ClusterFounder.bootstrap(
              files,
              new NodeOptions(configuration).cluster(files),
              name,
              state.rootKey(),
              state.adminIdentity(),
              plan.awaitedFounders());
      state.endFounding();
      LOG.info(
          "created cluster {}, which accepts changes once {} founders have joined. Move"
              + " the root key {} off this machine; the administrator's identity is in {}",
          cluster,
          plan.awaitedFounders(),
          state.rootKey(),
          state.adminIdentity());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot create the cluster's certificates: " + e.getMessage(), e);
    }
  }
}
