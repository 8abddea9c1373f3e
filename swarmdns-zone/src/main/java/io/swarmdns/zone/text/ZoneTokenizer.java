package io.swarmdns.zone.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Splits one zone file entry into tokens (RFC 1035 §5.1). An entry is a record or a directive, and
/// may span several lines inside parentheses.
///
/// [#scan] records the token positions without copying any bytes. The arrays are reused for the
/// next entry, so an ordinary record causes no allocation. Not thread-safe.
final class ZoneTokenizer {
  /// The maximum number of tokens in one entry, which is enough for RDATA of 65535 empty strings.
  static final int COUNT_MAX = 70_000;

  /// The maximum nesting depth of parentheses.
  static final int DEPTH_MAX = 100;

  /// The maximum number of bytes of a token that an error message quotes.
  private static final int SHOWN_MAX = 40;

  /// The result of scanning an entry.
  enum Outcome {
    /// A complete entry was found. A blank or comment-only line yields an entry without tokens.
    ENTRY,
    /// The buffer ends in the middle of the entry, so more of the file must be read.
    NEEDS_MORE,
    /// The entry is malformed. [#error] gives the reason, and [#next] is the start of the line
    /// after the error.
    MALFORMED
  }

  private static final int WORD = 0;
  private static final int BLANK = 1;
  private static final int NEWLINE = 2;
  private static final int RETURN = 3;
  private static final int COMMENT = 4;
  private static final int OPEN = 5;
  private static final int CLOSE = 6;
  private static final int QUOTE = 7;
  private static final int ZERO = 8;
  private static final int ESCAPE = 9;
  private static final int HIGH = 10;
  private static final byte[] KIND = new byte[256];

  static {
    KIND[' '] = BLANK;
    KIND['\t'] = BLANK;
    KIND['\n'] = NEWLINE;
    KIND['\r'] = RETURN;
    KIND[';'] = COMMENT;
    KIND['('] = OPEN;
    KIND[')'] = CLOSE;
    KIND['"'] = QUOTE;
    KIND[0] = ZERO;
    KIND['\\'] = ESCAPE;
    Arrays.fill(KIND, 128, 256, (byte) HIGH);
  }

  private static final String CLOSE_QUOTE =
      "a string must end on the line where it starts; write a quote inside a string as \\\"";
  private static final String TEXT_ONLY =
      "a zone file must be plain text; check whether the file is corrupt";
  private static final byte QUOTED = 1;
  private static final byte ESCAPED = 2;
  private static final byte BEYOND_ASCII = 4;

  private byte[] bytes = new byte[0];
  private int[] starts = new int[32];
  private int[] ends = new int[32];
  private int[] lines = new int[32];
  private byte[] flags = new byte[32];
  private int count;
  private boolean leadingBlank;
  private boolean escaped;
  private boolean beyondAscii;
  private int first;
  private int firstLine;
  private int next;
  private int nextLine;
  private String error = "";
  private String errorAdvice = "";
  private int errorLine;

  /// Scans the entry that starts at index `from`.
  ///
  /// @param limit the end of the available bytes
  /// @param last whether `limit` is also the end of the file
  /// @param line the line number at `from`
  Outcome scan(byte[] text, int from, int limit, boolean last, int line) {
    begin(text, from, limit, line);
    int at = from;
    int now = line;
    int depth = 0;
    int opened = line;
    while (at < limit) {
      int kind = KIND[text[at] & 0xff];
      switch (kind) {
        case BLANK -> at++;
        case NEWLINE -> {
          at++;
          now++;
          if (depth == 0) {
            return entry(at, now);
          }
        }
        case COMMENT -> at = endOfLine(at, limit);
        case WORD, ESCAPE, HIGH -> {
          int start = at;
          at = endOfWord(at, limit);
          add(start, at, now);
        }
        case QUOTE -> {
          int end = endOfString(at + 1, limit);
          if (end == limit || text[end] != '"') {
            return end < limit && text[end] == 0
                ? malformed(end, limit, last, now, odd(ZERO), TEXT_ONLY)
                : malformed(
                    at, limit, last, now, "quoted string has no closing quote", CLOSE_QUOTE);
          }
          add(at + 1, end, now);
          flags[count - 1] |= QUOTED;
          at = end + 1;
        }
        case OPEN -> {
          opened = depth++ == 0 ? now : opened;
          at++;
        }
        case CLOSE -> {
          if (depth-- == 0) {
            return malformed(at, limit, last, now, "')' has no matching '('", "");
          }
          at++;
        }
        default -> {
          if (kind != RETURN || at + 1 < limit && text[at + 1] != '\n') {
            return malformed(at, limit, last, now, odd(kind), TEXT_ONLY);
          }
          at++;
        }
      }
      if (count > COUNT_MAX || depth > DEPTH_MAX) {
        return malformed(at, limit, last, now, tooMany(depth), "");
      }
    }
    return last && depth == 0
        ? entry(at, now)
        : malformed(
            at, limit, last, opened, "'(' has no matching ')'", "add ')' at the end of the record");
  }

  private void begin(byte[] text, int from, int limit, int line) {
    bytes = text;
    count = 0;
    first = from;
    firstLine = line;
    leadingBlank = from < limit && KIND[text[from] & 0xff] == BLANK;
  }

  private static String odd(int kind) {
    return kind == ZERO ? "unexpected zero byte" : "unexpected carriage return inside a line";
  }

  private static String tooMany(int depth) {
    return depth > DEPTH_MAX
        ? "parentheses are nested more than " + DEPTH_MAX + " levels deep"
        : "the record has more than " + COUNT_MAX + " fields";
  }

  private Outcome entry(int at, int line) {
    next = at;
    nextLine = line;
    return Outcome.ENTRY;
  }

  /// Records a syntax error. If the line has not been read completely, returns `NEEDS_MORE`
  /// instead, because the rest of the line might make the entry valid.
  private Outcome malformed(
      int at, int limit, boolean last, int line, String message, String advice) {
    int end = endOfLine(at, limit);
    if (end == limit && !last) {
      return Outcome.NEEDS_MORE;
    }
    error = message;
    errorAdvice = advice;
    errorLine = line;
    next = Math.min(limit, end + 1);
    nextLine = firstLine;
    for (int i = first; i < next; i++) {
      nextLine += bytes[i] == '\n' ? 1 : 0;
    }
    return Outcome.MALFORMED;
  }

  private int endOfLine(int from, int limit) {
    int at = from;
    while (at < limit && bytes[at] != '\n') {
      at++;
    }
    return at;
  }

  private int endOfWord(int from, int limit) {
    escaped = false;
    beyondAscii = false;
    int at = from;
    while (at < limit) {
      int kind = KIND[bytes[at] & 0xff];
      if (kind == ESCAPE) {
        escaped = true;
        at++;
        // The escaped character is part of the word, unless it is a line ending or a zero byte.
        if (at < limit && bytes[at] != '\n' && bytes[at] != '\r' && bytes[at] != 0) {
          at++;
        }
      } else if (kind == WORD) {
        at++;
      } else if (kind == HIGH) {
        beyondAscii = true;
        at++;
      } else {
        break;
      }
    }
    return at;
  }

  /// Returns the index of the closing quote. For an unterminated string, returns the index of the
  /// newline or zero byte that ends the scan, or `limit`.
  private int endOfString(int from, int limit) {
    escaped = false;
    beyondAscii = false;
    int at = from;
    while (at < limit && bytes[at] != '"' && bytes[at] != '\n' && bytes[at] != 0) {
      if (bytes[at] == '\\' && at + 1 < limit && bytes[at + 1] != '\n') {
        escaped = true;
        at++;
      }
      at++;
    }
    return at;
  }

  private void add(int start, int end, int line) {
    if (count == starts.length) {
      starts = Arrays.copyOf(starts, count * 2);
      ends = Arrays.copyOf(ends, count * 2);
      lines = Arrays.copyOf(lines, count * 2);
      flags = Arrays.copyOf(flags, count * 2);
    }
    starts[count] = start;
    ends[count] = end;
    lines[count] = line;
    flags[count++] = escaped || beyondAscii ? flagsOfWord() : 0;
  }

  private byte flagsOfWord() {
    return (byte) ((escaped ? ESCAPED : 0) | (beyondAscii ? BEYOND_ASCII : 0));
  }

  byte[] bytes() {
    return bytes;
  }

  int count() {
    return count;
  }

  /// Returns whether the entry starts with white space, which means that it inherits the previous
  /// owner.
  boolean leadingBlank() {
    return leadingBlank;
  }

  int firstLine() {
    return firstLine;
  }

  /// Returns the index at which the next entry starts.
  int next() {
    return next;
  }

  int nextLine() {
    return nextLine;
  }

  String error() {
    return error;
  }

  String errorAdvice() {
    return errorAdvice;
  }

  int errorLine() {
    return errorLine;
  }

  int start(int token) {
    return starts[token];
  }

  int end(int token) {
    return ends[token];
  }

  int length(int token) {
    return ends[token] - starts[token];
  }

  /// Returns the text after the last token of the entry, which includes any comment.
  String trailingText() {
    int from = count == 0 ? first : ends[count - 1];
    return new String(bytes, from, next - from, StandardCharsets.ISO_8859_1);
  }

  /// Shortens a token to its first `length` bytes.
  void truncate(int token, int length) {
    ends[token] = starts[token] + length;
  }

  /// Turns a token and the rest of the entry, including any comment, into one quoted string.
  void quoteRestOfLine(int token) {
    int end = next;
    while (end > ends[token] && (bytes[end - 1] & 0xff) <= ' ') {
      end--;
    }
    ends[token] = end;
    flags[token] = QUOTED | ESCAPED;
    count = token + 1;
  }

  /// Returns the line number of a token. An index past the end refers to the last token of the
  /// entry.
  int line(int token) {
    return count == 0 ? firstLine : lines[Math.min(token, count - 1)];
  }

  boolean quoted(int token) {
    return (flags[token] & QUOTED) != 0;
  }

  /// Returns whether the token contains a backslash.
  boolean escaped(int token) {
    return (flags[token] & ESCAPED) != 0;
  }

  /// Returns whether the token is unquoted and contains a non-ASCII byte.
  boolean beyondAscii(int token) {
    return (flags[token] & BEYOND_ASCII) != 0;
  }

  /// Returns whether the token is unquoted and consists of the single character `c`.
  boolean is(int token, char c) {
    return ends[token] - starts[token] == 1 && bytes[starts[token]] == c && !quoted(token);
  }

  /// Returns whether the token equals `word`, ignoring case. The argument `word` must be in upper
  /// case.
  boolean isWord(int token, String word) {
    if (length(token) != word.length()) {
      return false;
    }
    for (int i = 0; i < word.length(); i++) {
      int c = bytes[starts[token] + i];
      if ((c >= 'a' && c <= 'z' ? c - 32 : c) != word.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /// Returns the token as a string with one character per byte (ISO 8859-1).
  String text(int token) {
    return new String(bytes, starts[token], length(token), StandardCharsets.ISO_8859_1);
  }

  /// Formats the token for an error message: in single quotes, truncated, and with unprintable
  /// bytes escaped.
  String shown(int token) {
    var shown = new StringBuilder("'");
    int end = Math.min(ends[token], starts[token] + SHOWN_MAX);
    for (int i = starts[token]; i < end; i++) {
      int c = bytes[i] & 0xff;
      if (c >= 32 && c < 127) {
        shown.append((char) c);
      } else {
        shown.append(Escapes.decimal(c));
      }
    }
    return shown.append(end < ends[token] ? "...'" : "'").toString();
  }
}
