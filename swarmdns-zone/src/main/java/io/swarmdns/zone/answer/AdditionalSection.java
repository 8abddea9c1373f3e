package io.swarmdns.zone.answer;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// Fills the additional section with the address records of the target names in an RRset that has
/// just been written.
///
/// Reusable and allocation-free.
final class AdditionalSection {
  /// The maximum number of target names that are remembered per response, so that their address
  /// records are not added twice. The addresses of any further targets might appear twice.
  private static final int SEEN_MAX = 32;

  private final MessageWriter out;
  private final TrafficRecorder traffic;
  private final long[] seen = new long[SEEN_MAX];
  private int seenCount;
  private final ParsedName name;
  private final MemorySegment nameBytes = Arena.ofAuto().allocate(256 + 2 * 64, 8);

  AdditionalSection(NameHash hasher, MessageWriter out, TrafficRecorder traffic) {
    this.traffic = traffic;
    this.out = out;
    this.name = new ParsedName(hasher);
  }

  /// Adds the addresses of an answer's targets (MX, SRV, NS and others). These records are
  /// optional, so only as many as fit are added.
  ///
  /// @param owner the node that owns the RRset
  /// @param rrsetAt the position of the RRset's first record in the message
  void ofAnswer(ZoneVersion zone, long owner, long rrset, int rrsetAt, boolean dnssec) {
    if (!MessageWriter.isWithinReach(rrsetAt)) {
      return;
    }
    seenCount = 0;
    long target = RRset.targets(rrset);
    for (int left = RRset.targetCount(rrset); left > 0; left--) {
      int nameAt = rrsetAt + Memory.getShort(target);
      long node = targetNode(zone, Memory.getInt(target + 2), nameAt);
      if (node == 0 && out.skipLabels(nameAt, 0) == out.skipLabels(rrsetAt, 0)) {
        // The target might be the wildcard that produced this answer. The answer contains the
        // expanded name, which a lookup in the zone does not find, so use the wildcard's own node.
        node = owner;
      }
      boolean glue = RRset.type(rrset) == RrType.NS;
      if (node != 0
          && (glue || !OwnerNode.has(node, OwnerNode.OCCLUDED))
          && !(services(zone, node, owner, RRset.type(rrset), nameAt, dnssec)
              && (isSteered(zone, node) || addresses(zone, node, nameAt, dnssec)))) {
        return;
      }
      target += RRset.TARGET_BYTES;
    }
  }

  /// Adds the target's own SVCB or HTTPS records to an answer in AliasMode (RFC 9460 §4.1).
  private boolean services(
      ZoneVersion zone, long node, long owner, int type, int nameAt, boolean dnssec) {
    if ((type != RrType.SVCB && type != RrType.HTTPS) || node == owner) {
      return true;
    }
    int ownerAt = out.skipLabels(nameAt, 0);
    boolean isAliasMode =
        Memory.getShort(RRset.records(OwnerNode.rrset(owner, type)) + RRsetData.HEADER_BYTES) == 0;
    if (!isAliasMode || seenCount > 0 || ownerAt > MessageWriter.POINTER_MAX) {
      return true;
    }
    int prepared = OwnerNode.nameLength(node) + zone.originLength();
    out.owner(ownerAt, prepared);
    return add(zone, node, type, prepared, dnssec);
  }

  /// The default RRset of a steered name could contradict the answer that this client gets for the
  /// name.
  private boolean isSteered(ZoneVersion zone, long node) {
    var index = zone.steered();
    if (index == null) {
      return false;
    }
    name.set(nameBytes.address(), zone.copyName(node, nameBytes.address()));
    return index.get(name.hash(0), RrType.A) != null
        || index.get(name.hash(0), RrType.AAAA) != null;
  }

  /// Adds the glue records of a referral. Returns false if the glue for name servers at or below
  /// the zone cut does not fit. A resolver cannot obtain that glue elsewhere, so the response must
  /// then be truncated (RFC 9471 §3.1).
  boolean glue(ZoneVersion zone, long ns, int nsAt, int cutAt, int cutLength, boolean dnssec) {
    int begin = out.position();
    int records = out.recordCount();
    if (glue(zone, ns, nsAt, cutAt, cutLength, GlueScope.ALL, dnssec)) {
      return true;
    }
    // Not all glue fits. Write the required glue first, then as much of the rest as fits.
    out.rewind(begin, records);
    boolean complete = glue(zone, ns, nsAt, cutAt, cutLength, GlueScope.AT_OR_BELOW_CUT, dnssec);
    glue(zone, ns, nsAt, cutAt, cutLength, GlueScope.ELSEWHERE, dnssec);
    return complete;
  }

  /// Selects the name servers of a referral for which glue is added.
  private enum GlueScope {
    ALL,
    AT_OR_BELOW_CUT,
    ELSEWHERE
  }

  /// Adds the addresses of the selected name servers. Returns false if any of the addresses do not
  /// fit.
  private boolean glue(
      ZoneVersion zone,
      long ns,
      int nsAt,
      int cutAt,
      int cutLength,
      GlueScope which,
      boolean dnssec) {
    if (which != GlueScope.ELSEWHERE) {
      seenCount = 0;
    }
    boolean complete = true;
    long target = RRset.targets(ns);
    for (int left = RRset.targetCount(ns); left > 0; left--) {
      int nameAt = nsAt + Memory.getShort(target);
      if (which == GlueScope.ALL
          || out.isAtOrBelow(nameAt, cutAt, cutLength) == (which == GlueScope.AT_OR_BELOW_CUT)) {
        long node = targetNode(zone, Memory.getInt(target + 2), nameAt);
        complete &= node == 0 || addresses(zone, node, nameAt, dnssec);
      }
      target += RRset.TARGET_BYTES;
    }
    return complete;
  }

  /// Returns the zone node for the target name at message position `nameAt`, or 0 if the zone has
  /// no such node. `reference` is the precomputed location of that node in the zone image. Edits
  /// can invalidate the reference, so in an edited zone the target is looked up by name.
  private long targetNode(ZoneVersion zone, int reference, int nameAt) {
    if (!zone.isEdited()) {
      return zone.target(reference);
    }
    int length = out.readName(nameAt, nameBytes.address());
    if (length == 0 || !name.set(nameBytes.address(), length)) {
      return 0;
    }
    int apex = name.labelCount() - zone.originLabels();
    return apex >= 0 && zone.isOrigin(name, apex) ? zone.find(name, 0, apex) : 0;
  }

  /// Adds the node's A and AAAA records, using the name at position `nameAt` as their owner.
  /// Returns false if the records do not fit.
  private boolean addresses(ZoneVersion zone, long node, int nameAt, boolean dnssec) {
    int ownerAt = out.skipLabels(nameAt, 0);
    if (ownerAt > MessageWriter.POINTER_MAX || isSeen(node)) {
      return true;
    }
    int prepared = OwnerNode.nameLength(node) + zone.originLength();
    out.owner(ownerAt, prepared);
    return add(zone, node, RrType.A, prepared, dnssec)
        && add(zone, node, RrType.AAAA, prepared, dnssec);
  }

  private boolean add(ZoneVersion zone, long node, int type, int prepared, boolean dnssec) {
    long rrset = OwnerNode.rrset(node, type);
    if (rrset == 0) {
      return true;
    }
    int before = out.position();
    int records = out.recordCount();
    if (!out.records(rrset, prepared) || (dnssec && !out.signatures(rrset))) {
      out.rewind(before, records);
      return false;
    }
    traffic.credit(zone, node, type);
    return true;
  }

  private boolean isSeen(long node) {
    for (int i = 0; i < seenCount; i++) {
      if (seen[i] == node) {
        return true;
      }
    }
    if (seenCount < SEEN_MAX) {
      seen[seenCount++] = node;
    }
    return false;
  }
}
