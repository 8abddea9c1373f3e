package io.swarmdns.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the management of TSIG keys and grants with `swarmctl`.
final class TsigKeysIT {
  private static TestCluster cluster;
  private static TestNode node;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.add("n1");
    Files.createDirectories(node.configuration().resolveSibling("zones"));
    node.start();
    cluster.await("the admin socket exists", () -> Files.exists(node.data().resolve("admin.sock")));
    // The very first command creates the log, and may need the newest feature level.
    assertSucceeds("key", "create", "first.example");
    assertSucceeds("zone", "create", "example.org", "--ns", "ns1.example.net.");
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static String assertSucceeds(String... words) throws Exception {
    return node.ctl(words).mustSucceed();
  }

  private static void assertFails(int code, String why, String... words) throws Exception {
    var ran = node.ctl(words);
    assertEquals(code, ran.code(), ran.text());
    assertTrue(ran.text().contains(why), ran.text());
  }

  private String imported(String text) throws Exception {
    var file = Files.writeString(directory.resolve("keys.conf"), text);
    return node.ctl("key", "import", file.toString()).text();
  }

  @Test
  void theExportedConfigurationContainsTheKey() throws Exception {
    var made = assertSucceeds("key", "create", "a.example", "--algorithm", "hmac-sha512");
    assertTrue(made.startsWith("key \"a.example\" {\n\talgorithm hmac-sha512;\n"), made);
    assertFails(3, "alongside the old one", "key", "create", "a.example");
    for (var format : new String[] {"bind", "knot", "nsd", "dig"}) {
      var again = imported(assertSucceeds("key", "show", "a.example", "--format", format));
      assertTrue(again.contains("a.example.") && !again.contains("a different TSIG key"), again);
    }
    assertTrue(
        assertSucceeds("key", "show", "a.example", "--format", "pdns").startsWith("pdnsutil "));
    assertTrue(assertSucceeds("audit").contains("key a.example.: its secret was shown"));
    assertFalse(assertSucceeds("key", "list", "-o", "json").contains("secret"));
  }

  @Test
  void unusableKeysAreReportedAndTheOthersImported() throws Exception {
    var text =
        imported(
            """
            key "old" { algorithm hmac-md5; secret "AAAA"; };
            key "b.example" { algorithm hmac-sha256; secret "AAAA"; };
            key "cut" { algorithm hmac-sha256; secret "AAA"; };
            """);
    assertTrue(
        text.contains("keys.conf:1: key old: TSIG algorithm hmac-md5 is not supported"), text);
    assertTrue(text.contains("keys.conf:3: key cut: the secret appears to be truncated"), text);
    assertTrue(assertSucceeds("key", "list").contains("b.example."));
  }

  @Test
  void aKeyIsRolledOver() throws Exception {
    assertSucceeds("key", "create", "old.example");
    assertSucceeds("key", "create", "new.example");
    assertSucceeds("grant", "transfer", "example.org", "--key", "old.example");
    String[] question = {"may", "192.0.2.53", "transfer", "example.org", "--key", "new.example"};
    assertFails(3, "applies only to requests signed with TSIG key old.example.", question);

    assertSucceeds("grant", "transfer", "example.org", "--key", "new.example");
    assertTrue(assertSucceeds(question).startsWith("yes: grant "));
    assertFails(3, "is still used by grant 1", "key", "delete", "old.example");
    assertSucceeds("revoke", "1");
    assertSucceeds("key", "delete", "old.example");
    assertTrue(assertSucceeds("grants").contains("new.example."));
    assertFails(2, "specify who is allowed", "grant", "transfer", "example.org");
    assertFails(2, "specify either one or more zones", "grant", "transfer", "--key", "new.example");
  }
}
