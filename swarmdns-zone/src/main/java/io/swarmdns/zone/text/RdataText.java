package io.swarmdns.zone.text;

/// From a record's data in wire format to text, as it stands behind the type in a zone file: one
/// line of printable ASCII, names absolute, strings quoted. [RecordText] is the way back, and
/// brings the same bytes.
///
/// Data that is not of the form of its type, or not as a writer of text would have made it, comes
/// as `\# length hexadecimal` (RFC 3597 §5), as do types without a form of their own. Stateless,
/// thread-safe.
public final class RdataText {
  private RdataText() {}

  /// The data as text.
  ///
  /// @param type the RR type, any number
  /// @param rdata any bytes
  public static String of(int type, byte[] rdata) {
    var text = new StringBuilder(64);
    append(text, type, rdata);
    return text.toString();
  }

  /// Appends the data as text.
  ///
  /// @param type the RR type, any number
  /// @param rdata any bytes
  public static void append(StringBuilder to, int type, byte[] rdata) {
    int before = to.length();
    if (!RecordTypes.isKnown(type) || RecordTypes.isMeta(type) || !ownForm(type, rdata, to)) {
      to.setLength(before);
      appendGeneric(to, rdata);
    }
  }

  /// Appends the data as `\# length hexadecimal`, which every reader of zone files takes for any
  /// type (RFC 3597 §5).
  static void appendGeneric(StringBuilder to, byte[] rdata) {
    to.append("\\# ").append(rdata.length);
    if (rdata.length > 0) {
      EncodedText.hex(to.append(' '), rdata, 0, rdata.length);
    }
  }

  /// Appends the type's own form; false, with some of it appended, when the data does not allow it.
  private static boolean ownForm(int type, byte[] rdata, StringBuilder to) {
    var form = RecordTable.form(type);
    return form.isLeftToDnsjava()
        ? DnsjavaText.append(type, rdata, to)
        : form.write(new FieldFormatter(rdata, to));
  }
}
