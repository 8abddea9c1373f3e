package io.swarmdns.ctl;

import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.OverrideOption;
import java.lang.reflect.Member;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;

/// Arranges the help of a subcommand: its own options first, then those that many commands share,
/// and one line for the options of the program.
final class CommandHelp {
  private static final String PROGRAM_OPTIONS =
      "Connection and output options (--server, -o json, ...): see swarmctl --help";

  private CommandHelp() {}

  /// Rearranges each subcommand for which help was requested. Such a command can no longer run.
  static void arrangeIfRequested(ParseResult parsed) {
    for (var command : parsed.asCommandLineList()) {
      if (command.isUsageHelpRequested() && command.getParent() != null) {
        arrange(command);
      }
    }
  }

  private static void arrange(CommandLine command) {
    var spec = command.getCommandSpec();
    var shared = CommandSpec.create();
    shared.usageMessage().width(spec.usageMessage().width());
    for (var option : List.copyOf(spec.options())) {
      if (option.inherited() || option.usageHelp() || option.versionHelp()) {
        spec.remove(option);
      } else if (isShared(option)) {
        spec.remove(option);
        shared.addOption(option.toBuilder().build());
      }
    }
    String sharedList = new Help(shared, command.getColorScheme()).optionList();
    String ending =
        (sharedList.isEmpty() ? "" : "\nShared options:\n" + sharedList)
            + "\n"
            + PROGRAM_OPTIONS
            + "\n";
    var sections = spec.usageMessage().sectionMap();
    sections.put(UsageMessageSpec.SECTION_KEY_FOOTER_HEADING, _ -> ending);
    sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, CommandHelp::footer);
  }

  /// Wraps the paragraphs, but not the indented examples, so that these can be copied.
  private static String footer(Help help) {
    var usage = help.commandSpec().usageMessage();
    var footer = new StringBuilder();
    for (var line : usage.footer()) {
      var part = CommandSpec.create();
      int width = usage.width() + (line.startsWith("  ") ? line.length() : 0);
      part.usageMessage().width(width).footer(line);
      footer.append(new Help(part, help.colorScheme()).footer());
    }
    return footer.toString();
  }

  private static boolean isShared(OptionSpec option) {
    var mixins =
        Set.<Class<?>>of(
            EditOptions.class,
            OverrideOption.class,
            ViewOption.class,
            YesOption.class,
            ZonesOption.class);
    return option.userObject() instanceof Member member
        && mixins.contains(member.getDeclaringClass())
        && option.group() == null;
  }
}
