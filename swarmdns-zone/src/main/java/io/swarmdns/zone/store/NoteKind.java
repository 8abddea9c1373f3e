package io.swarmdns.zone.store;

import io.swarmdns.zone.name.RrType;
import java.util.List;

/// The kinds of notes. A note is metadata that is attached to an RRset and never appears in DNS
/// responses. Each note is itself stored as an RRset, with a type number above the 16-bit DNS
/// range, so notes are edited, replicated and rolled back like ordinary records. [NoteRule] states
/// how the other operations treat each kind.
public enum NoteKind {
  /// Disabled records, which are stored but not served.
  DISABLED(1),

  /// Administrators' comments on the RRset.
  COMMENTS(2),

  /// The record text exactly as an API client sent it, in UTF-8. Such clients expect to read back
  /// the same spelling.
  SPELLING(3),
  /// A [SourceRecord]. The note's type number is the pseudo-type itself, such as [RrType#ALIAS].
  SOURCE(4),
  /// The mark of a source record whose author was limited to certain zones.
  RESTRICTED(5),
  /// The plan of a [SteeredRRset].
  PLAN(6),
  /// The health checks of a steered RRset that have passed.
  HEALTHY(7),
  /// The signatures of a steered RRset's variants.
  VARIANT_SIGNATURES(8),
  /// The mark of a private zone, attached to its SOA record.
  PRIVATE(9),
  /// The mark of an overlay zone, attached to its SOA record.
  OVERLAY(10),
  /// The mark of an RRset that an overlay zone adds, replaces or hides.
  OVERRIDE(11),
  /// The mark of a PTR RRset that the cluster maintains.
  AUTOMATIC_PTR(12),

  /// Parts of large plans, at the apex ([SharedPlans]).
  PLAN_PARTS(13),

  /// The reason why an ALIAS record yields no addresses of one family ([AliasFamilies]).
  NO_ADDRESSES(14),

  /// The mark of an ALIAS record that leaves one address family to the name's own records
  /// ([AliasFamilies]).
  FIXED_FAMILY(15),

  /// The scheduled and temporary changes of the RRset, one in each record.
  TIMED(16),
  /// The mark of a dynamic RRset whose records are all disabled ([DynamicMarks]).
  DYNAMIC(17);

  private static final int TYPE_BITS = 16;

  private static final int NUMBER_MAX = 17;

  /// The highest type number of a note at feature level 10. Use [#isNote] to test a type.
  public static final int TYPE_MAX = (13 << TYPE_BITS) - 1;

  private final int number;

  NoteKind(int number) {
    this.number = number;
  }

  /// Returns the type number under which this kind of note is stored for an RRset of type
  /// `recordType`.
  public int on(int recordType) {
    return number << TYPE_BITS | recordType & 0xffff;
  }

  /// Returns the kind of a note's type.
  static NoteKind of(int type) {
    return values()[(type >>> TYPE_BITS) - 1];
  }

  public boolean has(int type) {
    return type >>> TYPE_BITS == number;
  }

  public static boolean isNote(int type) {
    return type >= 1 << TYPE_BITS && type >>> TYPE_BITS <= NUMBER_MAX;
  }

  /// Returns whether the type is a source record, or a note that depends on one.
  public static boolean isSteering(int type) {
    return SOURCE.has(type) || RESTRICTED.has(type) || FIXED_FAMILY.has(type) || isDerived(type);
  }

  /// Returns whether the type is a note that affects answers, now or later, and so counts in the
  /// zone's digest.
  public static boolean affectsAnswers(int type) {
    return isNote(type) && type >= SOURCE.on(0);
  }

  /// Returns whether the type is a note that the cluster derives from a source record.
  public static boolean isDerived(int type) {
    return (type >= PLAN.on(0) && type < PRIVATE.on(0))
        || PLAN_PARTS.has(type)
        || NO_ADDRESSES.has(type);
  }

  /// Returns the size limit for one note, counted like [RRsetData#BYTES_MAX].
  public static int bytesMax(int type) {
    return VARIANT_SIGNATURES.has(type) || PLAN_PARTS.has(type) || TIMED.has(type)
        ? 8 * RRsetData.BYTES_MAX
        : RRsetData.BYTES_MAX;
  }

  /// Given the type number of a note, returns the type of the RRset that the note is attached to.
  /// Any other type number is returned unchanged.
  public static int recordType(int type) {
    if (!isNote(type)) {
      return type;
    }
    return RrType.isPseudo(SOURCE.on(type)) ? SOURCE.on(type) : type & 0xffff;
  }

  /// Returns only the changes to DNS records, omitting changes to notes.
  public static List<RRsetChange> without(List<RRsetChange> changes) {
    for (var change : changes) {
      if (isNote(change.type())) {
        return changes.stream().filter(each -> !isNote(each.type())).toList();
      }
    }
    return changes;
  }
}
