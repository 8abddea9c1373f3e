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
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// Starts this version on the data directory and the backup of each release, and expects the JSON
/// output that the release gave. The README beside the files describes their content.
///
/// Certificates, statistics and deleted zones expire, and timed changes become due, so the node's
/// clock is set to the time at which the files were written.
@ParameterizedClass
@EnumSource(ReleasedNodeIT.Release.class)
class ReleasedNodeIT {
  enum Release {
    V0_2_0("0.2.0", "2026-11-02T22:39:05Z"),
    V0_3_0("0.3.0", "2026-12-05T10:09:21Z");

    private final String version;
    private final Instant written;

    Release(String version, String written) {
      this.version = version;
      this.written = Instant.parse(written);
    }

    Path file(String name) {
      return Path.of("src/test/resources/released", version, name).toAbsolutePath();
    }
  }

  private final Release release;

  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path home;

  private final Map<String, String> environment = new HashMap<>();

  ReleasedNodeIT(Release release) {
    this.release = release;
  }

  @BeforeEach
  void unpackAndSetTheClock() throws Exception {
    var archive = release.file("node.tar.gz").toString();
    new Program("tar", "tar").run(home, List.of("--no-same-owner", "-xzf", archive)).mustSucceed();
    var clock = new FakeClock(home.resolve("clock"));
    clock.set(release.written);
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
    if (release != Release.V0_2_0) {
      assertUsesTheDataOfLevel12(node, owner);
    }
  }

  private void assertUsesTheDataOfLevel12(TestNode node, Operator owner) throws IOException {
    assertTrue(node.answers("temporary.timed.test.", "198.51.100.5"));
    owner.run("change cancel timed.test 587a17e7 --wait live");
    assertEquals(Rcode.NXDOMAIN, node.rcode("temporary.timed.test."));

    // The revoked grant had the number 2.
    owner.run("grant transfer timed.test --key transfer -o json", "'number':3,");

    var export = home.resolve("export");
    owner.run("export " + export);
    assertTrue(Files.readString(export.resolve("zones.yaml")).contains("*.k8s"));
  }

  /// @param file maps commands to their output
  private void assertOutput(TestNode node, String file) throws IOException {
    var recorded = JsonParser.parseString(Files.readString(release.file(file)));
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
