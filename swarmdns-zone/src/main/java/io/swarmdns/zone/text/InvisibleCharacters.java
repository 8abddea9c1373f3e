package io.swarmdns.zone.text;

import io.swarmdns.zone.name.AsciiNames;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Names characters that came into a zone file by pasting, and look like spaces or like nothing.
final class InvisibleCharacters {
  private InvisibleCharacters() {}

  /// Where the first one of an entry is that has a mistake; empty when there is none.
  static Optional<String> in(ZoneTokenizer tokens) {
    int from = tokens.start(0);
    int end = tokens.end(tokens.count() - 1);
    int lineAt = from;
    while (lineAt > 0 && tokens.bytes()[lineAt - 1] != '\n') {
      lineAt--;
    }
    var text = new String(tokens.bytes(), lineAt, end - lineAt, StandardCharsets.UTF_8);
    int column = 1;
    for (int c : text.codePoints().toArray()) {
      if (c == '\n') {
        column = 0;
      } else if (c > 127 && AsciiNames.isInvisible(c)) {
        return Optional.of("; " + AsciiNames.named(c) + " is in column " + column);
      }
      column++;
    }
    return Optional.empty();
  }
}
