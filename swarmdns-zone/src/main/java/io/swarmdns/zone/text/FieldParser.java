package io.swarmdns.zone.text;

/// The fields of a record's data, read one after the other.
///
/// Every method that takes `what` throws [SyntaxException] with that word in it when the field is
/// missing or is not of its kind. Not thread-safe.
final class FieldParser {
  private static final long U32_MAX = 0xffff_ffffL;
  private static final ZoneTokenizer NONE = new ZoneTokenizer();

  private byte[] origin = new byte[1];
  private ZoneTokenizer tokens = NONE;
  private int at;

  /// Begins with another record's data.
  ///
  /// @param first the index of the first field
  /// @param relativeTo what relative names end in, in wire format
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

  /// The index of the field that comes next.
  int position() {
    return at;
  }

  /// Takes the next field and returns its index.
  int next(String what) throws SyntaxException {
    if (at >= tokens.count()) {
      throw new SyntaxException(at, "the record ends where its " + what + " is expected", "");
    }
    return at++;
  }

  /// The complaint that the field at the index is not what it should be.
  SyntaxException invalid(int token, String what) {
    return new SyntaxException(token, what + " expected, not " + tokens.shown(token), "");
  }

  /// Refuses anything after the last field.
  void end() throws SyntaxException {
    if (more()) {
      throw new SyntaxException(
          at, "the record goes on where it should end: " + tokens.shown(at), "");
    }
  }

  /// A decimal number up to `max`.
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
        throw new SyntaxException(token, what + " above " + max + ": " + tokens.shown(token), "");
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

  /// A time with or without units, as SOA has them.
  void putDuration(String what, RdataBuffer out) throws SyntaxException {
    int token = next(what);
    long seconds = DurationParser.parse(tokens.bytes(), tokens.start(token), tokens.end(token));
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
    int length = NameParser.parse(tokens, token, origin, out.bytes(), out.length());
    out.length(out.length() + length);
  }

  /// All names that are left.
  void putNames(String what, RdataBuffer out) throws SyntaxException {
    while (more()) {
      putName(what, out);
    }
  }

  /// An RR type by mnemonic or number.
  void putType(String what, RdataBuffer out) throws SyntaxException {
    out.putShort(type(next(what), what));
  }

  /// The RR type that the field at the index names.
  int type(int token, String what) throws SyntaxException {
    int type = RecordTypes.parse(tokens.bytes(), tokens.start(token), tokens.end(token));
    if (type < 0) {
      throw invalid(token, what);
    }
    return type;
  }

  /// All character strings that are left, at least one.
  void putStrings(String what, RdataBuffer out) throws SyntaxException {
    do {
      putString(what, out);
    } while (more() && !out.overflows());
    if (out.overflows()) {
      throw tooLong();
    }
  }

  /// A character string of letters and digits (RFC 8659 §4.1).
  void putTag(String what, RdataBuffer out) throws SyntaxException {
    int token = next(what);
    int length = tokens.length(token);
    boolean valid = length > 0 && length <= 255;
    for (int i = tokens.start(token); valid && i < tokens.end(token); i++) {
      int c = tokens.bytes()[i];
      valid = c >= '0' && c <= '9' || (c | 32) >= 'a' && (c | 32) <= 'z';
    }
    if (!valid) {
      throw invalid(token, what + " of letters and digits");
    }
    out.putByte(length);
    putBytes(token, out);
  }

  /// One character string with its length byte (RFC 1035 §3.3), quoted or not.
  void putString(String what, RdataBuffer out) throws SyntaxException {
    int token = next(what);
    int lengthAt = out.length();
    out.putByte(0);
    putBytes(token, out);
    int length = out.length() - lengthAt - 1;
    if (length > 255) {
      throw new SyntaxException(
          token,
          what + " longer than 255 bytes: " + tokens.shown(token),
          "split it: \"first part\" \"second part\"");
    }
    if (!out.overflows()) {
      out.bytes()[lengthAt] = (byte) length;
    }
  }

  /// The bytes of a field, escapes resolved.
  void putBytes(int token, RdataBuffer out) throws SyntaxException {
    putBytes(token, tokens.start(token), out);
  }

  /// The bytes of a field from an index of the text on, escapes resolved.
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

  /// The complaint that the record's data does not fit into 16 bits of length.
  SyntaxException tooLong() {
    return new SyntaxException(
        at, "record data longer than " + RdataBuffer.LENGTH_MAX + " bytes", "");
  }
}
