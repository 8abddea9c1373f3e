package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A cluster and a directory of files, for the tests of single rules of `swarmctl apply`.
abstract class SettingsFilesFixture {
  static final String DHCP_GRANT = "grants: [{allow: update, zones: a.test, from: 198.51.100.1}]\n";

  @TempDir Path home;
  ModelCluster cluster;
  ModelCommandLine command;
  OtherWriters writers;

  @BeforeEach
  void start() throws Exception {
    cluster =
        new ModelCluster(
            home, ClusterCa.found(InstantSource.system()).authority(), SizeThresholds.DEFAULT);
    command = new ModelCommandLine(cluster);
    writers = new OtherWriters(cluster);
    zone("a.test", "");
  }

  @AfterEach
  void stop() throws IOException {
    command.close();
    cluster.close();
  }

  void write(String name, String text) throws IOException {
    Files.writeString(Files.createDirectories(home.resolve("dns")).resolve(name), text);
  }

  void zone(String id, String records) throws IOException {
    write(id + ".zone", ZoneOperations.apex(1) + records + "\n");
  }

  void settings(String text) throws IOException {
    write("settings.yaml", "version: swarmdns/1\n" + text);
  }

  /// Runs a command line in which `~` stands for the test's directory.
  String ctl(int code, String line) throws Exception {
    return command.expect(
        code,
        Stream.of(line.strip().split(" "))
            .map(word -> word.replace("~", home.toString()))
            .toArray());
  }

  String apply(int code, String... options) throws Exception {
    return ctl(code, "apply ~/dns --prune --yes " + String.join(" ", options));
  }

  String diff(int code, String... options) throws Exception {
    return ctl(code, "diff ~/dns " + String.join(" ", options));
  }

  String planId(String... options) throws Exception {
    return diff(6, options).replaceFirst("(?s).*plan ID: (\\w+).*", "$1");
  }

  /// Expects a refusal that leaves the replicated logs unchanged.
  void assertApplyRefused(String reason) throws Exception {
    long entries = cluster.entryCount();
    assertMentions(apply(3), reason);
    assertEquals(entries, cluster.entryCount());
  }

  static void assertMentions(String text, String part) {
    assertTrue(text.contains(part), text);
  }
}
