package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.ZoneVerifier;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Rcode;

/// Tests the HTTP API on several nodes. A client must read its own writes through any node.
final class ApiClusterIT {

  private static final String ZONE = "a.test.";

  private static final String NOTES =
      "PATCH zones/a.test {'rrsets':[{'name':'off.a.test.','type':'A','ttl':9,'changetype':'REPLACE','records':[{'content':'192.0.2.66','disabled':true}],'comments':[{'content':'später','account':'kim','modified_at':7}]}]}";

  private static final String NOTED =
      "{'comments': [{'account': 'kim', 'content': 'später', 'modified_at': 7}], 'name': 'off.a.test.', 'records': [{'content': '192.0.2.66', 'disabled': true}], 'ttl': 9, 'type': 'A'}";

  @Test
  void everyNodeReturnsCurrentDataOrAnError(@TempDir Path home) throws Exception {
    new Program("kdig", "knot-dnsutils").assumeInstalled();
    try (var cluster = new TestCluster().withFastFailover()) {
      cluster.configure(
          ApiClient.CONFIGURATION
              + "doh: {enabled: true, addresses: [\"ADDRESS:8443\"], tls: always}\ndoq: {enabled: true, addresses: [\"ADDRESS:8443\"]}\n");
      var first = cluster.found("n1");
      var nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
      var api = ApiClient.of(cluster, first, "all", "--level", "owner");
      cluster.awaitStable();
      api.at(nodes.get(1)).expect(201, ApiClient.create(ZONE));
      api.expect(204, NOTES);
      assertReadYourWrites(api, nodes);
      first.ctl("group", "spread", "1", "--copies", "1").mustSucceed();
      cluster.await("the zone has moved", () -> first.ctl("zone", "move", ZONE, "1").code() == 0);
      assertReadYourWrites(api, nodes);
      for (var node : nodes) {
        assertNotes(api.at(node), node);
        assertTrue(api.at(node).expect(200, "GET search-data?q=*.66").contains("off.a.test."));
        for (var way : List.of("+https", "+https-get", "+quic")) {
          assertEquals(
              "192.0.2.30",
              api.run(
                  home,
                  "kdig",
                  "@" + node.address(),
                  "-p8443",
                  way,
                  "+short",
                  "+timeout=20",
                  "www.a.test"));
        }
      }
      loseNodes(cluster, api, nodes);
    }
  }

  private static void assertReadYourWrites(ApiClient api, List<TestNode> nodes) throws Exception {
    for (int i = 1; i <= 30; i++) {
      var address = "192.0.2." + i;
      api.at(nodes.get(i % 3)).expect(204, ApiClient.replace(ZONE, "www", "A", address));
      assertTrue(
          api.at(nodes.get(i / 3 % 3))
              .expect(200, "GET zones/a.test.")
              .contains("'" + address + "'"));
    }
  }

  private static void loseNodes(TestCluster cluster, ApiClient api, List<TestNode> nodes)
      throws Exception {
    var groups = nodes.getFirst().ctl("group", "list").mustSucceed();
    var holder = cluster.named(groups.replaceFirst("(?s).*\n *1 [^\n]*?(n\\d).*", "$1"));
    var others = nodes.stream().filter(node -> !node.equals(holder)).toList();
    var left = api.at(others.getFirst());
    holder.kill();
    cluster.await(
        "the surviving nodes have a leader", () -> left.send("GET tsigkeys").statusCode() == 200);
    left.expect(503, "GET zones");
    left.expect(503, "GET zones/a.test.");
    others.getLast().kill();
    cluster.await(
        "the last node has no leader", () -> left.send("GET tsigkeys").statusCode() == 503);
    left.expect(503, "GET zones/none.test.");
    assertTrue(left.expect(200, "GET overview").contains("'unreachable':true"));
  }

  @Test
  void notesSurviveZoneOperationsAndAreNeverServed(@TempDir Path home) throws Exception {
    ZoneVerifier.assumeInstalled();
    try (var cluster = new TestCluster().withFastFailover().inProcessExcept("n1")) {
      cluster.configure(ApiClient.CONFIGURATION);
      var node = cluster.found("n1");
      var api = ApiClient.of(cluster, node, "all", "--level", "owner");
      api.expect(201, ApiClient.create(ZONE));
      api.expect(204, NOTES);
      var text =
          IntStream.range(0, 100)
              .mapToObj("h%d 1 A 192.0.2.1\n"::formatted)
              .collect(Collectors.joining());
      api.expect(
          200, "PUT zones/a.test/import " + api.expect(200, "GET zones/a.test/export") + text);
      assertThrows(IOException.class, () -> transfer(api, node, home, "AXFR"));
      api.expect(200, "PUT zones/a.test/metadata/ALLOW-AXFR-FROM {'metadata':['127.0.0.0/8']}");
      node.ctl("dnssec", "policy", "default", "--zonemd", "true").mustSucceed();
      api.expect(204, "PUT zones/a.test {'dnssec':true}");
      cluster.await(
          "the zone is signed", () -> api.expect(200, "GET overview").contains("'is_signed':true"));
      assertNotes(api, node);

      var serial =
          api.send(
                  "PATCH zones/a.test {'rrsets':[{'name':'off.a.test.','type':'A','changetype':'DELETE'}]}")
              .headers()
              .firstValue("X-PDNS-New-Serial")
              .orElseThrow();
      api.expect(204, ApiClient.replace(ZONE, "www", "A", "192.0.2.1"));
      api.expect(200, "POST zones/a.test/undo?serial=" + serial);
      api.expect(412, "POST zones/a.test/undo?serial=" + serial);
      assertNotes(api, node);
      var changes = transfer(api, node, home, "IXFR=" + serial);
      assertTrue(
          changes.contains("www.a.test")
              && !changes.contains("h1.a.test")
              && !changes.contains("off.a.test"),
          changes);
      assertEquals(ZoneVerifier.Signing.DIGESTED, new ZoneVerifier(home).verify(node, ZONE));

      node.ctl("zone", "defaults", "--ns", "usual.example.net.").mustSucceed();
      var risen = restored(cluster, node, home);
      assertNotes(api.at(risen), risen);
      assertTrue(
          api.at(risen)
              .expect(201, "POST zones {'name':'b.test.','kind':'native','nameservers':[]}")
              .contains("usual.example.net."));
      risen.ctl("zone", "delete", ZONE, "--yes").mustSucceed();
      risen.ctl("zone", "undelete", ZONE).mustSucceed();
      var back = api.at(risen).expect(200, "GET zones/a.test.");
      assertTrue(back.contains(NOTED) && back.startsWith("{'account': '',"), back);
    }
  }

  private static String transfer(ApiClient api, TestNode node, Path home, String type)
      throws IOException, InterruptedException {
    return api.run(home, "kdig", "@" + node.address(), "-p" + node.dns().getPort(), ZONE, type);
  }

  private static TestNode restored(TestCluster cluster, TestNode node, Path home) throws Exception {
    var alice = home.resolve("alice").toString();
    node.ctl("backup", "keygen", alice).mustSucceed();
    node.ctl("backup", "recipients", "add", "alice", alice + ".pub").mustSucceed();
    node.ctl("backup", "now", "--wait", "60s").mustSucceed();
    node.kill();
    var risen = cluster.add("risen");
    risen.restore(node.vault().toString(), Path.of(alice + ".key")).mustSucceed();
    risen.start();
    cluster.await(
        "the restored node accepts HTTP requests",
        () -> risen.isReady() && risen.logTail().contains("/nic/update"));
    return risen;
  }

  private static void assertNotes(ApiClient api, TestNode node) throws Exception {
    var zone = api.expect(200, "GET zones/a.test.");
    assertTrue(
        zone.contains(NOTED) && zone.startsWith("{'account': 'kim',") && !zone.contains("RRSIG"),
        zone);
    assertEquals(Rcode.NXDOMAIN, node.rcode("off.a.test."));
  }
}
