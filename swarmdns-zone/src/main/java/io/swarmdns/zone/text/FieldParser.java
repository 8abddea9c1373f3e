package io.swarmdns.zone.text;

import io.swarmdns.system.text.DurationParser;
import io.swarmdns.zone.name.RrType;
import org.jspecify.annotations.Nullable;

/// Parses the text fields of a record's RDATA in order.
///
/// The parameter `what` is the name of the expected field. A method that takes this parameter
/// throws a [SyntaxException] containing the name if the field is missing or invalid. Not
/// thread-safe.
final class FieldParser {
  private static final long U32_MAX = 0xffff_ffffL;
  private static final ZoneTokenizer NONE = new ZoneTokenizer();

  private byte[] origin = new byte[1];
  private ZoneTokenizer tokens = NONE;
  private int at;
  private @Nullable OriginRule originRule;
  private boolean splitsLongStrings;

  /// Selects the origin that completes the name in a token.
  interface OriginRule {
    byte[] originOf(ZoneTokenizer tokens, int token);
  }

  void completeNamesWith(OriginRule rule) {
    originRule = rule;
  }

  /// Makes [#putStrings] split strings that are longer than 255 bytes, instead of rejecting them.
  void splitLongStrings() {
    splitsLongStrings = true;
  }

  /// Starts parsing the RDATA of a new record.
  ///
  /// @param first the token index of the first field
  /// @param relativeTo the origin for relative names, in wire format
  void begin(ZoneTokenizer entry, int first, byte[] relativeTo) {
    tokens = entry;
    at = first;
    origin = relativeTo;
  }

  ZoneTokenizer tokens() {
    return tokens;
  }

  byte[] origin() {
    return origin;
  }

  boolean more() {
    return at < tokens.count();
  }

  /// Returns the token index of the next field.
  int position() {
    return at;
  }

  /// Consumes the next field and returns its token index.
  int next(String what) throws SyntaxException {
    if (at >= tokens.count()) {
      throw new SyntaxException(at, "incomplete record: missing " + what, "");
    }
    return at++;
  }

  /// Creates the exception for a token that is not a valid value of the expected field.
  SyntaxException invalid(int token, String what) {
    return new SyntaxException(token, "expected " + what + ", found " + tokens.shown(token), "");
  }

  /// Throws an exception if any tokens follow the last field.
  void end() throws SyntaxException {
    if (more()) {
      throw new SyntaxException(
          at, "unexpected text after the last field of the record: " + tokens.shown(at), "");
    }
  }

  /// Parses a decimal number between 0 and `max`.
  long number(String what, long max) throws SyntaxException {
    int token = next(what);
    byte[] text = tokens.bytes();
    int end = tokens.end(token);
    long value = 0;
    for (int i = tokens.start(token); i < end; i++) {
      int digit = text[i] - '0';
      if (digit < 0 || digit > 9) {
        throw invalid(token, what);
      }
      value = value * 10 + digit;
      if (value > max) {
        throw new SyntaxException(
            token, what + " must not exceed " + max + ", found " + tokens.shown(token), "");
      }
    }
    if (tokens.length(token) == 0) {
      throw invalid(token, what);
    }
    return value;
  }

  void putByte(String what, RdataBuffer out) throws SyntaxException {
    out.putByte((int) number(what, 0xff));
  }

  void putShort(String what, RdataBuffer out) throws SyntaxException {
    out.putShort((int) number(what, 0xffff));
  }

  void putInt(String what, RdataBuffer out) throws SyntaxException {
    out.putInt(number(what, U32_MAX));
  }

  /// Parses a duration with or without units, such as an SOA timer.
  void putDuration(String what, RdataBuffer out) throws SyntaxException {
    int token = next(what);
    long seconds = DurationParser.seconds(tokens.bytes(), tokens.start(token), tokens.end(token));
    if (seconds == DurationParser.NONE) {
      throw invalid(token, what);
    }
    out.putInt(seconds);
  }

  void putName(String what, RdataBuffer out) throws SyntaxException {
    int token = next(what);
    if (out.overflows()) {
      throw tooLong();
    }
    byte[] suffix = originRule == null ? origin : originRule.originOf(tokens, token);
    int length = NameParser.parse(tokens, token, suffix, out.bytes(), out.length());
    out.length(out.length() + length);
  }

  /// Parses all remaining fields as names.
  void putNames(String what, RdataBuffer out) throws SyntaxException {
    while (more()) {
      putName(what, out);
    }
  }

  /// Parses an RR type, given as a mnemonic or as `TYPEnnn`.
  void putType(String what, RdataBuffer out) throws SyntaxException {
    out.putShort(type(next(what), what));
  }

  void putScriptType(String what, RdataBuffer out) throws SyntaxException {
    int token = next(what);
    boolean isLua =
        RecordTypes.parse(tokens.bytes(), tokens.start(token), tokens.end(token)) == RrType.LUA;
    out.putShort(isLua ? RrType.POWERDNS_LUA : type(token, what));
  }

  /// Returns the RR type named by the given token.
  int type(int token, String what) throws SyntaxException {
    int type = RecordTypes.parse(tokens.bytes(), tokens.start(token), tokens.end(token));
    if (type < 0 || RrType.isPseudo(type)) {
      throw invalid(token, what);
    }
    return type;
  }

  /// Parses all remaining fields as character strings. At least one is required.
  void putStrings(String what, RdataBuffer out) throws SyntaxException {
    do {
      if (splitsLongStrings && more() && tokens.length(at) > 255) {
        putLongStrings(what, out);
      } else {
        putString(what, out);
      }
    } while (more() && !out.overflows());
    if (out.overflows()) {
      throw tooLong();
    }
  }

  /// Like [#putStrings], but splits each string that is longer than 255 bytes.
  void putLongStrings(String what, RdataBuffer out) throws SyntaxException {
    var text = new RdataBuffer();
    do {
      text.clear();
      putBytes(next(what), text);
      int at = 0;
      do {
        int length = Math.min(255, text.length() - at);
        out.putByte(length);
        out.put(text.bytes(), at, length);
        at += length;
      } while (at < text.length());
    } while (more() && !out.overflows());
  }

  /// Parses the tag of a CAA record, a character string of letters and digits (RFC 8659 §4.1).
  void putTag(String what, RdataBuffer out) throws SyntaxException {
    int token = next(what);
    int length = tokens.length(token);
    boolean valid = length > 0 && length <= 255;
    for (int i = tokens.start(token); valid && i < tokens.end(token); i++) {
      int c = tokens.bytes()[i];
      valid = c >= '0' && c <= '9' || (c | 32) >= 'a' && (c | 32) <= 'z';
    }
    if (!valid) {
      throw invalid(token, what + " consisting of letters and digits");
    }
    out.putByte(length);
    putBytes(token, out);
  }

  /// Parses one quoted or unquoted character string and appends it with its length byte (RFC 1035
  /// §3.3).
  void putString(String what, RdataBuffer out) throws SyntaxException {
    int token = next(what);
    int lengthAt = out.length();
    out.putByte(0);
    putBytes(token, out);
    int length = out.length() - lengthAt - 1;
    if (length > 255) {
      throw new SyntaxException(
          token,
          what + " string is longer than 255 bytes: " + tokens.shown(token),
          "split it into several strings: \"first part\" \"second part\"");
    }
    if (!out.overflows()) {
      out.bytes()[lengthAt] = (byte) length;
    }
  }

  /// Appends the bytes of a token, decoding escape sequences.
  void putBytes(int token, RdataBuffer out) throws SyntaxException {
    putBytes(token, tokens.start(token), out);
  }

  /// Appends the bytes of a token starting at index `from` of the text, decoding escape sequences.
  void putBytes(int token, int from, RdataBuffer out) throws SyntaxException {
    byte[] text = tokens.bytes();
    int end = tokens.end(token);
    if (!tokens.escaped(token)) {
      out.put(text, from, end - from);
      return;
    }
    for (int i = from; i < end; i++) {
      if (text[i] != '\\') {
        out.putByte(text[i]);
        continue;
      }
      int value = Escapes.value(text, i, end);
      if (value < 0) {
        throw NameParser.badEscape(tokens, token);
      }
      out.putByte(value);
      i += Escapes.length(text, i) - 1;
    }
  }

  /// Creates the exception for RDATA that is too long for the 16-bit RDLENGTH field.
  SyntaxException tooLong() {
    return new SyntaxException(
        at, "record data is longer than " + RdataBuffer.LENGTH_MAX + " bytes", "");
  }
}
