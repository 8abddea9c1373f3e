package io.swarmdns.server;

import io.swarmdns.ctl.command.ProcessContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// Parses commands with the real command lines of `swarmctl` and `swarmdnsd`, without running them.
final class CommandSyntax {
  private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z][A-Z0-9_-]*");

  private static final List<String> GUARD_OPTIONS = List.of("--suspend", "--override");

  private CommandSyntax() {}

  /// @param words a program's name and its arguments; without arguments, all commands are built
  static CommandLine commandLine(List<String> words) {
    if (words.getFirst().equals("swarmdnsd")) {
      return Main.commandLine();
    }
    try {
      // The package of swarmctl does not export its command tree.
      var tree =
          Class.forName("io.swarmdns.ctl.Main")
              .getDeclaredMethod("commandLine", ProcessContext.class, List.class);
      tree.setAccessible(true);
      return (CommandLine)
          tree.invoke(null, ProcessContext.ofProcess(), words.subList(1, words.size()));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot build the command line of swarmctl", e);
    }
  }

  /// Returns the reason why the program rejects a command. A word in capital letters is a
  /// placeholder, and is replaced with an example if its argument is not free text.
  static Optional<ParameterException> error(List<String> words) {
    var program = commandLine(words);
    var arguments = new ArrayList<>(words.subList(1, words.size()));
    while (true) {
      try {
        program.parseArgs(arguments.toArray(String[]::new));
        return Optional.empty();
      } catch (ParameterException e) {
        int position = arguments.indexOf(e.getValue());
        if (position < 0 || !PLACEHOLDER.matcher(e.getValue()).matches()) {
          return Optional.of(e);
        }
        arguments.set(position, example(e.getArgSpec()));
      }
    }
  }

  private static String example(ArgSpec argument) {
    var type = argument.auxiliaryTypes()[0];
    if (argument instanceof OptionSpec option && GUARD_OPTIONS.contains(option.longestName())) {
      return "mass-deletion";
    }
    if (type.isEnum()) {
      return type.getEnumConstants()[0].toString().toLowerCase(Locale.ROOT);
    }
    return type == Duration.class ? "1h" : "1";
  }
}
