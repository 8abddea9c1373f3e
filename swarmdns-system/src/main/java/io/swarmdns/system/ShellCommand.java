package io.swarmdns.system;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A command that a message suggests to the user. [#toString] quotes the words for a POSIX shell.
///
/// ```java
/// ShellCommand.of("swarmctl zone show", zone, "--peer", "bind")
/// ```
///
/// A message that contains the text of a command passes each value through [#word] instead.
/// `CommandQuotingTest` checks this rule.
public record ShellCommand(List<String> words) {
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w@%+=:,./-]+");

  public ShellCommand {
    words = List.copyOf(words);
  }

  /// @param fixedWords the first words, separated by spaces; must not contain variable text
  /// @param arguments the further words; each argument is one word, whatever its text contains
  public static ShellCommand of(String fixedWords, Object... arguments) {
    return new ShellCommand(List.of(fixedWords.split(" "))).with(arguments);
  }

  /// Appends one word for each argument.
  public ShellCommand with(Object... arguments) {
    return withAll(List.of(arguments));
  }

  /// Appends one word for each element.
  public ShellCommand withAll(Collection<?> arguments) {
    var all = new ArrayList<>(words);
    arguments.forEach(argument -> all.add(argument.toString()));
    return new ShellCommand(all);
  }

  /// Appends the option once for each value.
  public ShellCommand withOption(String option, Collection<?> values) {
    var command = this;
    for (var value : values) {
      command = command.with(option, value);
    }
    return command;
  }

  /// Returns a value as one word of a command. Quotes the value only if it needs quotes.
  public static String word(Object value) {
    var text = value.toString();
    return PLAIN_WORD.matcher(text).matches() ? text : quote(text);
  }

  /// Quotes a word, even if it has no special characters.
  public static String quote(String word) {
    // No character is special inside single quotes, so a single quote needs double quotes.
    return "'" + word.replace("'", "'\"'\"'") + "'";
  }

  /// Returns the line that a shell splits into the words. Quotes only the words that need it.
  @Override
  public String toString() {
    return words.stream().map(ShellCommand::word).collect(Collectors.joining(" "));
  }
}
