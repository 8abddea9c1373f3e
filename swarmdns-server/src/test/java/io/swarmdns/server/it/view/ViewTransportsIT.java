package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Queries views and a private zone over every transport, at the node that holds the zones and at a
/// node that relays the queries.
@Tag("long")
final class ViewTransportsIT {
  private static final Program KDIG = new Program("kdig", "knot-dnsutils");
  private static final Program CURL = new Program("curl", "curl");

  private static final String OFFICE = "127.9.1.1";
  private static final String GRANTED = "127.9.2.1";
  private static final String GUEST = "127.9.3.1";
  private static final String OUTSIDE = "127.9.4.1";

  /// The query `www.example.test. A` in base64url.
  private static final String DOH_QUERY = "AAAAAAABAAAAAAAAA3d3dwdleGFtcGxlBHRlc3QAAAEAAQ";

  @TempDir Path directory;

  @Test
  void everyTransportSelectsTheViewAndChecksTheGrants() throws Exception {
    KDIG.assumeInstalled();
    CURL.assumeInstalled();
    try (var cluster = new TestCluster().inProcess()) {
      cluster.configure(
          """
          tls: {enabled: true, addresses: ["ADDRESS:8853"]}
          doh: {enabled: true, addresses: ["ADDRESS:8443"], tls: always}
          doq: {enabled: true, addresses: ["ADDRESS:8853"]}
          query-log: {enabled: true, file: "%s/ADDRESS.log"}
          """
              .formatted(directory));
      var first = cluster.found("n1");
      var second = cluster.join(first, "n2");
      cluster.awaitStable();
      configure(first, second);

      for (var node : List.of(first, second)) {
        for (String transport : List.of("+notcp", "+tcp", "+tls", "+https", "+quic")) {
          assertEquals(
              List.of(
                  "192.0.2.1",
                  "10.0.0.1",
                  node.equals(second) ? "10.0.0.2" : "192.0.2.1",
                  "10.0.0.3",
                  ""),
              List.of(
                  address(node, transport, OUTSIDE, "www"),
                  address(node, transport, OFFICE, "www"),
                  address(node, transport, GUEST, "www"),
                  address(node, transport, GRANTED, "www.corp"),
                  address(node, transport, OUTSIDE, "www.corp")),
              node.name() + " " + transport);
        }
        assertTrue(dohHeaders(node).contains("private, max-age="), node.name());
        Path log = directory.resolve(node.address() + ".log");
        cluster.await(
            "the log names the view", () -> Files.readString(log).contains(" view=office\n"));
      }
    }
  }

  /// Puts all zones into a placement group that only one node holds.
  private static void configure(TestNode node, TestNode forGuests) {
    String options = " --ns ns.example.net. --group 1";
    for (String command :
        List.of(
            "group spread 1 --copies 1",
            "view create office --from " + OFFICE,
            "view create guests --from " + GUEST + " --local " + forGuests.address(),
            "zone create example.test" + options,
            "zone create example.test --view office" + options,
            "zone create example.test --view guests" + options,
            "zone create corp.example.test --private" + options,
            "grant query corp.example.test --from " + GRANTED,
            "record set example.test www A 192.0.2.1",
            "record set example.test www A 10.0.0.1 --view office",
            "record set example.test www A 10.0.0.2 --view guests",
            "record set corp.example.test www A 10.0.0.3")) {
      node.ctl(command.split(" ")).mustSucceed();
    }
  }

  private String address(TestNode node, String transport, String client, String name)
      throws Exception {
    int port =
        switch (transport) {
          case "+tls", "+quic" -> 8853;
          case "+https" -> 8443;
          default -> node.dns().getPort();
        };
    var arguments = new ArrayList<>(List.of("@" + node.address(), "-p" + port, "-b" + client));
    arguments.addAll(List.of(transport, "+short", "+timeout=10", name + ".example.test."));
    return KDIG.run(directory, arguments).mustSucceed().strip();
  }

  private String dohHeaders(TestNode node) throws Exception {
    String url = "https://" + node.address() + ":8443/dns-query?dns=" + DOH_QUERY;
    return CURL.run(directory, List.of("-sk", "--noproxy", "*", "-D-", "-obody", url))
        .mustSucceed();
  }
}
