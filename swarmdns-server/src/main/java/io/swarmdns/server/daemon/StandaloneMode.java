package io.swarmdns.server.daemon;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.gossip.channel.ActivationSocket;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.server.zones.LoadReport;
import io.swarmdns.server.zones.ZoneCache;
import io.swarmdns.server.zones.ZoneDirectory;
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

/// A node that is alone. Its zones come from files; with the first call of `swarmctl` it becomes a
/// swarm of one, whose log has what is changed by calls.
final class StandaloneMode implements NodeMode {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneMode.class);

  /// A load of so many records leaves tens of megabytes behind.
  private static final long RECORDS_WORTH_COLLECTING = 200_000;

  /// The longest wait for the founding change. A full disk, for example, prevents that change.
  private static final Duration FOUNDING_TIMEOUT = Duration.ofSeconds(10);

  /// Ample space for the files of a new identity and a new log.
  private static final long FOUNDING_BYTES = 1 << 20;

  private final NodeParts parts;
  private final ZoneDirectory directory;
  private volatile @Nullable ClusterNode swarm;
  private volatile @Nullable SwarmTasks tasks;
  private @Nullable ActivationSocket firstCall;

  /// @param cache of the zones that are read
  /// @throws IOException with a message for the operator
  StandaloneMode(NodeParts parts, ZoneCache cache) throws IOException {
    this.parts = parts;
    if (parts.file().isPresent()) {
      MemberMark.beside(parts.file().get()).requireNone(parts.files().dataDirectory());
    }
    var zones = parts.configuration().zones();
    // A node that started without would refuse its zones to the world.
    NamedFiles.requireDirectory(zones.directory());
    directory =
        new ZoneDirectory(
            parts.options().zoneFiles(),
            parts.options().zoneLoadThreads(),
            parts.zones().rootStore(),
            cache,
            InstantSource.system());
  }

  @Override
  public void start() throws IOException, InterruptedException {
    LOG.info("alone: swarmdnsd init or swarmdnsd join would let others be asked, too");
    parts.phases().accept(NodeState.INITIALIZE);
    var socket = parts.options().swarm(parts.files()).adminSocket();
    if (parts.files().hasLog()
        || WebServices.areWanted(
            parts.configuration())) { // before the files: what was released from them is not read
      // there
      becomeSwarm(socket);
    }
    readFiles();
    parts.queries().start(Relay.NONE);
    parts.phases().accept(NodeState.READY);
    LOG.info("ready");
    if (swarm == null) {
      awaitFirstCall(socket);
    }
  }

  private void awaitFirstCall(Path socket) {
    var services = socket.resolveSibling("." + socket.getFileName() + ".node");
    try {
      firstCall = ActivationSocket.listen(socket, () -> becomeSwarm(services));
    } catch (IOException e) {
      LOG.warn("swarmctl cannot be answered here: {}", FailureText.of(e));
    }
  }

  /// Gives the node what those of a swarm have: a log, settings, and services for swarmctl.
  ///
  /// @return the socket of these
  private synchronized Path becomeSwarm(Path socket) throws IOException {
    if (swarm != null) {
      return socket;
    }
    var options = parts.options();
    boolean isFounding = !parts.files().hasLog();
    if (isFounding) {
      requireSpaceToFound();
    }
    if (!parts.files().hasIdentity()) {
      try {
        ClusterFounder.foundStandalone(parts.files(), options.nodeName());
      } catch (GeneralSecurityException e) {
        throw new IOException("this node cannot certify itself", e);
      }
    }
    var ready = new CountDownLatch(1);
    var member =
        new ClusterNode(
            parts.files(),
            options.swarm(parts.files()).standalone(socket),
            parts.zones(),
            phase -> {
              if (phase == NodeState.READY) {
                ready.countDown();
              }
            },
            () -> {});
    member.state().setZoneFiles(new GroupState.ZoneFiles(member.name(), directory::hasRead));
    var todo = parts.tasks(member);
    try {
      member.open();
      todo.start(Optional.empty());
    } catch (IOException | RuntimeException e) {
      member.close();
      throw e;
    }
    swarm = member;
    tasks = todo;
    ThreadPriorities.lowerAllButEventLoops(options.nodeName());
    if (isFounding) {
      awaitFounding(ready);
    }
    return socket;
  }

  /// A log that is only partly created would prevent the next start.
  private void requireSpaceToFound() throws IOException {
    var data = parts.files().dataDirectory();
    if (data.toFile().getUsableSpace() < FOUNDING_BYTES) {
      throw new IOException(
          "cannot create the log that swarmctl and the HTTP API need: the disk of "
              + data
              + " is full; free space and try again");
    }
  }

  /// Holds back the first command, which would be rejected if it needs a feature level.
  private static void awaitFounding(CountDownLatch ready) {
    try {
      if (!ready.await(FOUNDING_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        LOG.warn(
            "the new log is not ready after {} s; commands may be rejected",
            FOUNDING_TIMEOUT.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void readFiles() throws InterruptedException {
    var report = directory.load(origin -> swarm().filter(it -> it.state().has(origin)).isPresent());
    parts.loaded().loaded(report);
    collectAfter(report);
  }

  /// Collects what a load has left on the heap, so that the system gets the memory back: nothing
  /// else would make the collector run for a long time.
  private static void collectAfter(LoadReport report) {
    if (report.records() >= RECORDS_WORTH_COLLECTING) {
      System.gc();
    }
  }

  @Override
  public Optional<ClusterNode> swarm() {
    return Optional.ofNullable(swarm);
  }

  @Override
  public Optional<SwarmTasks> tasks() {
    return Optional.ofNullable(tasks);
  }

  @Override
  public Optional<RelayEndpoints> relaying() {
    return Optional.empty();
  }

  @Override
  public void leave() throws IOException {
    if (firstCall != null) {
      firstCall.close();
    }
    tasks().ifPresent(SwarmTasks::close);
    swarm().ifPresent(ClusterNode::leave);
  }

  @Override
  public void close() {
    swarm().ifPresent(ClusterNode::close);
  }
}
