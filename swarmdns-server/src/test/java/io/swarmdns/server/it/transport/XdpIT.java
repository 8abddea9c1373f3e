package io.swarmdns.server.it.transport;

import static io.swarmdns.server.it.transport.XdpNetwork.PORT;
import static io.swarmdns.server.it.transport.XdpNetwork.ROUTED;
import static io.swarmdns.server.it.transport.XdpNetwork.V4;
import static io.swarmdns.server.it.transport.XdpNetwork.V6;
import static io.swarmdns.server.it.transport.XdpNetwork.exchange;
import static io.swarmdns.server.it.transport.XdpNetwork.query;
import static io.swarmdns.server.it.transport.XdpNetwork.rdata;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.transport.XdpNetwork.Flow;
import io.swarmdns.server.it.transport.XdpNetwork.Outcome;
import io.swarmdns.testkit.conformance.QueryGenerator;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.testkit.wire.TcpClient;
import io.swarmdns.testkit.zone.TestZone;
import io.swarmdns.testkit.zone.ZoneGenerator;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.CookieOption;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Flags;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Runs a node with XDP on a veth pair. The node's counters show which path each query takes.
final class XdpIT {
  private static final long SEED = 7;
  private static final int CONFORMANCE_QUERIES = 2500;
  private static final String ADDRESS = "10.0.0.1";

  @TempDir Path directory;

  @Test
  void xdpAnswersLikeSockets() throws Exception {
    try (var network = new XdpNetwork(directory, 1)) {
      socketsAnswerWithoutPrivileges(network);
      start(network);
      conformanceAnswersAreIdentical(network);
      for (var flow : List.of(V4, V6)) {
        tcpAndFragmentsUseTheKernel(network, flow);
        largeResponsesUseTheSocket(network, flow);
        deferredRequestsAreAnswered(network, flow);
      }
      proxyListenersUseTheKernel(network);
      viewsSeeBothAddresses(network);
      cookiesLiftTheRateLimit(network);
      asymmetricRoutesUseTheKernel(network);
      reloadingKeepsTheProgram(network);
      unsuitableDevicesAreReported(network);
      socketsAnswerWhileTheInterfaceIsAPort(network);

      network.kill();
      Poll.until(() -> !network.server.ip("link show xdp0").contains("prog/xdp"));
    }
  }

  @Test
  @Tag("long")
  void xdpFollowsChangesOfTheNetwork() throws Exception {
    try (var network = new XdpNetwork(directory, 1)) {
      start(network);
      var anycast = new Flow(V4.from(), "203.0.113.53");
      network.client.ip("route add 203.0.113.53 via 192.0.2.1");
      assertEquals(Outcome.IGNORED, network.probe(anycast));
      network.server.ip("address add 203.0.113.53/32 dev lo");
      network.await(anycast, Outcome.XDP);
      largeResponsesUseTheSocket(network, anycast);
      network.server.ip("address delete 203.0.113.53/32 dev lo");
      network.await(anycast, Outcome.IGNORED);

      network.server.ip("route add blackhole 203.0.113.0/24");
      network.await(ROUTED, Outcome.IGNORED);
      network.server.ip(
          "route replace 203.0.113.0/24 nexthop via 198.51.100.2 nexthop via inet6 2001:db8:1::2");
      network.await(ROUTED, Outcome.XDP);
      network.server.ip("neighbor change 192.0.2.2 dev xdp0 nud stale");
      Poll.until(() -> !network.server.ip("neighbor show 192.0.2.2").contains("STALE"));

      network.server.ip("rule add from 192.0.2.1 table 1000");
      network.await(V4, Outcome.SOCKET);
      Poll.until(() -> network.logLines("policy routing") == 1);
      network.server.ip("rule delete table 1000");
      network.await(V4, Outcome.XDP);

      network.server.ip("link set xdp0 down");
      Poll.until(() -> network.logLines("the interface is down") == 1);
      XdpNetwork.configureLinks(network.server, 1);
      network.await(V4, Outcome.XDP);
      network.await(V6, Outcome.XDP);
      aFullRingIsCounted(network);

      network.kill();
      network.start(XdpNetwork.dropInCapabilities());
      network.await(V4, Outcome.XDP);
      network.server.ip("link delete xdp0");
      Poll.until(() -> network.logLines("no Ethernet interface") == 1);
      assertEquals(ADDRESS, rdata(www(network, XdpNetwork.PLAIN_V4)));
    }
  }

  @Test
  @Tag("long")
  void twoQueuesSteerLogAndRelay() throws Exception {
    Path log = directory.resolve("queries.log");
    try (var network = new XdpNetwork(directory, 2);
        var second =
            new TestNode(
                "n2",
                "default",
                "127.0.0.2",
                directory.resolve("n2"),
                List.of(TestCluster.SHARED_VAULT))) {
      network.node.configure("query-log: {enabled: true, file: \"" + log + "\"}\n");
      start(network);
      assertEquals(1, network.logLines("queues: 2"));
      for (int i = 0; i < 32; i++) { // each new source port selects a random queue
        assertEquals(ADDRESS, answerByXdp(network, V4, "www"));
      }
      network.ctl(
          """
          pool create near --target 10.1.0.1
          pool create far --target 10.1.0.2
          steering create shop --rule network=203.0.113.0/24 far --default near
          record set example.test shop STEER shop
          """);
      assertEquals("10.1.0.1", answerByXdp(network, V4, "shop"));
      assertEquals("10.1.0.2", answerByXdp(network, ROUTED, "shop"));
      Poll.until(() ->
          Files.readAllLines(log).stream()
              .anyMatch(line -> line.contains(ROUTED.from()) && line.contains("shop.")));
      relayedQueriesAreAnswered(network, second);
    }
  }

  /// Uses a standalone node without zones, which starts faster than a cluster member.
  private static void socketsAnswerWithoutPrivileges(XdpNetwork network) throws Exception {
    Files.createDirectory(network.node.data().resolveSibling("zones"));
    network.start("-all");
    assertEquals(Rcode.REFUSED, www(network, V4).getRcode());
    assertEquals(1, network.logLines("cannot use XDP on xdp0, using sockets instead"));
    assertEquals(0, network.logLines("through XDP"));
    assertTrue(network.logLines("the node needs CAP_BPF, CAP_PERFMON") > 0, network.node::logTail);
    assertTrue(XdpNetwork.dropInCapabilities().contains("+bpf,+perfmon"));
    network.kill();
  }

  private static void start(XdpNetwork network) throws Exception {
    network.node.init();
    network.start(XdpNetwork.dropInCapabilities());
    assertEquals(
        1, network.logLines("answering UDP queries through XDP on xdp0"), network.node::logTail);
    network.ctl(
        """
        zone create example.test --ns ns.example.net.
        record set example.test www A 10.0.0.1
        grant update example.test --from 192.0.2.2 --from 2001:db8:1::2
        """);
    String text = ("\"" + "x".repeat(250) + "\" ").repeat(10).strip();
    network.node.ctl("record", "set", "example.test", "large", "TXT", text).mustSucceed();
    for (var flow : List.of(V4, V6, ROUTED)) {
      network.await(flow, Outcome.XDP);
    }
  }

  private void conformanceAnswersAreIdentical(XdpNetwork network) throws Exception {
    var zones = new ArrayList<TestZone>();
    var generators = new ArrayList<QueryGenerator>();
    for (long seed = SEED; seed < SEED + 3; seed++) {
      var family = ZoneGenerator.family(seed, Name.fromString("z" + seed + ".test."));
      zones.addAll(family);
      generators.add(new QueryGenerator(family, new SplittableRandom(seed)));
    }
    for (var zone : zones) {
      Path file = Files.writeString(directory.resolve(zone.origin() + "zone"), zone.text());
      network.node.ctl("zone", "import", zone.origin().toString(), file.toString()).mustSucceed();
    }
    for (var flows : Map.of(V4, XdpNetwork.PLAIN_V4, V6, XdpNetwork.PLAIN_V6).entrySet()) {
      long received = network.counter("xdp_received");
      long answered = network.counter("xdp_answered");
      int payloadMax = flows.getKey().equals(V4) ? 1472 : 1232;
      try (var xdp = network.connect(flows.getKey(), PORT);
          var plain = network.connect(flows.getValue(), PORT)) {
        for (int i = 0; i < CONFORMANCE_QUERIES; i++) {
          var query = generators.get(i % generators.size()).next();
          byte[] expected = exchange(plain, query.wire());
          assertArrayEquals(expected, exchange(xdp, query.wire()), query::toString);
          answered += expected.length <= payloadMax ? 1 : 0;
        }
      }
      assertEquals(received + CONFORMANCE_QUERIES, network.counter("xdp_received"));
      assertEquals(answered, network.counter("xdp_answered"));
    }
  }

  private static void tcpAndFragmentsUseTheKernel(XdpNetwork network, Flow flow) throws Exception {
    long before = network.counter("xdp_received");
    try (var tcp =
        new TcpClient(
            new InetSocketAddress(InetAddress.ofLiteral(flow.to()), PORT), Poll.TIMEOUT)) {
      var response = network.client.call(() -> tcp.query(query("www", Type.A).toWire()));
      assertEquals(ADDRESS, rdata(new Message(response.orElseThrow())));
    }
    var padding = new GenericEDNSOption(EDNSOption.Code.PADDING, new byte[2000]);
    assertEquals(ADDRESS, rdata(network.exchange(flow, query("www", Type.A, padding))));
    assertEquals(before, network.counter("xdp_received"));
  }

  private static void largeResponsesUseTheSocket(XdpNetwork network, Flow flow) throws Exception {
    var query = query("large", Type.TXT);
    var response =
        network.counting("xdp_answered_by_socket", 1, () -> network.exchange(flow, query));
    assertTrue(response.numBytes() > 2500);
    assertArrayEquals(network.exchange(XdpNetwork.PLAIN_V4, query).toWire(), response.toWire());
  }

  private static void deferredRequestsAreAnswered(XdpNetwork network, Flow flow) throws Exception {
    var update = new Update(Name.fromString("example.test."));
    update.replace(Name.fromString("new.example.test."), Type.TXT, 60, flow.from());
    var response = network.counting("xdp_received", 1, () -> network.exchange(flow, update));
    assertEquals(Rcode.NOERROR, response.getRcode());
    assertEquals(flow.from(), rdata(network.exchange(flow, query("new", Type.TXT))));
  }

  private static void proxyListenersUseTheKernel(XdpNetwork network) throws Exception {
    try (var socket = network.connect(V4, XdpNetwork.PROXY_PORT)) {
      byte[] response =
          network.counting(
              "xdp_received", 0, () -> exchange(socket, query("www", Type.A).toWire()));
      assertEquals(ADDRESS, rdata(new Message(response)));
    }
  }

  private static void viewsSeeBothAddresses(XdpNetwork network) throws Exception {
    network.ctl(
        """
        view create office --from 2001:db8:1::2 --local 2001:db8:1::1
        zone create example.test --view office --ns ns.example.net.
        record set example.test www A 10.0.0.2 --view office
        """);
    assertEquals("10.0.0.2", answerByXdp(network, V6, "www"));
    assertEquals(ADDRESS, answerByXdp(network, V4, "www"));
  }

  private static void cookiesLiftTheRateLimit(XdpNetwork network) throws Exception {
    // A cookie that was issued through a socket must be valid through XDP.
    var request = query("www", Type.A, new CookieOption(new byte[8]));
    var issued = network.exchange(new Flow(ROUTED.from(), XdpNetwork.PLAIN_V4.to()), request);
    var cookie = issued.getOPT().getOptions(EDNSOption.Code.COOKIE).getFirst();
    assertTrue(truncatedResponses(network, query("missing", Type.A)) > 0);
    assertEquals(0, truncatedResponses(network, query("missing", Type.A, cookie)));
  }

  private static int truncatedResponses(XdpNetwork network, Message query) throws Exception {
    return network.counting(
        "xdp_answered",
        50,
        () -> {
          int truncated = 0;
          for (int i = 0; i < 50; i++) {
            truncated += network.exchange(ROUTED, query).getHeader().getFlag(Flags.TC) ? 1 : 0;
          }
          return truncated;
        });
  }

  private static void asymmetricRoutesUseTheKernel(XdpNetwork network) throws Exception {
    network.server.ip("route add 203.0.113.0/24 via 198.51.100.2");
    network.await(ROUTED, Outcome.SOCKET);
    network.server.ip("route delete 203.0.113.0/24");
    network.await(ROUTED, Outcome.XDP);
  }

  private static void reloadingKeepsTheProgram(XdpNetwork network) throws Exception {
    String attached = network.server.ip("link show xdp0");
    assertTrue(attached.contains("prog/xdp id"), attached);
    Path log = network.node.data().resolveSibling("queries.log");
    network.node.configure("query-log: {enabled: true, file: \"" + log + "\"}\n");
    network.signal("HUP");
    Poll.until(
        network.node::logTail,
        Poll.TIMEOUT,
        () -> {
          assertEquals(ADDRESS, answerByXdp(network, V4, "www"));
          return Files.exists(log) && Files.size(log) > 0;
        });
    assertEquals(attached, network.server.ip("link show xdp0"));
  }

  private static void unsuitableDevicesAreReported(XdpNetwork network) throws Exception {
    for (String warning :
        List.of(
            "bridge0, using sockets instead: the interface receives through other devices",
            "port0, using sockets instead: the interface is a port",
            "macvlan0, using sockets instead: attaching",
            "the device has no native XDP")) {
      assertEquals(1, network.logLines(warning), warning);
    }
    assertFalse(network.server.ip("link show port0").contains("prog/xdp"));
  }

  private static void socketsAnswerWhileTheInterfaceIsAPort(XdpNetwork network) throws Exception {
    network.client.ip("address add 10.9.0.2/24 dev xdp0");
    network.server.ip(
        """
        link set xdp0 master bridge0
        link set bridge0 up
        address add 10.9.0.1/24 dev bridge0
        """);
    Poll.until(() -> network.logLines("xdp0, using sockets instead: the interface is a port") == 1);
    network.await(new Flow("10.9.0.2", "10.9.0.1"), Outcome.SOCKET);
    network.server.ip("link delete bridge0");
    network.client.ip("neighbor flush dev xdp0");
    network.await(V4, Outcome.XDP);
  }

  private static void aFullRingIsCounted(XdpNetwork network) throws Exception {
    long before = network.counter("xdp_received");
    byte[] query = query("www", Type.A).toWire();
    try (var socket = network.connect(V4, PORT)) {
      network.signal("STOP");
      for (int i = 0; i < 10_000; i++) {
        socket.send(new DatagramPacket(query, query.length));
      }
      network.signal("CONT");
      Poll.until(() -> network.counter("udp_receive_full") > 0);
      Poll.until(() -> network.counter("xdp_received") >= before + 2048);
    }
    network.await(V4, Outcome.XDP);
  }

  private static void relayedQueriesAreAnswered(XdpNetwork network, TestNode second)
      throws Exception {
    var token = TestCluster.TOKEN.matcher(network.node.ctl("token", "create").mustSucceed());
    assertTrue(token.find());
    var join = List.of("join", "--config", second.configuration().toString(), token.group());
    network.server.call(() -> {
      String output = JavaProgram.SWARMDNSD.run(join).mustSucceed();
      second.start();
      return output;
    });
    network.awaitReady(second);
    // Each node gets some of the groups, so the first node must relay the queries for the others.
    network.ctl("group spread 2 --copies 1");
    long before = network.counter("relay_answered");
    for (int group = 1; group <= 2; group++) {
      network.ctl(
          """
          zone create g%1$d.example.test --ns ns.example.net. --group %1$d
          record set g%1$d.example.test www A 10.2.0.%1$d
          """
              .formatted(group));
      var query = query("www.g" + group, Type.A);
      for (var flow : List.of(V4, V6)) {
        assertEquals(
            "10.2.0." + group,
            rdata(network.counting("xdp_received", 1, () -> network.exchange(flow, query))));
      }
    }
    assertTrue(network.counter("relay_answered") >= before + 2);
  }

  private static Message www(XdpNetwork network, Flow flow) throws Exception {
    return network.exchange(flow, query("www", Type.A));
  }

  private static String answerByXdp(XdpNetwork network, Flow flow, String label) throws Exception {
    return rdata(
        network.counting("xdp_answered", 1, () -> network.exchange(flow, query(label, Type.A))));
  }
}
