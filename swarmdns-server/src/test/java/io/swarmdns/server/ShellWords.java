package io.swarmdns.server;

import io.swarmdns.ctl.outcome.CommandFailure;
import java.util.ArrayList;
import java.util.List;

/// Splits a line into words as a shell does. Quotes group words and are removed.
final class ShellWords {
  private ShellWords() {}

  /// Returns the words of a line. The list is empty for a blank line or a `#` comment.
  ///
  /// @throws CommandFailure if a closing quote is missing
  public static List<String> of(String line) {
    var words = new ArrayList<String>();
    var word = new StringBuilder();
    boolean isOpen = false;
    char quote = 0;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (quote != 0) {
        if (c == quote) {
          quote = 0;
        } else if (c == '\\'
            && quote == '"'
            && i + 1 < line.length()
            && line.charAt(i + 1) == '"') {
          word.append(line.charAt(++i));
        } else {
          word.append(c);
        }
      } else if (c == '"' || c == '\'') {
        quote = c;
        isOpen = true;
      } else if (c == '#' && !isOpen && word.isEmpty()) {
        break;
      } else if (c > ' ') {
        word.append(c);
        isOpen = true;
      } else if (isOpen) {
        words.add(word.toString());
        word.setLength(0);
        isOpen = false;
      }
    }
    if (quote != 0) {
      throw CommandFailure.usage("missing closing quote in: " + line);
    }
    if (isOpen) {
      words.add(word.toString());
    }
    return words;
  }
}
