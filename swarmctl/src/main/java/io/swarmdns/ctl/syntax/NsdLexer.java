package io.swarmdns.ctl.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Splits `nsd.conf` into tokens, and drops comments. This lexer also works for the `key:` section
/// of `knot.conf`.
public final class NsdLexer {
  private static final Pattern TOKEN =
      Pattern.compile("\"((?:[^\"\\\\\n]|\\\\.)*+)\"|#[^\n]*|\"[^\n]*|[^\\s\"]+|\n");

  private NsdLexer() {}

  /// Returns the tokens of a configuration. A string without a closing quotation mark becomes an
  /// unquoted token from the opening mark to the end of the line.
  public static List<ConfigToken> tokens(String text) {
    var tokens = new ArrayList<ConfigToken>();
    int line = 1;
    var found = TOKEN.matcher(text);
    while (found.find()) {
      var quoted = found.group(1);
      if (quoted != null) {
        tokens.add(new ConfigToken(line, quoted, true));
      } else if (found.group().equals("\n")) {
        line++;
      } else if (!found.group().startsWith("#")) {
        tokens.add(new ConfigToken(line, found.group(), false));
      }
    }
    return tokens;
  }
}
