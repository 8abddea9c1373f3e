package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.Arrays;

/// Parses the RDATA of a single record, as supplied in an edit, from text to wire format. The text
/// is in presentation format (RFC 1035 §5.1) or in the generic format `\# length hexadecimal` (RFC
/// 3597 §5).
///
/// This class uses the zone file parsers, but the text must be a single line. [RdataText] is the
/// inverse. An instance is not thread-safe and holds up to about 150 kB of buffers, so keep one per
/// thread and reuse it.
public final class RecordText {
  private static final String WHAT = "record data";
  private static final int TYPE_MAX = 65_535;

  private final SingleLineTokens line = new SingleLineTokens();
  private final FieldParser fields = new FieldParser();
  private final RdataParser rdata = new RdataParser();

  // Caches the wire format of the last origin, because all records of an edit have the same origin.
  private DomainName lastOrigin = DomainName.ROOT;
  private byte[] lastOriginWire = DomainName.ROOT.wire();

  /// Parses RDATA into uncompressed wire format, preserving the case of names.
  ///
  /// @param type the RR type, 0 to 65535; meta-types and query types are rejected
  /// @param data the text that follows the type in a zone file, at most 1 MiB
  /// @param origin the name that is appended to names without a trailing dot
  /// @return a new array of 0 to 65535 bytes
  /// @throws TextRefused if the type or the text is invalid
  public byte[] parse(int type, String data, DomainName origin) throws TextRefused {
    if (type < 0 || type > TYPE_MAX && !RrType.isPseudo(type) || RecordTypes.isMeta(type)) {
      throw new TextRefused(
          "record type " + RecordTypes.name(type) + " is not allowed in a zone", "");
    }
    if (!origin.equals(lastOrigin)) {
      lastOrigin = origin;
      lastOriginWire = origin.wire();
    }
    fields.begin(line.split(data, WHAT), 0, lastOriginWire);
    try {
      rdata.parse(type, fields);
    } catch (SyntaxException e) {
      throw new TextRefused(e);
    }
    return Arrays.copyOf(rdata.buffer().bytes(), rdata.buffer().length());
  }

  /// Returns a warning if other DNS software might reject the most recently parsed RDATA even
  /// though the RDATA is well formed. Returns an empty string if there is no warning.
  ///
  /// @param type the type of that RDATA
  public String doubt(int type) {
    return rdata.warning(type);
  }
}
