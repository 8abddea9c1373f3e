package io.swarmdns.zone.text;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordParser.Warnings;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Warns about unquoted TXT data that will not be served as its author intended, for example
/// because a semicolon starts a comment. This mistake mainly breaks mail policies and keys (SPF,
/// DMARC, DKIM).
final class UnquotedTxtCheck {
  private static final String QUOTES = "\u2018\u2019\u201a\u201c\u201d\u201e\u201f\u00ab\u00bb";
  private static final String ADVICE = "enclose the whole text in quotes: \"v=... ...\"";
  private static final Pattern NEXT_TAG = Pattern.compile("[ \\t]*;[ \\t]*[A-Za-z]\\w*[ \\t]*=");

  private UnquotedTxtCheck() {}

  /// Checks the RDATA of one TXT record.
  ///
  /// @param first the token index of the first RDATA field
  static void check(ZoneTokenizer tokens, int first, Warnings warnings) {
    if (checkQuotes(tokens, first, RrType.TXT, warnings)
        || tokens.quoted(first)
        || first >= tokens.count()) {
      return;
    }
    byte[] text = tokens.bytes();
    int start = tokens.start(first);
    boolean isPolicy =
        tokens.length(first) > 2 && (text[start] | 32) == 'v' && text[start + 1] == '=';
    int last = tokens.count() - 1;
    if (!tokens.quoted(last) && isCut(tokens, last, isPolicy)) {
      warnings.warn(
          tokens.line(last),
          "the TXT data ends after "
              + tokens.shown(last)
              + ", because an unquoted ';' starts a comment",
          ADVICE);
    } else if (isPolicy && last > first) {
      warnings.warn(
          tokens.line(first),
          ("the unquoted TXT data is split into %d strings,"
                  + " which clients join without the spaces")
              .formatted(tokens.count() - first),
          ADVICE);
    }
  }

  /// A DKIM key need not begin with `v=` (RFC 6376 §3.6.1), so any list of tags counts.
  private static boolean isCut(ZoneTokenizer tokens, int last, boolean isPolicy) {
    var rest = tokens.trailingText();
    return (isPolicy && rest.startsWith(";"))
        || (NEXT_TAG.matcher(rest).lookingAt() && tokens.text(last).contains("="));
  }

  /// Warns if a field of any record type starts with a typographic quote, as word processors insert
  /// it. Within plain quotes, free text may start with any character.
  ///
  /// @return whether there was a warning
  static boolean checkQuotes(ZoneTokenizer tokens, int first, int type, Warnings warnings) {
    for (int i = first; i < tokens.count(); i++) {
      if (startsWithTypographicQuote(tokens, i) && !(type == RrType.TXT && tokens.quoted(i))) {
        warnings.warn(
            tokens.line(i),
            "the "
                + RecordTypes.name(type)
                + " data is enclosed in typographic quotes, which become part of the text",
            "use plain double quotes: \"");
        return true;
      }
    }
    return false;
  }

  private static boolean startsWithTypographicQuote(ZoneTokenizer tokens, int token) {
    int start = tokens.start(token);
    if (tokens.length(token) == 0 || tokens.bytes()[start] >= 0) {
      return false;
    }
    var text = new String(tokens.bytes(), start, tokens.length(token), StandardCharsets.UTF_8);
    return QUOTES.indexOf(text.charAt(0)) >= 0;
  }
}
