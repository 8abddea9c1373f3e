package io.swarmdns.server.it.steering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.swarmdns.server.it.SignedZoneCopy;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.steering.SteeredAnswers.Question;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ScriptedResolver;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DNSSEC.Algorithm;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Uses all kinds of steered names in one signed zone, and checks their answers and their failover
/// again after each event in the life of a cluster. Knot DNS is a secondary server of the zone.
@Tag("long")
@Timeout(1_200)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class SteeringCombinationsIT {
  private static final String ZONE = "steered.test.";
  private static final String PARENT = "test.";
  private static final String IPV6_TARGET = "0:0:0:0:0:0:0:1";
  private static final String IPV6_SPARE = "2001:db8:0:0:0:0:0:1";
  private static final Question WWW = new Question("www", Type.A);
  private static final Question FAR_SHOP = new Question("shop", Type.A, "203.0.113.0");

  private static final String STEERED_NAMES =
      """
      @      ALIAS lb.example.net.
      www    POOL  web
      *.any  POOL  web
      linked ALIAS www
      shop   STEER shop
      six    STEER six
      cdn    POOL  hosts
      own    POOL  own
      """;

  @TempDir private Path directory;
  private TestCluster cluster;
  private List<TestNode> nodes;
  private SteeredAnswers answers;
  private RunningServer secondary;
  private final List<HttpServer> targets = new ArrayList<>();
  private final List<ScriptedResolver> resolvers = new ArrayList<>();

  /// Of the targets 0 and 1, only `failovers % 2` is healthy. Target 2 is always healthy.
  private final AtomicInteger failovers = new AtomicInteger();

  /// Knot DNS as a secondary server that logs its transfers and allows transfers itself.
  private record KnotSecondary(List<TestNode> primaries) implements ServerKind {
    @Override
    public String name() {
      return "knot";
    }

    @Override
    public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
        throws IOException {
      var command = new Knot().prepare(directory, port, zones);
      var file = Path.of(command.getLast());
      var addresses = primaries.stream().map(node -> node.address() + "@" + node.dns().getPort());
      var peers =
          """
          remote:
            - id: cluster
              address: %s
          acl:
            - id: loopback
              address: 127.0.0.0/8
              action: [notify, transfer]
          template:
          """
              .formatted(addresses.toList());
      var text = Files.readString(file).replace("notice", "info").replace("template:\n", peers);
      Files.writeString(file, text + "    master: cluster\n    acl: loopback\n");
      return command;
    }
  }

  @AfterEach
  void stopServers() {
    targets.forEach(server -> server.stop(0));
    resolvers.forEach(ScriptedResolver::close);
  }

  @Test
  void steeringWorksWithTheOtherFeatures() throws Exception {
    Knot.PROGRAM.assumeInstalled();
    try (var started = new TestCluster(name -> "region-" + name).inProcess()) {
      cluster = started;
      start();
      createPools();
      createZone();
      int port = FreePort.choose();
      run("secondary add 127.0.0.1:" + port);
      var zones = List.of(new TestZoneFile(ZONE, directory.resolve("secondary.zone")));
      try (var knot = RunningServer.start(new KnotSecondary(nodes), directory, port, zones)) {
        secondary = knot;
        failOverByIxfr();
        restartEachNode();
        run("zone move " + ZONE + " 0");
        failOverWithoutTheFormerLeader();
        run("zone move " + ZONE + " 1");
        failOverByIxfr();
        rollOver();
        unsignAndSignAgain();
        run("secondary remove 127.0.0.1:" + port);
      }
      restore();
    }
  }

  private void start() throws Exception {
    cluster.configure(
        "health: {allow-networks: [127.0.0.0/8, '::1/128']}\nrate-limit: {enabled: false}\n");
    var first = cluster.found("n1");
    nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
    answers = new SteeredAnswers(ZONE);
    for (var node : nodes) {
      startResolver(node);
    }
    cluster.awaitStable();
    run("group spread 1 --copies 2");
    var placed =
        Pattern.compile("\"group\":1,\"zones\":0,\"nodes\":\\[[^],]+,[^],]+],\"not_ready\":\\[]");
    cluster.await(
        "two nodes hold group 1, and the third relays its queries",
        () -> placed.matcher(run("group list -o json")).find());
  }

  private void startResolver(TestNode node) throws IOException {
    var address = new InetSocketAddress(node.address(), TestNode.RESOLVER_PORT);
    resolvers.add(new ScriptedResolver(address));
    resolve("lb.example.net.", aliasAddress());
    resolve(host(0), target(0));
    resolve(host(1), target(1));
  }

  private void resolve(String name, String address) throws IOException {
    for (var resolver : resolvers) {
      resolver.respond(name + " A", Rcode.NOERROR, name + " 1 A " + address);
    }
  }

  private void startTarget(String address, int port, int index) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(address, port), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(index == 2 || index == healthy() ? 200 : 500, -1);
          exchange.close();
        });
    server.start();
    targets.add(server);
  }

  private void createPools() throws Exception {
    int port = FreePort.choose();
    for (int index = 0; index < 3; index++) {
      startTarget(target(index), port, index);
    }
    startTarget(IPV6_TARGET, port, 0);
    var check = " --check http://www.example.org:" + port + "/ --interval 1s --rise 1 --fall 1";
    run(
        "pool create web --target %s --target %s --target %s"
                .formatted(target(0), target(1), target(2))
            + check);
    run("pool create hosts --target %s --target %s".formatted(host(0), host(1)) + check);
    run("pool create six --target " + IPV6_TARGET + check);
    run("pool create spare --target " + IPV6_SPARE);
    run("pool create far --mode weighted --target 192.0.2.1 --target 192.0.2.2 --target 192.0.2.3");
    run("pool force far 192.0.2.3 down");
    run("steering create shop --rule network=203.0.113.0/24 far --default web,far");
    run("steering create six --default six,spare");
  }

  private void createZone() throws Exception {
    var first = nodes.getFirst();
    // All TTLs are one second, so that rollovers are fast.
    var apex = "$TTL 1\n@ SOA ns host 1 60 1 600 1\n@ NS ns\nns A " + first.address() + "\n";
    run(
        "zone import %s %s --group 0"
            .formatted(PARENT, Files.writeString(directory.resolve("parent"), apex)));
    var file = Files.writeString(directory.resolve("zone"), apex);
    run("zone import %s %s --group 1".formatted(ZONE, file));
    run("pool create own --zone " + ZONE + " --target 192.0.2.4 --target 192.0.2.5");
    run("pool force own 192.0.2.5 down --zone " + ZONE);
    run("zone import %s %s".formatted(ZONE, Files.writeString(file, apex + STEERED_NAMES)));
    run("grant transfer --all-zones --from 127.0.0.0/8");
    run(
        "dnssec policy default --key-ttl 1 --propagation 1 --zonemd true --parent %s:%d"
            .formatted(first.address(), first.dns().getPort()));
    sign();
  }

  private void sign() throws Exception {
    run("zone sign " + ZONE);
    publishDs();
    awaitAnswers();
  }

  private void failOver() throws Exception {
    failovers.incrementAndGet();
    resolve("lb.example.net.", aliasAddress());
    awaitAnswers();
  }

  private void failOverByIxfr() throws Exception {
    awaitSecondary();
    var log = directory.resolve("knot.log");
    var before = Files.readString(log);
    assertTrue(before.contains("AXFR, incoming"), before);
    failOver();
    awaitSecondary();
    var added = Files.readString(log).substring(before.length());
    assertTrue(added.contains("IXFR, incoming"), added);
    assertFalse(added.contains("AXFR, incoming") || added.contains("AXFR-style"), added);
  }

  private void restartEachNode() throws Exception {
    for (var node : nodes) {
      node.stop();
      node.start();
      cluster.awaitStable();
    }
    awaitAnswers();
    failOverByIxfr();
  }

  /// The former leader restarts with outdated verdicts.
  private void failOverWithoutTheFormerLeader() throws Exception {
    cluster.await("there is a leader", () -> !cluster.leader(running().getFirst()).isEmpty());
    var leader = cluster.named(cluster.leader(running().getFirst()));
    leader.stop();
    failOverByIxfr();
    leader.start();
    cluster.awaitStable();
    awaitAnswers();
  }

  private void rollOver() throws Exception {
    var before = keys();
    run("dnssec roll " + ZONE);
    publishDs();
    awaitWhileQuerying(
        "the old key is removed", () -> keys().size() == 1 && !keys().equals(before));
    run("dnssec policy default --algorithm ed25519 --denial nsec3");
    failOver();
    publishDs();
    awaitWhileQuerying(
        "the secondary server has no signatures of the old algorithm",
        () ->
            SignedZoneCopy.from(secondary.address(), ZONE).records().stream()
                .noneMatch(record ->
                    record instanceof RRSIGRecord signature
                        && signature.getAlgorithm() != Algorithm.ED25519));
    awaitAnswers();
    awaitSecondary();
  }

  private void unsignAndSignAgain() throws Exception {
    run("zone unsign " + ZONE);
    run("record delete " + PARENT + " " + ZONE + " DS");
    awaitWhileQuerying("the zone is unsigned", () -> keys().isEmpty());
    failOver();
    sign();
    failOverByIxfr();
  }

  private void restore() throws Exception {
    var first = nodes.getFirst();
    var definitions = run("steering export");
    assertFalse(definitions.contains("state:"), definitions);
    var keys = keys();
    var vault = Files.createDirectory(first.sharedVault());
    var alice = directory.resolve("alice");
    run("backup keygen " + alice);
    run("backup recipients add alice " + alice + ".pub");
    run("backup now --wait 60s");
    nodes.parallelStream().forEach(TestNode::close);
    var restored = cluster.add("restored");
    nodes = List.of(restored);
    startResolver(restored);
    restored.restore(vault.toString(), Path.of(alice + ".key")).mustSucceed();
    restored.start();
    cluster.await("the restored node is ready", restored::isReady);
    assertEquals(definitions, run("steering export"));
    assertEquals(keys, keys());
    awaitAnswers();
    failOver();
    run("pool set own --zone " + ZONE + " --target 192.0.2.6");
    awaitServed(restored.dns(), new Question("own", Type.A), Set.of("192.0.2.6"));
    SignedZoneCopy.from(restored.dns(), ZONE).validate(List.of(), new HashSet<>());
  }

  private void publishDs() throws Exception {
    Callable<Boolean> isWanted = () -> run("dnssec keys " + ZONE).contains("wanted");
    awaitWhileQuerying("a key needs its DS record", isWanted);
    var command = new ArrayList<>(List.of("record", "set", PARENT, ZONE, "DS", "--ttl", "1"));
    run("dnssec ds " + ZONE).lines().forEach(line -> command.add(line.split(" DS ", 2)[1]));
    nodes.getFirst().ctl(command.toArray(String[]::new)).mustSucceed();
    awaitWhileQuerying("the DS record is detected", () -> !isWanted.call());
  }

  /// Returns the expected RDATA of the default RRsets.
  private Map<Question, Set<String>> defaults() {
    var web = Set.of(target(healthy()), target(2));
    return Map.of(
        WWW,
        web,
        new Question("x.any", Type.A),
        web,
        new Question("linked", Type.A),
        web,
        new Question("shop", Type.A),
        web,
        new Question("six", Type.AAAA),
        Set.of(healthy() == 0 ? IPV6_TARGET : IPV6_SPARE),
        new Question("cdn", Type.CNAME),
        Set.of(host(healthy())),
        new Question("own", Type.A),
        Set.of("192.0.2.4"),
        new Question("@", Type.A),
        Set.of(aliasAddress()));
  }

  private void awaitAnswers() throws Exception {
    for (var node : running()) {
      awaitDefaults(node.dns());
      awaitServed(node.dns(), FAR_SHOP, Set.of("192.0.2.1", "192.0.2.2"));
    }
  }

  private void awaitSecondary() throws Exception {
    awaitDefaults(secondary.address());
    awaitServed(secondary.address(), FAR_SHOP, Set.of(target(healthy()), target(2)));
    SignedZoneCopy.from(secondary.address(), ZONE).validate(List.of(), new HashSet<>());
  }

  private void awaitDefaults(InetSocketAddress server) throws Exception {
    for (var expected : defaults().entrySet()) {
      awaitServed(server, expected.getKey(), expected.getValue());
    }
  }

  private void awaitServed(InetSocketAddress server, Question question, Set<String> expected)
      throws Exception {
    var served = new AtomicReference<Set<String>>();
    Poll.until(
        () ->
            "%s answers %s with %s, not %s%n%s"
                .formatted(server, question, expected, served, cluster.logs()),
        TestCluster.TIMEOUT,
        () -> {
          served.set(answers.served(server, question));
          return expected.equals(served.get());
        });
  }

  /// Waits for a condition, and checks the signatures of the answers in the meantime.
  private void awaitWhileQuerying(String expectation, Callable<Boolean> condition)
      throws Exception {
    cluster.await(
        expectation,
        () -> {
          for (var node : running()) {
            for (var question : List.of(WWW, FAR_SHOP)) {
              var _ = answers.served(node.dns(), question);
            }
          }
          return condition.call();
        });
  }

  private List<String> keys() throws IOException {
    return nodes.getFirst().query(ZONE, Type.DNSKEY).orElseThrow();
  }

  private List<TestNode> running() {
    return nodes.stream().filter(TestNode::isAlive).toList();
  }

  private String run(String command) {
    return running().getFirst().ctl(command.split(" ", -1)).mustSucceed();
  }

  private int healthy() {
    return failovers.get() % 2;
  }

  /// Returns an address in the cluster's private loopback subnet.
  private String target(int index) {
    return nodes.getFirst().address().replaceFirst("[0-9]+$", Integer.toString(201 + index));
  }

  private static String host(int index) {
    return "host" + index + ".example.net.";
  }

  private String aliasAddress() {
    return "198.51.100." + failovers.get();
  }
}
