package io.swarmdns.zone.text;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Text as the quoted strings of a zone file, which hold 255 bytes each.
public final class CharacterStrings {
  private static final int BYTES_MAX = 255;

  private static final Pattern QUOTED = Pattern.compile("\\G\\s*+\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");

  private CharacterStrings() {}

  /// Quoted strings, with those that are too long cut into several: DKIM keys come in one.
  static String cut(String quoted) {
    return QUOTED
        .matcher(quoted)
        .replaceAll(found -> Matcher.quoteReplacement(of(found.group(1)) + " "));
  }

  /// @param text without quotes that are not escaped; other escapes count as in a zone file
  public static String of(String text) {
    var strings = new StringBuilder("\"");
    int bytes = 0;
    for (int at = 0; at < text.length(); ) {
      int end = endOfCharacter(text, at);
      String piece = written(text.substring(at, end));
      int length =
          text.charAt(at) == '\\'
              ? 1
              : text.substring(at, end).getBytes(StandardCharsets.UTF_8).length;
      if (bytes + length > BYTES_MAX) {
        strings.append("\" \"");
        bytes = 0;
      }
      strings.append(piece);
      bytes += length;
      at = end;
    }
    return strings.append('"').toString();
  }

  private static int endOfCharacter(String text, int at) {
    if (text.charAt(at) != '\\') {
      return at + Character.charCount(text.codePointAt(at));
    }
    boolean isDecimal =
        at + 4 <= text.length()
            && text.substring(at + 1, at + 4).chars().allMatch(c -> c >= '0' && c <= '9');
    return Math.min(text.length(), at + (isDecimal ? 4 : 2));
  }

  /// A character that is not in ASCII as its bytes: text has to look the same wherever it is read.
  private static String written(String character) {
    if (character.equals("\\")) {
      return "\\\\"; // the last one
    }
    if (character.chars().allMatch(c -> c >= ' ' && c < 127)) {
      return character;
    }
    var escapes = new StringBuilder();
    for (byte b : character.getBytes(StandardCharsets.UTF_8)) {
      escapes.append("\\%03d".formatted(b & 0xff));
    }
    return escapes.toString();
  }
}
