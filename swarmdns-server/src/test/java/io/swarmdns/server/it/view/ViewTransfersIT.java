package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TsigRequester;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/// Exchanges two versions of the same origins with a BIND that has views, in both directions. The
/// SOA timers are one day long, so only NOTIFY can propagate a change.
@Tag("long")
final class ViewTransfersIT {
  private static final String CLIENT = "127.0.0.20";
  private static final String ZONE =
      """
      @ 60 SOA ns.example.net. hostmaster 1 86400 86400 864000 60
      @ 60 NS ns.example.net.
      """;
  private static final String CONFIGURATION =
      """
      include "keys";
      options {
        directory "DIRECTORY"; pid-file none; session-keyfile none;
        listen-on port PORT { 127.0.0.1; }; listen-on-v6 { none; };
        recursion no; dnssec-validation no; notify explicit; notify-delay 0;
      };
      controls { };
      view internal {
        match-clients { key office; };
        allow-transfer { key office; };
        also-notify { NODE key office; };
        zone "theirs.test" { type primary; file "internal.zone"; allow-update { key office; }; };
        zone "member.test" { type primary; file "member.zone"; };
        zone "their.catalog" { type primary; file "catalog.zone"; };
        zone "ours.test" { type secondary; primaries { NODE key office; }; };
        zone "corp.test" { type secondary; primaries { NODE key office; }; };
      };
      view external {
        allow-transfer { key public; };
        also-notify { NODE key public; };
        zone "theirs.test" { type primary; file "external.zone"; allow-update { key public; }; };
        zone "ours.test" { type secondary; primaries { NODE key public; }; };
      };
      """;

  @TempDir private Path directory;

  private record BindWithViews(InetSocketAddress node) implements ServerKind {
    @Override
    public String name() {
      return "bind";
    }

    @Override
    public List<String> prepare(Path home, int port, List<TestZoneFile> zones) throws IOException {
      TsigRequester.writeKeys(home.resolve("keys"), "public", "office");
      Files.writeString(home.resolve("internal.zone"), ZONE + "www 60 A 10.0.0.1\n");
      Files.writeString(home.resolve("external.zone"), ZONE + "www 60 A 192.0.2.1\n");
      Files.writeString(home.resolve("member.zone"), ZONE + "www 60 A 10.0.0.7\n");
      Files.writeString(
          home.resolve("catalog.zone"), ZONE + "version 0 TXT 2\none.zones 0 PTR member.test.\n");
      var text =
          CONFIGURATION
              .replace("PORT", "" + port)
              .replace("NODE", node.getAddress().getHostAddress() + " port " + node.getPort())
              .replace("DIRECTORY", home.toString());
      var file = Files.writeString(home.resolve("named.conf"), text);
      return List.of(Bind.PROGRAM.path(), "-g", "-n", "1", "-c", file.toString());
    }
  }

  @Test
  void eachViewExchangesItsOwnVersions() throws Exception {
    Bind.PROGRAM.assumeInstalled();
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      int port = FreePort.choose();
      configure(node, "127.0.0.1:" + port);
      var probe = new TestZoneFile("theirs.test.", directory.resolve("external.zone"));
      try (var bind =
          RunningServer.start(new BindWithViews(node.dns()), directory, port, List.of(probe))) {
        checkOutgoing(cluster, node, bind.address());
        checkIncoming(cluster, node, bind.address());
        checkCatalog(cluster, node, "127.0.0.1:" + port);
      }
    }
  }

  private void configure(TestNode node, String bind) throws IOException {
    ctl(
        node,
        "key import " + TsigRequester.writeKeys(directory.resolve("keys"), "public", "office"));
    ctl(node, "view create office --key office");
    ctl(node, "zone create ours.test --ns ns.example.net.");
    ctl(node, "zone create ours.test --ns ns.example.net. --view office");
    ctl(node, "zone create corp.test --ns ns.example.net. --view office --private");
    ctl(node, "grant transfer --all-zones --key public");
    ctl(node, "grant transfer --all-zones --key office --view office --include-private");
    ctl(node, "grant query corp.test --key office --view office");
    ctl(node, "secondary add " + bind + " --key public --zone ours.test");
    ctl(
        node,
        "secondary add "
            + bind
            + " --append --key office --view office --zone ours.test --zone corp.test");
  }

  private static void checkOutgoing(TestCluster cluster, TestNode node, InetSocketAddress bind)
      throws Exception {
    for (int round = 1; round <= 2; round++) {
      ctl(node, "record set ours.test www A 192.0.2." + round);
      ctl(node, "record set ours.test --view office www A 10.0.0." + round);
      ctl(node, "record set corp.test --view office www A 10.0.1." + round);
      await(cluster, bind, "public", "ours.test.", "192.0.2." + round);
      await(cluster, bind, "office", "ours.test.", "10.0.0." + round);
      await(cluster, bind, "office", "corp.test.", "10.0.1." + round);
    }
    assertTrue(
        Files.readString(node.log()).matches("(?s).*transfer of ours.test..office [^\n]*IXFR.*"));
    cluster.await("BIND is current", () -> ctl(node, "secondary list").contains("current"));
    var peer = ctl(node, "zone show ours.test --view office --peer bind");
    assertTrue(
        peer.contains("zone \"ours.test\" { type secondary; primaries { swarm-office; }"), peer);
    assertFalse(peer.contains("no matching secondary"), peer);
  }

  private static void checkIncoming(TestCluster cluster, TestNode node, InetSocketAddress bind)
      throws Exception {
    var from = " --from 127.0.0.1:" + bind.getPort();
    ctl(node, "zone create theirs.test --key public" + from);
    ctl(node, "zone create theirs.test --key office --view office" + from);
    ctl(node, "grant update theirs.test --key office --view office");
    await(cluster, node.dns(), "public", "theirs.test.", "192.0.2.1");
    await(cluster, node.dns(), "office", "theirs.test.", "10.0.0.1");
    assertEquals(
        "NOERROR", new TsigRequester(bind, CLIENT, "public").update("theirs.test.", "192.0.2.2"));
    // The node forwards this UPDATE to BIND.
    assertEquals(
        "NOERROR",
        new TsigRequester(node.dns(), CLIENT, "office").update("theirs.test.", "10.0.0.2"));
    await(cluster, node.dns(), "public", "theirs.test.", "192.0.2.2");
    await(cluster, node.dns(), "office", "theirs.test.", "10.0.0.2");
    ctl(node, "zone compare theirs.test");
    ctl(node, "zone compare theirs.test --view office");
  }

  private static void checkCatalog(TestCluster cluster, TestNode node, String bind)
      throws Exception {
    ctl(node, "catalog follow their.catalog --view office --private --key office --from " + bind);
    cluster.await(
        "the member exists", () -> node.ctl("zone", "export", "member.test..office").code() == 0);
    assertEquals(
        "REFUSED",
        new TsigRequester(node.dns(), CLIENT, "office").query("www.member.test.", Type.A));
    ctl(node, "grant query member.test --view office --key office");
    await(cluster, node.dns(), "office", "member.test.", "10.0.0.7");
    assertEquals(
        "REFUSED",
        new TsigRequester(node.dns(), CLIENT, "public").query("www.member.test.", Type.A));
  }

  @Test
  void nodesForwardRequestsToTheHolderOfTheSelectedZone() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var first = cluster.found("n1");
      var nodes = List.of(first, cluster.join(first, "n2"));
      cluster.awaitStable();
      ctl(
          first,
          "key import " + TsigRequester.writeKeys(directory.resolve("keys"), "public", "office"));
      ctl(first, "group spread 1 --copies 1");
      ctl(first, "view create office --key office");
      ctl(first, "zone create ours.test --ns ns.example.net. --group 0");
      var create = "zone create ours.test --ns ns.example.net. --view office --private --group 1";
      cluster.await("group 1 accepts zones", () -> first.ctl(create.split(" ")).code() == 0);
      for (var verb : List.of("query", "update", "transfer")) {
        ctl(first, "grant " + verb + " ours.test --view office --key office");
      }
      ctl(first, "record set ours.test www A 192.0.2.1 --wait live");
      for (var node : nodes) {
        var address = "10.0.0." + nodes.indexOf(node);
        var office = new TsigRequester(node.dns(), CLIENT, "office");
        cluster.await(
            "the UPDATE succeeds", () -> office.update("ours.test.", address).equals("NOERROR"));
        assertEquals("NOERROR " + address, office.transfer("ours.test."));
        await(cluster, node.dns(), "office", "ours.test.", address);
        await(cluster, node.dns(), "public", "ours.test.", "192.0.2.1");
      }
    }
  }

  private static String ctl(TestNode node, String command) {
    return node.ctl(command.split(" ")).mustSucceed();
  }

  private static void await(
      TestCluster cluster, InetSocketAddress server, String key, String zone, String address)
      throws Exception {
    var requester = new TsigRequester(server, CLIENT, key);
    cluster.await(
        requester + " gets " + address,
        () -> requester.query("www." + zone, Type.A).equals("NOERROR " + address));
  }
}
