package io.swarmdns.zone.text;

import java.util.EnumSet;

/// The RDATA layout of one record type, and the properties derived from it. [RecordTable] lists the
/// layouts of all types.
///
/// The names in RDATA are always adjacent and are all processed in the same way. Code that rewrites
/// names can therefore split RDATA into three parts: the bytes before [#firstName], up to [#names]
/// names, and the remaining bytes. Immutable once added to the table.
public final class RdataForm {
  private static final int BYTES_MAX = 65_535;

  private final int type;
  private final String mnemonic;
  private final RdataField[] fields;
  private boolean littleKnown;
  private boolean leftToDnsjava;

  /// The index of the first field that contains a name (`named`), and the maximum number of names
  /// (`names`).
  private final int named;

  private final int names;
  private final boolean endsInName;

  // The maximum number of names for each NameUse, precomputed because it is needed for every
  // record.
  private final int folded;
  private final int compressed;
  private final int withAddresses;

  /// The number of leading fixed-length fields (`fixedFields`), and their total size
  /// (`fixedBytes`).
  private final int fixedFields;

  private final int fixedBytes;

  /// @param fields the RDATA fields; none if this server treats the RDATA as opaque
  RdataForm(int type, String mnemonic, RdataField... fields) {
    this.type = type;
    this.mnemonic = mnemonic;
    this.fields = fields;
    leftToDnsjava = fields.length == 0;
    int at = 0;
    int bytes = 0;
    while (at < fields.length && fields[at].kind().bytes() > 0) {
      bytes += fields[at++].kind().bytes();
    }
    fixedFields = at;
    fixedBytes = bytes;
    while (at < fields.length && names(fields[at].kind()) == 0) {
      at++;
    }
    named = at;
    int count = 0;
    var uses = EnumSet.noneOf(NameUse.class);
    for (; at < fields.length && names(fields[at].kind()) > 0; at++) {
      count += names(fields[at].kind());
      uses.addAll(fields[at].uses());
    }
    names = count;
    folded = uses.contains(NameUse.FOLDED) ? count : 0;
    compressed = uses.contains(NameUse.COMPRESSED) ? count : 0;
    withAddresses = uses.contains(NameUse.ADDRESSES) ? count : 0;
    endsInName = count == 1 && fields[fields.length - 1].kind() == FieldKind.NAME;
  }

  private static int names(FieldKind kind) {
    return switch (kind) {
      case NAME, RELAY, GATEWAY -> 1;
      case NAMES -> Integer.MAX_VALUE;
      default -> 0;
    };
  }

  /// Marks the type as having a mnemonic that current zone file parsers (NSD 4.6, BIND 9.18) might
  /// not recognize.
  RdataForm littleKnown() {
    littleKnown = true;
    return this;
  }

  /// Marks the type as parsed and formatted by dnsjava. The fields are then used only to process
  /// the wire format.
  RdataForm leftToDnsjava() {
    leftToDnsjava = true;
    return this;
  }

  int type() {
    return type;
  }

  /// Returns the type's mnemonic, or an empty string if it has none.
  String mnemonic() {
    return mnemonic;
  }

  boolean isLittleKnown() {
    return littleKnown;
  }

  boolean isLeftToDnsjava() {
    return leftToDnsjava;
  }

  /// Parses all fields from text.
  void read(FieldParser in, RdataParser to) throws SyntaxException {
    for (var field : fields) {
      field.kind().read(in, field.label(), to);
    }
  }

  /// Formats all fields as text. Returns false if the RDATA is malformed, in which case partial
  /// text may have been written.
  boolean write(FieldFormatter in) {
    for (var field : fields) {
      field.kind().write(in);
    }
    return in.complete();
  }

  /// Returns whether the first `length` bytes of the array are well-formed, uncompressed RDATA of
  /// this type: every field is complete, and no bytes follow the last field.
  public boolean fits(byte[] data, int length) {
    int at = 0;
    for (var field : fields) {
      at = field.kind().end(data, 0, at, length);
      if (at < 0 || at > length) {
        return false;
      }
    }
    return length <= BYTES_MAX && (at == length || fields.length == 0);
  }

  /// Returns the maximum number of names in the RDATA.
  public int names() {
    return names;
  }

  /// Returns the maximum number of names that are processed in the given way. The result is either
  /// [#names()] or 0.
  public int names(NameUse use) {
    return switch (use) {
      case FOLDED -> folded;
      case COMPRESSED -> compressed;
      case ADDRESSES -> withAddresses;
    };
  }

  /// Returns whether the RDATA contains exactly one name, as its last field.
  public boolean endsInName() {
    return endsInName;
  }

  /// Returns the index of the first name in the RDATA, or -1 if there is none. The names may be
  /// compressed.
  public int firstName(byte[] data, int from, int end) {
    int at = from + fixedBytes;
    for (int i = fixedFields; i < named && at >= 0 && at < end; i++) {
      at = fields[i].kind().end(data, from, at, end);
    }
    boolean found =
        names > 0
            && at >= 0
            && at < end
            && (!fields[named].kind().isRelay() || RareRdata.isRelayName(data, from));
    return found ? at : -1;
  }
}
