package io.swarmdns.server.it.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HandshakeLimitIT {
  private static final Program KDIG = new Program("kdig", "knot-dnsutils");

  @TempDir Path directory;

  @Test
  void aFloodOfHandshakesAffectsOnlyItsOwnNetwork() throws Exception {
    KDIG.assumeInstalled();
    try (var cluster = new TestCluster().inProcess()) {
      cluster.configure(
          """
          tls: {enabled: true, addresses: ["ADDRESS:8853"]}
          doh: {enabled: true, addresses: ["ADDRESS:8443"], tls: always}
          doq: {enabled: true, addresses: ["ADDRESS:8853"]}
          rate-limit: {handshakes-per-second: 1, exempt: [127.250.0.9]}
          """);
      var node = cluster.found("n1");
      int otherNetwork = 0;
      for (var transport : List.of("+tls -p8853", "+https -p8443", "+quic -p8853")) {
        assertTrue(responds(node, transport + " +timeout=20 -b127.251." + otherNetwork++ + ".1"));
        Poll.until(() -> !responds(node, transport + " +timeout=1 -b127.250.0.1"));
        assertTrue(responds(node, transport + " +timeout=20 -b127.251." + otherNetwork++ + ".1"));
        assertTrue(responds(node, transport + " +timeout=20 -b127.250.0.9"));
        assertTrue(responds(node, "+tcp -b127.250.0.1 -p" + node.dns().getPort()));
      }
    }
  }

  private boolean responds(TestNode node, String options) throws Exception {
    var command = "@" + node.address() + " +retry=0 " + options + " a.test";
    return KDIG.run(directory, List.of(command.split(" "))).text().contains("REFUSED");
  }
}
