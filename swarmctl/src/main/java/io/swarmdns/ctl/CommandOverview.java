package io.swarmdns.ctl;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/// Lists the top-level commands by task in the help text. A command that no task names appears
/// under the last heading.
final class CommandOverview {
  private static final List<Task> TASKS =
      List.of(
          new Task("Zones and records", "zone record change view dnssec"),
          new Task("Files and migration", "apply diff export import-config"),
          new Task("Monitoring", "status doctor watch stats tail audit"),
          new Task("Traffic steering", "pool steering explain"),
          new Task(
              "Transfers, updates and query access",
              "secondary catalog key grant grants revoke may"),
          new Task("Cluster and backups", "node token group trail backup"),
          new Task("Administrators and certificates", "admin api-key web certificate issuer"));

  /// @param commands the names, separated by spaces
  private record Task(String heading, String commands) {}

  private CommandOverview() {}

  static void install(CommandLine root) {
    root.getCommandSpec()
        .usageMessage()
        .commandListHeading("")
        .sectionMap()
        .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandOverview::render);
  }

  private static String render(CommandLine.Help help) {
    var remaining = new LinkedHashMap<>(help.subcommands());
    var text = new StringBuilder();
    for (var task : TASKS) {
      var names = List.of(task.commands.split(" ", -1));
      var commands = new LinkedHashMap<>(remaining);
      commands.values().removeIf(command -> !names.contains(command.commandSpec().name()));
      remaining.keySet().removeAll(commands.keySet());
      text.append(section(help, task.heading, commands));
    }
    return text + section(help, "Other commands", remaining);
  }

  private static String section(
      CommandLine.Help help, String heading, Map<String, CommandLine.Help> commands) {
    return commands.isEmpty() ? "" : "%n%s:%n%s".formatted(heading, help.commandList(commands));
  }
}
