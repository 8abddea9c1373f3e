package io.swarmdns.zone.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.UNKRecord;

/// Formats the RDATA of rare record types with dnsjava. This is the inverse of [DnsjavaRdata].
///
/// The text produced by dnsjava is used only if parsing it yields exactly the original bytes.
final class DnsjavaText {
  private static final byte[] ROOT = {0};

  private DnsjavaText() {}

  /// Appends the RDATA as text. Returns false and appends nothing if dnsjava cannot represent the
  /// RDATA exactly.
  static boolean append(int type, byte[] data, StringBuilder to) {
    try {
      var record = Record.newRecord(Name.root, type, DClass.IN, 0, data);
      if (record instanceof UNKRecord) {
        return false;
      }
      var text = escapeNames(record.rdataToString());
      if (!text.chars().allMatch(c -> c >= ' ' && c < 127) || !reads(type, text, data)) {
        return false;
      }
      to.append(text);
      return true;
    } catch (SyntaxException | RuntimeException e) {
      // Either dnsjava failed on unexpected bytes, or it cannot parse its own output.
      return false;
    }
  }

  /// Escapes the characters that dnsjava leaves in names, but that begin a quote or a comment in a
  /// batch file.
  private static String escapeNames(String text) {
    boolean hasNames = !text.startsWith("\"") && !text.startsWith("\\#");
    return hasNames ? text.replace("'", "\\039").replace("#", "\\035") : text;
  }

  private static boolean reads(int type, String text, byte[] data) throws SyntaxException {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    var tokens = new ZoneTokenizer();
    if (tokens.scan(bytes, 0, bytes.length, true, 1) != ZoneTokenizer.Outcome.ENTRY) {
      return false;
    }
    var fields = new FieldParser();
    fields.begin(tokens, 0, ROOT);
    var out = new RdataBuffer();
    DnsjavaRdata.put(type, fields, out);
    return Arrays.equals(out.bytes(), 0, out.length(), data, 0, data.length);
  }
}
