package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.command.ProcessContext;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;

@Tag("slow")
class CommandSuggestionsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "zone retransfer example.org, zone transfer",
    "retransfer example.org, zone transfer",
    "zone axfr example.org, zone transfer",
    "tsig list, key list",
    "tsig, key",
    "search 192.0.2.1, record search",
    "zone set a.test --allow-transfer 192.0.2.53 --also-notify 192.0.2.53, secondary add",
    "allow-transfer example.org, grant transfer",
    "grant list, grants",
    "key generate transfer.example.org, key create",
    "secondary also-notify 192.0.2.53, secondary add",
    "zone add example.org, zone create",
    "zone set example.org --allow-transfer 192.0.2.53, grant transfer",
    "zone show example.org --also-notify=192.0.2.53, secondary add",
    "backup create, backup now",
    "record ttl example.org www A 60, record set",
    "zone set example.org --notify 192.0.2.53, secondary add",
    "cluster members, node list"
  })
  void termsOfOtherServersProduceSuggestions(String typed, String command) {
    var ran = new Cli(directory).run(typed.split(" ", -1));
    assertEquals(2, ran.code());
    assertTrue(ran.err().contains("the equivalent is: swarmctl " + command + "\n"), ran.err());
  }

  @ParameterizedTest
  @CsvSource({
    "reload, systemctl reload swarmdns",
    "zone reload example.org, swarmctl apply",
    "check-zone example.org FILE, swarmdnsd check-zone",
    "node add, swarmctl token create",
    "zone protect example.org, zone set ZONE --protect",
    "acme, swarmctl certificate request",
    "query log, swarmctl tail",
    "record set-ttl a.test www A 60, NAME TYPE --ttl",
    "zone sign a.test --nsec3, --denial nsec3",
    "zone bump-serial a.test, raises the serial",
    "healthcheck, swarmctl doctor",
    "cert list, certificate show",
    "record delete example.org --unused 90d, record list ZONE --unused",
    "record set example.org app A 192.0.2.1 --backup 192.0.2.2, pool create",
    "record replace example.org www A 192.0.2.1, swarmctl record set",
    "zone set example.org, swarmctl record set",
    "zone create example.org --primary 192.0.2.1, swarmctl zone create example.org --from",
    "zone set example.org --allow-update acme, swarmctl grant update example.org --key",
    "zone diff example.org new.zone, swarmctl zone import example.org",
    "backup all.tar.gz, swarmctl backup keygen"
  })
  void wrongGuessesProduceAdviceOrExamples(String typed, String advice) {
    var ran = new Cli(directory).run(typed.split(" ", -1));
    assertEquals(2, ran.code());
    assertTrue(ran.err().contains(advice), ran.err());
  }

  @Test
  void aKeyInPlaceOfAFileIsNotPrinted() {
    var ran = new Cli(directory).run("key", "import", "hmac-sha256:transfer:c2VjcmV0");
    assertEquals(2, ran.code());
    assertTrue(ran.err().contains("standard input"), ran.err());
    assertFalse(ran.err().contains("c2VjcmV0"), ran.err());
  }

  @Test
  void everyCommandAcceptsYes() {
    var pending =
        new ArrayDeque<>(List.of(Main.commandLine(ProcessContext.ofProcess(), List.of())));
    while (!pending.isEmpty()) {
      var command = pending.remove();
      pending.addAll(command.getSubcommands().values());
      assertTrue(
          !command.getSubcommands().isEmpty()
              || command.getCommandSpec().findOption("--yes") != null,
          command.getCommandSpec().qualifiedName());
    }
  }

  @Test
  void everySuggestedCommandExists() {
    for (var command : CommandSuggestions.commands()) {
      var ran = new Cli(directory).run((command + " --help").split(" ", -1));
      // In "grant transfer" and similar commands, the second word is an argument, not a subcommand.
      var name = command.replaceFirst("^grant .*", "grant");
      var help = ran.out().replace('\n', ' ');
      assertTrue(help.startsWith("Usage: swarmctl " + name + " "), command + ran.err());
    }
  }

  @Test
  void theHelpListsACommandThatBelongsToNoTask() {
    var root = Main.commandLine(ProcessContext.ofProcess(), List.of());
    var help = root.addSubcommand("ungrouped", CommandSpec.create()).getUsageMessage();
    assertTrue(
        help.matches("(?s).*Zones and records:\n  zone.*Other commands:.*\n  ungrouped.*"), help);
  }
}
