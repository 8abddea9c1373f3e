package io.swarmdns.server.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Restarts a standalone node that serves zone files and produces a catalog, while some files are
/// invalid. Knot DNS consumes the catalog and must not delete any zone that still has a file.
final class CatalogRestartIT {
  private static final String CATALOG = "catalog.example";
  private static final String KEY = "transfer.example";
  private static final String TYPO = "mail A 192.0.2.256\n";
  private static final int INVALID_FILES = 5;
  private static final Duration FIRST_TRANSFERS_TIMEOUT = Duration.ofMinutes(10);

  @TempDir Path directory;

  private final List<String> zones = new ArrayList<>();
  private final Random random = new Random(1);
  private int serial;

  @Test
  void theConsumerKeepsZonesWithInvalidFiles() throws Exception {
    try (var cluster = new TestCluster().withFastFailover().inProcess()) {
      run(cluster, 20, 1);
    }
  }

  @Test
  @Tag("long")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void theConsumerKeepsSixThousandZonesDuringFiftyRestarts() throws Exception {
    try (var cluster = new TestCluster().withFastFailover()) {
      run(cluster, 6_000, 50);
    }
  }

  private void run(TestCluster cluster, int zoneCount, int restarts) throws Exception {
    var kind = GeneratedConfigPeer.Kind.knot;
    kind.program().assumeInstalled();
    var node = cluster.add("n1");
    Files.createDirectory(files(node));
    for (int i = 0; i < zoneCount; i++) {
      addZone(node);
    }
    start(cluster, node);
    node.ctl("catalog", "create", CATALOG, "--zone", "org").mustSucceed();
    node.ctl("key", "create", KEY).mustSucceed();
    node.ctl("grant", "transfer", "--all-zones", "--key", KEY).mustSucceed();
    node.ctl("grant", "transfer", CATALOG, "--from", "127.0.0.0/8").mustSucceed();
    cluster.await("the catalog exists", () -> node.ctl("zone", "show", CATALOG).code() == 0);
    try (var consumer = GeneratedConfigPeer.start(kind, node, KEY, directory, CATALOG)) {
      for (var zone : zones) {
        Poll.until(consumer::logTail, FIRST_TRANSFERS_TIMEOUT, () -> has(consumer, zone));
      }
      int catalogSerial = catalogSerial(node);
      var invalid = new ArrayList<String>();
      for (int round = 1; round <= restarts; round++) {
        node.stop();
        if (round % 10 == 1) {
          runWithoutFiles(cluster, node);
        }
        replaceInvalidFiles(node, invalid);
        // Once the consumer serves this new zone, it has processed the newest catalog.
        var added = addZone(node);
        start(cluster, node);
        cluster.await("the consumer serves " + added, () -> has(consumer, added));
        assertEquals(catalogSerial + round, catalogSerial(node), "one change for each new zone");
        for (var zone : zones) {
          assertTrue(has(consumer, zone), zone + " is lost after restart " + round);
        }
      }
      node.stop();
      Files.delete(file(node, invalid.getFirst()));
      start(cluster, node);
      cluster.await("a deleted file removes its zone", () -> !has(consumer, invalid.getFirst()));
    }
  }

  /// Simulates a zone directory that is not mounted, and waits until the catalog has been checked.
  private void runWithoutFiles(TestCluster cluster, TestNode node) throws Exception {
    var away = Files.move(files(node), files(node).resolveSibling("unmounted"));
    Files.createDirectory(files(node));
    start(cluster, node);
    var warning = "still lists " + zones.size() + " zones";
    cluster.await(warning, () -> Files.readString(node.log()).contains(warning));
    node.stop();
    Files.delete(files(node));
    Files.move(away, files(node));
  }

  private void replaceInvalidFiles(TestNode node, List<String> invalid) throws IOException {
    for (var zone : invalid) {
      write(node, zone, "");
    }
    invalid.clear();
    random.ints(INVALID_FILES, 0, zones.size()).mapToObj(zones::get).forEach(invalid::add);
    for (var zone : invalid) {
      write(node, zone, TYPO);
    }
  }

  private String addZone(TestNode node) throws IOException {
    var zone = "z" + zones.size() + ".org";
    zones.add(zone);
    write(node, zone, "");
    return zone;
  }

  private void write(TestNode node, String zone, String more) throws IOException {
    serial++;
    var soa = "$TTL 300\n@ SOA ns admin " + serial + " 3600 5 864000 60\n";
    Files.writeString(file(node, zone), soa + "@ NS ns\nns A 192.0.2.1\n" + more);
  }

  private static Path files(TestNode node) {
    return node.configuration().resolveSibling("zones");
  }

  private static Path file(TestNode node, String zone) {
    return files(node).resolve(zone + ".zone");
  }

  private static void start(TestCluster cluster, TestNode node) throws Exception {
    node.start();
    cluster.await("the node is ready", node::isReady);
  }

  private static boolean has(RunningServer consumer, String zone) throws IOException {
    return GeneratedPeerConfigIT.has(consumer.address(), zone);
  }

  private static int catalogSerial(TestNode node) throws IOException {
    var question = Record.newRecord(Name.fromString(CATALOG + "."), Type.SOA, DClass.IN);
    var answer = new SimpleResolver(node.nameServer()).send(Message.newQuery(question));
    return (int) ((SOARecord) answer.getSection(Section.ANSWER).getFirst()).getSerial();
  }
}
