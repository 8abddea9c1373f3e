package io.swarmdns.server.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;

/// Checks that BIND, Knot DNS and PowerDNS follow a catalog zone that the cluster produces, even
/// when the leader changes.
final class CatalogsIT {
  private static final String CATALOG = "catalog.example";
  private static final String KEY = "transfer.example";
  private static final List<GeneratedConfigPeer.Kind> CONSUMERS =
      List.of(
          GeneratedConfigPeer.Kind.bind,
          GeneratedConfigPeer.Kind.knot,
          GeneratedConfigPeer.Kind.pdns);
  private static final Pattern SECRET = Pattern.compile("secret \"([^\"]+)\"");

  @TempDir Path directory;
  private final List<RunningServer> consumers = new ArrayList<>();

  private static int rcode(TestNode node, TSIG key) throws IOException {
    var resolver = new SimpleResolver(node.nameServer());
    resolver.setTSIGKey(key);
    var question = Record.newRecord(Name.fromString(CATALOG + "."), Type.SOA, DClass.IN);
    return resolver.send(Message.newQuery(question)).getRcode();
  }

  private static void create(TestNode node, String zone) throws Exception {
    node.ctl("zone", "create", zone, "--ns", "ns1.example.net.").mustSucceed();
  }

  private boolean allHave(String zone) throws IOException {
    for (var consumer : consumers) {
      if (!GeneratedPeerConfigIT.has(consumer.address(), zone)) {
        return false;
      }
    }
    return true;
  }

  private boolean noneHas(String zone) throws IOException {
    for (var consumer : consumers) {
      if (GeneratedPeerConfigIT.has(consumer.address(), zone)) {
        return false;
      }
    }
    return true;
  }

  /// Waits for a condition. After a timeout, fails with the logs of the consumers and the nodes.
  private void awaitConsumers(TestCluster cluster, String expectation, Callable<Boolean> condition)
      throws Exception {
    Poll.until(
        () -> expectation + "\n" + consumerLogs() + cluster.logs(),
        Poll.TIMEOUT,
        () -> {
          retryFailedCatalogUpdate();
          return condition.call();
        });
  }

  private String consumerLogs() {
    return consumers.stream()
        .map(each -> each.name() + ":\n" + each.logTail())
        .collect(Collectors.joining("\n"));
  }

  /// If another thread of PowerDNS has locked the SQLite database, PowerDNS stores the catalog's
  /// new serial without updating the members. It never repeats that update by itself.
  private void retryFailedCatalogUpdate() throws IOException {
    var log = consumerLogs();
    boolean hasFailed =
        log.lastIndexOf("Catalog-Zone update failed")
            > log.lastIndexOf("Catalog-Zone backend transaction committed");
    if (hasFailed && log.contains("database is locked")) {
      var home = directory.resolve(GeneratedConfigPeer.Kind.pdns.name());
      GeneratedConfigPeer.run(home, "pdns_control", "--config-dir=" + home, "retrieve", CATALOG);
    }
  }

  @AfterEach
  void stopConsumers() {
    consumers.forEach(RunningServer::close);
  }

  @Test
  void consumersFollowTheCatalog() throws Exception {
    try (var cluster = new TestCluster().withFastFailover().inProcess()) {
      var node = cluster.found("n1");
      startConsumers(cluster, node);
      assertConsumersFollowChanges(cluster, node);
    }
  }

  @Test
  @Tag("long")
  void consumersFollowTheCatalogAcrossLeaderChanges() throws Exception {
    try (var cluster = new TestCluster().withFastFailover()) {
      var first = cluster.found("n1");
      var second = cluster.join(first, "n2");
      cluster.join(first, "n3");
      cluster.awaitStable();
      startConsumers(cluster, first);

      var leader = cluster.named(cluster.leader(first));
      leader.kill();
      assertConsumersFollowChanges(cluster, leader == first ? second : first);
    }
  }

  private void startConsumers(TestCluster cluster, TestNode node) throws Exception {
    createCatalog(cluster, node);
    for (var kind : CONSUMERS) {
      kind.program().assumeInstalled();
      consumers.add(GeneratedConfigPeer.start(kind, node, KEY, directory, CATALOG));
    }
    awaitConsumers(cluster, "all consumers serve the first zone", () -> allHave("one.org"));
  }

  private void assertConsumersFollowChanges(TestCluster cluster, TestNode node) throws Exception {
    create(node, "two.org");
    node.ctl("zone", "delete", "one.org", "--yes").mustSucceed();
    awaitConsumers(cluster, "all consumers serve the second zone", () -> allHave("two.org"));
    awaitConsumers(cluster, "all consumers have removed the first zone", () -> noneHas("one.org"));
    assertTrue(noneHas("one.net"));
  }

  /// Creates the catalog zone, and checks that only clients with a transfer grant can query it.
  private static void createCatalog(TestCluster cluster, TestNode node) throws Exception {
    cluster.await(
        "every node supports catalog zones",
        () -> node.ctl("catalog", "create", CATALOG, "--zone", "org").code() == 0);
    var secret = SECRET.matcher(node.ctl("key", "create", KEY).mustSucceed());
    assertTrue(secret.find());
    node.ctl("grant", "transfer", "--all-zones", "--key", KEY).mustSucceed();
    create(node, "one.org");
    create(node, "one.net");
    cluster.await("the catalog zone exists", () -> node.ctl("zone", "show", CATALOG).code() == 0);
    assertEquals(Rcode.REFUSED, node.rcode(CATALOG + "."));
    var key = new TSIG(TSIG.HMAC_SHA256, KEY + ".", secret.group(1));
    assertEquals(Rcode.NOERROR, rcode(node, key));
    var edit = node.ctl("record", "set", CATALOG, "a", "A", "192.0.2.1");
    assertFalse(edit.code() == 0);
    assertTrue(edit.text().contains("maintains automatically"), edit.text());
    // PowerDNS transfers member zones without the TSIG key.
    node.ctl("grant", "transfer", "org", "--from", "127.0.0.1").mustSucceed();
  }
}
