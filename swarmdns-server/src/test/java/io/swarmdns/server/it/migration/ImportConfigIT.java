package io.swarmdns.server.it.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.migration.MigrationSourceServer.Language;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// Tests `swarmctl import-config` against running BIND, Knot DNS, NSD and PowerDNS servers.
final class ImportConfigIT {
  private static final int TIMEOUT_MILLIS = 60_000;

  private static TestCluster cluster;
  private static TestNode node;

  @TempDir private Path directory;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.found("n1");
    cluster.await("the node is the leader", () -> !cluster.leader(node).isEmpty());
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void zonesAreImportedWithTheirAclsKeysAndSecondaries(Language language) throws Exception {
    var missing = language.missing();
    assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    var loopback = InetAddress.getLoopbackAddress();
    try (var secondary = new DatagramSocket(0, loopback);
        var old = start(language, secondary.getLocalPort())) {
      var file = directory.resolve("old").resolve(language.file).toString();
      var plan = node.ctl("import-config", file, "--dry-run").mustSucceed();
      assertTrue(plan.contains("add the TSIG key " + language.key()), plan);
      if (language == Language.BIND || language == Language.NSD) {
        var files = directory.resolve("dns").toString();
        var secrets = "--secrets=" + directory.resolve("secrets");
        node.ctl("import-config", file, "--write", files, secrets).mustSucceed();
        node.ctl("apply", files, secrets, "--yes").mustSucceed();
        cluster.await(
            "the files have imported everything",
            () ->
                node.ctl("import-config", file, "--dry-run")
                    .mustSucceed()
                    .contains("everything is already imported"));
      }
      // Retry, as an operator would if the command reports that there is no leader.
      cluster.await(
          "the import succeeds", () -> node.ctl("import-config", file, "--yes").code() == 0);
      var again = node.ctl("import-config", file, "--yes").mustSucceed();
      assertTrue(again.contains("Nothing to do"), again);

      for (var zone : language.zones()) {
        compare(zone, old.address(), language.tsig());
      }
      node.ctl("zone", "release", language.zones().getFirst()).mustSucceed();
      node.ctl("record", "set", language.zones().getFirst(), "new", "A", "192.0.2.1").mustSucceed();
      awaitNotify(secondary);
    }
  }

  private RunningServer start(Language language, int secondary) throws Exception {
    var home = Files.createDirectory(directory.resolve("old"));
    var zones = new ArrayList<TestZoneFile>();
    for (var zone : language.zones()) {
      var text = "$TTL 300\n@ SOA ns hostmaster 7 7200 3600 1209600 300\n@ NS ns\nns A 127.0.0.1\n";
      zones.add(new TestZoneFile(zone, Files.writeString(home.resolve(zone + "zone"), text)));
    }
    int port = FreePort.choose();
    var kind = new MigrationSourceServer(language, node.dns().getHostString(), secondary);
    return RunningServer.start(kind, home, port, zones);
  }

  /// Waits for a NOTIFY from the node, ignoring those from the old server.
  private static void awaitNotify(DatagramSocket secondary) throws IOException {
    secondary.setSoTimeout(TIMEOUT_MILLIS);
    var packet = new DatagramPacket(new byte[512], 512);
    int opcode;
    do {
      packet.setLength(512);
      secondary.receive(packet);
      var bytes = Arrays.copyOf(packet.getData(), packet.getLength());
      opcode = new Message(bytes).getHeader().getOpcode();
    } while (opcode != Opcode.NOTIFY || !packet.getAddress().equals(node.dns().getAddress()));
  }

  /// Asserts that the node allows exactly the same transfers of the zone as the old server.
  private static void compare(String zone, InetSocketAddress old, TSIG key) throws IOException {
    for (var source : MigrationSourceServer.SOURCES) {
      for (var signer : new TSIG[] {null, key}) {
        assertEquals(
            transfer(zone, old, source, signer),
            transfer(zone, node.dns(), source, signer),
            () -> zone + " from " + source + (signer == null ? "" : " with the key"));
      }
    }
  }

  private static Optional<List<String>> transfer(
      String zone, InetSocketAddress server, String source, TSIG key) throws IOException {
    var transfer =
        ZoneTransferIn.newAXFR(
            Name.fromString(zone), server.getHostString(), server.getPort(), key);
    transfer.setLocalAddress(new InetSocketAddress(source, 0));
    transfer.setTimeout(Duration.ofSeconds(20));
    try {
      transfer.run();
      return Optional.of(transfer.getAXFR().stream().map(Record::toString).sorted().toList());
    } catch (ZoneTransferException e) {
      return Optional.empty();
    }
  }
}
