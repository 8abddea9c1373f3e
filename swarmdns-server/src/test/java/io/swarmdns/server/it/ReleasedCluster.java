package io.swarmdns.server.it;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.server.InProcessDaemonCommand;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/// A copy of a stopped cluster that `scripts/record-release` has recorded. It must be used in the
/// JVM of [#newJvm], because its certificates and signatures have expired.
///
/// The logs contain the addresses of the nodes, so the nodes must use the recorded addresses. Each
/// fixture has its own subnet of 127.0.0.0/8, and a lock makes concurrent test runs take turns.
public final class ReleasedCluster implements AutoCloseable {
  /// The name of the node that [#restore] creates.
  public static final String RESTORED = "restored";

  private static final Path FIXTURES = Path.of("src/test/resources/released/clusters");
  private static final String SUFFIX = ".tar.gz";

  /// Every recording has ended shortly before this time.
  private static final Instant RESUME_TIME = Instant.parse("2026-01-15T12:30:00Z");

  private final int level;
  private final FileChannel subnetLock;
  private final Path directory = Files.createTempDirectory("swarm");
  private final List<TestNode> nodes = new ArrayList<>();
  private final String recordedWitnessConfiguration;

  /// The founder, which was stopped cleanly.
  public final TestNode first;

  /// A primary node that was killed, and has no snapshot of its last log entries.
  public final TestNode second;

  public final TestNode witness;

  /// @param fixture one of [#fixtures]
  public ReleasedCluster(String fixture) throws Exception {
    level = Integer.parseInt(fixture.substring(0, fixture.indexOf('-')));
    var lockName = "swarmdns-test-level-" + level + "-" + System.getProperty("user.name");
    subnetLock = FileChannel.open(directory.resolveSibling(lockName), CREATE, WRITE);
    var _ = subnetLock.lock();

    var archive = FIXTURES.resolve(fixture + SUFFIX).toAbsolutePath().toString();
    new Program("tar", "tar")
        .run(directory, List.of("--no-same-owner", "-xzf", archive))
        .mustSucceed();
    recordedWitnessConfiguration = Files.readString(directory.resolve("n3/swarmdns.yaml"));
    var vaults = List.of(TestCluster.SHARED_VAULT);
    first = add("n1", vaults);
    second = add("n2", vaults);
    witness = add("n3", vaults);
  }

  public static FakeClockJvm newJvm() {
    return new FakeClockJvm(RESUME_TIME, Map.of("SWARMDNS_PASSPHRASE", "golden files"));
  }

  /// Returns the names of all fixtures, in the form `LEVEL-COMMIT`.
  public static List<String> fixtures() throws IOException {
    try (var files = Files.list(FIXTURES)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(SUFFIX))
          .map(name -> name.replace(SUFFIX, ""))
          .sorted()
          .toList();
    }
  }

  /// The feature level of the release.
  public int level() {
    return level;
  }

  /// Returns the output and the DNS answers that the release gave.
  public JsonObject expected() throws IOException {
    return JsonParser.parseString(Files.readString(directory.resolve("expected.json")))
        .getAsJsonObject();
  }

  public Operator operator(TestNode node) {
    return new Operator(node, directory);
  }

  private TestNode add(String name, List<String> vaults) throws IOException {
    var address = "127.201." + level + "." + (nodes.size() + 1);
    var node = new TestNode(name, "region-" + name, address, directory.resolve(name), vaults);
    node.configureSwarm("profile: wan");
    node.configure(ApiClient.CONFIGURATION);
    node.runInProcess();
    nodes.add(node);
    return node;
  }

  /// Starts these nodes with the build under test, and waits until the cluster is stable.
  public void start(TestNode... some) throws IOException {
    for (var node : some) {
      node.start();
    }
    awaitStable();
  }

  /// Starts the witness as a process of another build, with its recorded configuration file.
  public void startWitnessWith(Path install) throws IOException {
    var configuration = witness.configuration().resolveSibling("recorded.yaml");
    Files.writeString(configuration, recordedWitnessConfiguration);
    var arguments = List.of("run", "--config", configuration.toString());
    witness.start(JavaProgram.SWARMDNSD.from(Optional.of(install)).command(arguments));
  }

  /// Restores the external vault into a new node, which is not started and has no external vault.
  public TestNode restore() throws IOException {
    var node = add(RESTORED, List.of());
    InProcessDaemonCommand.run(
            List.of(
                "restore",
                "--config=" + node.configuration(),
                "--from=" + first.sharedVault(),
                "--key=" + directory.resolve("golden.key")))
        .mustSucceed();
    InProcessNode.reattachLogs();
    return node;
  }

  /// See [TestCluster#awaitStable].
  public void awaitStable() {
    try (var check = new StabilityCheck(nodes.stream().filter(TestNode::isStarted).toList())) {
      Poll.until(
          () -> "the cluster is stable: " + check.obstacles() + "\n" + logs(),
          Poll.TIMEOUT,
          check::isStable);
    }
  }

  /// Waits for a condition. After a timeout, fails with the logs of all nodes.
  public void await(String what, Callable<Boolean> condition) throws Exception {
    Poll.until(() -> what + "\n" + logs(), Poll.TIMEOUT, condition::call);
  }

  public String logs() {
    return nodes.stream().map(TestNode::logTail).collect(Collectors.joining("\n"));
  }

  @Override
  public void close() throws IOException {
    // The nodes stop concurrently, because each waits while gossip announces its departure.
    try (subnetLock;
        var threads = Executors.newCachedThreadPool()) {
      nodes.stream()
          .map(node -> CompletableFuture.runAsync(node::close, threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    deleteRecursively(directory);
  }

  static void deleteRecursively(Path root) throws IOException {
    try (var files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
