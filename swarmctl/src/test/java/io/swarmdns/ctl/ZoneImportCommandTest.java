package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Operation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how `zone import` and `apply` select, convert and merge files.
class ZoneImportCommandTest {
  private static final String APEX = "$TTL 60\n@ SOA ns h 1 1 1 1 1\n";

  @TempDir Path directory;
  private final FakeAdminService cluster = new FakeAdminService();
  private FakeNode node;
  private Cli cli;

  @BeforeEach
  void start() throws Exception {
    var socket = directory.resolve("admin.sock");
    node = FakeNode.onSocket(socket, cluster);
    cli = new Cli(directory).socket(socket);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void problemsThatTheNodeFindsPointToTheUsersFiles() throws IOException {
    var part = write("part.inc", "; comment\n\nx TXT BAD\n");
    var zone = write("a.test.zone", APEX + "$INCLUDE part.inc\n\n\ny TXT BAD\n");
    for (var run : List.of(cli.run("zone", "import", zone), cli.run("apply", zone, "-n"))) {
      assertEquals(3, run.code());
      assertTrue(run.err().contains(part + ":3: no such type"), run.err());
      assertTrue(run.err().contains(zone + ":6: no such type"), run.err());
    }
  }

  @Test
  void anIncludedFileInAnotherDirectoryNeedsAnOption() throws IOException {
    write("common/part.inc", "x A 192.0.2.1\n");
    var zone = write("zones/a.test.zone", APEX + "$INCLUDE ../common/part.inc\n");
    var refused = cli.run("zone", "import", zone);
    assertEquals(3, refused.code());
    assertTrue(refused.err().contains(zone + ":3: cannot include"), refused.err());
    assertTrue(refused.err().contains("--include-dir"), refused.err());
    assertEquals(List.of(), cluster.imports);

    assertEquals(0, cli.run("zone", "import", zone, "--include-dir", path("common")).code());
    assertEquals(2, Objects.requireNonNull(cluster.zones.get("a.test.")).lines().size());
  }

  @Test
  void mergeSetsOnlyTheRRsetsInTheFile() throws IOException {
    var file =
        write(
            "records",
            """
            old A 192.0.2.9
            @ 60 SOA ns1.domaincontrol.com. h 1 1 1 1 1
            @ 60 NS ns1.domaincontrol.com.
            www 300 A 192.0.2.1
            @ 60 MX 10 mail
            WWW 200 A 192.0.2.2
            """);
    var run = cli.run("zone", "import", "a.test", file, "--merge", "-o", "json");
    assertEquals(0, run.code(), run.err());
    assertEquals(
        List.of(
            "old.a.test. A kept [192.0.2.9]",
            "www.a.test. A 200 [192.0.2.1, 192.0.2.2]",
            "a.test. MX 60 [10 mail.a.test.]"),
        cluster.changesets.getFirst().getZones(0).getOperations().getOperationsList().stream()
            .map(ZoneImportCommandTest::describe)
            .toList());
    for (int line : List.of(2, 3, 6)) {
      assertTrue(run.err().contains(file + ":" + line + ": warning: "), run.err());
    }
  }

  @Test
  void mergeChangesNothingIfOneRecordIsOutsideTheZone() throws IOException {
    var file = write("records", "www A 192.0.2.1\nb.test. A 192.0.2.2\n");
    var run = cli.run("zone", "import", "a.test", file, "--merge");
    assertEquals(3, run.code());
    assertTrue(run.err().contains(file + ":2: b.test. is outside the zone"), run.err());
    assertEquals(List.of(), cluster.changesets);
  }

  @Test
  void applyListsTheFilesThatItSkips() throws IOException {
    writeZoneDirectory();
    var run = cli.run("apply", path("zones"), "--yes", "-o", "json");
    assertEquals(0, run.code(), run.err());
    assertEquals(Set.of("a.test."), cluster.zones.keySet());
    for (var name : List.of("README", "db.a.test", "db.b.test")) {
      assertTrue(run.err().contains("skipped " + path("zones/" + name) + ": "), run.err());
      assertTrue(run.out().contains(name + "\",\"reason\":"), run.out());
    }
    assertFalse(run.err().contains("part.inc"), "an included file is not skipped");
  }

  @Test
  void theSuffixSelectsFilesAsOnANode() throws IOException {
    writeZoneDirectory();
    var run = cli.run("apply", path("zones"), "--yes", "--suffix", "*");
    assertEquals(Set.of("a.test.", "b.test."), cluster.zones.keySet(), run.err());
    assertTrue(run.err().contains("db.a.test: the zone also has a .zone file"), run.err());

    write("other/c.test.txt", APEX);
    assertEquals(0, cli.run("apply", path("other"), "--yes", "--suffix", ".txt").code());
    assertTrue(cluster.zones.containsKey("c.test."));
  }

  @Test
  void strictRejectsSkippedZonesAndConversionWarnings() throws IOException {
    writeZoneDirectory();
    assertEquals(3, cli.run("apply", path("zones"), "--yes", "--strict").code());
    var export = write("c.test.zone", APEX + "www 1 A 192.0.2.1 ; cf_tags=cf-proxied:true\n");
    assertEquals(3, cli.run("zone", "import", export, "--strict").code());
    assertEquals(List.of(), cluster.imports);
  }

  @ParameterizedTest
  @CsvSource({
    "db.192.168.1, 192.168.1., ends in a number",
    "db.local, local., has only one label",
    "lan.zone, lan., has only one label"
  })
  void anUnlikelyZoneNameFromAFileNameCausesAWarning(String name, String zone, String reason)
      throws IOException {
    write("zones/" + name, APEX);
    var run = cli.run("apply", path("zones"), "--yes", "--suffix", "*", "--strict");
    assertEquals(3, run.code());
    assertTrue(
        run.err().contains(zone + " was derived from the file name " + name + ", and " + reason),
        run.err());
    assertEquals(List.of(), cluster.imports);
    write("zones/" + name, "$ORIGIN " + zone + "\n" + APEX);
    assertEquals(0, cli.run("apply", path("zones"), "--yes", "--suffix", "*", "--strict").code());
  }

  @Test
  void theNameOfASingleFileIsCheckedUnlessTheZoneIsGiven() throws IOException {
    var file = write("internal.zone", APEX);
    assertEquals(3, cli.run("zone", "import", file, "--strict").code());
    assertEquals(0, cli.run("zone", "import", "internal", file, "--strict").code());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"$ORIGIN b.test.\n@", "$ORIGIN .\nb.test", "$ORIGIN b.test.\n$TTL 1\n", "b.test."})
  void theRejectionOfAFileWithAnotherZoneShowsTheImportCommand(String start) throws IOException {
    var file = write("my zones/a.test.zone", start + " 60 SOA ns h 1 1 1 1 1\nx TXT BAD\n");
    write("my zones/c.test.zone", "$ORIGIN C.test.\n" + APEX + "x TXT BAD\n");
    var run = cli.run("apply", path("my zones"), "--yes");
    assertEquals(3, run.code());
    var command = "swarmctl zone import b.test. '" + file + "'";
    assertTrue(run.err().contains(command), run.err());
    assertFalse(run.err().contains("c.test.zone was read as"), run.err());
    assertTrue(cli.run("zone", "import", "a.test", file).err().contains(command));
  }

  @Test
  void aNonAsciiOriginIsNotMistakenForAnotherZone() throws IOException {
    var file = write("xn--bro-hoa.test.zone", "$ORIGIN b\u00fcro.test.\n" + APEX);
    assertEquals(0, cli.run("zone", "import", file).code());
    assertEquals(Set.of("xn--bro-hoa.test."), cluster.zones.keySet());
  }

  @Test
  void aNonAsciiOriginNamesTheZone() throws IOException {
    var file = write("export.txt", "$ORIGIN b\u00fcro.test.\n" + APEX);
    assertEquals(0, cli.run("zone", "import", file).code());
    assertEquals(Set.of("xn--bro-hoa.test."), cluster.zones.keySet());
  }

  @Test
  void anOriginThatIsNotUtf8NamesNoZone() throws IOException {
    var file = write("export.txt", "");
    Files.writeString(
        Path.of(file), "$ORIGIN b\u00fcro.test.\n" + APEX, StandardCharsets.ISO_8859_1);
    assertTrue(cli.run("zone", "import", file).err().contains("cannot determine the zone"));
  }

  @Test
  void theViewInAFileNameIsQuotedInTheSuggestedOption() throws IOException {
    var run = cli.run("zone", "import", "a.test", write("a.test..$(x).zone", APEX));
    assertTrue(run.err().contains("add --view '$(x)',"), run.err());
  }

  private void writeZoneDirectory() throws IOException {
    write("zones/a.test.zone", APEX + "$INCLUDE part.inc\n");
    write("zones/part.inc", "x A 192.0.2.1\n");
    write("zones/db.a.test", APEX);
    write("zones/db.b.test", APEX);
    write("zones/README", "Our zones\n");
  }

  private static String describe(Operation operation) {
    var set = operation.getSet();
    var ttl = set.hasTtlSeconds() ? String.valueOf(set.getTtlSeconds()) : "kept";
    return set.getOwner() + " " + set.getType() + " " + ttl + " " + set.getRecordsList();
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }

  private String write(String name, String text) throws IOException {
    var file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text).toString();
  }
}
