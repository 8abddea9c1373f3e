package io.swarmdns.server.it.view;

import static io.swarmdns.server.it.view.Outsider.MARKER;
import static io.swarmdns.server.it.view.Outsider.NETWORK;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Every private and internal record carries a marker, which an [Outsider] must never receive. An
/// internal client must receive the markers, so the test cannot pass because the data is missing.
@Timeout(1_200)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class PrivacyLeakIT {
  private static final String INSIDE = "127.77.0.1";
  private static final String PUBLIC = "example.test.";
  private static final String OVERLAY = "example.test..office";
  private static final String PRIVATE = "corp.example.test.";
  private static final String SEPARATE = "split.test..office";
  private static final String REVERSE = "122.10.in-addr.arpa.";

  private static final String CONFIGURATION =
      ApiClient.CONFIGURATION
          + """
          tls: {enabled: true, addresses: ["ADDRESS:8853"]}
          doh: {enabled: true, addresses: ["ADDRESS:8443"], tls: always}
          doq: {enabled: true, addresses: ["ADDRESS:8853"]}
          rate-limit: {enabled: false}
          answers: {aliases: server}
          """;

  private static final String PUBLIC_RECORDS =
      """
      @ SOA ns.example.test. admin 1 60 60 6000 60
      @ NS ns.example.test.
      @ MX 10 www.corp.example.test.
      cname CNAME www.corp.example.test.
      dname DNAME corp.example.test.
      alias ALIAS www.corp.example.test.
      split ALIAS www.split.test.
      ns A 192.0.2.53
      www A 192.0.2.1
      """;

  private static final String INTERNAL_RECORDS =
      """
      @ SOA %1$s admin 1 60 60 6000 60
      @ NS %1$s
      @ MX 10 %1$s
      %1$s A %2$s1
      www A %2$s2
      www TXT %1$s
      * TXT %1$s
      """
          .formatted(MARKER, NETWORK);

  private static final List<String> NAMES =
      List.of(
          PUBLIC,
          "www." + PUBLIC,
          "cname." + PUBLIC,
          "www.dname." + PUBLIC,
          "alias." + PUBLIC,
          "split." + PUBLIC,
          "zz." + PUBLIC,
          PRIVATE,
          "www." + PRIVATE,
          "other." + PRIVATE,
          "split.test.",
          "www.split.test.",
          "2.113." + REVERSE);

  /// The names and types for which the internal client must get a marker.
  private static final Map<String, Integer> INTERNAL_ANSWERS =
      Map.of(
          "www." + PUBLIC,
          Type.TXT,
          "www." + PRIVATE,
          Type.TXT,
          "www.split.test.",
          Type.TXT,
          "1.113." + REVERSE,
          Type.PTR);

  @TempDir private Path directory;
  private TestCluster cluster;
  private Outsider outsider;
  private volatile List<TestNode> nodes;

  private String run(String command) {
    return nodes
        .getFirst()
        .ctl(command.replace("DIR", directory.toString()).split(" "))
        .mustSucceed();
  }

  private void load(String zone, String records, String options) throws IOException {
    Files.writeString(directory.resolve("zone"), "$TTL 60\n" + records);
    run(("zone import " + zone + " DIR/zone --yes " + options).strip());
  }

  /// Gives the outsider its permissions and starts it, before any internal data exists.
  private void admitOutsider() throws Exception {
    var api =
        ApiClient.of(cluster, nodes.getFirst(), "outsider", "--zone", "test.", "--zone", "arpa.");
    outsider =
        new Outsider(
            NAMES,
            List.of(PUBLIC, OVERLAY, PRIVATE, SEPARATE, REVERSE, "split.test.", "catalog.test."),
            api);
    Files.writeString(
        directory.resolve("key"),
        "key outsider { algorithm hmac-sha256; secret \"%s\"; };".formatted(Outsider.KEY_SECRET));
    run("key import DIR/key");
    run("grant transfer --all-zones --from " + Outsider.ADDRESS);
    run("grant query --all-zones --from " + Outsider.ADDRESS);
    run("secondary add " + outsider.notifyAddress());
    run("catalog create catalog.test");
    outsider.start(() -> nodes);
  }

  private void createZones(String privateOptions) throws Exception {
    run("view create office --from " + INSIDE);
    load(PUBLIC, PUBLIC_RECORDS, "");
    run("zone sign " + PUBLIC);
    load("split.test", PUBLIC_RECORDS.replaceAll(".*ALIAS.*\n", ""), "");
    load(PRIVATE, INTERNAL_RECORDS, "--private" + privateOptions);
    load(MARKER + ".test", INTERNAL_RECORDS, "--private");
    load(SEPARATE, INTERNAL_RECORDS, "");
    load(
        REVERSE,
        "@ SOA %1$s.test. admin 1 60 60 6000 60\n@ NS %1$s.test.\n".formatted(MARKER),
        "--private");
    run("zone ptr " + REVERSE + " --from " + PRIVATE);
    run("zone create " + OVERLAY + " --overlay");
    run("record set " + OVERLAY + " www TXT " + MARKER);
    run("record set " + OVERLAY + " " + MARKER + " A " + NETWORK + 3);
    run("grant query " + PRIVATE + " " + REVERSE + " --from " + INSIDE);
  }

  private void check() throws Exception {
    for (var node : nodes) {
      cluster.await(node.name() + " is ready", node::isReady);
      for (var each : INTERNAL_ANSWERS.entrySet()) {
        cluster.await(
            node.name() + " gives the internal client " + each,
            () -> hasMarker(node, each.getKey(), each.getValue()));
      }
      // A laptop outside the office gets NXDOMAIN from the public parent.
      node.rcode(MARKER + "." + PRIVATE);
      hasMarker(node, MARKER + "." + PUBLIC, Type.A);
      outsider.sweep(node);
    }
  }

  private static boolean hasMarker(TestNode node, String name, int type) {
    try {
      var resolver = new SimpleResolver(node.dns());
      resolver.setLocalAddress(new InetSocketAddress(INSIDE, 0));
      var question = Record.newRecord(Name.fromString(name), type, DClass.IN);
      return resolver.send(Message.newQuery(question)).toString().contains(MARKER);
    } catch (IOException _) {
      return false;
    }
  }

  private void deleteAndUndelete() throws Exception {
    for (var zone : List.of(PRIVATE, SEPARATE, OVERLAY, REVERSE)) {
      run("zone delete " + zone + " --yes");
    }
    outsider.sweep(nodes.getLast());
    for (var zone : List.of(PRIVATE, SEPARATE, OVERLAY, REVERSE)) {
      run("zone undelete " + zone);
    }
    check();
  }

  @Test
  void oneNodeRevealsNothing() throws Exception {
    try (var started = new TestCluster().inProcess()) {
      cluster = started;
      cluster.configure(CONFIGURATION);
      nodes = List.of(cluster.found("n1"));
      admitOutsider();
      try (var _ = outsider) {
        createZones("");
        check();
        assertTrue(run("stats -o json").contains(MARKER + "." + PRIVATE));
        deleteAndUndelete();
      }
      assertTrue(
          outsider.responses().keySet().containsAll(List.of("transfer", "HTTP 200", "UDP")),
          outsider.responses()::toString);
    }
  }

  @Test
  @Tag("long")
  void aClusterRevealsNothingDuringMovesRestartsAndRestores() throws Exception {
    try (var started = new TestCluster()) {
      cluster = started;
      cluster.configure(CONFIGURATION);
      var first = cluster.found("n1");
      nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
      cluster.awaitStable();
      run("group spread 2 --copies 1");
      admitOutsider();
      try (var _ = outsider) {
        createZones(" --group 1");
        check();
        move();
        deleteAndUndelete();
        restart();
        restoreZones();
        restoreCluster();
      }
      System.out.println("inspected responses: " + outsider.responses());
    }
  }

  private void move() throws Exception {
    for (int group : List.of(0, 2)) {
      for (var zone : List.of(PRIVATE, SEPARATE, PUBLIC)) {
        run("zone move " + zone + " " + group);
      }
      check();
    }
    run("zone move " + PUBLIC + " 0");
  }

  private void restart() throws Exception {
    for (var node : nodes) {
      node.kill();
    }
    for (var node : nodes) {
      node.start();
    }
    cluster.awaitStable();
    check();
  }

  private void restoreZones() throws Exception {
    Files.createDirectory(nodes.getFirst().sharedVault());
    run("backup keygen DIR/alice");
    run("backup recipients add alice DIR/alice.pub");
    run("backup now --wait 120s");
    var saved = Instant.now();
    for (var zone : List.of(PRIVATE, SEPARATE, OVERLAY)) {
      run("zone delete " + zone + " --yes");
      if (zone.equals(OVERLAY)) {
        run("zone create " + OVERLAY + " --overlay");
      }
      run("backup restore --key DIR/alice.key --yes --until " + saved + " --zone " + zone);
    }
    check();
  }

  private void restoreCluster() throws Exception {
    run("backup now --wait 120s");
    var vault = nodes.getFirst().sharedVault().toString();
    nodes.parallelStream().forEach(TestNode::close);
    var restored = cluster.add("restored");
    nodes = List.of(restored);
    restored.restore(vault, directory.resolve("alice.key")).mustSucceed();
    restored.start();
    check();
  }
}
