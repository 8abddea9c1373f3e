package io.swarmdns.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.Swarmctl;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TsigRequester;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a restarted node does not accept revoked credentials while it replays its log.
@Tag("long")
class RevocationReplayIT {
  private static final String ZONE = "example.test.";
  private static final String KEY = "secondary.test.";

  /// Makes the replay of group 0 take longer than the start of the node's services.
  private static final int LARGE_ZONE_RECORDS = 600_000;

  @TempDir private Path directory;

  @Test
  void revokedCredentialsStayInvalidDuringARestart() throws Exception {
    try (var cluster = new TestCluster()) {
      var node = cluster.found("n1");
      node.ctl("group", "spread", "1", "--copies", "1").mustSucceed();
      cluster.awaitStable();
      node.ctl("zone", "create", ZONE, "--ns", "ns.example.net.", "--group", "1").mustSucceed();

      var keys = TsigRequester.writeKeys(directory.resolve("keys.conf"), KEY);
      node.ctl("key", "import", keys.toString()).mustSucceed();
      node.ctl("grant", "transfer", ZONE, "--key", KEY).mustSucceed();
      var identity = directory.resolve("bob.pem").toString();
      node.ctl("admin", "create", "bob", "--level", "owner", "--out", identity).mustSucceed();
      var secondary = new TsigRequester(node.dns(), node.address(), KEY);
      var command = List.of("zone", "list", "--server", node.control(), "--identity", identity);
      assertEquals("NOERROR", transfer(secondary));
      Swarmctl.run(command).mustSucceed();

      createLargeZone(node);
      node.ctl("revoke", "1").mustSucceed();
      node.ctl("admin", "revoke", "bob").mustSucceed();
      // The log on disk records the commit index only with a delay.
      node.ctl("record", "set", "large.test", "www", "A", "192.0.2.1").mustSucceed();
      node.kill();
      node.start();

      cluster.await(
          "the node is ready again",
          () -> {
            assertNotEquals("NOERROR", transfer(secondary));
            assertFalse(Swarmctl.run(command).text().contains("example.test"));
            return node.isReady();
          });
      assertEquals("REFUSED", transfer(secondary));
      var refusal = Swarmctl.run(command).text();
      assertTrue(refusal.contains("revoked"), refusal);
    }
  }

  private void createLargeZone(TestNode node) throws IOException {
    var text = new StringBuilder("$TTL 300\n@ SOA ns1 hostmaster 1 3600 600 604800 300\n");
    text.append("@ NS ns.example.net.\n");
    for (int host = 0; host < LARGE_ZONE_RECORDS; host++) {
      text.append("host").append(host).append(" A 192.0.2.1\n");
    }
    var file = Files.writeString(directory.resolve("large.test.zone"), text);
    node.ctl("zone", "create", "large.test", "--ns", "ns.example.net.", "--group", "0")
        .mustSucceed();
    node.ctl("apply", file.toString(), "--yes").mustSucceed();
  }

  private static String transfer(TsigRequester secondary) throws IOException {
    try {
      return secondary.transfer(ZONE);
    } catch (ConnectException _) {
      return "not listening";
    }
  }
}
