package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Rcode;

/// The API at several nodes: what a client reads never lacks what it has written.
final class ApiSwarmIT {

  private static final String ZONE = "a.test.";

  private static final String NOTES =
      "PATCH zones/a.test {'rrsets':[{'name':'off.a.test.','type':'A','ttl':9,'changetype':'REPLACE','records':[{'content':'192.0.2.66','disabled':true}],'comments':[{'content':'später','account':'kim','modified_at':7}]}]}";

  private static final String NOTED =
      "{'comments': [{'account': 'kim', 'content': 'später', 'modified_at': 7}], 'name': 'off.a.test.', 'records': [{'content': '192.0.2.66', 'disabled': true}], 'ttl': 9, 'type': 'A'}";

  @Test
  void everyNodeShowsAllOrSaysThatItCannot(@TempDir Path home) throws Exception {
    new Program("kdig", "knot-dnsutils").assumeInstalled();
    try (var swarm = new Daemons()) {
      swarm.configure(
          ApiClient.CONFIGURATION
              + "doh: {enabled: true, addresses: [\"ADDRESS:8443\"], tls: always}\ndoq: {enabled: true, addresses: [\"ADDRESS:8443\"]}\n");
      var first = swarm.found("n1");
      var nodes = List.of(first, swarm.join(first, "n2"), swarm.join(first, "n3"));
      var api = ApiClient.of(swarm, first, "all", "--level", "owner");
      swarm.until(
          "all vote",
          () ->
              nodes.stream().allMatch(Daemon::isReady)
                  && api.expect(200, "GET swarm").split("'VOTER'", -1).length == 3);
      api.at(nodes.get(1)).expect(201, ApiClient.create(ZONE));
      api.expect(204, NOTES);
      readWhatWasWritten(api, nodes);
      first.ctl("group", "spread", "1", "--copies", "1").mustSucceed();
      swarm.until("the zone has moved", () -> first.ctl("zone", "move", ZONE, "1").code() == 0);
      readWhatWasWritten(api, nodes);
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
      loseNodes(swarm, api, nodes);
    }
  }

  private static void readWhatWasWritten(ApiClient api, List<Daemon> nodes) throws Exception {
    for (int i = 1; i <= 30; i++) {
      var address = "192.0.2." + i;
      api.at(nodes.get(i % 3)).expect(204, ApiClient.replace(ZONE, "www", "A", address));
      assertTrue(
          api.at(nodes.get(i / 3 % 3))
              .expect(200, "GET zones/a.test.")
              .contains("'" + address + "'"));
    }
  }

  private static void loseNodes(Daemons swarm, ApiClient api, List<Daemon> nodes) throws Exception {
    var groups = nodes.getFirst().ctl("group", "list").mustSucceed();
    var holder = swarm.named(groups.replaceFirst("(?s).*\n *1 [^\n]*?(n\\d).*", "$1"));
    var others = nodes.stream().filter(node -> !node.equals(holder)).toList();
    var left = api.at(others.getFirst());
    holder.kill();
    swarm.until("the others have a leader", () -> left.send("GET tsigkeys").statusCode() == 200);
    left.expect(503, "GET zones");
    left.expect(503, "GET zones/a.test.");
    others.getLast().kill();
    swarm.until("nobody leads", () -> left.send("GET tsigkeys").statusCode() == 503);
    left.expect(503, "GET zones/none.test.");
    assertTrue(left.expect(200, "GET overview").contains("'unreachable':true"));
  }

  @Test
  void notesOutlastAllThatHappensToAZoneAndAreInNoAnswer(@TempDir Path home) throws Exception {
    ZoneVerifier.assumeThere();
    try (var swarm = new Daemons().inProcessExcept("n1")) {
      swarm.configure(ApiClient.CONFIGURATION);
      var node = swarm.found("n1");
      var api = ApiClient.of(swarm, node, "all", "--level", "owner");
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
      swarm.until(
          "it is signed", () -> api.expect(200, "GET overview").contains("'is_signed':true"));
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
      var risen = restored(swarm, node, home);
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

  private static String transfer(ApiClient api, Daemon node, Path home, String type)
      throws IOException, InterruptedException {
    return api.run(home, "kdig", "@" + node.address(), "-p" + node.dns().getPort(), ZONE, type);
  }

  private static Daemon restored(Daemons swarm, Daemon node, Path home) throws Exception {
    var alice = home.resolve("alice").toString();
    node.ctl("backup", "keygen", alice).mustSucceed();
    node.ctl("backup", "recipients", "add", "alice", alice + ".pub").mustSucceed();
    node.ctl("backup", "now", "--wait", "60s").mustSucceed();
    node.kill();
    var risen = swarm.add("risen");
    risen.restore(node.vault().toString(), Path.of(alice + ".key")).mustSucceed();
    risen.start();
    swarm.until("it listens", () -> risen.isReady() && risen.logTail().contains("/nic/update"));
    return risen;
  }

  private static void assertNotes(ApiClient api, Daemon node) throws Exception {
    var zone = api.expect(200, "GET zones/a.test.");
    assertTrue(
        zone.contains(NOTED) && zone.startsWith("{'account': 'kim',") && !zone.contains("RRSIG"),
        zone);
    assertEquals(Rcode.NXDOMAIN, node.rcode("off.a.test."));
  }
}
