package io.swarmdns.server.it.monitoring;

import static io.swarmdns.server.it.Operator.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Query statistics, the usage of RRsets and live queries, as an operator uses them.
final class StatisticsIT {
  private static final String APEX =
      "$TTL 300\n@ SOA ns.example.net. hostmaster 1 7200 3600 1209600 300\n@ NS ns.example.net.\n";
  private static final String CLIENT = "127.0.0.1";
  private static final String MONITOR = "127.76.0.1";
  private static final String OFFICE = "127.77.0.1";
  private static final String CONFIGURATION =
      ApiClient.CONFIGURATION
          + "rate-limit: {enabled: false}\nstatistics: {exclude-clients: [%s], metric-zones: [a.test, hidden.a.test]}\n"
              .formatted(MONITOR);

  @TempDir private Path home;

  private static String ctl(TestNode node, String line) {
    return node.ctl(line.split(" ")).mustSucceed();
  }

  private static JsonObject json(TestNode node, String line) {
    return JsonParser.parseReader(new JsonReader(new StringReader(ctl(node, line + " -o json"))))
        .getAsJsonObject();
  }

  private static long queries(TestNode node, String zone) {
    return json(node, ("stats " + zone).strip()).get("queries").getAsLong();
  }

  private static List<String> unused(TestNode node, String zone) {
    return json(node, "record list " + zone + " --unused 1d")
        .getAsJsonArray("records")
        .asList()
        .stream()
        .map(JsonElement::getAsJsonObject)
        .map(record ->
            record.get("name").getAsString().split("\\.", -1)[0]
                + " "
                + record.get("type").getAsString())
        .toList();
  }

  private void load(TestNode node, String zoneAndOptions, String records) throws IOException {
    ctl(
        node,
        "zone import "
            + zoneAndOptions
            + " "
            + Files.writeString(home.resolve("zone"), APEX + records)
            + " --yes --wait live");
  }

  /// Uses TCP, so that no query is lost or repeated. Returns the number of answer records.
  private static int query(TestNode node, String client, String name, int type) throws IOException {
    var query =
        Message.newQuery(org.xbill.DNS.Record.newRecord(Name.fromString(name), type, DClass.IN))
            .toWire();
    try (var socket =
        new Socket(
            node.dns().getAddress(), node.dns().getPort(), InetAddress.ofLiteral(client), 0)) {
      socket.setSoTimeout((int) TestCluster.TIMEOUT.toMillis());
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(2 + query.length)
                  .putShort((short) query.length)
                  .put(query)
                  .array());
      var in = new DataInputStream(socket.getInputStream());
      return new Message(in.readNBytes(in.readUnsignedShort()))
          .getHeader()
          .getCount(Section.ANSWER);
    }
  }

  @Test
  void aStandaloneNodeReportsItsTraffic() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      cluster.configure(CONFIGURATION + "zones: {directory: zones}\n");
      var node = cluster.add("alone");
      Files.createDirectory(node.data().resolveSibling("zones"));
      node.start();
      var tenant = ApiClient.of(cluster, node, "tenant", "--zone", "a.test");
      checkUsage(cluster, node);
      checkCounts(node, tenant);
      checkTail(cluster, node);
      checkRestarts(cluster, node);
      checkNewOwner(cluster, node);
      checkOverlay(cluster, node, tenant);
    }
  }

  private void checkUsage(TestCluster cluster, TestNode node) throws Exception {
    ctl(node, "pool create web --target 192.0.2.80");
    load(
        node,
        "a.test",
        """
        @ MX 10 mail
        mail A 192.0.2.25
        first CNAME x.moved
        moved DNAME wild
        *.wild A 192.0.2.1
        *.wild TXT idle
        child NS ns.child
        ns.child A 192.0.2.53
        pool POOL web
        alias ALIAS step
        step CNAME target
        target A 192.0.2.2
        inherited A 192.0.2.3
        overridden A 192.0.2.4
        probed A 192.0.2.5
        old A 192.0.2.6
        """);
    load(node, "hidden.a.test --private", "");
    ctl(node, "view create office --from " + OFFICE);
    ctl(node, "zone create a.test..office --overlay");
    ctl(node, "record set a.test..office overridden A 10.0.0.4");
    ctl(node, "record delete a.test old --yes");
    ctl(node, "zone sign a.test");
    cluster.await(
        "the ALIAS record is resolved", () -> query(node, MONITOR, "alias.a.test.", Type.A) > 0);
    assertEquals(15, unused(node, "a.test").size());
    query(node, CLIENT, "a.test.", Type.MX);
    for (var owner :
        List.of(
            "FIRST", "www.child", "pool", "alias", "old", "secret.hidden", "\\027[2J", "wild")) {
      query(node, CLIENT, owner + ".a.test.", Type.A);
    }
    query(node, OFFICE, "inherited.a.test.", Type.A);
    query(node, OFFICE, "overridden.a.test.", Type.A);
    query(node, MONITOR, "probed.a.test.", Type.A);
    query(node, CLIENT, "elsewhere.", Type.A);
    cluster.await(
        "the ALIAS target is credited", () -> !unused(node, "a.test").contains("target A"));
    assertEquals(List.of("overridden A", "probed A", "* TXT"), unused(node, "a.test"));
    assertHas(
        node.ctl("record", "list", "a.test", "--unused", "90d"),
        "shorter than the period",
        "not seen");
    assertHas(node.ctl("record", "list", "a.test", "--unused", "90"), "not a valid period");
  }

  private static void checkCounts(TestNode node, ApiClient tenant) throws Exception {
    assertHas(
        json(node, "stats a.test"),
        "'queries':9,'responses':{'noerror':4,'nodata':1,'referral':1,'nxdomain':3,'refused':0",
        "{'name':'old.a.test.','queries':1,'deleted_by':",
        "'127.0.0.0/24','queries':9",
        "web 192.0.2.80",
        "first.a.test.");
    assertEquals(2, queries(node, "a.test --view office"));
    assertHas(
        ctl(node, "stats --since 7d"),
        "12 queries",
        "REFUSED",
        "\\027[2j.a.test.",
        "secret.hidden");
    assertFalse(tenant.expect(200, "GET zones/a.test/stats").contains("secret"));
    assertHas(
        tenant.expect(200, "GET zones/a.test/records?unused=1d&limit=1"),
        "overridden.a.test.",
        "'coverage'");
    for (var path :
        List.of(
            "stats", "tail", "zones/hidden.a.test/stats", "zones/a.test..office/records?usage")) {
      tenant.expect(403, "GET " + path);
    }
    assertEquals(
        3, node.metric("swarmdns_zone_queries_total{response=\"nxdomain\",zone=\"a.test.\"}"));
    assertFalse(node.httpGet("/metrics").contains("hidden.a.test"));
  }

  private static void checkTail(TestCluster cluster, TestNode node) throws Exception {
    var tail =
        CompletableFuture.supplyAsync(
            () -> ctl(node, "tail a.test -n 3 --client " + MONITOR), Thread::startVirtualThread);
    cluster.await(
        "tail has ended",
        () -> {
          query(node, CLIENT, "other.a.test.", Type.A);
          query(node, MONITOR, "other.", Type.A);
          query(node, MONITOR, "probed.a.test.", Type.A);
          return tail.isDone();
        });
    assertEquals(
        3,
        tail.get()
            .lines()
            .filter(line -> line.matches(".*alone +127.76.0.1 +TCP +NOERROR +A +probed.a.test."))
            .count(),
        tail.get());
  }

  private static void start(TestCluster cluster, TestNode node) throws Exception {
    node.start();
    cluster.await(
        "the statistics are loaded",
        () ->
            node.isReady()
                && node.ctl("stats", "-o", "json").text().contains("\"missing_nodes\":[]"));
  }

  private static void checkRestarts(TestCluster cluster, TestNode node) throws Exception {
    long before = queries(node, "a.test");
    node.stop();
    Files.delete(node.data().resolve("statistics.complete")); // as after a kill
    start(cluster, node);
    assertEquals(before, queries(node, "a.test"));
    assertEquals(3, unused(node, "a.test").size());
    assertHas(node.ctl("record", "list", "a.test", "--unused", "1d"), "has a gap");
  }

  private static void checkOverlay(TestCluster cluster, TestNode node, ApiClient tenant)
      throws Exception {
    ctl(node, "record set a.test shared ALIAS overridden.a.test.");
    cluster.await(
        "an inherited ALIAS record credits the target in the base",
        () -> {
          query(node, OFFICE, "shared.a.test.", Type.A);
          return !unused(node, "a.test").contains("overridden A");
        });
    query(node, CLIENT, "payroll.a.test.", Type.A);
    var restricted = tenant.expect(200, "GET zones/a.test/stats");
    assertHas(restricted, ",'nodes':[]");
    assertHas(restricted, "first.a.test.", "old.a.test.");
    assertFalse(restricted.contains("payroll"));
    ctl(node, "zone delete a.test..office --yes");
    assertFalse(unused(node, "a.test").contains("inherited A"));
  }

  private void checkNewOwner(TestCluster cluster, TestNode node) throws Exception {
    load(node, "sold.test", "");
    query(node, CLIENT, "former.sold.test.", Type.A);
    assertEquals(1, queries(node, "sold.test"));
    ctl(node, "zone delete sold.test --yes");
    var buyer = ApiClient.of(cluster, node, "buyer", "--zone", "sold.test");
    load(node, "sold.test", "");
    assertHas(
        buyer.expect(200, "GET zones/sold.test/stats"), "'queries':'0'", "'missing_names':[]");
  }

  @Test
  @Tag("long")
  void threeNodesCountEachQueryOnceThroughAMoveARestartAndARemoval() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      cluster.configure(CONFIGURATION);
      var first = cluster.found("n1");
      var nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
      var last = nodes.getLast();
      cluster.awaitStable();
      ctl(first, "group spread 2 --copies 1");
      load(first, "b.test --group 2", "* A 192.0.2.2\nidle A 192.0.2.3\n");
      load(first, "a.test --group 1", "www ALIAS x.b.test.\n");
      load(first, "c.test --group 0", "rare A 192.0.2.4\n");
      ctl(first, "zone sign c.test");
      ctl(first, "dnssec status c.test");
      cluster.await(
          "the ALIAS record is resolved", () -> query(first, MONITOR, "www.a.test.", Type.A) > 0);
      sendRound(nodes);
      cluster.await(
          "the target in another group is credited",
          () -> unused(first, "b.test").equals(List.of("idle A")));
      ctl(first, "zone move a.test 2");
      assertEquals(List.of(), unused(first, "a.test"));
      sendRound(nodes);
      last.stop();
      assertHas(first.ctl("stats"), "no statistics from n3");
      start(cluster, last);
      cluster.awaitStable();
      sendRound(nodes);
      for (var node : nodes) {
        cluster.await(
            "each query is counted once",
            () -> queries(node, "a.test") == 90 && queries(node, "") == 90);
      }
      query(last, CLIENT, "rare.c.test.", Type.A);
      ctl(first, "group spread 2 --copies 3");
      assertHas(ctl(first, "node drain n3"), "can be stopped now");
      last.stop();
      ctl(first, "node remove n3 --force --yes");
      assertEquals(List.of(), unused(first, "c.test"));
      assertFalse(first.ctl("record", "list", "c.test", "--usage").toString().contains("n3"));
      assertHas(first.ctl("stats"), "the counts of the removed node n3 are missing");
    }
  }

  private static void sendRound(List<TestNode> nodes) throws IOException {
    for (int i = 0; i < 30; i++) {
      query(nodes.get(i % nodes.size()), CLIENT, "www.a.test.", Type.A);
    }
  }

  @Test
  void twoNodesCountARelayedQueryOnceAndHandOverTheirUsage() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      cluster.configure(CONFIGURATION);
      var first = cluster.found("n1");
      var second = cluster.join(first, "n2");
      var nodes = List.of(first, second);
      cluster.awaitStable();
      ctl(first, "group spread 1 --copies 1");
      load(first, "a.test --group 1", "www A 192.0.2.1\n");
      load(first, "c.test --group 0", "rare A 192.0.2.4\n");
      sendRound(nodes);
      cluster.await(
          "each query is counted once",
          () -> queries(second, "a.test") == 30 && queries(first, "") == 30);
      // On a busy machine, one hand-over can exceed its timeout.
      cluster.await(
          "the usage is handed over",
          () -> {
            if (!second.isAlive()) {
              start(cluster, second);
            }
            query(second, CLIENT, "rare.c.test.", Type.A);
            second.stop();
            return unused(first, "c.test").isEmpty();
          });
      assertHas(first.ctl("stats"), "no statistics from n2");
    }
  }
}
