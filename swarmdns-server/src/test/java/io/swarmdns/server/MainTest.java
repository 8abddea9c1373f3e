package io.swarmdns.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.config.SampleConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
class MainTest {
  @TempDir private Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run",
        "init",
        "join",
        "recover",
        "renew-issuer",
        "restore",
        "drill",
        "check-config",
        "set-config",
        "check-zone",
        "sample-config",
        "kubernetes-zone",
        "prepare"
      })
  void everyCommandHasHelpWithAnExample(String command) {
    assertEquals(0, execute(command, "--help"));
    assertTrue(out.toString().contains("swarmdnsd " + command), out.toString());
    assertTrue(out.toString().contains("Example"), out.toString());
  }

  @Test
  void everyCommandIsCoveredByTheHelpTest() {
    assertEquals(13, Main.commandLine().getSubcommands().size());
  }

  @Test
  void theVersionIncludesTheJavaVersion() {
    assertEquals(0, execute("--version"));
    assertTrue(out.toString().matches("(?s)SwarmDNS \\S+\\R+Java .*"), out.toString());
  }

  @Test
  void aMissingCommandPointsToTheHelp() {
    assertEquals(2, execute());
    assertEquals("swarmdnsd: no command given", firstLine(err));
  }

  @Test
  void anUnknownCommandGetsASuggestion() {
    assertEquals(2, execute("check-confg"));
    assertTrue(err.toString().contains("check-config"), err.toString());
  }

  @Test
  void aValidConfigurationPasses() throws IOException {
    var file = write(SampleConfiguration.text());
    Files.createDirectory(directory.resolve("zones"));
    assertEquals(0, execute("check-config", file.toString()));
    assertEquals(file + ": no errors", firstLine(out));
  }

  @Test
  void missingOrInvalidFilesAreReportedWithTheirKeys() throws IOException {
    Files.writeString(directory.resolve("secrets"), "# none yet\n");
    var file =
        write(
            """
            cookies: {secret-file: secrets}
            tls: {enabled: true, certificate: chain.pem, private-key: key.pem}
            query-log: {enabled: true, file: logs/queries.log}
            """);
    assertEquals(1, execute("check-config", file.toString()));
    assertEquals(
        List.of(
            "zones.directory: the directory " + directory.resolve("zones") + " does not exist",
            "cookies.secret-file: "
                + directory.resolve("secrets")
                + " contains 0 cookie secrets; expected 1 to 4, one per line",
            "tls.certificate: the TLS certificate or key file "
                + directory.resolve("chain.pem")
                + " does not exist",
            "query-log.file: the directory " + directory.resolve("logs") + " does not exist"),
        err.toString().lines().toList());
  }

  @Test
  void filesThatCannotBeBackedUpCauseAWarning() throws IOException {
    Files.createDirectory(directory.resolve("zones"));
    var none = directory.resolve("none");
    var file =
        write("backup: {include: [none, zones, \"exit 1 > dump\"]}\nmetrics: {enabled: false}\n");
    assertEquals(0, execute("check-config", file.toString()));
    assertEquals(
        List.of(
            "warning: backup.include: "
                + none
                + ": no such file or directory, so backups would omit it"),
        err.toString().lines().toList());
    assertEquals(file + ": no errors", firstLine(out));
  }

  @Test
  void aNodeWhoseZoneDirectoryIsMissingDoesNotStart() throws IOException {
    var file = write("metrics: {enabled: false}\n");
    assertEquals(1, execute("run", "--config", file.toString()));
    assertEquals(
        "swarmdnsd: the directory " + directory.resolve("zones") + " does not exist",
        firstLine(err));
  }

  @Test
  void everyConfigurationErrorIsPrinted() throws IOException {
    var file = write("tcp:\n  idle-timeot: 3s\nzoness: {}\n");
    assertEquals(1, execute("check-config", file.toString()));
    assertEquals(2, err.toString().lines().count());
    assertEquals(
        file + ":2:3: unknown key 'idle-timeot'; did you mean 'idle-timeout'?", firstLine(err));
  }

  @Test
  void theDemoZoneCanBeServedWithoutAWarning() {
    var zone = Path.of("..", "config", "demo", "zones", "example.test.zone");
    assertEquals(0, execute("check-zone", "example.test", zone.toString()), err::toString);
    assertTrue(firstLine(out).endsWith("serial 2026010100, 0 errors, 0 warnings"), firstLine(out));
  }

  @Test
  void everyZoneErrorIsPrintedWithItsLine() throws IOException {
    var zone =
        Files.writeString(
            directory.resolve("zone"), "@ 60 SOA a b 1 1 1 1 1\n@ 60 NS ns\n@ 60 A 1.2.3\n");
    assertEquals(1, execute("check-zone", "bad.test", zone.toString()));
    assertTrue(firstLine(err).startsWith(zone + ":3: error: "), err.toString());
    assertTrue(err.toString().contains("bad.test. cannot be served: "), err.toString());
  }

  @Test
  void aZoneIsCheckedAsTheNodeWouldReadIt() throws IOException {
    var common = Files.createDirectory(directory.resolve("common"));
    Files.writeString(common.resolve("mail.inc"), "@ 60 MX 10 mail.test.\n");
    var zones = Files.createDirectory(directory.resolve("zones"));
    var zone =
        Files.writeString(
            zones.resolve("db.b\u00fccher.test"),
            "@ 60 SOA a b 1 1 1 1 1\n@ 60 NS ns.test.\n$INCLUDE mail.inc\n");
    assertEquals(
        1,
        execute("check-zone", zone.toString()),
        "without the configuration, the included file must not be found");
    assertTrue(firstLine(err).contains("cannot include 'mail.inc'"), err.toString());

    var file = write("zones: {include-directories: [common]}\n").toString();
    assertEquals(0, execute("check-zone", "-c", file, zone.toString()), err::toString);
    assertTrue(firstLine(out).startsWith("xn--bcher-kva.test. can be served: 3 records"));
    assertEquals(0, execute("check-zone", "-c", file, "b\u00fccher.test", zone.toString()));

    var wrong = write("zoness: 1\n").toString();
    var demo = "../config/demo/zones/example.test.zone";
    assertEquals(0, execute("check-zone", "-c", wrong, demo), err::toString);
  }

  @Test
  void theVerdictOnAZoneDoesNotDependOnTheSpellingOfPaths() throws IOException {
    var zones = Files.createDirectory(directory.resolve("zones"));
    var link = Files.createSymbolicLink(directory.resolve("link"), zones);
    Files.writeString(directory.resolve("outside.inc"), "www 60 A 192.0.2.1\n");
    var zone =
        Files.writeString(
            zones.resolve("a.test.zone"),
            "@ 60 SOA a b 1 1 1 1 1\n@ 60 NS ns.test.\n$INCLUDE ../outside.inc\n");
    var spellings =
        List.of(
            zone,
            link.resolve("a.test.zone"),
            directory.resolve("./zones/../zones/a.test.zone"),
            Path.of("").toAbsolutePath().relativize(zone),
            Files.createSymbolicLink(directory.resolve("a.test.zone"), zone));
    for (var configured : List.of("zones", "link")) {
      var file = write("zones: {directory: " + configured + "}\n").toString();
      for (var path : spellings) {
        assertEquals(1, execute("check-zone", "-c", file, path.toString()), path::toString);
      }
    }
    assertTrue(firstLine(err).contains("outside the zone directory"), err.toString());

    var file = write("zones: {directory: link, include-directories: [.]}\n").toString();
    for (var path : spellings) {
      assertEquals(0, execute("check-zone", "-c", file, path.toString()), path::toString);
    }
  }

  @Test
  void atFilesAreNotExpanded() throws IOException {
    var arguments = Files.writeString(directory.resolve("arguments"), "--help\n");
    assertEquals(1, execute("check-zone", "example.test", "@" + arguments));
    assertEquals("", out.toString());
  }

  @Test
  void anInvalidNodeNameIsAUsageError() throws IOException {
    var file = write("node: {data-directory: data}\n").toString();
    for (String command : List.of("init", "join")) {
      assertEquals(2, execute(command, "--config", file, "--name", "Web_\u202e1"));
      assertTrue(err.toString().contains("'Web_?1' is not a valid name"), err.toString());
      err.getBuffer().setLength(0);
    }
    assertFalse(Files.exists(directory.resolve("data")));
  }

  /// Creates a cluster with `swarmdnsd init`, and returns the path of the configuration file.
  private String foundCluster() throws IOException {
    Files.createDirectory(directory.resolve("zones"));
    var data = Files.createDirectory(directory.resolve("data"));
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
    var file = write("node: {data-directory: data}\nmetrics: {enabled: false}\n").toString();
    assertEquals(0, execute("init", "--config", file, "--name", "n1"), err::toString);
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data)));
    return file;
  }

  @Test
  void aMemberWithoutItsDataDoesNotStartStandalone() throws IOException {
    var file = foundCluster();
    Files.move(directory.resolve("data"), directory.resolve("unmounted"));
    assertEquals(1, execute("run", "--config", file));
    assertTrue(
        firstLine(err)
            .contains(
                file
                    + ".member marks this machine as a cluster member, but the data directory "
                    + directory.resolve("data")),
        err.toString());
  }

  @Test
  void aMemberWithAnUnreadableIdentityDoesNotStartStandalone() throws IOException {
    var file = foundCluster();
    var identity = directory.resolve("data/identity");
    Files.move(identity, directory.resolve("identity"));
    Files.createSymbolicLink(identity, identity);
    assertEquals(1, execute("run", "--config", file));
    assertTrue(firstLine(err).startsWith("swarmdnsd: " + identity), err.toString());
  }

  @Test
  void aMemberWithALogButNoIdentityDoesNotStartStandalone() throws IOException {
    var file = foundCluster();
    Files.move(directory.resolve("data/identity"), directory.resolve("identity"));
    Files.createDirectory(directory.resolve("data/log"));
    assertEquals(1, execute("run", "--config", file));
    assertTrue(firstLine(err).contains("data/log contains a cluster's log"), err.toString());
  }

  @Test
  void aRemovedNodeExitsWithADistinctCode() throws IOException {
    var file = foundCluster();
    Files.createFile(directory.resolve("data/identity/removed"));
    assertEquals(5, execute("run", "--config", file));
    assertTrue(firstLine(err).contains("was removed from its cluster"), err.toString());
  }

  @Test
  void aTokenIsReadFromAFile() throws IOException {
    var file = write("node: {data-directory: data}\n").toString();
    var token = Files.writeString(directory.resolve("token"), "swarm1-abc\n").toString();
    assertEquals(1, execute("join", "--config", file, "--name", "n2", "--token-file", token));
    assertEquals("swarmdnsd: the join token is truncated: copy the whole token", firstLine(err));
    assertEquals(2, execute("join", "--config", file, "--token-file", token, "swarm1-abc"));
  }

  @Test
  void anInvalidOriginIsAUsageError() {
    assertEquals(2, execute("check-zone", "a..b", "zone"));
    assertTrue(firstLine(err).contains("empty label"), err.toString());
  }

  @Test
  void runRefusesABadConfigurationWithOneClearLineAndNoStackTrace() throws IOException {
    var file = write("tcp: 1\n");
    assertEquals(1, execute("run", "--config", file.toString()));
    assertEquals(1, err.toString().lines().count());
    assertTrue(firstLine(err).startsWith("swarmdnsd: " + file + ":1:6: 'tcp' must consist of"));
  }

  private int execute(String... arguments) {
    CommandLine commandLine = Main.commandLine();
    commandLine.setOut(new PrintWriter(out, true));
    commandLine.setErr(new PrintWriter(err, true));
    return commandLine.execute(arguments);
  }

  private static String firstLine(StringWriter text) {
    return text.toString().lines().findFirst().orElse("");
  }

  private Path write(String yaml) throws IOException {
    return Files.writeString(directory.resolve("swarmdns.yaml"), yaml);
  }
}
