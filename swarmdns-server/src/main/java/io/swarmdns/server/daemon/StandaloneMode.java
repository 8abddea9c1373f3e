package io.swarmdns.server.daemon;

import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.peer.channel.ActivationSocket;
import io.swarmdns.server.zones.LoadReport;
import io.swarmdns.server.zones.ZoneDirectory;
import io.swarmdns.server.zones.ZoneImageCache;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.transport.core.Relay;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The operating mode of a standalone node, which serves zones from files. On the first `swarmctl`
/// call, the node becomes a one-node cluster, and changes made through the admin service are stored
/// in the node's replicated log.
final class StandaloneMode implements NodeMode {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneMode.class);

  /// The number of loaded records from which a garbage collection is run after the load. Loading
  /// this many records leaves tens of megabytes of garbage on the heap.
  private static final long GC_RECORDS_MIN = 200_000;

  /// The maximum wait for the first change in a new replicated log to commit. A full disk, for
  /// example, can prevent that commit.
  private static final Duration FOUNDING_TIMEOUT = Duration.ofSeconds(10);

  /// The free disk space required to create a new identity and replicated log, with a wide margin.
  private static final long FOUNDING_BYTES = 1 << 20;

  private final NodeContext context;
  private final ZoneDirectory directory;
  private volatile @Nullable ClusterNode cluster;
  private volatile @Nullable ClusterServices services;
  private @Nullable ActivationSocket activationSocket;

  /// @param cache stores the images of the loaded zones across restarts
  /// @throws IOException with a message for the operator
  StandaloneMode(NodeContext context, ZoneImageCache cache) throws IOException {
    this.context = context;
    if (context.file().isPresent()) {
      MemberMarkerFile.forConfig(context.file().get())
          .requireAbsent(context.files().dataDirectory());
    }
    var zones = context.configuration().zones();
    // Without its zone directory, the node would start and refuse all queries for its zones.
    ConfigFileChecks.requireDirectory(zones.directory());
    directory =
        new ZoneDirectory(
            context.options().zoneFiles(),
            context.options().zoneLoadThreads(),
            context.zones().rootStore(),
            cache,
            InstantSource.system());
  }

  @Override
  public void start() throws IOException, InterruptedException {
    LOG.info(
        "running as a standalone node; to form a cluster,"
            + " use swarmdnsd init or swarmdnsd join");
    context.stateListener().accept(NodeState.INITIALIZE);
    var socket = context.options().cluster(context.files()).adminSocket();
    // Open the replicated log before loading the zone files. The log holds the zones that were
    // detached from their files with swarmctl zone release, and those files must be skipped.
    if (context.files().hasLog() || WebServices.areEnabled(context.configuration())) {
      startClusterNode(socket);
    }
    reloadZoneFiles();
    if (cluster == null) {
      awaitFirstCall(socket); // first, so that swarmctl works as soon as the node answers
    }
    context.queries().start(Relay.NONE);
    context.stateListener().accept(NodeState.READY);
    LOG.info("ready");
  }

  private void awaitFirstCall(Path socket) {
    var serviceSocket = socket.resolveSibling("." + socket.getFileName() + ".node");
    try {
      activationSocket = ActivationSocket.listen(socket, () -> startClusterNode(serviceSocket));
    } catch (IOException e) {
      LOG.warn(
          ProblemMarkers.UNTIL_RESTART,
          "cannot open the admin socket, so swarmctl cannot connect to this node: {}",
          FailureText.of(e));
    }
  }

  /// Starts the one-node cluster: the replicated log, the cluster settings and the admin service
  /// for `swarmctl`. Does nothing if the cluster is already running.
  ///
  /// @return the socket of the admin service
  private synchronized Path startClusterNode(Path socket) throws IOException {
    if (cluster != null) {
      return socket;
    }
    var options = context.options();
    boolean isFounding = !context.files().hasLog();
    if (isFounding) {
      requireSpaceToFound();
    }
    if (!context.files().hasIdentity()) {
      try {
        ClusterFounder.foundStandalone(context.files(), options.nodeName());
      } catch (GeneralSecurityException e) {
        throw new IOException("cannot create the certificate of this standalone node", e);
      }
    }
    var ready = new CountDownLatch(1);
    var node =
        new ClusterNode(
            context.files(),
            options.cluster(context.files()).standalone(socket),
            context.zones(),
            context.timer(),
            context.clock(),
            phase -> {
              if (phase == NodeState.READY) {
                ready.countDown();
              }
            },
            () -> {});
    node.state().setZoneFiles(new GroupContents.ZoneFiles(node.name(), directory::hasRead));
    node.state().setZoneFileInventory(directory::inventory);
    context.prepareFor(node);
    ClusterServices started;
    try {
      node.open();
      started = new ClusterServices(context, node, Optional.empty());
    } catch (IOException | RuntimeException e) {
      node.close();
      throw e;
    }
    cluster = node;
    services = started;
    ThreadPriorities.lowerAllButEventLoops(options.nodeName());
    if (isFounding) {
      awaitFounding(ready);
    }
    return socket;
  }

  /// Fails if the disk is too full to create the replicated log. A partly created log would prevent
  /// the next start.
  private void requireSpaceToFound() throws IOException {
    var data = context.files().dataDirectory();
    if (data.toFile().getUsableSpace() < FOUNDING_BYTES) {
      throw new IOException(
          "cannot create the replicated log that swarmctl and the HTTP API need: the disk of "
              + data
              + " is full; free some space and try again");
    }
  }

  /// Waits until the new replicated log is ready, which delays the first `swarmctl` command. Until
  /// the log is ready, the cluster has no feature level, and commands that require a minimum level
  /// would be rejected.
  private static void awaitFounding(CountDownLatch ready) {
    try {
      if (!ready.await(FOUNDING_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        LOG.warn(
            "the new replicated log is not ready after {} s; swarmctl commands may be rejected",
            FOUNDING_TIMEOUT.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void reloadZoneFiles() throws InterruptedException {
    var report = directory.load(zone -> cluster().filter(it -> it.state().has(zone)).isPresent());
    context.loadStatus().update(report);
    gcAfterLargeLoad(report);
  }

  /// Runs the garbage collector after a large load, to return memory to the operating system.
  /// Queries do not allocate, so the collector would otherwise not run for a long time.
  private static void gcAfterLargeLoad(LoadReport report) {
    if (report.records() >= GC_RECORDS_MIN) {
      System.gc();
    }
  }

  @Override
  public Optional<ClusterNode> cluster() {
    return Optional.ofNullable(cluster);
  }

  @Override
  public Optional<ClusterServices> services() {
    return Optional.ofNullable(services);
  }

  @Override
  public void leave() throws IOException {
    if (activationSocket != null) {
      activationSocket.close();
    }
    services().ifPresent(ClusterServices::close);
    cluster().ifPresent(ClusterNode::leave);
  }

  @Override
  public void close() {
    cluster().ifPresent(ClusterNode::close);
  }
}
