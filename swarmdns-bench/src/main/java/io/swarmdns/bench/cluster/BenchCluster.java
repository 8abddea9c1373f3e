package io.swarmdns.bench.cluster;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusException;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.SwarmStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// A cluster of real processes on this machine, created with `swarmdnsd init` and `swarmdnsd join`
/// as an operator would.
///
/// This class is not thread-safe, but the nodes' admin clients are thread-safe. Closing the cluster
/// stops all of its processes.
public final class BenchCluster implements AutoCloseable {
  /// The default timeout for waiting on the cluster. It is generous because the machine might be
  /// busy with other work.
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// The mean CPU use per node, as a fraction of one core, below which the cluster counts as idle.
  private static final double IDLE_CPU_SHARE = 0.12;

  private static final long IDLE_POLL_MILLIS = 3_000;
  private static final int IDLE_POLLS_MAX = 30;

  private final List<BenchNode> nodes = new ArrayList<>();

  /// Creates an empty cluster, to which nodes are added later.
  public BenchCluster() {}

  /// Creates a cluster of these nodes, and waits until each node is READY and is either a voter or
  /// a non-voting member.
  ///
  /// @param homes at least one node configuration; the nodes' directories are emptied first
  /// @throws IOException if the cluster cannot be created; the end of each node's log is attached
  public static BenchCluster create(NodeLauncher program, List<BenchNodeConfig> homes)
      throws IOException, InterruptedException {
    return create(homes, home -> program);
  }

  /// Creates a cluster with a separate launcher for each node.
  public static BenchCluster create(
      List<BenchNodeConfig> homes, Function<BenchNodeConfig, NodeLauncher> programs)
      throws IOException, InterruptedException {
    var cluster = new BenchCluster();
    try {
      for (BenchNodeConfig home : homes) {
        cluster.add(programs.apply(home), home);
      }
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      e.addSuppressed(new IOException(cluster.logTails()));
      cluster.close();
      throw e;
    }
  }

  /// Returns configurations for nodes `n1`, `n2`, … at the addresses PREFIX1, PREFIX2, …. Each node
  /// gets its own subdirectory of `directory`.
  ///
  /// @param prefix the leading part of the addresses; for example, `127.0.0.1` gives `n1` the
  ///   address 127.0.0.11
  public static List<BenchNodeConfig> homes(
      int count, String prefix, BenchNodeConfig.Ports ports, Path directory) {
    var homes = new ArrayList<BenchNodeConfig>();
    for (int i = 1; i <= count; i++) {
      homes.add(BenchNodeConfig.of("n" + i, prefix + i, ports, directory.resolve("n" + i)));
    }
    return homes;
  }

  /// Adds and starts a node. The first node creates the cluster, and later nodes join it. Waits
  /// until the node is READY and is a voter or a non-voting member.
  public BenchNode add(NodeLauncher program, BenchNodeConfig home)
      throws IOException, InterruptedException {
    var node = prepare(program, home);
    node.start();
    awaitHealthy();
    return node;
  }

  /// Initializes or enrols a node without starting it. The caller must start the node.
  public BenchNode prepare(NodeLauncher program, BenchNodeConfig home)
      throws IOException, InterruptedException {
    clearDirectory(home.directory());
    clearDirectory(home.data());
    var node = new BenchNode(program, home);
    if (nodes.isEmpty()) {
      node.initCluster();
    } else {
      node.command("join", List.of(token(nodes.getFirst())));
    }
    nodes.add(node);
    return node;
  }

  /// Enrols a removed node again with an empty data directory, without starting it.
  public void rejoin(BenchNode node) throws IOException, InterruptedException {
    clearDirectory(node.home().data());
    node.command("join", List.of(token(nodesExcept(node).getFirst())));
  }

  private static String token(BenchNode at) throws IOException {
    try {
      return at.admin().token();
    } catch (StatusException e) {
      throw new IOException("cannot create a join token on node " + at.name(), e);
    }
  }

  /// Deletes a directory's contents. The directory itself is kept, because it may be a mount point.
  public static void clearDirectory(Path directory) throws IOException {
    Files.createDirectories(directory);
    try (var files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        if (!file.equals(directory)) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  /// Stops a node that has been removed from the cluster, and excludes it from later checks.
  public void forget(BenchNode node) {
    node.close();
    nodes.remove(node);
  }

  public List<BenchNode> nodes() {
    return List.copyOf(nodes);
  }

  public List<BenchNode> nodesExcept(BenchNode excluded) {
    return nodes.stream().filter(node -> !node.equals(excluded)).toList();
  }

  public BenchNode node(int index) {
    return nodes.get(index);
  }

  public List<BenchAdminClient> admins() {
    return nodes.stream().map(BenchNode::admin).toList();
  }

  /// Waits until the cluster is healthy: every node sees all nodes as alive, READY and members of
  /// the replicated log, the number of voters is as expected, and all nodes report the same leader.
  public void awaitHealthy() throws IOException, InterruptedException {
    awaitHealthy(TIMEOUT);
  }

  /// Waits until the cluster is healthy, with a custom timeout for cases in which nodes need a long
  /// time to catch up.
  public void awaitHealthy(Duration timeout) throws IOException, InterruptedException {
    try {
      Await.until(
          "all " + nodes.size() + " nodes are READY and agree on the leader",
          timeout,
          this::isHealthy);
    } catch (IOException e) {
      throw new IOException(e.getMessage() + statuses(), e);
    }
  }

  /// Waits until the nodes' CPU use is low. Nodes spend about their first minute on JIT
  /// compilation, so only later measurements represent normal operation.
  public void awaitIdle() throws IOException, InterruptedException {
    double busy = 1;
    for (int i = 0; i < IDLE_POLLS_MAX && busy > IDLE_CPU_SHARE; i++) {
      long before = cpuMicros();
      Thread.sleep(IDLE_POLL_MILLIS);
      busy = (cpuMicros() - before) / 1e3 / IDLE_POLL_MILLIS / nodes.size();
    }
  }

  /// Returns the total CPU time of all nodes, in microseconds.
  public long cpuMicros() throws IOException {
    long all = 0;
    for (BenchNode node : nodes) {
      all += node.cpuMicros();
    }
    return all;
  }

  /// Describes each node's view of the cluster, for error messages.
  public String statuses() {
    var statuses = new StringBuilder();
    for (BenchNode node : nodes) {
      statuses.append("\n").append(node.name()).append(": ");
      statuses.append(
          node.isRunning()
              ? status(node).map(SwarmStatus::toString).orElse("no response")
              : "exited");
    }
    return statuses.toString();
  }

  /// Returns whether the conditions of [#awaitHealthy] hold now.
  public boolean isHealthy() {
    Set<String> leaders = new HashSet<>();
    for (BenchNode node : nodes) {
      if (!node.isRunning()) {
        return false;
      }
      var status = status(node);
      if (status.isEmpty() || !seesAll(status.get())) {
        return false;
      }
      leaders.add(status.get().getLeader());
    }
    return leaders.size() == 1 && !leaders.contains("");
  }

  private boolean seesAll(SwarmStatus status) {
    long ready = status.getNodesList().stream().filter(BenchCluster::isReady).count();
    long voters =
        status.getNodesList().stream()
            .filter(node ->
                node.getVote() == NodeStatus.Vote.VOTER || node.getVote() == NodeStatus.Vote.LEADER)
            .count();
    return ready == nodes.size() && voters == votersOf(nodes.size(), status.getWantedVoters());
  }

  /// Returns the expected number of voters in a cluster of `count` nodes: the largest odd number
  /// that does not exceed `count`, but at most `wanted`.
  private static int votersOf(int count, int wanted) {
    return Math.min(wanted, count % 2 == 0 ? count - 1 : count);
  }

  private static boolean isReady(NodeStatus node) {
    return node.getLiveness() == NodeStatus.Liveness.ALIVE_NODE
        && node.getMetadata().getPhase() == io.swarmdns.proto.Phase.READY
        && node.getVote() != NodeStatus.Vote.NOT_IN_LOG;
  }

  /// Returns the node's view of the cluster, or empty if the status call fails.
  public static Optional<SwarmStatus> status(BenchNode node) {
    try {
      return Optional.of(node.admin().status());
    } catch (StatusException e) {
      node.admin().resetBackoff();
      return Optional.empty();
    }
  }

  /// Returns the current leader, or empty if none is known. Queries the running nodes in turn, and
  /// ignores a reported leader whose process is not running.
  public Optional<BenchNode> leader() {
    for (BenchNode node : nodes) {
      if (!node.isRunning()) {
        continue;
      }
      var name = status(node).map(SwarmStatus::getLeader).orElse("");
      var leader = nodes.stream().filter(each -> each.name().equals(name)).findFirst();
      if (leader.isPresent() && leader.get().isRunning()) {
        return leader;
      }
    }
    return Optional.empty();
  }

  /// Submits an edit, and retries until it is committed.
  public void edit(EditRequest request) throws IOException, InterruptedException {
    new RetryingClient(admins(), TIMEOUT).submit(request);
  }

  /// Waits until all running nodes hold the zone with the same serial and digest.
  ///
  /// @throws IOException on timeout; the message lists each node's serial and digest
  public void awaitEqual(String origin) throws IOException, InterruptedException {
    try {
      Await.until(
          "all nodes hold the same version of " + origin,
          TIMEOUT,
          () -> contents(origin).size() == 1);
    } catch (IOException e) {
      throw new IOException(e.getMessage() + views(origin), e);
    }
  }

  /// Describes each running node's version of the zone and its view of the replicated log, for
  /// error messages.
  private String views(String origin) {
    var views = new StringBuilder();
    for (BenchNode node : nodes) {
      if (node.isRunning()) {
        views.append('\n').append(node.name()).append(": ").append(content(node, origin));
        status(node)
            .ifPresent(status -> {
              views.append(", leader ").append(status.getLeader());
              views.append(", committed index ").append(status.getCommittedIndex());
              for (var each : status.getNodesList()) {
                views.append(", ").append(each.getMetadata().getName()).append(" applied index ");
                views.append(each.getAppliedIndex());
              }
            });
      }
    }
    return views.toString();
  }

  /// Returns the distinct versions of a zone on the running nodes, as serial and digest. A node
  /// that fails to respond counts as a separate version.
  private Set<String> contents(String origin) {
    var contents = new HashSet<String>();
    for (BenchNode node : nodes) {
      if (node.isRunning()) {
        contents.add(content(node, origin));
      }
    }
    return contents;
  }

  private static String content(BenchNode node, String origin) {
    try {
      var zone = node.admin().zone(origin);
      return zone.getSerial() + " " + hex(zone.getDigest());
    } catch (StatusException e) {
      node.admin().resetBackoff();
      boolean gone = e.getStatus().getCode() == Status.Code.NOT_FOUND;
      return gone
          ? "none"
          : "cannot read the zone's status from node " + node.name() + ": " + e.getMessage();
    }
  }

  private static String hex(ByteString bytes) {
    return java.util.HexFormat.of().formatHex(bytes.toByteArray());
  }

  /// Kills all nodes with SIGKILL at nearly the same time.
  public void kill() throws IOException, InterruptedException {
    for (BenchNode node : nodes) {
      node.signal("KILL");
    }
    for (BenchNode node : nodes) {
      node.kill(); // waits for the process to exit
    }
  }

  /// Deletes the contents of all data directories. All nodes must be stopped first.
  public void deleteData() throws IOException {
    for (BenchNode node : nodes) {
      clearDirectory(node.home().data());
    }
  }

  /// Returns the end of each node's log, for error messages.
  public String logTails() throws IOException {
    var tails = new StringBuilder();
    for (BenchNode node : nodes) {
      tails.append("---- ").append(node.name()).append('\n').append(node.logTail()).append('\n');
    }
    return tails.toString();
  }

  @Override
  public void close() {
    // Stop the nodes in parallel, so that the leader does not transfer its leadership to a node
    // that is about to stop.
    nodes.parallelStream().forEach(BenchNode::close);
  }
}
