package io.swarmdns.zone.sign;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds the names in a signed zone that need to be re-signed. The zone is scanned once, without
/// copying any records.
public final class DueSignatures {
  private static final int RECORD_HEADER_BYTES = 12;
  private static final int ALGORITHM_AT = RECORD_HEADER_BYTES + 2;
  private static final int EXPIRATION_AT = RECORD_HEADER_BYTES + 8;
  private static final int INCEPTION_AT = RECORD_HEADER_BYTES + 12;
  private static final int TAG_AT = RECORD_HEADER_BYTES + 16;

  private static final int ROUTINE_SECONDS_MIN = 5 * 86_400;

  private final SigningPlan plan;

  /// The TTL that NSEC and NSEC3 records should have, which is derived from the SOA record. An edit
  /// of the SOA record does not update all these records immediately, because that could affect the
  /// whole zone. Periodic re-signing updates them later.
  private final int linkTtlSeconds;

  private final List<DomainName> names = new ArrayList<>();
  private final List<DomainName> invalidNames = new ArrayList<>();
  private final Set<Integer> unsettled = new HashSet<>();
  private int secondsLeft = Integer.MAX_VALUE;
  private long firstEndSeconds = Long.MAX_VALUE;
  private int ttlSeconds;
  private boolean hasOtherSigners;

  /// The number of signatures so far that have expired or are not yet valid.
  private int invalidCount;

  private DueSignatures(SigningPlan plan, int linkTtlSeconds) {
    this.plan = plan;
    this.linkTtlSeconds = linkTtlSeconds;
  }

  /// Scans a zone for signatures that are due.
  ///
  /// @param zone the zone version, which the caller must keep from being freed during the call
  /// @param namesMax the maximum number of names returned by [#names]
  public static DueSignatures in(ZoneVersion zone, SigningPlan plan, int namesMax) {
    var due = new DueSignatures(plan, zone.negativeTtlSeconds());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      int invalidBefore = due.invalidCount;
      if (!OwnerNode.isOccluded(node) && OwnerNode.rrsetCount(node) > 0 && due.isDue(node)) {
        var list = due.invalidCount > invalidBefore ? due.invalidNames : due.names;
        if (list.size() < namesMax) {
          list.add(NodeNames.absolute(node, zone.origin()));
        }
      }
    }
    due.addVariants(zone, namesMax);
    due.names.addAll(0, due.invalidNames);
    due.names.subList(Math.min(namesMax, due.names.size()), due.names.size()).clear();
    return due;
  }

  /// Adds the steered names at which the signatures of a variant are due.
  private void addVariants(ZoneVersion zone, int namesMax) {
    var listed = new HashSet<>(names);
    listed.addAll(invalidNames);
    for (var source : SourceRecord.in(zone)) {
      var notes = zone.notes().at(source.owner());
      boolean isDue = false;
      for (int type : SourceRecord.DERIVED_TYPES) {
        var variants = SteeredRRset.signatures(notes, type).values();
        isDue |= variants.isEmpty() && notes.containsKey(NoteKind.PLAN.on(type));
        for (var signatures : variants) {
          isDue |= isDue(signatures);
        }
      }
      if (isDue && names.size() < namesMax && listed.add(source.owner())) {
        names.add(source.owner());
      }
    }
  }

  private boolean isDue(List<byte[]> variantSignatures) {
    int good = 0;
    for (byte[] data : variantSignatures) {
      int tag = Signature.tag(data);
      int begin = Signature.begin(data);
      int end = Signature.end(data);
      if (isFresh(RRsetData.covered(data), data[2] & 0xff, tag, begin, end, plan.zoneSigners())) {
        good++;
      }
    }
    return isDue(good, variantSignatures.size(), plan.zoneSigners());
  }

  private boolean isDue(long node) {
    boolean isDelegation = OwnerNode.has(node, OwnerNode.CUT);
    boolean isApex = OwnerNode.has(node, OwnerNode.APEX);
    boolean isDue = false;
    long rrset = OwnerNode.firstRRset(node);
    for (int left = OwnerNode.rrsetCount(node); left > 0; left--) {
      int type = RRset.type(rrset);
      ttlSeconds = Math.max(ttlSeconds, RRset.ttl(rrset));
      boolean isSigned = !isDelegation || type == RrType.DS || type == RrType.NSEC;
      isDue |=
          isDue(rrset, isSigned && type != RrType.RRSIG ? plan.signers(type, isApex) : List.of());
      isDue |= (type == RrType.NSEC || type == RrType.NSEC3) && RRset.ttl(rrset) != linkTtlSeconds;
      rrset += RRset.size(rrset);
    }
    return isDue;
  }

  private boolean isDue(long rrset, List<ZoneKey> signers) {
    int good = 0;
    long record = RRset.signatures(rrset);
    for (int left = RRset.signatureCount(rrset); left > 0; left--) {
      if (isFresh(record, signers)) {
        good++;
      }
      record += RECORD_HEADER_BYTES + Memory.getShort(record + 10);
    }
    return isDue(good, RRset.signatureCount(rrset), signers);
  }

  private boolean isDue(int good, int signatures, List<ZoneKey> signers) {
    hasOtherSigners |= signatures != signers.size();
    if (good < signers.size()) {
      signers.forEach(key -> unsettled.add(key.tag()));
    }
    return good != signers.size() || good != signatures;
  }

  private boolean isFresh(long record, List<ZoneKey> signers) {
    return isFresh(
        Memory.getShort(record + RECORD_HEADER_BYTES),
        Memory.getByte(record + ALGORITHM_AT),
        Memory.getShort(record + TAG_AT),
        Memory.getInt(record + INCEPTION_AT),
        Memory.getInt(record + EXPIRATION_AT),
        signers);
  }

  private boolean isFresh(
      int type, int algorithm, int tag, int begin, int end, List<ZoneKey> signers) {
    firstEndSeconds = Math.min(firstEndSeconds, Integer.toUnsignedLong(end));
    if (!plan.times().isValid(begin, end)) {
      invalidCount++;
    }
    for (var key : signers) {
      if (key.tag() == tag && key.algorithm() == algorithm) {
        var made = key.offlineSignature(type);
        if (made.isPresent()) {
          return Signature.end(made.get()) == end; // only the offline KSK can renew this signature
        }
        secondsLeft = Math.min(secondsLeft, Math.max(0, end - plan.times().renewal()));
        return plan.times().isGood(begin, end);
      }
    }
    hasOtherSigners = true;
    unsettled.add(tag); // the signature is from a key that should no longer sign this RRset
    return false;
  }

  /// Returns the names that need re-signing, up to the requested maximum. A name qualifies if it
  /// has due, missing or superfluous signatures, or an NSEC or NSEC3 record with an outdated TTL.
  /// Names with expired or not yet valid signatures come first.
  public List<DomainName> names() {
    return names;
  }

  /// Returns the tags of the keys that have signing work pending: signatures that must be added,
  /// renewed or removed.
  public Set<Integer> unsettled() {
    return unsettled;
  }

  /// Returns whether a signature has expired or is not yet valid.
  public boolean hasInvalid() {
    return invalidCount > 0;
  }

  /// Returns whether the pending work is only routine renewal: the signing keys are unchanged, and
  /// no signature expires within five days. Otherwise the work is urgent, because a key rollover or
  /// validation by resolvers depends on it.
  public boolean isRoutine() {
    return !hasOtherSigners
        && !hasInvalid()
        && firstEndSeconds > Integer.toUnsignedLong(plan.times().now()) + ROUTINE_SECONDS_MIN;
  }

  /// Returns the number of seconds until the next signature is due for renewal.
  public int secondsLeft() {
    return secondsLeft;
  }

  /// Returns the earliest signature expiration, in seconds since 1970. After that time, validating
  /// resolvers reject all or part of the zone.
  public long firstEndSeconds() {
    return firstEndSeconds;
  }

  /// Returns the largest TTL in the zone.
  public int ttlSeconds() {
    return ttlSeconds;
  }
}
