package io.swarmdns.server.it;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// A cluster of processes with [FakeClock]s, a signed zone, and backups in an external vault. It
/// remembers every acknowledged change, and offers the maintenance procedures of the manual.
public final class AgingCluster implements AutoCloseable {
  public static final String ZONE = "signed.test.";

  public final TestCluster cluster = new TestCluster(name -> "region-" + name).withFastFailover();
  public final ValidatingClient resolver = new ValidatingClient(ZONE);

  /// The members, starting with a primary node.
  public final List<TestNode> nodes = new ArrayList<>();

  private final Map<TestNode, String> roles = new HashMap<>();
  private final List<String> acknowledged = new ArrayList<>();
  private final Path home;
  private Optional<Path> install;
  private Duration offset = Duration.ZERO;
  private Path rootKey;
  private String recipient = "alice";
  private int names;

  public AgingCluster(Path home) throws Exception {
    this(home, JavaProgram.INSTALL);
  }

  public AgingCluster(Path home, Optional<Path> install) throws Exception {
    this.home = home;
    this.install = install;
    rootKey = home;
  }

  /// Founds the cluster with its signed zone.
  public TestNode found() throws Exception {
    var first = add();
    Files.createDirectories(first.sharedVault());
    first.daemon("init").mustSucceed();
    startFounder(first);
    owner().run("dnssec policy quick --two-keys true --zsk-days 90 --key-ttl 60 --propagation 5s");
    owner().load(ZONE, "www A 192.0.2.1\n");
    owner().run("zone sign " + ZONE + " --policy quick");
    awaitValid();
    resolver.trustCurrentKeys(first);
    return first;
  }

  private void startFounder(TestNode founder) throws Exception {
    rootKey = founder.rootKey();
    nodes.clear();
    nodes.add(founder);
    roles.put(founder, "primary");
    startAll();
  }

  public TestNode add() throws Exception {
    var node = cluster.add(unique("n"));
    clock(node).set(now());
    node.runWith(install, clock(node).environment());
    return node;
  }

  public TestNode join(String role) throws Exception {
    var node = add();
    node.daemon("join", cluster.token(first(), "--role", role)).mustSucceed();
    nodes.add(node);
    roles.put(node, role);
    node.start();
    cluster.awaitStable();
    await(
        "the key of " + node.name() + " is registered",
        () -> json("issuer show").getAsJsonArray("unknown").isEmpty());
    return node;
  }

  public String unique(String prefix) {
    return prefix + ++names;
  }

  public TestNode first() {
    return primaries().stream().filter(TestNode::isStarted).findFirst().orElseThrow();
  }

  public List<TestNode> primaries() {
    return nodes.stream().filter(node -> role(node).equals("primary")).toList();
  }

  public String role(TestNode node) {
    return Objects.requireNonNull(roles.get(node));
  }

  public Operator owner() {
    return new Operator(first(), home);
  }

  JsonObject json(String command) {
    var output = first().ctl((command + " -o json").split(" ")).mustSucceed();
    return JsonParser.parseString(output.replaceAll("(?m)^swarmctl: .*$", "")).getAsJsonObject();
  }

  public String status() {
    return first().ctl("status").text();
  }

  public void await(String what, Callable<Boolean> condition) throws Exception {
    cluster.await(what, condition);
  }

  /// The true time of the simulation.
  public Instant now() {
    return Instant.now().plus(offset);
  }

  private FakeClock clock(TestNode node) {
    return new FakeClock(home.resolve(node.name() + ".clock"));
  }

  public void setClocks(List<TestNode> some, Instant time) throws Exception {
    for (var node : some) {
      clock(node).set(time);
    }
    Thread.sleep(FakeClock.DELAY);
  }

  /// Lets time pass. Running nodes see a step, and stopped nodes a downtime.
  public void skipDays(long days) throws Exception {
    offset = offset.plusDays(days);
    setClocks(nodes, now());
  }

  public void confirmTime() throws Exception {
    // An earlier release lacks the command, and needs no confirmation.
    await(
        "the time is confirmed",
        () -> Set.of(0, 2).contains(first().ctlProcess("clock confirm --yes").code()));
  }

  /// Waits until the running nodes have valid certificates. After a step, they still use their old
  /// connections.
  public void awaitCertificates() throws Exception {
    for (var node : nodes) {
      await(
          node.name() + " has a valid certificate",
          () ->
              !node.isStarted()
                  || Certificates.isValidAt(identity(node).load().certificate(), now()));
    }
  }

  public static IdentityDirectory identity(TestNode node) {
    return new IdentityDirectory(node.data().resolve("identity"));
  }

  public void startAll() throws Exception {
    for (var node : nodes) {
      if (!node.isStarted()) {
        node.start();
      }
    }
    cluster.awaitStable();
  }

  public void killAll() {
    nodes.forEach(TestNode::close);
  }

  /// Stops all nodes, and starts them with the build under test. A rolling upgrade is supported
  /// only from the previous release.
  public void upgrade() throws Exception {
    install = JavaProgram.INSTALL;
    for (var node : nodes) {
      node.stop();
      node.runWith(install, clock(node).environment());
    }
    startAll();
  }

  public void replaceIssuer() throws Exception {
    replaceIssuer(1825);
  }

  /// Replaces the issuer, and waits until the running nodes use it.
  public void replaceIssuer(int days) throws Exception {
    // The command waits for stopped nodes until its timeout.
    var timeout = nodes.stream().allMatch(TestNode::isStarted) ? "" : " --timeout 10s";
    first()
        .ctlProcess("issuer replace --root-key " + rootKey + " --days " + days + timeout)
        .mustSucceed();
    long stopped = nodes.stream().filter(node -> !node.isStarted()).count();
    await(
        "the new issuer is in use",
        () -> json("issuer show").getAsJsonArray("former_at").size() <= stopped);
  }

  /// Certifies the issuing keys of the stopped primary nodes again.
  public void renewIssuers() throws Exception {
    for (var node : primaries()) {
      node.daemon("renew-issuer", "--root-key", rootKey.toString()).mustSucceed();
    }
  }

  public Path backupKey() {
    return home.resolve(recipient + ".key");
  }

  public void addRecipient() {
    var files = home.resolve(recipient);
    owner().run("backup keygen " + files);
    owner().run("backup recipients add " + recipient + " " + files + ".pub");
    owner().run("backup now");
  }

  public void replaceRecipient() {
    var former = recipient;
    recipient = unique("person");
    addRecipient();
    owner().run("backup recipients remove " + former);
  }

  /// Adds a record to the signed zone.
  public Result tryChange(String... options) {
    var name = unique("record");
    var result =
        first()
            .ctl(
                Stream.concat(
                        Stream.of("record", "add", ZONE, name, "A", "192.0.2.2"),
                        Stream.of(options))
                    .toArray(String[]::new));
    if (result.code() == 0) {
      acknowledged.add(name + "." + ZONE);
    }
    return result;
  }

  public void change() throws Exception {
    tryChange().mustSucceed();
    awaitValid();
  }

  /// Waits until all running name servers have every change, with valid signatures.
  public void awaitValid() throws Exception {
    for (var node : nodes) {
      if (node.isStarted() && !role(node).equals("witness")) {
        awaitValid(node);
      }
    }
  }

  private void awaitValid(TestNode node) throws Exception {
    Poll.until(
        () -> node.name() + " validates: " + resolver.failure() + "\n" + cluster.logs(),
        Poll.TIMEOUT,
        () -> resolver.validates(node, acknowledged, now()));
  }

  public String clusterId() throws IOException {
    return identity(nodes.getFirst()).load().subject().cluster();
  }

  public Path externalVault() {
    return nodes.getFirst().sharedVault();
  }

  /// Returns this cluster's restore points of group 0 in a vault.
  public List<ObjectName> points(Path vault) throws IOException {
    return open(vault).list(ObjectName.points(0));
  }

  /// Returns the external restore points that have a successor, if neither is dated in the future.
  /// The others can be retained for longer.
  public List<ObjectName> supersededPoints() throws IOException {
    var all = points(externalVault());
    var past = pastPoints();
    var superseded = new ArrayList<ObjectName>();
    for (int i = 1; i < all.size(); i++) {
      var point = all.get(i - 1);
      if (point.owner().equals(all.get(i).owner()) && past.containsAll(all.subList(i - 1, i + 1))) {
        superseded.add(point);
      }
    }
    return superseded;
  }

  private List<ObjectName> pastPoints() throws IOException {
    var past = new ArrayList<ObjectName>();
    for (var name : points(externalVault())) {
      try {
        var dates = StoredContents.dates(open(externalVault()).read(name, 1 << 20));
        if (dates.calendarMillis(name) <= now().plusSeconds(60).toEpochMilli()) {
          past.add(name);
        }
      } catch (NoSuchFileException _) {
        // The point has just been pruned.
      }
    }
    return past;
  }

  private DirectoryVault open(Path vault) throws IOException {
    var part = vault.resolve("swarms").resolve(clusterId());
    return new DirectoryVault(Files.isDirectory(part) ? part : vault);
  }

  public Result restore(TestNode to, Path vault, String... options) throws Exception {
    var arguments =
        Stream.of(
            "--from", vault.toString(), "--key", backupKey().toString(), "--swarm", clusterId());
    return to.daemon(
        "restore", Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
  }

  /// Restores a separate cluster, which must have every change, and must be able to sign.
  public void assertRestores(Path vault, String... options) throws Exception {
    try (var trial = add()) {
      restore(trial, vault, options).mustSucceed();
      Files.writeString(
          trial.configuration(),
          Files.readString(trial.configuration()).replaceFirst("backup: .*", ""));
      trial.start();
      await("the restored node is ready", trial::isReady);
      new Operator(trial, home).run("record add " + ZONE + " restored A 192.0.2.3");
      awaitValid(trial);
    }
  }

  /// Replaces all nodes with one that is restored from the external vault.
  public void restoreAndCarryOn() throws Exception {
    owner().run("backup now");
    killAll();
    var founder = add();
    restore(founder, externalVault()).mustSucceed();
    startFounder(founder);
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
