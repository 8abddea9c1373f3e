package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keys and grants as people handle them: with `swarmctl`.
final class KeysIT {
  private static Daemons swarm;
  private static Daemon node;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws Exception {
    swarm = new Daemons().inProcess();
    node = swarm.add("n1");
    Files.createDirectories(node.configuration().resolveSibling("zones"));
    node.start();
    swarm.until("its socket exists", () -> Files.exists(node.data().resolve("admin.sock")));
    // The very first command creates the log, and may need the newest feature level.
    done("key", "create", "first.example");
    done("zone", "create", "example.org", "--ns", "ns1.example.net.");
  }

  @AfterAll
  static void stop() throws IOException {
    swarm.close();
  }

  private static String done(String... words) throws Exception {
    return node.ctl(words).mustSucceed();
  }

  private static void failed(int code, String why, String... words) throws Exception {
    var ran = node.ctl(words);
    assertEquals(code, ran.code(), ran.text());
    assertTrue(ran.text().contains(why), ran.text());
  }

  private String imported(String text) throws Exception {
    var file = Files.writeString(directory.resolve("keys.conf"), text);
    return node.ctl("key", "import", file.toString()).text();
  }

  @Test
  void whatIsPrintedForOtherServersIsTheKey() throws Exception {
    var made = done("key", "create", "a.example", "--algorithm", "hmac-sha512");
    assertTrue(made.startsWith("key \"a.example\" {\n\talgorithm hmac-sha512;\n"), made);
    failed(3, "beside the old one", "key", "create", "a.example");
    for (var format : new String[] {"bind", "knot", "nsd", "dig"}) {
      var again = imported(done("key", "show", "a.example", "--format", format));
      assertTrue(again.contains("a.example.") && !again.contains("another key"), again);
    }
    assertTrue(done("key", "show", "a.example", "--format", "pdns").startsWith("pdnsutil "));
    assertTrue(done("audit").contains("key a.example.: its secret was shown"));
    assertFalse(done("key", "list", "-o", "json").contains("secret"));
  }

  @Test
  void keysThatCannotBeUsedAreNamedAndTheOthersTaken() throws Exception {
    var text =
        imported(
            """
            key "old" { algorithm hmac-md5; secret "AAAA"; };
            key "b.example" { algorithm hmac-sha256; secret "AAAA"; };
            key "cut" { algorithm hmac-sha256; secret "AAA"; };
            """);
    assertTrue(text.contains("keys.conf:1: key old: hmac-md5 is not supported"), text);
    assertTrue(text.contains("keys.conf:3: key cut: its secret is not whole"), text);
    assertTrue(done("key", "list").contains("b.example."));
  }

  @Test
  void aKeyIsRolledOver() throws Exception {
    done("key", "create", "old.example");
    done("key", "create", "new.example");
    done("grant", "transfer", "example.org", "--key", "old.example");
    String[] question = {"may", "192.0.2.53", "transfer", "example.org", "--key", "new.example"};
    failed(3, "is for requests signed with old.example.", question);

    done("grant", "transfer", "example.org", "--key", "new.example");
    assertTrue(done(question).startsWith("yes: grant "));
    failed(3, "is used by grant 1", "key", "delete", "old.example");
    done("revoke", "1");
    done("key", "delete", "old.example");
    assertTrue(done("grants").contains("new.example."));
    failed(2, "who may?", "grant", "transfer", "example.org");
    failed(2, "which zones?", "grant", "transfer", "--key", "new.example");
  }
}
