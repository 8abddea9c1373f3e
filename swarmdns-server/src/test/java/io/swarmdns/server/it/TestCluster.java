package io.swarmdns.server.it;

import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A cluster of real nodes on this machine. Each cluster has its own subnet of 127.0.0.0/8, so that
/// concurrent test runs do not collide.
///
/// The nodes have the long timeouts of the profile `wan`, so that a busy machine causes neither an
/// election nor a false failure in gossip.
public final class TestCluster implements AutoCloseable {
  /// The timeout for every wait; long enough for a slow machine.
  public static final Duration TIMEOUT = Poll.TIMEOUT;

  public static final Pattern TOKEN = Pattern.compile("swarm1-[A-Za-z0-9_.=-]+");
  private static final Pattern LEADER = Pattern.compile("\"leader\": *\"([^\"]+)\"");

  /// The default external vault, which is used once its directory exists. See
  /// [TestNode#sharedVault].
  public static final String SHARED_VAULT = "../shared";

  private final UnaryOperator<String> regions;
  private final List<String> vaults;
  private final Path directory;
  private int moves;
  private String profile = "wan";
  private String extraConfig = "";
  private Predicate<String> inProcess = _ -> false;
  private final String network;
  private final List<TestNode> all = new ArrayList<>();

  public TestCluster() throws Exception {
    this(_ -> "default");
  }

  /// @param regions maps each node's name to its region
  public TestCluster(UnaryOperator<String> regions) throws Exception {
    this(regions, List.of(SHARED_VAULT));
  }

  /// @param vaults the external vaults of all nodes
  public TestCluster(UnaryOperator<String> regions, List<String> vaults) throws Exception {
    this.regions = regions;
    this.vaults = vaults;
    directory = Files.createTempDirectory("swarm");
    int unique = FreePort.choose(); // no concurrent test receives the same number
    network = "127." + unique / 100 + "." + unique % 100 + ".";
  }

  /// Adds these configuration sections to all nodes that are added later. See [TestNode#configure].
  public void configure(String sections) {
    extraConfig = sections;
  }

  /// Runs the nodes that are added from now on as [InProcessNode]s, except those with these names.
  /// A node needs a process if the test kills it or sets its environment.
  public TestCluster inProcessExcept(String... names) {
    inProcess = Predicate.not(List.of(names)::contains);
    return this;
  }

  /// Runs all nodes that are added from now on as [InProcessNode]s.
  public TestCluster inProcess() {
    return inProcessExcept();
  }

  /// Gives the nodes that are added from now on the product's default timeouts, for a test that
  /// waits for the detection of failures. Such a test must tolerate an election at any time.
  public TestCluster withFastFailover() {
    profile = "lan";
    return this;
  }

  /// Creates a node that has not been started and is not a cluster member yet.
  public TestNode add(String name) throws IOException {
    var daemon =
        new TestNode(
            name, regions.apply(name), network + (all.size() + 1), directory.resolve(name), vaults);
    daemon.configureSwarm("profile: " + profile);
    daemon.configure(extraConfig);
    if (inProcess.test(name)) {
      daemon.runInProcess();
    }
    all.add(daemon);
    return daemon;
  }

  /// Founds a cluster, starts its first node, and waits until that node is ready.
  public TestNode found(String name) throws Exception {
    var first = add(name);
    first.init();
    first.start();
    await(name + " is ready", first::isReady);
    return first;
  }

  /// Joins and starts a new node, using a token created on the given node.
  ///
  /// @param options the options of `swarmctl token create`
  public TestNode join(TestNode at, String name, String... options) throws Exception {
    var daemon = add(name);
    daemon.join(token(at, options)).mustSucceed();
    daemon.start();
    return daemon;
  }

  /// Kills a node and starts it again with another address.
  public TestNode move(TestNode node) throws Exception {
    node.kill();
    all.remove(node);
    moves++;
    String address = network + (100 + moves);
    var moved =
        new TestNode(
            node.name(),
            regions.apply(node.name()),
            address,
            directory.resolve(node.name()),
            vaults);
    moved.configureSwarm("profile: " + profile);
    all.add(moved);
    moved.start();
    return moved;
  }

  /// Creates a join token.
  public String token(TestNode at, String... options) {
    var arguments = new ArrayList<>(List.of("token", "create"));
    arguments.addAll(List.of(options));
    String text = at.ctl(arguments.toArray(new String[0])).mustSucceed();
    var matcher = TOKEN.matcher(text);
    if (!matcher.find()) {
      throw new AssertionError("no token in: " + text);
    }
    return matcher.group();
  }

  /// Returns the leader's name according to the given node, or an empty string if there is no
  /// leader.
  public String leader(TestNode at) {
    Result ran = at.ctl("status", "-o", "json");
    var matcher = LEADER.matcher(ran.text());
    return ran.code() == 0 && matcher.find() ? matcher.group(1) : "";
  }

  public TestNode named(String name) {
    return all.stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }

  /// Waits for a condition. After a timeout, fails with the logs of all nodes.
  public void await(String what, Callable<Boolean> condition) throws Exception {
    Poll.until(() -> what + "\n" + logs(), TIMEOUT, condition::call);
  }

  /// Waits until all running nodes are ready, agree on a leader, see each other in gossip, have all
  /// possible copies and voters in every placement group, and have no job that is due or in
  /// progress.
  public void awaitStable() {
    try (var check = new StabilityCheck(all.stream().filter(TestNode::isStarted).toList())) {
      Poll.until(
          () -> "the cluster is stable: " + check.obstacles() + "\n" + logs(),
          TIMEOUT,
          check::isStable);
    }
  }

  public String logs() {
    return all.stream().map(TestNode::logTail).collect(Collectors.joining("\n"));
  }

  /// Closes the nodes concurrently, because each in-process node waits for seconds while gossip
  /// announces its departure.
  private void closeNodes() {
    try (var threads = Executors.newCachedThreadPool()) {
      all.stream()
          .map(node -> CompletableFuture.runAsync(node::close, threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  @Override
  public void close() throws IOException {
    closeNodes();
    try (var files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  /// Returns the leader according to the given node, after waiting for the end of an election.
  public TestNode awaitLeader(TestNode at) throws Exception {
    var names = new ArrayList<String>();
    await("there is a leader", () -> names.add(leader(at)) && !names.getLast().isEmpty());
    return named(names.getLast());
  }
}
