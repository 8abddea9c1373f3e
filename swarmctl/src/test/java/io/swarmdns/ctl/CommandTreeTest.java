package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.ProcessContext;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class CommandTreeTest {
  @TempDir Path directory;

  private static CommandLine tree(String... arguments) {
    return Main.commandLine(ProcessContext.ofProcess(), List.of(arguments));
  }

  @Test
  void onlyTheNamedCommandMethodIsBuilt() {
    var nouns = tree("zone", "sign", "example.org").getSubcommands();

    assertEquals(Set.of("zone"), nouns.keySet());
    assertEquals(
        List.of(Set.of("sign")),
        nouns.values().stream().map(noun -> noun.getSubcommands().keySet()).toList());
  }

  @Test
  void everyGroupListsAllItsCommandMethodsAndClasses() {
    assertAllListed(tree());
  }

  private static void assertAllListed(CommandLine command) {
    if (command.getCommand() instanceof CommandGroup group) {
      var type = group.getClass();
      Stream.<AnnotatedElement>concat(
              Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredClasses()))
          .filter(member -> member.getDeclaredAnnotation(Command.class) != null)
          .forEach(member -> assertTrue(group.commands().contains(member), member.toString()));
      command.getSubcommands().values().forEach(CommandTreeTest::assertAllListed);
    }
  }

  @Test
  void helpOnACommandMethodNeedsNoValidConnectionOptions() {
    var ran = new Cli(directory).run("zone", "unsign", "--help", "--server", "no-port");

    assertEquals(0, ran.code());
    assertTrue(ran.out().startsWith("Usage: swarmctl zone unsign "), ran.out());
  }

  @Test
  void theHelpOfEveryCommandNamesItsOptionsAndAbridgesThoseOfTheProgram() {
    tree().getSubcommands().values().stream().distinct().forEach(this::assertHelp);
  }

  private void assertHelp(CommandLine command) {
    var spec = command.getCommandSpec();
    var words = spec.qualifiedName().substring("swarmctl ".length()) + " --help";
    var help = new Cli(directory).terminal(40, false).run(words.split(" ", -1)).out();
    assertTrue(help.contains("\nConnection and output options"), help);
    assertFalse(help.contains("--socket=PATH"), help);
    for (var option : spec.options()) {
      if (!option.inherited() && !option.hidden() && !option.usageHelp() && !option.versionHelp()) {
        assertTrue(
            help.replace("[no-]", "").contains(option.longestName()),
            option + " is missing in " + help);
      }
    }
    command.getSubcommands().values().stream().distinct().forEach(this::assertHelp);
  }

  @Test
  void aCommandMethodReportsInvalidConnectionOptionsAsAUsageError() {
    var ran = new Cli(directory).run("zone", "sign", "example.org", "--server", "no-port");

    assertEquals(2, ran.code());
    assertTrue(ran.err().startsWith("swarmctl: --server: invalid address 'no-port'"), ran.err());
  }
}
