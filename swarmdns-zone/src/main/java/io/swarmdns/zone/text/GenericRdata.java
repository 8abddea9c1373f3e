package io.swarmdns.zone.text;

import java.util.Arrays;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;

/// Record data as `\# length hexadecimal`, for any type (RFC 3597 §5).
final class GenericRdata {
  private GenericRdata() {}

  /// Appends the data; of a type that is known it must be well formed and uncompressed.
  static void put(int type, FieldParser in, RdataBuffer out) throws SyntaxException {
    int first = in.next("\\#");
    int expected = (int) in.number("length", RdataBuffer.LENGTH_MAX);
    if (expected > 0) {
      EncodingParser.putHexRest(in, "data", out);
    }
    if (out.length() != expected) {
      throw new SyntaxException(
          first, "\\# announces " + expected + " bytes, and " + out.length() + " follow", "");
    }
    byte[] data = Arrays.copyOf(out.bytes(), expected);
    if (!wellFormed(type, data)) {
      throw new SyntaxException(
          first, "the bytes after \\# are no " + RecordTypes.name(type) + " data", "");
    }
  }

  /// What has fields has bytes. dnsjava knows what bitmaps and service parameters allow, too.
  private static boolean wellFormed(int type, byte[] data) {
    var form = RecordTable.form(type);
    if (!form.fits(data, data.length) || data.length == 0 && form.hasFields()) {
      return false;
    }
    try {
      var record = Record.newRecord(Name.root, type, DClass.IN, 0, data);
      return record != null && Arrays.equals(DnsjavaRdata.data(record), data);
    } catch (RuntimeException e) {
      // dnsjava meets bytes that it did not expect: they are not well formed.
      return false;
    }
  }
}
