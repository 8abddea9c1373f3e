package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.zone.name.RrType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows a zone that other name servers reject from its primary server through a release,
/// changes, an export and an undelete.
final class InvalidZoneIT {
  private static final String ZONE = "odd.example";
  private static final String TEXT =
      """
      $TTL 300
      $ALLOW-ERRORS x
      @ SOA ns.example.net. host 1 7200 3600 1209600 300
      @ NS ns.example.net.
      x CNAME example.net.
      x A 192.0.2.1
      s HTTPS \\# 15 0001000003000201bb000100020168
      """;

  @TempDir private Path directory;

  @Test
  void aZoneFromAPrimaryServerIsReportedAndStaysManageable() throws Exception {
    try (var first = new TestCluster().inProcess();
        var second = new TestCluster().inProcess()) {
      var primary = first.found("n1");
      var file = Files.writeString(directory.resolve("odd.zone"), TEXT).toString();
      assertContains("that run BIND reject", primary.ctl("zone", "import", ZONE, file));
      primary.ctl("grant", "transfer", "--all-zones", "--from", "127.0.0.0/8").mustSucceed();
      var node = second.found("n1");
      var address = primary.address() + ":" + primary.dns().getPort();
      var created = node.ctl("zone", "create", ZONE, "--from", address);
      assertContains("cannot coexist", created);
      assertContains("service parameters are out of order", created);

      var refused = primary.ctl("record", "add", ZONE, "*", "NS", "ns.example.net.");
      assertNotEquals(0, refused.code());
      assertTrue(refused.text().contains("that run BIND reject"), refused.text());
      Files.writeString(Path.of(file), TEXT + "* NS ns.example.net.\n");
      primary.ctl("zone", "import", ZONE, file).mustSucceed();
      assertContains("at a wildcard name", node.ctl("zone", "refresh", ZONE));

      node.ctl("zone", "release", ZONE).mustSucceed();
      assertStaysManageable(node);
      assertSigningDropsTheDigest(primary, second, node, address);
    }
  }

  /// The primary server's ZONEMD record cannot match a zone that is signed here.
  private static void assertSigningDropsTheDigest(
      TestNode primary, TestCluster cluster, TestNode node, String address) throws Exception {
    var zone = "digest.example.";
    primary.ctl("zone", "create", zone, "--ns", "ns.example.net.").mustSucceed();
    primary.ctl("record", "add", zone, "@", "ZONEMD", "2", "1", "1", "ab".repeat(48)).mustSucceed();
    node.ctl("zone", "create", zone, "--from", address).mustSucceed();
    assertEquals(1, node.query(zone, RrType.ZONEMD).orElseThrow().size());
    node.ctl("zone", "sign", zone).mustSucceed();
    cluster.await(
        "the ZONEMD record is gone",
        () -> node.query(zone, RrType.ZONEMD).equals(Optional.of(List.of())));
  }

  private void assertStaysManageable(TestNode node) throws Exception {
    node.ctl("record", "add", ZONE, "s", "HTTPS", "2", ".").mustSucceed();
    var export = node.ctl("zone", "export", ZONE).mustSucceed();
    var file = Files.writeString(directory.resolve("export.zone"), export).toString();
    node.ctl("record", "delete", ZONE, "*", "NS").mustSucceed();
    node.ctl("zone", "rollback", ZONE, "--yes").mustSucceed();
    node.ctl("record", "delete", ZONE, "s", "HTTPS", "\\# 15 0001000003000201bb000100020168")
        .mustSucceed();
    node.ctl("record", "delete", ZONE, "x", "A").mustSucceed();
    node.ctl("zone", "import", ZONE, file).mustSucceed();
    node.ctl("zone", "delete", ZONE, "--yes").mustSucceed();
    node.ctl("zone", "undelete", ZONE).mustSucceed();
    var restored = node.ctl("zone", "export", ZONE).mustSucceed();
    assertEquals(export.replaceAll(".* SOA .*", ""), restored.replaceAll(".* SOA .*", ""));
  }

  private static void assertContains(String expected, Result result) {
    assertTrue(result.mustSucceed().contains(expected), result.text());
  }
}
