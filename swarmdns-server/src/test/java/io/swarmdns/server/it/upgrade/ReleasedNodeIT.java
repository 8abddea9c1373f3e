package io.swarmdns.server.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.server.it.FakeClock;
import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Starts this version on the data directory and the backup of version 0.2.0, and expects the JSON
/// output that the release gave. The README beside the files describes their content.
///
/// Certificates, statistics and deleted zones expire, so the node's clock is set to the time at
/// which the files were written.
class ReleasedNodeIT {
  private static final Path RELEASED =
      Path.of("src/test/resources/released/0.2.0").toAbsolutePath();
  private static final Instant WRITTEN = Instant.parse("2026-11-02T22:39:05Z");

  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path home;

  private final Map<String, String> environment = new HashMap<>();

  @BeforeEach
  void unpackAndSetTheClock() throws Exception {

    var archive = RELEASED.resolve("node.tar.gz").toString();
    new Program("tar", "tar").run(home, List.of("--no-same-owner", "-xzf", archive)).mustSucceed();
    var clock = new FakeClock(home.resolve("clock"));
    clock.set(WRITTEN);
    environment.putAll(clock.environment());
    environment.put("SWARMDNS_PASSPHRASE", "golden files");
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshots", "logs"})
  void theDataDirectoryOpensCompletely(String source) throws Exception {
    try (var cluster = new TestCluster()) {
      var node = cluster.add("n1");
      Files.move(home.resolve("data"), node.data());
      if (source.equals("logs")) {
        deleteSnapshots(node.data());
      }
      node.start(environment);
      cluster.awaitStable();

      assertOutput(node, "replicated.json");
      assertOutput(node, "local.json");
      assertServesAndSigns(node);
    }
  }

  @Test
  void theBackupIsRestoredCompletely() throws Exception {
    try (var cluster = new TestCluster()) {
      var node = cluster.add("restored");
      var restore =
          List.of(
              "restore",
              "--config=" + node.configuration(),
              "--from=" + home.resolve("data/backup"),
              "--key=" + home.resolve("golden.key"));
      JavaProgram.SWARMDNSD.run(restore, environment).mustSucceed();
      node.start(environment);
      cluster.awaitStable();

      assertOutput(node, "replicated.json");
      assertServesAndSigns(node);
    }
  }

  private static void deleteSnapshots(Path data) throws IOException {
    try (var files =
        Files.find(
            data, Integer.MAX_VALUE, (file, _) -> file.toString().contains("/sm/snapshot."))) {
      var snapshots = files.toList();
      assertFalse(snapshots.isEmpty());
      for (var snapshot : snapshots) {
        Files.delete(snapshot);
      }
    }
  }

  private void assertServesAndSigns(TestNode node) throws IOException {
    assertTrue(node.answers("alias.signed.test.", "192.0.2.1"));
    assertTrue(node.answers("app.signed.test.", "203.0.113.1"), "the other target is drained");
    assertEquals(
        Optional.of(List.of("www.signed.test.")), node.query("1.2.0.192.in-addr.arpa.", Type.PTR));
    assertEquals(Rcode.REFUSED, node.rcode("private.test."));

    var owner = new Operator(node, home);
    owner.expect(3, "record delete signed.test www A --yes", "locked");
    owner.run("record set signed.test new A 192.0.2.9 --wait live");
    owner.run("record list signed.test new RRSIG", "new.signed.test.");
    owner.run("zone undelete deleted.test --wait live");
    assertTrue(node.answers("www.deleted.test.", "192.0.2.3"));
  }

  /// @param file maps commands to their output
  private static void assertOutput(TestNode node, String file) throws IOException {
    var recorded = JsonParser.parseString(Files.readString(RELEASED.resolve(file)));
    for (var entry : recorded.getAsJsonObject().entrySet()) {
      var output = node.ctl((entry.getKey() + " -o json").split(" ")).mustSucceed();
      var json = output.replaceAll("(?m)^swarmctl: warning: .*$", "");
      assertIncludes(entry.getValue(), JsonParser.parseString(json), entry.getKey() + ": ");
    }
  }

  /// A later version may add fields.
  private static void assertIncludes(JsonElement expected, JsonElement actual, String path) {
    if (expected instanceof JsonObject fields && actual instanceof JsonObject object) {
      fields
          .asMap()
          .forEach((name, value) -> assertIncludes(value, object.get(name), path + "/" + name));
    } else if (expected instanceof JsonArray elements
        && actual instanceof JsonArray array
        && elements.size() == array.size()) {
      for (int i = 0; i < elements.size(); i++) {
        assertIncludes(elements.get(i), array.get(i), path + "/" + i);
      }
    } else {
      assertEquals(expected, actual, path);
    }
  }
}
