package io.swarmdns.ctl.record;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.DecodedText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// One change of a batch file. It combines the quoting of a shell with the parentheses, comments
/// and escape sequences of a zone file (RFC 1035 §5.1), so that printed records can be pasted.
///
/// @param number the number of the first line; parentheses can continue a change on further lines
/// @param words the operation and its arguments, without the parentheses
record BatchLine(int number, List<Word> words) {

  private static final Pattern STRING =
      Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"", Pattern.UNIX_LINES);

  /// @param raw the word as it is in the file
  /// @param value the word without the quotes that a shell would remove
  /// @param isInParentheses whether the word is between the parentheses of a record
  record Word(String raw, String value, boolean isInParentheses) {
    /// Returns whether the word is one quoted string, as a zone file has it.
    boolean isString() {
      return STRING.matcher(raw).matches();
    }
  }

  /// Splits a file, and omits blank lines and comments.
  ///
  /// @throws CommandFailure if a quote or a parenthesis is not closed
  static List<BatchLine> parse(String text) {
    return new Lexer(text).lines();
  }

  private static final class Lexer {
    /// A word in parentheses, such as `(none)`, is literal text.
    private static final Pattern ENCLOSED_WORD = Pattern.compile("\\([^\\s\"'()]++\\)");

    private static final Pattern SINGLE_QUOTED = Pattern.compile("'[^'\\n]*+'");

    private final String text;
    private final List<Word> words = new ArrayList<>();
    private int at;
    private int line = 1;
    private boolean isInParentheses;

    Lexer(String text) {
      this.text = text + "\n";
    }

    List<BatchLine> lines() {
      var lines = new ArrayList<BatchLine>();
      int first = line;
      while (at < text.length()) {
        if (text.charAt(at) != '\n') {
          readToken();
          continue;
        }
        at++;
        line++;
        if (!isInParentheses) {
          if (!words.isEmpty()) {
            lines.add(new BatchLine(first, List.copyOf(words)));
          }
          words.clear();
          first = line;
        }
      }
      if (isInParentheses) {
        throw CommandFailure.usage("line " + first + ": missing closing parenthesis");
      }
      return lines;
    }

    private void readToken() {
      char c = text.charAt(at);
      if (c <= ' ') {
        at++;
      } else if (c == '#' || c == ';' && !expectsIssuer()) {
        at = text.indexOf('\n', at);
      } else if (c == ')'
          || c == '(' && !ENCLOSED_WORD.matcher(text).region(at, text.length()).lookingAt()) {
        if (isInParentheses == (c == '(')) {
          throw CommandFailure.usage(
              "line %d: unexpected '%c'; put quotes around text that contains it"
                  .formatted(line, c));
        }
        isInParentheses = c == '(';
        at++;
      } else {
        readWord();
      }
    }

    /// A semicolon is the CAA value that forbids all issuers (RFC 8659 §4.2).
    private boolean expectsIssuer() {
      return words.size() > 3
          && words.get(words.size() - 3).value().equalsIgnoreCase("CAA")
          && words.getLast().value().matches("(?i)issue\\w*");
    }

    private void readWord() {
      int start = at;
      var value = new StringBuilder();
      for (char c = text.charAt(at);
          c > ' ' && !(c == ')' && isInParentheses);
          c = text.charAt(at)) {
        if (c == '"' || c == '\'') {
          value.append(readQuoted(c));
          if (text.charAt(at) == ';' && text.charAt(start) == '"') {
            break;
          }
        } else {
          int end = at + (c == '\\' && text.charAt(at + 1) != '\n' ? 2 : 1);
          value.append(text, at, end);
          at = end;
        }
      }
      var raw = DecodedText.require(text.substring(start, at), "line " + line);
      words.add(new Word(raw, value.toString(), isInParentheses));
    }

    private String readQuoted(char quote) {
      var quoted = (quote == '"' ? STRING : SINGLE_QUOTED).matcher(text).region(at, text.length());
      if (!quoted.lookingAt()) {
        throw CommandFailure.usage(
            "line "
                + line
                + ": missing closing quote in: "
                + text.substring(at, text.indexOf('\n', at)));
      }
      var content = text.substring(at + 1, quoted.end() - 1);
      at = quoted.end();
      return quote == '"' ? content.replace("\\\"", "\"") : content;
    }
  }
}
