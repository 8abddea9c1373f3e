package io.swarmdns.server.it.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// Placement groups that permanently lose their voters.
class GroupRecoveryIT {
  private static final int GROUPS = 3;

  /// The minimum increase of a serial in a recovery.
  private static final int MARGIN = 1_000;

  // Placement depends only on the names. With two copies, the first node of a group is its voter.
  private static final String SURVIVOR = "n3";
  private static final int KEEPS_QUORUM = 1;
  private static final int LISTENS = 3;
  private static final int ABSENT = 2;
  private static final String VOTER_OF_1 = "n3";
  private static final String LISTENER_OF_1 = "n2";

  @Test
  void everyGroupAcceptsChangesAfterItsVotersAreLost() throws Exception {
    try (var cluster = new TestCluster(name -> name).inProcess()) {
      var n1 = cluster.found("n1");
      var nodes = List.of(n1, cluster.join(n1, "n2"), cluster.join(n1, "n3"));
      cluster.awaitStable();
      n1.ctl("group", "spread", Integer.toString(GROUPS), "--copies", "2").mustSucceed();
      var serials = new ArrayList<Long>();
      for (int group = 0; group <= GROUPS; group++) {
        n1.ctl("zone", "create", zone(group), "--ns", "ns.example.net.", "--group", "" + group)
            .mustSucceed();
        n1.ctl("zone", "sign", zone(group)).mustSucceed();
        change(n1, group, "before");
        serials.add(serial(n1, group));
      }
      n1.ctl("view", "create", "office", "--from", "192.0.2.0/24").mustSucceed();
      var overlay = zone(ABSENT) + ".office";
      n1.ctl("zone", "create", overlay, "--overlay").mustSucceed();
      n1.ctl("record", "set", overlay, "own", "A", "10.0.0.1").mustSucceed();
      var key = n1.data().resolveSibling("alice");
      n1.ctl("backup", "keygen", key.toString()).mustSucceed();
      var added = n1.ctl("backup", "recipients", "add", "alice", key + ".pub").mustSucceed();
      var signer = "--signer=" + added.substring(added.lastIndexOf(' ')).strip();
      var foreign = TestNode.keyOfOtherCluster(Path.of(key + ".key"));
      n1.ctl("backup", "now").mustSucceed();

      var survivor = cluster.named(SURVIVOR);
      nodes.stream().filter(node -> node != survivor).forEach(TestNode::close);
      survivor.stop();
      var report = survivor.recover().mustSucceed();
      assertTrue(
          report.contains("group " + LISTENS + ": will be recovered from this node"), report);
      assertTrue(report.contains("swarmctl group recover " + ABSENT + " --from-backup"), report);

      survivor.start();
      cluster.await(
          "the raised serial is signed",
          () -> validSerial(survivor, 0) > serials.getFirst() + MARGIN);
      cluster.await("the survivor is ready", survivor::isReady);
      var status = survivor.ctl("status").text();
      assertTrue(status.contains("placement group " + ABSENT + " has no leader"), status);
      var metrics =
          survivor.httpGet("/metrics").lines().filter(line -> line.contains("leader")).toList();
      assertTrue(
          metrics.contains(
              "swarmdns_swarm_group_leaderless{group=\"2\",port=\"7534\",voters=\"n1,n2\"} 1.0"),
          metrics.toString());
      survivor
          .ctl(
              "group", "recover", "" + ABSENT, "--from-backup", "--key=" + foreign, signer, "--yes")
          .mustSucceed();
      for (int group = 0; group <= GROUPS; group++) {
        var zone = zone(group);
        cluster.await(
            zone + " accepts a change",
            () -> survivor.ctl("record", "set", zone, "after", "A", "192.0.2.1").code() == 0);
        assertTrue(survivor.answers("before." + zone, "192.0.2.1"), zone);
        assertTrue(survivor.answers("after." + zone, "192.0.2.1"), zone);
        assertFalse(survivor.query(zone, Type.DNSKEY).orElseThrow().isEmpty(), zone + " is signed");
        long increase = validSerial(survivor, group) - serials.get(group);
        assertEquals(group != KEEPS_QUORUM, increase > MARGIN, zone + " was raised by " + increase);
      }
      cluster.await(
          "the overlay follows its base",
          () -> survivor.ctl("zone", "export", overlay).text().contains("after."));
      assertTrue(survivor.ctl("zone", "diff", overlay).mustSucceed().contains("10.0.0.1"));
    }
  }

  @Test
  void aGroupContinuesFromAListenerAndItsFormerVoterIsFenced() throws Exception {
    try (var cluster = new TestCluster(name -> name).inProcess()) {
      var n1 = cluster.found("n1");
      cluster.join(n1, "n2");
      cluster.join(n1, "n3");
      cluster.awaitStable();
      n1.ctl("group", "spread", "1", "--copies", "2").mustSucceed();
      n1.ctl("zone", "create", zone(1), "--ns", "ns.example.net.", "--group", "1").mustSucceed();
      var voter = cluster.named(VOTER_OF_1);
      var listener = cluster.named(LISTENER_OF_1);
      change(n1, 1, "before");
      cluster.awaitStable();
      cluster.await(
          "the listener has the change",
          () -> !n1.ctl("group", "list", "-o", "json").text().contains("\"not_ready\":[\""));

      long serial = serial(listener, 1);
      voter.stop();
      var command = "swarmctl group recover 1 --from " + listener.name();
      cluster.await(
          "status names the command", () -> listener.ctl("status").text().contains(command));
      var refusal = listener.ctl("node", "remove", voter.name(), "--yes");
      assertTrue(refusal.code() != 0 && refusal.text().contains(command), refusal.text());
      var report =
          listener.ctl("group", "recover", "1", "--from", listener.name(), "--yes").mustSucceed();
      assertTrue(report.contains("will be lost"), report);
      change(listener, 1, "after");

      voter.start();
      run(n1, "group spread 1 --copies 3"); // The second copy has gone to n1.

      cluster.await(
          "the former voter has the new log",
          () ->
              Files.exists(voter.data().resolve("groups/1.2"))
                  && voter.answers("after." + zone(1), "192.0.2.1"));
      assertTrue(voter.answers("before." + zone(1), "192.0.2.1"));
      assertTrue(serial(voter, 1) > serial + MARGIN);
      assertTrue(Files.isDirectory(voter.data().resolve("fenced/1.1")));
    }
  }

  @Test
  void requestsForLostInternalZonesDoNotReachPublicZones() throws Exception {
    try (var cluster = new TestCluster(name -> name).inProcess()) {
      var n1 = cluster.found("n1");
      cluster.join(n1, "n2");
      cluster.join(n1, "n3");
      cluster.awaitStable();
      run(n1, "group spread 1 --copies 1");
      run(n1, "view create lab --from 127.0.0.0/8");
      var create = "zone create --ns ns.example.net. ";
      run(n1, create + "a.test --group 0");
      run(n1, create + "a.test..lab --group 1");
      run(n1, create + "b.test --group 0");
      run(n1, create + "in.b.test --private --group 1");
      run(n1, create + "own.b.test..lab --group 1");
      for (var verb : List.of("update", "transfer")) {
        run(n1, "grant " + verb + " a.test b.test --from 127.0.0.0/8");
        run(n1, "grant " + verb + " a.test..lab --from 127.0.0.0/8");
      }
      cluster.awaitStable();
      cluster.named(VOTER_OF_1).stop();
      var recover = "group recover 1 --from-backup --without-missing --yes";
      cluster.await("the group is recovered", () -> n1.ctl(recover.split(" ", -1)).code() == 0);

      assertEquals(Rcode.REFUSED, update(n1, "host", "a.test."));
      assertEquals(Rcode.REFUSED, update(n1, "host.in", "b.test."));
      assertEquals(Rcode.REFUSED, update(n1, "host.own", "b.test."));
      assertEquals(Rcode.NOERROR, update(n1, "host", "b.test."));
      var transfer = ZoneTransferIn.newAXFR(Name.fromString("a.test."), n1.dns(), null);
      assertEquals(
          "NOTAUTH", assertThrows(ZoneTransferException.class, transfer::run).getMessage());
      var reason = n1.ctl("may", "127.0.0.1", "update", "a.test").text();
      assertTrue(reason.contains("a.test..lab was lost with its placement group"), reason);

      // This primary server never responds, so the secondary zone stays empty.
      try (var tcp = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.77"));
          var udp = new DatagramSocket(tcp.getLocalSocketAddress())) {
        var secondary =
            "zone create own.b.test..lab --timeout 2s --from 127.0.0.77:" + udp.getLocalPort();
        var output = n1.ctl(secondary.split(" ", -1)).text();
        assertTrue(n1.ctl("zone", "list").text().contains("own.b.test"), output);
        assertEquals(Rcode.REFUSED, update(n1, "host.own", "b.test."));
      }

      run(n1, create + "a.test..lab --group 0");
      assertEquals(Rcode.NOERROR, update(n1, "host", "a.test."));
      assertFalse(run(n1, "zone export a.test").contains("10.0.0.1"));
      run(n1, create + "in.b.test --private --group 1");
      run(n1, "zone delete in.b.test --yes");
      assertEquals(Rcode.NOERROR, update(n1, "host.in", "b.test."));
    }
  }

  private static String run(TestNode at, String command) {
    return at.ctl(command.split(" ", -1)).mustSucceed();
  }

  private static int update(TestNode at, String host, String zone) throws IOException {
    var update = new Update(Name.fromString(zone));
    update.add(Name.fromString(host + "." + zone), Type.A, 60, "10.0.0.1");
    var resolver = new SimpleResolver(at.dns());
    resolver.setTCP(true);
    resolver.setTimeout(TestCluster.TIMEOUT);
    return resolver.send(update).getRcode();
  }

  private static String zone(int group) {
    return "g" + group + ".example.";
  }

  private static long serial(TestNode at, int group) throws IOException {
    return Long.parseLong(
        at.query(zone(group), Type.SOA).orElseThrow().getFirst().split(" ", -1)[2]);
  }

  /// Returns the serial in a negative answer after verifying its signature, or 0 if there is none.
  private static long validSerial(TestNode at, int group) {
    try {
      var keys = signed(at, zone(group), Type.DNSKEY).getSection(Section.ANSWER);
      for (var rrset :
          signed(at, "missing." + zone(group), Type.A).getSectionRRsets(Section.AUTHORITY)) {
        for (var record : keys) {
          if (rrset.first() instanceof SOARecord soa
              && record instanceof DNSKEYRecord key
              && key.getFootprint() == rrset.sigs().getFirst().getFootprint()) {
            DNSSEC.verify(rrset, rrset.sigs().getFirst(), key);
            return soa.getSerial();
          }
        }
      }
      return 0;
    } catch (IOException e) {
      return 0; // The node is still starting.
    } catch (DNSSEC.DNSSECException e) {
      throw new AssertionError("bogus SOA record in " + zone(group), e);
    }
  }

  private static Message signed(TestNode at, String name, int type) throws IOException {
    var resolver = new SimpleResolver(at.dns());
    resolver.setTCP(true);
    resolver.setEDNS(0, 0, ExtendedFlags.DO);
    return resolver.send(
        Message.newQuery(org.xbill.DNS.Record.newRecord(Name.fromString(name), type, DClass.IN)));
  }

  private static void change(TestNode at, int group, String label) {
    at.ctl("record", "set", zone(group), label, "A", "192.0.2.1", "--wait", "live").mustSucceed();
  }
}
