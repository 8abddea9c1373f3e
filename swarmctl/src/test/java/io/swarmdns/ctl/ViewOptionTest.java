package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.proto.ImportHeader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Tests how `--view`, the suffix `..VIEW` and file names select a zone.
class ViewOptionTest {
  private static final String ZONE_TEXT = "example.org. 60 SOA ns. h. 1 1 1 1 1\n";

  @TempDir Path directory;
  private final FakeAdminService cluster = new FakeAdminService();
  private FakeNode node;
  private Cli cli;

  @BeforeEach
  void start() throws Exception {
    var socket = directory.resolve("admin.sock");
    node = FakeNode.onSocket(socket, cluster);
    cli = new Cli(directory).socket(socket);
    for (var zone : List.of("example.org.", "example.org..lab", "example.org..office")) {
      cluster.zone(zone, 7, "@ SOA");
    }
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Cli.Run run(String command) {
    return cli.run(command.replace("DIR", directory.toString()).split(" ", -1));
  }

  private List<String> editedZones() {
    return cluster.changesets.stream().map(edit -> edit.getZones(0).getOrigin()).toList();
  }

  private static Stream<CommandSpec> commands(CommandLine command) {
    return Stream.concat(
        Stream.of(command.getCommandSpec()),
        command.getSubcommands().values().stream().distinct().flatMap(ViewOptionTest::commands));
  }

  /// The references of a view are left out, because each names a zone in another view.
  private static boolean takesZone(CommandSpec command) {
    return command.findOption("--zones") != null
        || command.args().stream()
            .filter(argument ->
                !argument.equals(command.findOption("--reference"))
                    && !argument.equals(command.findOption("--remove-reference")))
            .anyMatch(argument -> argument.paramLabel().contains("ZONE"));
  }

  @Test
  void applyOmitsTheNewZonesThatAFailedZoneWouldShadow() throws Exception {
    for (var zone : List.of("a.test", "b.a.test..lab", "c.test")) {
      Files.writeString(directory.resolve(zone + ".zone"), "@ 60 SOA ns. h. 1 1 1 1 1\n");
    }
    var previews = new AtomicInteger();
    cluster.afterPlan =
        _ -> {
          if (previews.incrementAndGet() == 3) {
            cluster.zone("b.a.test..lab", 7, "@ SOA");
          }
        };

    var result = run("apply DIR --yes");

    assertEquals(3, result.code(), result::toString);
    assertTrue(result.err().contains("a.test. was not created"), result::toString);
    assertEquals(
        List.of("c.test."),
        Stream.of("a.test.", "c.test.").filter(cluster.zones::containsKey).toList());
  }

  @Test
  void everyCommandThatTakesAZoneHasTheOption() {
    var root = Main.commandLine(ProcessContext.ofProcess(), List.of());
    var withZone = commands(root).filter(ViewOptionTest::takesZone).toList();

    assertTrue(withZone.size() > 50, withZone::toString);
    assertEquals(
        List.of(),
        withZone.stream()
            .filter(command -> command.findOption("--view") == null)
            .map(CommandSpec::qualifiedName)
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "example.org --view office, example.org..office",
    "example.org..office, example.org..office",
    "example.org..office --view office, example.org..office",
    "192.0.2.0/24..office, 2.0.192.in-addr.arpa..office",
    ". --view office, ..office",
    "..office, ..office",
    "a\\..org, a\\..org.",
    "--zones *, example.org.",
    "--zones example.*, example.org.",
    "--zones * --view office, example.org..office",
    "--zones *..lab, example.org..lab"
  })
  void theArgumentsSelectExactlyOneZone(String arguments, String zone) {
    var run = run("zone delete " + arguments + " --yes");

    assertEquals(List.of(zone), editedZones(), run::err);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zone delete example.org..lab --view office --yes",
        "zone delete --zones *..lab --view office --yes",
        "zone delete example.org --view= --yes",
        "zone delete example.org --view Office --yes",
        "pool delete eu --view office",
        "audit --view office"
      })
  void aViewThatCannotApplyIsAUsageError(String command) {
    var run = run(command);

    assertEquals(2, run.code(), run::err);
    assertTrue(run.err().contains("--view"), run::err);
    assertEquals(List.of(), editedZones());
  }

  @Test
  void aLineOfABatchCannotChooseAView() throws Exception {
    Files.writeString(directory.resolve("batch"), "set www A 192.0.2.1 --view office\n");

    var run = run("record batch example.org DIR/batch");

    assertTrue(run.err().contains("line 1: --view applies to the whole batch"), run::err);
    assertEquals(List.of(), editedZones());
  }

  @Test
  void aListOfZonesMayNameSeveralViews() throws Exception {
    Files.writeString(directory.resolve("list"), "example.org.\nExample.org..lab\n");

    run("zone delete --zones DIR/list --yes");

    assertEquals(List.of("example.org.", "example.org..lab"), editedZones());
  }

  @Test
  void aPatternNamesTheViewsThatItSkips() {
    var run = run("zone export --all DIR/zones");

    assertTrue(run.err().contains("only with --view: lab, office"), run::err);
  }

  @ParameterizedTest
  @CsvSource({
    "example.org..office.zone, zone import DIR/zones/example.org..office.zone",
    "example.org..office.zone.bak, zone import DIR/zones/example.org..office.zone.bak",
    "example.org..office.zone, apply DIR/zones --yes",
    "example.org.zone, apply DIR/zones --yes --view office",
    "draft, zone import DIR/zones/draft --view office"
  })
  void theViewOfAFileComesFromItsNameOrTheOption(String file, String command) throws Exception {
    Files.writeString(Files.createDirectory(directory.resolve("zones")).resolve(file), ZONE_TEXT);

    var run = run(command);

    assertEquals(
        List.of("example.org..office"),
        cluster.imports.stream().map(ImportHeader::getOrigin).distinct().toList(),
        run::err);
  }
}
