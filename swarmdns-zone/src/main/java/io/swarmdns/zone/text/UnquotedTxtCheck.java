package io.swarmdns.zone.text;

import io.swarmdns.zone.text.RecordParser.Warnings;

/// Text that is published otherwise than it looks in its file, since it has no quotes: policies of
/// mail and keys above all, which fail then.
final class UnquotedTxtCheck {
  private static final String ADVICE = "write it in quotes: \"v=... ...\"";

  private UnquotedTxtCheck() {}

  /// @param first the first field of the data
  static void check(ZoneTokenizer tokens, int first, Warnings warnings) {
    if (tokens.quoted(first) || first >= tokens.count()) {
      return;
    }
    byte[] text = tokens.bytes();
    int start = tokens.start(first);
    if (isTypographicQuote(text, start, tokens.end(first))) {
      warnings.warn(
          tokens.line(first),
          "the quotes around the text are typographic, and part of it",
          "write \" instead");
    } else if (tokens.length(first) > 2 && (text[start] | 32) == 'v' && text[start + 1] == '=') {
      int last = tokens.count() - 1;
      int end = tokens.end(last);
      if (!tokens.quoted(last) && end < tokens.next() && text[end] == ';') {
        warnings.warn(
            tokens.line(last),
            "the text ends at " + tokens.shown(last) + ": an unquoted ; begins a comment",
            ADVICE);
      } else if (tokens.count() - first > 1) {
        warnings.warn(
            tokens.line(first),
            "the text is %d strings, which are read without the spaces between them"
                .formatted(tokens.count() - first),
            ADVICE);
      }
    }
  }

  /// The quotes that word processors make (U+201C to U+201F), in UTF-8.
  private static boolean isTypographicQuote(byte[] text, int at, int end) {
    return end - at > 2
        && text[at] == (byte) 0xe2
        && text[at + 1] == (byte) 0x80
        && (text[at + 2] & 0xfc) == 0x9c;
  }
}
