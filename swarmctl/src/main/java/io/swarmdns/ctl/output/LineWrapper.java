package io.swarmdns.ctl.output;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Breaks text into lines at spaces. A word that is longer than a line stays whole, so that a key
/// or a digest can be copied from the terminal.
public final class LineWrapper {
  /// A suggested command. It continues to the next comma, semicolon or sentence outside quotes,
  /// because a zone name ends in a dot.
  private static final Pattern COMMAND =
      Pattern.compile(
          "(\\bswarm(ctl|dnsd) |(?<=\\b(run|write): ))"
              + "(?:'[^']*'|\"[^\"]*\"|(?![,;] |\\. [A-Z][a-z]).)*+");

  /// The parts of a message that stay on one line: its prefix, and commands.
  private static final Pattern UNBREAKABLE =
      Pattern.compile("^swarmctl[\\w -]*: +|^ +|" + COMMAND.pattern());

  /// Stands for a space that is not a break. [Printable] escapes this character in all messages.
  private static final char FIXED_SPACE = '\0';

  private static final String MESSAGE_INDENT = "  ";

  private LineWrapper() {}

  /// Wraps a warning or an error. A command is never split, even if it is wider than the line.
  static String wrapMessage(String message, int width) {
    var fixed =
        UNBREAKABLE
            .matcher(message)
            .replaceAll(part -> Matcher.quoteReplacement(part.group().replace(' ', FIXED_SPACE)));
    return String.join("\n" + MESSAGE_INDENT, wrap(fixed, width - MESSAGE_INDENT.length()))
        .replace(FIXED_SPACE, ' ');
  }

  /// Prints text after a label. On a terminal, the text is wrapped and its further lines are
  /// aligned with the first.
  ///
  /// @param label may contain colour codes
  /// @param indent the visible width of the label
  public static void print(Terminal terminal, String label, int indent, String text) {
    terminal
        .out()
        .println(label + String.join("\n" + " ".repeat(indent), lines(terminal, indent, text)));
  }

  /// Wraps text to the width of a terminal, less an indent. A pipe gets a single line.
  public static List<String> lines(Terminal terminal, int indent, String text) {
    return terminal.isTerminal() ? wrap(text, terminal.columns() - indent) : List.of(text);
  }

  /// Returns at least one line.
  static List<String> wrap(String text, int width) {
    var lines = new ArrayList<String>();
    var rest = text;
    while (rest.length() > width) {
      int end = lineEnd(rest, width);
      if (end < 0) {
        break;
      }
      lines.add(rest.substring(0, end));
      rest = rest.substring(end + 1);
    }
    lines.add(rest);
    return lines;
  }

  /// Returns the index of the space that ends the first line, or -1 if the text has no space.
  private static int lineEnd(String text, int width) {
    int end = text.lastIndexOf(' ', width);
    if (end <= 0) {
      return text.indexOf(' ', 1);
    }
    var command = COMMAND.matcher(text);
    while (command.find() && command.start() < end) {
      boolean isSplit = command.end() > end;
      boolean fitsOnOneLine = command.end() - command.start() <= width;
      int spaceBefore = text.lastIndexOf(' ', command.start());
      if (isSplit && fitsOnOneLine && spaceBefore > 0) {
        return spaceBefore;
      }
    }
    return end;
  }
}
