package io.swarmdns.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Generates the command reference from the definitions that `--help` and the man pages use, and
/// checks that the pages in docs/reference are current.
class CommandReferenceTest {
  private static final String UPDATE =
      "scripts/dev test server CommandReferenceTest -Dreference.update=true";
  private static final int WIDTH = 100;

  /// An option of only a few related commands is easier to read in place.
  private static final int SHARING_COMMANDS_MIN = 4;

  @Test
  void theReferenceOfSwarmctlIsCurrent() throws IOException {
    assertCurrent(CommandSyntax.commandLine(List.of("swarmctl")));
  }

  @Test
  void theReferenceOfSwarmdnsdIsCurrent() throws IOException {
    assertCurrent(Main.commandLine());
  }

  @Test
  void anOptionIsSharedOnlyWhereItHasTheSameMeaning() {
    var program = CommandSpec.create().name("program");
    for (var name : List.of("a", "b", "c", "d", "other")) {
      var command = CommandSpec.create();
      command.usageMessage().description("A command.");
      var meaning = name.equals("other") ? "Another meaning." : "The usual meaning.";
      program.addSubcommand(
          name, command.addOption(OptionSpec.builder("--key").description(meaning).build()));
    }
    var page = page(new CommandLine(program));
    assertEquals(1, page.lines().filter(line -> line.endsWith("The usual meaning.")).count(), page);
    assertEquals(4, page.lines().filter(line -> line.endsWith("options): `--key`")).count(), page);
    assertTrue(page.endsWith("Another meaning.\n```\n"), page);
  }

  private static void assertCurrent(CommandLine program) throws IOException {
    var file = Path.of("../docs/reference", program.getCommandName() + ".md");
    var page = page(program);
    if (Boolean.getBoolean("reference.update")) {
      Files.writeString(file, page);
    }
    assertTrue(page.equals(Files.readString(file)), file + " is outdated; run: " + UPDATE);
  }

  private static String page(CommandLine program) {
    var page = new StringBuilder();
    page.append("# %s command reference\n\n".formatted(program.getCommandName()))
        .append("This page is generated from the program's `--help` texts.\n\n")
        .append("| Command | Purpose |\n| --- | --- |\n");
    for (var command : subcommands(program)) {
      var spec = command.getCommandSpec();
      page.append(
          "| [%s](#%s) | %s |\n"
              .formatted(
                  spec.name(), spec.qualifiedName("-"), spec.usageMessage().description()[0]));
    }
    var shared = sharedOptions(program);
    appendSection(page, program, 2, Map.of());
    page.append("\n## Shared options\n\n")
        .append("These options mean the same in every command that lists them as shared options.")
        .append(" `--help` describes all options of a command.\n\n")
        .append("```text\n%s\n```\n".formatted(optionList(shared.values())));
    appendSubcommands(page, program, 2, shared);
    return page.toString();
  }

  private static void appendSubcommands(
      StringBuilder page, CommandLine parent, int level, Map<String, OptionSpec> shared) {
    for (var command : subcommands(parent)) {
      appendSection(page, command, level, shared);
      appendSubcommands(page, command, level + 1, shared);
    }
  }

  /// Options that every command inherits are shown only for the program itself. Shared options are
  /// only named.
  private static void appendSection(
      StringBuilder page, CommandLine command, int level, Map<String, OptionSpec> shared) {
    var spec = command.getCommandSpec();
    var sharedNames = new TreeSet<String>();
    for (var option : List.copyOf(spec.options())) {
      var candidate = shared.get(option.longestName());
      if (spec.parent() != null && isGlobal(option)) {
        spec.remove(option);
      } else if (candidate != null
          && isSharable(option)
          && helpText(candidate).equals(helpText(option))) {
        sharedNames.add("`" + option.longestName() + "`");
        spec.remove(option);
      }
    }
    spec.usageMessage().autoWidth(false).width(WIDTH);
    page.append("\n%s %s\n\n".formatted("#".repeat(level), spec.qualifiedName()))
        .append("```text\n%s\n```\n".formatted(trim(command.getUsageMessage(Ansi.OFF))));
    if (!sharedNames.isEmpty()) {
      page.append("\n[Shared options](#shared-options): " + String.join(", ", sharedNames) + "\n");
    }
  }

  /// Returns the options that have the same help text in several commands, by name. If one name has
  /// several meanings, only the most frequent meaning is shared.
  private static Map<String, OptionSpec> sharedOptions(CommandLine program) {
    var uses = new TreeMap<String, List<OptionSpec>>();
    collectOptions(program, uses);
    var shared = new TreeMap<String, OptionSpec>();
    uses.values().stream()
        .filter(options -> options.size() >= SHARING_COMMANDS_MIN)
        .sorted(Comparator.comparingInt(options -> -options.size()))
        .map(List::getFirst)
        .forEach(option -> shared.putIfAbsent(option.longestName(), option));
    return shared;
  }

  private static void collectOptions(CommandLine parent, Map<String, List<OptionSpec>> uses) {
    for (var command : subcommands(parent)) {
      for (var option : command.getCommandSpec().options()) {
        if (isSharable(option)) {
          uses.computeIfAbsent(helpText(option), _ -> new ArrayList<>()).add(option);
        }
      }
      collectOptions(command, uses);
    }
  }

  private static boolean isGlobal(OptionSpec option) {
    return option.inherited() || option.usageHelp() || option.versionHelp();
  }

  /// A required option, or one in an option group, must stay in the synopsis of its command.
  private static boolean isSharable(OptionSpec option) {
    return !isGlobal(option) && !option.hidden() && !option.required() && option.group() == null;
  }

  private static String helpText(OptionSpec option) {
    return List.of(option.names()) + option.paramLabel() + List.of(option.description());
  }

  private static String optionList(Collection<OptionSpec> options) {
    var spec = CommandSpec.create();
    options.forEach(option -> spec.addOption(option.toBuilder().build()));
    spec.usageMessage().autoWidth(false).width(WIDTH).sortOptions(false);
    return trim(new Help(spec, Help.defaultColorScheme(Ansi.OFF)).optionList());
  }

  private static String trim(String help) {
    return help.replaceAll("(?m) +$", "").stripTrailing();
  }

  private static List<CommandLine> subcommands(CommandLine command) {
    return command.getSubcommands().values().stream()
        .distinct()
        .filter(subcommand -> !subcommand.getCommandSpec().usageMessage().hidden())
        .toList();
  }
}
