package io.swarmdns.zone.text;

import java.util.EnumSet;

/// What the data of one type consists of, and what follows from that. [RecordTable] has them all.
///
/// The names that data has stand one behind the other, and all are used alike: whoever changes them
/// takes what is before [#firstName], up to [#names] names, and what is behind them. Immutable once
/// it is in the table.
public final class RdataForm {
  private static final int BYTES_MAX = 65_535;

  private final int type;
  private final String mnemonic;
  private final RdataField[] fields;
  private boolean littleKnown;
  private boolean leftToDnsjava;

  /// The index of the first field with names, and how many names there are at most.
  private final int named;

  private final int names;
  private final boolean endsInName;

  // The same for the names that are used in a way: asked for with every record.
  private final int folded;
  private final int compressed;
  private final int withAddresses;

  /// The fields in front whose length is always the same, and their bytes.
  private final int fixedFields;

  private final int fixedBytes;

  /// @param fields none for data that this server does not look into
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

  /// Says that readers of zone files in use today may not know the type's mnemonic (NSD 4.6, BIND
  /// 9.18).
  RdataForm littleKnown() {
    littleKnown = true;
    return this;
  }

  /// Says that dnsjava reads and writes the type's text; the fields are for what else is done.
  RdataForm leftToDnsjava() {
    leftToDnsjava = true;
    return this;
  }

  int type() {
    return type;
  }

  /// Empty for a type that has none.
  String mnemonic() {
    return mnemonic;
  }

  boolean isLittleKnown() {
    return littleKnown;
  }

  boolean hasFields() {
    return fields.length > 0;
  }

  boolean isLeftToDnsjava() {
    return leftToDnsjava;
  }

  /// Reads all fields from text.
  void read(FieldParser in, RdataParser to) throws SyntaxException {
    for (var field : fields) {
      field.kind().read(in, field.label(), to);
    }
  }

  /// Writes all fields as text; false, with some of it written, when the data does not allow it.
  boolean write(FieldFormatter in) {
    for (var field : fields) {
      field.kind().write(in);
    }
    return in.complete();
  }

  /// Whether uncompressed data in the first `length` bytes of an array has this form: each field is
  /// whole, and nothing is behind the last.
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

  /// How many names the data has at most.
  public int names() {
    return names;
  }

  /// How many names it has at most that are used in this way: all or none.
  public int names(NameUse use) {
    return switch (use) {
      case FOLDED -> folded;
      case COMPRESSED -> compressed;
      case ADDRESSES -> withAddresses;
    };
  }

  /// Whether the data ends with its one name.
  public boolean endsInName() {
    return endsInName;
  }

  /// Where the first name begins, -1 when there is none. Names may be compressed.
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
