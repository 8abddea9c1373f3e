package io.swarmdns.zone.store;

import java.util.List;

/// What a zone keeps beside an RRset, and never answers with. A note has the shape of an RRset, of
/// a type above those of DNS: so it is edited, replicated and rolled back as records are.
public enum NoteKind {
  /// Records that are switched off.
  DISABLED(1),

  /// What people say of the RRset.
  COMMENTS(2),

  /// Texts of records as a program sent them, in UTF-8: it expects to read the same.
  SPELLING(3);

  private static final int TYPE_BITS = 16;

  /// The highest type that a note can have.
  public static final int TYPE_MAX = (4 << TYPE_BITS) - 1;

  private final int number;

  NoteKind(int number) {
    this.number = number;
  }

  /// The type of this note on an RRset.
  public int on(int recordType) {
    return number << TYPE_BITS | recordType;
  }

  public boolean has(int type) {
    return type >>> TYPE_BITS == number;
  }

  public static boolean isNote(int type) {
    return type >= 1 << TYPE_BITS && type <= TYPE_MAX;
  }

  /// The type of the RRset that a note is on; any other type as it is.
  public static int recordType(int type) {
    return isNote(type) ? type & 0xffff : type;
  }

  /// The changes that answers show.
  public static List<RRsetChange> without(List<RRsetChange> changes) {
    for (var change : changes) {
      if (isNote(change.type())) {
        return changes.stream().filter(each -> !isNote(each.type())).toList();
      }
    }
    return changes;
  }
}
