package io.swarmdns.server.it.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the PROXY protocol with dnsdist and HAProxy in front of a cluster.
final class ProxyProtocolIT {
  private static final Program DNSDIST = new Program("dnsdist", "dnsdist");
  private static final Program HAPROXY = new Program("haproxy", "haproxy");
  private static final Program KDIG = new Program("kdig", "knot-dnsutils");
  private static final String ZONE = "proxied.test.";

  // The last parts of the addresses in the cluster's network.
  private static final String PROXY = "200";
  private static final String OFFICE = "201";
  private static final String STRANGER = "202";

  /// Security polling is off and all addresses are literals, so dnsdist contacts only the node.
  private static final String DNSDIST_CONFIG =
      """
      setSecurityPollSuffix("")
      setMaxTCPClientThreads(1)
      setACL({"127.0.0.0/8"})
      setLocal("PROXY:5301")
      addLocal("PROXY:5302")
      newServer({address="NODE:5300", source="PROXY", useProxyProtocol=true,
                 checkName="proxied.test.", checkType="SOA"})
      newServer({address="NODE:5300", source="PROXY", useProxyProtocol=true,
                 checkName="proxied.test.", checkType="SOA", tcpOnly=true, pool="tcp"})
      addAction(DSTPortRule(5302), PoolAction("tcp"))
      """;

  private static final String HAPROXY_CONFIG =
      """
      global
          maxconn 100
      defaults
          mode tcp
          timeout connect 1m
          timeout client 1m
          timeout server 1m
      listen dns
          bind PROXY:5303
          server node NODE:5300 source PROXY send-proxy-v2 check
      listen dot
          bind PROXY:5304
          server node NODE:8853 source PROXY send-proxy-v2 check
      """;

  // The ways to the node, as options of kdig.
  private static final String DNSDIST_UDP = "-p 5301 +notcp";
  private static final String DNSDIST_TCP = "-p 5301 +tcp";
  private static final String DNSDIST_UDP_AS_TCP = "-p 5302 +notcp";
  private static final String HAPROXY_TCP = "-p 5303 +tcp";
  private static final String HAPROXY_TLS = "-p 5304 +tls";

  @TempDir Path directory;
  private final List<Process> proxies = new ArrayList<>();
  private String network = "";

  @AfterEach
  void stopProxies() {
    proxies.forEach(proxy -> proxy.destroyForcibly().onExit().join());
  }

  @Test
  void steeringGrantsAndLogsUseTheOriginalAddress() throws Exception {
    List.of(DNSDIST, HAPROXY, KDIG).forEach(Program::assumeInstalled);
    try (var cluster = new TestCluster().inProcess()) {
      var first = cluster.found("n1");
      network = first.address().replaceFirst("\\d+$", "");
      var node = join(cluster, first);
      createZone(first);
      cluster.await("n2 answers", () -> node.answers("www." + ZONE, "192.0.2.2"));
      start(node, DNSDIST, DNSDIST_CONFIG, "--supervised", "--disable-syslog", "-C");
      start(node, HAPROXY, HAPROXY_CONFIG, "-db", "-f");

      for (String way :
          List.of(DNSDIST_UDP, DNSDIST_TCP, DNSDIST_UDP_AS_TCP, HAPROXY_TCP, HAPROXY_TLS)) {
        assertEquals(
            "192.0.2.1", query(OFFICE, way + " +short www." + ZONE, "192.0.2.").strip(), way);
        assertEquals(
            "192.0.2.2", query(STRANGER, way + " +short www." + ZONE, "192.0.2.").strip(), way);
      }
      for (String way : List.of(DNSDIST_TCP, HAPROXY_TCP, HAPROXY_TLS)) {
        query(OFFICE, way + " AXFR " + ZONE, "hostmaster");
        query(STRANGER, way + " AXFR " + ZONE, "REFUSED");
      }
      cluster.await(
          "the log names the client",
          () -> Files.readString(node.log()).contains(" to " + network + OFFICE));
      // An ANY query gets all RRsets only if the client itself has used TCP.
      for (var way : Map.of(DNSDIST_TCP, "ANSWER: 2", DNSDIST_UDP_AS_TCP, "ANSWER: 1").entrySet()) {
        String text = query(OFFICE, way.getKey() + " ANY " + ZONE, "NOERROR");
        assertTrue(text.contains(way.getValue()), text);
      }
      for (String defect : List.of("missing", "truncated", "oversized", "invalid")) {
        assertEquals(
            0,
            node.metric("swarmdns_frontend_events_total{event=\"proxy_header_" + defect + "\"}"),
            defect);
      }
    }
  }

  /// Adds the node to which the proxies forward.
  private TestNode join(TestCluster cluster, TestNode first) throws Exception {
    var node = cluster.add("n2");
    node.configure("tls: {enabled: true, addresses: [\"ADDRESS:8853\"]}\n");
    String listen =
        "listen: {proxy-protocol: {addresses: [\"%1$s:5300\", \"%1$s:8853\"], proxies: [%2$s]}, "
            .formatted(node.address(), network + PROXY);
    Files.writeString(
        node.configuration(), Files.readString(node.configuration()).replace("listen: {", listen));
    node.join(cluster.token(first)).mustSucceed();
    node.start();
    return node;
  }

  private void createZone(TestNode node) {
    for (String command :
        List.of(
            "pool create office --target 192.0.2.1",
            "pool create others --target 192.0.2.2",
            "steering create www --rule network="
                + network
                + OFFICE
                + "/32 office --default others",
            "zone create " + ZONE + " --ns ns.example.net.",
            "grant transfer " + ZONE + " --from " + network + OFFICE,
            "record set " + ZONE + " www STEER www")) {
      node.ctl(command.split(" ")).mustSucceed();
    }
  }

  /// @param options the command line options, of which the last takes the configuration file
  private void start(TestNode node, Program program, String config, String... options)
      throws IOException {
    var file = directory.resolve(program.name() + ".conf");
    Files.writeString(
        file, config.replace("PROXY", network + PROXY).replace("NODE", node.address()));
    var command = new ArrayList<>(List.of(program.path()));
    command.addAll(List.of(options));
    command.add(file.toString());
    var log = ProcessBuilder.Redirect.appendTo(directory.resolve("proxies.log").toFile());
    proxies.add(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start());
  }

  /// Runs kdig until its output contains the expected text, because a proxy may still be starting.
  private String query(String client, String arguments, String expected) throws Exception {
    var command =
        "@%s -b %s +timeout=1 +retry=0 %s".formatted(network + PROXY, network + client, arguments);
    var output = new StringBuilder();
    boolean found =
        Poll.holdsWithin(
            Poll.TIMEOUT,
            () -> {
              output.setLength(0);
              output.append(KDIG.run(directory, List.of(command.split(" "))).text());
              return output.indexOf(expected) >= 0;
            });
    assertTrue(found, command + "\n" + output + Files.readString(directory.resolve("proxies.log")));
    return output.toString();
  }
}
