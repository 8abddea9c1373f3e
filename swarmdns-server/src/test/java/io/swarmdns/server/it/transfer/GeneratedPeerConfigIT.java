package io.swarmdns.server.it.transfer;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TsigRequester;
import io.swarmdns.testkit.peer.RunningServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Transfers zones to and from third-party servers that use the configuration printed by
/// `swarmctl`.
final class GeneratedPeerConfigIT {
  private static final String KEY = "transfer.example";
  private static TestCluster cluster;
  private static TestNode node;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.found("n1");
    create("ours.example");
    var refused = node.ctl("zone", "show", "ours.example", "--peer", "bind");
    assertTrue(refused.code() != 0 && refused.text().contains("grant transfer"), refused.text());
    node.ctl("key", "create", KEY).mustSucceed();
    node.ctl("grant", "transfer", "--all-zones", "--key", KEY).mustSucceed();
    for (var command :
        List.of(
            "zone create corp.example --private --ns ns1.example.net.",
            "grant transfer corp.example --key " + KEY,
            "grant query corp.example --key " + KEY,
            "grant query corp.example --from 127.0.9.0/24",
            "grant query corp.example --from 127.0.9.2 --except")) {
      node.ctl(command.split(" ")).mustSucceed();
    }
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static void create(String zone) throws Exception {
    node.ctl("zone", "create", zone, "--ns", "ns1.example.net.").mustSucceed();
  }

  static boolean has(InetSocketAddress server, String zone) throws IOException {
    var question = Record.newRecord(Name.fromString(zone + "."), Type.SOA, DClass.IN);
    var answer = new SimpleResolver(server).send(Message.newQuery(question));
    return !answer.getSection(Section.ANSWER).isEmpty();
  }

  private static String queryPrivate(RunningServer server, String source) throws IOException {
    return new TsigRequester(server.address(), source, "").query("corp.example.", Type.SOA);
  }

  @ParameterizedTest
  @EnumSource
  void zonesAreTransferredInBothDirections(GeneratedConfigPeer.Kind kind) throws Exception {
    kind.program().assumeInstalled();
    try (var server =
        GeneratedConfigPeer.start(kind, node, KEY, directory, "ours.example", "corp.example")) {
      cluster.await(
          "the peer serves the cluster's zone", () -> has(server.address(), "ours.example"));
      if (kind != GeneratedConfigPeer.Kind.pdns) {
        cluster.await(
            "the peer serves the private zone",
            () -> queryPrivate(server, "127.0.9.1").equals("NOERROR"));
      }
      assertNotEquals("NOERROR", queryPrivate(server, "127.0.9.2"));
      assertNotEquals("NOERROR", queryPrivate(server, "127.0.10.1"));
      var theirs = kind + ".example";
      node.ctl("zone", "refresh", theirs).mustSucceed();
      assertTrue(has(node.nameServer(), theirs));
    }
  }
}
