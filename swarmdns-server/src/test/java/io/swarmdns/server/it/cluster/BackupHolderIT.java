package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// A backup node holds every placement group and can be the fastest holder, but rejects changes.
class BackupHolderIT {
  private static final Name ZONE = Name.fromConstantString("held.test.");

  @Test
  void aNodeForwardsReadsButNoChangesToABackupNode(@TempDir Path home) throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var first = cluster.found("n1");
      var second = cluster.join(first, "n2");
      var backup = cluster.join(first, "b", "--role", "backup");
      cluster.awaitStable();
      first.ctl("group", "spread", "1", "--copies", "1").mustSucceed();
      cluster.await(
          "one primary node and the backup node hold group 1",
          () -> holdsWithBackupNode(first) || holdsWithBackupNode(second));
      var holder = holdsWithBackupNode(first) ? first : second;
      var other = holder.equals(first) ? second : first;
      other.ctl("grant", "update", "held.test", "--from", "127.0.0.0/8").mustSucceed();
      var file = home.resolve("held.test.zone");
      Files.writeString(
          file, "$TTL 60\n@ SOA ns.example. admin 1 60 60 600 60\n@ NS ns.example.\n");
      other.ctl("zone", "import", "held.test", file.toString(), "--yes").mustSucceed();
      cluster.awaitStable();
      assertTrue(holdsWithBackupNode(holder));

      for (var label : List.of("one", "two", "three")) {
        other.ctl("record", "set", "held.test", label, "A", "192.0.2.1").mustSucceed();
        assertEquals(Rcode.NOERROR, update(other, label));
      }
      cluster.await(
          "the backup node serves the zone", () -> backup.answers("one.held.test.", "192.0.2.1"));

      // The backup node is now the only holder, so the router cannot prefer another one.
      holder.stop();
      assertTrue(other.ctl("zone", "export", "held.test").mustSucceed().contains("192.0.2.1"));
      var change = other.ctl("record", "delete", "held.test", "one", "--timeout", "1s");
      assertTrue(change.text().contains("placement group 1"), change.text());
      assertFalse(change.text().contains("permission denied"), change.text());
      assertEquals(Rcode.SERVFAIL, update(other, "late"));
    }
  }

  private static boolean holdsWithBackupNode(TestNode node) {
    var groups = node.ctl("group", "list", "-o", "json").mustSucceed();
    return groups.contains("\"nodes\":[\"%s\",\"b\"]".formatted(node.name()));
  }

  private static int update(TestNode node, String label) throws IOException {
    var update = new Update(ZONE);
    update.add(Name.fromString(label, ZONE), Type.TXT, 60, "updated");
    var client = new SimpleResolver(node.dns());
    client.setTCP(true);
    client.setTimeout(TestCluster.TIMEOUT);
    return client.send(update).getRcode();
  }
}
