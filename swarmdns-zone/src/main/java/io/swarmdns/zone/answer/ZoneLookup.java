package io.swarmdns.zone.answer;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// Looks up a name in a zone. Implements RFC 1034 §4.3.2 step 3, together with RFC 4592
/// (wildcards), RFC 6672 (DNAME) and RFC 8020 (empty non-terminals).
///
/// Reusable and allocation-free. The result is available from [#node] and [#label] until the next
/// lookup.
final class ZoneLookup {
  enum Outcome {
    /// The name exists. `node` is the zone node of that name, and can be an empty non-terminal.
    FOUND,
    /// The name does not exist, but a wildcard matches. `node` is the wildcard's node, and the
    /// closest encloser starts at `label`.
    WILDCARD,
    /// The name is at or below a zone cut. `node` is the zone cut, and `label` is the index at
    /// which the zone cut's name starts in the query name.
    REFERRAL,
    /// The name is below a DNAME. `node` owns the DNAME, and `label` is the index at which the
    /// DNAME's owner starts in the query name.
    REDIRECTED,
    /// The name does not exist. `node` is the closest encloser, and `label` is the index at which
    /// the closest encloser starts in the query name.
    NO_SUCH_NAME
  }

  /// The number of candidates for the closest encloser that are tried one by one, from the longest
  /// name towards the apex. Any remaining candidates are tried by binary search.
  private static final int LINEAR_LABELS = 4;

  private final NameHash hasher;
  private final MemorySegment wildcardBytes = Arena.ofAuto().allocate(256 + Memory.SLACK_BYTES, 8);
  private final long wildcard = wildcardBytes.address();
  private long node;
  private int label;
  private long wildcardHash;

  ZoneLookup(NameHash hasher) {
    this.hasher = hasher;
  }

  long node() {
    return node;
  }

  int label() {
    return label;
  }

  /// Returns the hash of the absolute name of [#node], after the outcome `FOUND` or `WILDCARD`.
  ///
  /// @param name the name that was looked up
  long ownerHash(ParsedName name) {
    return label == 0 ? name.hash(0) : wildcardHash;
  }

  /// Looks up a name in a zone. The zone apex starts at the label with index `apexLabel`.
  Outcome find(ZoneVersion zone, ParsedName name, int apexLabel, int type) {
    closestEncloser(zone, name, apexLabel);
    int flags = OwnerNode.flags(node);
    if ((flags & OwnerNode.OCCLUDED) != 0) {
      return topmostCutOrDname(zone, name, apexLabel);
    }
    boolean exact = label == 0;
    // RFC 4035 §3.1.4.1: DS records belong to the parent side of a zone cut.
    if ((flags & OwnerNode.CUT) != 0 && !(exact && type == RrType.DS)) {
      return Outcome.REFERRAL;
    }
    if (exact) {
      return Outcome.FOUND;
    }
    if ((flags & OwnerNode.DNAME) != 0) {
      return Outcome.REDIRECTED;
    }
    if ((flags & OwnerNode.WILDCARD_BELOW) != 0) {
      long source = wildcardOf(zone, name, apexLabel);
      if (source != 0) {
        node = source;
        return Outcome.WILDCARD;
      }
    }
    return Outcome.NO_SUCH_NAME;
  }

  /// Finds the closest encloser: the deepest existing name at or above the query name. The first
  /// few candidates are tried one by one, and the rest by binary search, which matters for the deep
  /// names in ip6.arpa. Binary search is possible because every ancestor of an existing name also
  /// exists.
  private void closestEncloser(ZoneVersion zone, ParsedName name, int apexLabel) {
    int deepest = Math.max(0, apexLabel - zone.depth());
    int linear = Math.min(apexLabel, deepest + LINEAR_LABELS);
    for (int at = deepest; at < linear; at++) {
      long found = zone.find(name, at, apexLabel);
      if (found != 0) {
        node = found;
        label = at;
        return;
      }
    }
    node = zone.apex();
    label = apexLabel;
    // Invariant: the name at `missing` does not exist, and the name at `label` does.
    int missing = linear - 1;
    while (label - missing > 1) {
      int middle = (label + missing) >>> 1;
      long found = zone.find(name, middle, apexLabel);
      if (found != 0) {
        node = found;
        label = middle;
      } else {
        missing = middle;
      }
    }
  }

  private Outcome topmostCutOrDname(ZoneVersion zone, ParsedName name, int apexLabel) {
    for (int at = apexLabel; at > label; at--) {
      long above = at == apexLabel ? zone.apex() : zone.find(name, at, apexLabel);
      if (above == 0) {
        // Unusual case: the ancestor is the hashed owner name of an NSEC3 record, which lookups do
        // not find.
        continue;
      }
      int flags = OwnerNode.flags(above);
      // A DNAME at a zone cut belongs to the child zone, so the referral takes precedence.
      if ((flags & (OwnerNode.CUT | OwnerNode.DNAME)) != 0) {
        node = above;
        label = at;
        return (flags & OwnerNode.CUT) != 0 ? Outcome.REFERRAL : Outcome.REDIRECTED;
      }
    }
    throw new AssertionError(
        "the node is marked as occluded, but has no zone cut or DNAME above it");
  }

  /// Returns the wildcard node directly below the closest encloser, or 0 if there is none.
  private long wildcardOf(ZoneVersion zone, ParsedName name, int apexLabel) {
    int from = name.offset(label);
    int length = name.offset(apexLabel) - from;
    Memory.putShort(wildcard, 0x012a); // label length 1, followed by '*'
    Memory.copyWords(name.lower() + from, wildcard + 2, length);
    wildcardHash = hasher.step(name.hash(label), wildcard + 1, 1);
    return zone.find(wildcardHash, wildcard, 2 + length);
  }
}
