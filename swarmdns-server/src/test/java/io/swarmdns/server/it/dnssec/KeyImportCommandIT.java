package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the results of `swarmctl dnssec import` and `dnssec export` for unusual input.
final class KeyImportCommandIT {
  /// A zone name as RFC 2317 suggests for a part of a /24 network.
  private static final String ZONE = "0/26.2.0.192.test.";

  @TempDir private Path directory;

  private static void assertResult(boolean succeeds, String text, Result result) {
    assertEquals(succeeds, result.code() == 0, result::text);
    assertTrue(result.text().contains(text), result::text);
  }

  private String privateFile(ZoneShell at, String algorithm) throws IOException {
    var name = at.run("dnssec-keygen -q -f KSK -a " + algorithm + " $ZONE");
    return directory.resolve(name + ".private").toString();
  }

  @Test
  void noKeyFileIsIgnoredSilently() throws Exception {
    new Program("dnssec-signzone", "bind9-utils").assumeInstalled();
    var at = new ZoneShell(ZONE, directory);
    Files.writeString(
        directory.resolve("plain"),
        "$TTL 300\n@ SOA ns.test. host.test. 1 7200 3600 604800 300\n@ NS ns.test.\n");
    var key = privateFile(at, "13");
    at.run("dnssec-signzone -q -S -z -o $ZONE -f signed plain");
    var other = privateFile(at, "13");
    var obsolete =
        Files.writeString(directory.resolve("old.private"), "Algorithm: 7 (NSEC3RSASHA1)\n")
            .toString();
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      cluster.await("the node is ready", node::isReady);
      node.ctl("zone", "import", ZONE, directory.resolve("signed").toString()).mustSucceed();
      assertResult(
          false, "algorithm 7 is not supported", node.ctl("dnssec", "import", ZONE, obsolete));
      assertResult(false, "private keys are missing", node.ctl("dnssec", "import", ZONE, other));
      var imported = node.ctl("dnssec", "import", ZONE, obsolete, other, key, key);
      assertResult(true, "skipped " + obsolete, imported);
      assertResult(true, "skipped " + other, imported);
      assertResult(true, "already has these keys", node.ctl("dnssec", "import", ZONE, key));
      assertResult(false, "with other keys", node.ctl("dnssec", "import", ZONE, other));

      var out = directory.resolve("out");
      var exported = out.resolve(Path.of(key).getFileName()).toString();
      assertResult(true, exported, node.ctl("dnssec", "export", ZONE, out.toString()));
      at.run("dnssec-signzone -q -S -z -K out -o $ZONE -f again plain");

      var longName = ("a".repeat(60) + ".").repeat(3) + "b".repeat(45) + ".test.";
      node.ctl("zone", "import", longName, directory.resolve("plain").toString()).mustSucceed();
      node.ctl("dnssec", "policy", "hashed", "--denial", "nsec3").mustSucceed();
      assertResult(
          false, "NSEC3 requires", node.ctl("zone", "sign", longName, "--policy", "hashed"));
    }
  }
}
