package io.swarmdns.ctl;

import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.system.ShellCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// Reports an invalid command line, with the command that the user probably meant and its examples.
final class UsageErrors {
  private static final int EXAMPLES_MAX = 6;

  private UsageErrors() {}

  /// Prints the message and returns the exit code. The whole command tree must have been built.
  static int report(ParameterException e, String[] args, Terminal terminal) {
    var command = e.getCommandLine();
    var root = command.getCommandSpec().root().commandLine();
    var err = command.getErr();
    var swapped = suggestSwappedWords(root, args);
    var guesses = guesses(e, args);
    if (swapped.isPresent()) {
      err.println(
          "swarmctl: the words are in the wrong order; use: "
              + Printable.of(swapped.get().toString()));
    } else if (!guesses.isEmpty()) {
      guesses.forEach(guess -> printSuggestion(root, guess, List.of(args)));
    } else {
      var name = command.getCommandSpec().qualifiedName();
      terminal.printMessage(name + ": " + Printable.of(String.valueOf(e.getMessage())));
      var hints =
          e instanceof UnmatchedArgumentException unknown
              ? TopicHints.of(unknown.getUnmatched())
              : List.<String>of();
      hints.forEach(err::println);
      if (hints.isEmpty() || command.getSubcommands().isEmpty()) {
        UnmatchedArgumentException.printSuggestions(e, err);
      }
      printHelpHint(command, name);
    }
    return ExitCode.USAGE.number();
  }

  /// Returns the unmatched words for which [CommandSuggestions] has an entry.
  private static List<String> guesses(ParameterException e, String... args) {
    var command = e.getCommandLine();
    var path = command.getCommandSpec().qualifiedName("-").replaceFirst("^swarmctl-", "");
    var ofCommand =
        Stream.of(args)
            .filter(word -> word.startsWith("--"))
            .map(word -> path + word.split("=", 2)[0])
            .filter(CommandSuggestions::isKnown)
            .limit(1)
            .toList();
    if (!ofCommand.isEmpty()) {
      return ofCommand;
    }
    var words =
        e instanceof UnmatchedArgumentException unknown
            ? unknown.getUnmatched()
            : Stream.ofNullable(e.getValue()).toList();
    // Options that are named after another server's statements, such as --allow-transfer.
    var options =
        words.stream()
            .filter(word -> word.matches("--\\w+-.*") || word.equals("--notify"))
            .map(word ->
                word.equals("--notify") ? "also-notify" : word.substring(2).split("=", 2)[0])
            .filter(CommandSuggestions::isKnown)
            .distinct()
            .toList();
    if (!options.isEmpty() || words.isEmpty()) {
      return options;
    }
    var pair =
        command.getParent() == null && words.size() > 1
            ? words.getFirst() + "-" + words.get(1)
            : command.getCommandName() + "-" + words.getFirst();
    var candidates =
        command.getSubcommands().isEmpty() ? Stream.of(pair) : Stream.of(pair, words.getFirst());
    return candidates.filter(CommandSuggestions::isKnown).limit(1).toList();
  }

  private static void printSuggestion(CommandLine root, String guess, List<String> args) {
    var err = root.getErr();
    var equivalent = CommandSuggestions.command(guess);
    if (equivalent.isEmpty()) {
      err.println("swarmctl: unknown command");
      CommandSuggestions.advice(guess).forEach(err::println);
      return;
    }
    var command = root;
    for (var word : equivalent.get().split(" ", -1)) {
      command = command.getSubcommands().getOrDefault(word, command);
    }
    var name =
        ShellCommand.of("swarmctl").withAll(List.of(equivalent.get().split(" ", -1))).toString();
    // If only the noun was wrong, as in `tsig import`, keep the verb.
    var verb = args.stream().filter(command.getSubcommands()::containsKey).findFirst();
    if (verb.isPresent()) {
      command = Objects.requireNonNull(command.getSubcommands().get(verb.get()));
      name += " " + verb.get();
    }
    err.println("swarmctl: unknown command; the equivalent is: " + name);
    printHelpHint(command, name);
  }

  /// @param name the command's name, possibly with an argument that selects among its examples
  private static void printHelpHint(CommandLine command, String name) {
    var err = command.getErr();
    boolean isRoot = command.getParent() == null;
    var start = name.equals(command.getCommandSpec().qualifiedName()) ? "swarmctl" : name;
    var examples =
        Stream.of(command.getCommandSpec().usageMessage().footer())
            .filter(line -> !isRoot && line.startsWith("  ") && line.contains(" " + start + " "))
            .limit(EXAMPLES_MAX)
            .toList();
    if (!examples.isEmpty()) {
      err.println("Examples:");
      examples.forEach(err::println);
    }
    err.println("Help: " + name + " --help");
  }

  /// Suggests the corrected command line if the user swapped the noun and the verb, as in `create
  /// zone`. Options before the two words are allowed.
  private static Optional<ShellCommand> suggestSwappedWords(CommandLine root, String... args) {
    var nouns = root.getSubcommands();
    for (int i = 0; i + 1 < args.length && !nouns.containsKey(args[i]); i++) {
      var noun = nouns.get(args[i + 1]);
      if (noun != null && noun.getSubcommands().containsKey(args[i])) {
        var words = new ArrayList<>(List.of(args));
        Collections.swap(words, i, i + 1);
        return Optional.of(ShellCommand.of("swarmctl").withAll(words));
      }
    }
    return Optional.empty();
  }
}
