package io.swarmdns.zone.limit;

import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import java.util.function.IntPredicate;

/// The hashed owner names of a zone that other nodes hold. The list predicts the kind of a
/// response, so that the rate limits can separate a flood from other queries before relaying them.
/// It never supplies an answer, so it may be outdated, and hashes may collide.
///
/// One thread fills the list before it is shared. Lookups do not allocate.
public final class NameList {
  /// The table has three slots of four bytes for every two names.
  public static final int BYTES_PER_NAME = 6;

  /// The types that have a bit in an entry. A query for any other type is predicted to get NODATA.
  /// The order is part of the relay protocol; see `NameListPiece` in relay.proto.
  private static final int[] TYPES = {
    RrType.A,
    RrType.NS,
    RrType.SOA,
    RrType.PTR,
    RrType.MX,
    RrType.TXT,
    RrType.AAAA,
    RrType.SRV,
    RrType.NAPTR,
    RrType.DS,
    RrType.DNSKEY,
    RrType.TLSA,
    RrType.HTTPS,
    RrType.CAA
  };

  private static final int SYNTHESIZES = 1 << 14;
  private static final int DELEGATES = 1 << 15;
  private static final int FLAG_BITS = 16;
  private static final int ABSENT = 0;

  /// The responses for the nonexistent names below an owner name.
  public enum Descendants {
    NONEXISTENT,
    /// A wildcard or a DNAME record answers for them.
    SYNTHESIZED,
    DELEGATED
  }

  /// The expected kind of a response.
  public enum Prediction {
    POSITIVE,
    REFERRAL,
    NODATA,
    NXDOMAIN
  }

  /// A hash table with linear probing. Each slot has 16 bits of a name's hash, and its flags.
  private final int[] slots;

  private int missing;

  /// @param names the number of entries that will be added
  public NameList(int names) {
    slots = new int[names + names / 2 + 1];
    missing = names;
  }

  /// Encodes an owner name for [#add].
  ///
  /// @param hash the hash of the absolute name, by the hash function of the list's user
  /// @param answersType tests whether the name has an answer for a record type
  public static long entry(long hash, Descendants descendants, IntPredicate answersType) {
    int flags =
        switch (descendants) {
          case NONEXISTENT -> 0;
          case SYNTHESIZED -> SYNTHESIZES;
          case DELEGATED -> DELEGATES;
        };
    for (int bit = 0; bit < TYPES.length; bit++) {
      flags |= answersType.test(TYPES[bit]) ? 1 << bit : 0;
    }
    return hash >>> FLAG_BITS << FLAG_BITS | flags;
  }

  /// @throws IllegalStateException if the list is already complete
  public void add(long entry) {
    if (isComplete()) {
      throw new IllegalStateException("the name list has more entries than announced");
    }
    missing--;
    int slot = firstSlot(entry);
    while (slots[slot] != ABSENT) {
      slot = nextSlot(slot);
    }
    slots[slot] = (int) entry | 1 << FLAG_BITS;
  }

  public boolean isComplete() {
    return missing == 0;
  }

  /// Returns the label at which the closest encloser of a name starts (RFC 4592 §3.3.1). The search
  /// descends from the apex, so that a long random name costs no more than a short one.
  public int closestEncloser(ParsedName name, int apexLabel) {
    int label = apexLabel;
    while (label > 0 && find(name.hash(label - 1)) != ABSENT) {
      label--;
    }
    return label;
  }

  /// @param encloser the result of [#closestEncloser]
  public Prediction predict(ParsedName name, int encloser, int type) {
    int flags = find(name.hash(encloser));
    // RFC 4035 §3.1.4.1: DS records belong to the parent side of a zone cut.
    boolean isParentSide = encloser == 0 && type == RrType.DS;
    if ((flags & DELEGATES) != 0 && !isParentSide) {
      return Prediction.REFERRAL;
    }
    if (encloser > 0) {
      return (flags & SYNTHESIZES) != 0 ? Prediction.POSITIVE : Prediction.NXDOMAIN;
    }
    return (flags & bitOf(type)) != 0 ? Prediction.POSITIVE : Prediction.NODATA;
  }

  private static int bitOf(int type) {
    for (int bit = 0; bit < TYPES.length; bit++) {
      if (TYPES[bit] == type) {
        return 1 << bit;
      }
    }
    return 0;
  }

  private int find(long hash) {
    int tag = (int) hash >>> FLAG_BITS | 1; // A tag is never 0, which marks a free slot.
    int slot = firstSlot(hash);
    while (slots[slot] != ABSENT && slots[slot] >>> FLAG_BITS != tag) {
      slot = nextSlot(slot);
    }
    return slots[slot];
  }

  /// Scales the upper half of the hash, which the tag does not use, to the size of the table.
  private int firstSlot(long hash) {
    return (int) ((hash >>> Integer.SIZE) * slots.length >>> Integer.SIZE);
  }

  private int nextSlot(int slot) {
    return slot + 1 == slots.length ? 0 : slot + 1;
  }
}
