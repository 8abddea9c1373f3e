package io.swarmdns.zone.sign;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// What is to be signed anew in a signed zone: found in one pass, which copies nothing.
public final class DueSignatures {
  private static final int RECORD_HEADER_BYTES = 12;
  private static final int ALGORITHM_AT = RECORD_HEADER_BYTES + 2;
  private static final int EXPIRATION_AT = RECORD_HEADER_BYTES + 8;
  private static final int TAG_AT = RECORD_HEADER_BYTES + 16;

  private static final int ROUTINE_SECONDS_MIN = 5 * 86_400;

  private final SigningPlan plan;

  /// What an edit of the SOA has left behind is done a while later: it may be the whole zone.
  private final int linkTtlSeconds;

  private final List<DomainName> names = new ArrayList<>();
  private final Set<Integer> unsettled = new HashSet<>();
  private int secondsLeft = Integer.MAX_VALUE;
  private long firstEndSeconds = Long.MAX_VALUE;
  private int ttlSeconds;
  private boolean hasOtherSigners;

  private DueSignatures(SigningPlan plan, int linkTtlSeconds) {
    this.plan = plan;
    this.linkTtlSeconds = linkTtlSeconds;
  }

  /// @param zone held meanwhile
  /// @param namesMax of those that are listed
  public static DueSignatures in(ZoneVersion zone, SigningPlan plan, int namesMax) {
    var due = new DueSignatures(plan, zone.negativeTtlSeconds());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      if (!OwnerNode.isOccluded(node)
          && OwnerNode.rrsetCount(node) > 0
          && due.isDue(node)
          && due.names.size() < namesMax) {
        due.names.add(NodeNames.absolute(node, zone.origin()));
      }
    }
    return due;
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
    hasOtherSigners |= RRset.signatureCount(rrset) != signers.size();
    if (good < signers.size()) {
      signers.forEach(key -> unsettled.add(key.tag()));
    }
    return good != signers.size() || good != RRset.signatureCount(rrset);
  }

  private boolean isFresh(long record, List<ZoneKey> signers) {
    int tag = Memory.getShort(record + TAG_AT);
    int end = Memory.getInt(record + EXPIRATION_AT);
    firstEndSeconds = Math.min(firstEndSeconds, Integer.toUnsignedLong(end));
    for (var key : signers) {
      if (key.tag() == tag && key.algorithm() == Memory.getByte(record + ALGORITHM_AT)) {
        var made = key.offlineSignature(Memory.getShort(record + RECORD_HEADER_BYTES));
        if (made.isPresent()) {
          return Signature.end(made.get()) == end; // somebody elsewhere makes the next
        }
        secondsLeft = Math.min(secondsLeft, Math.max(0, end - plan.times().renewal()));
        return plan.times().isGood(end);
      }
    }
    hasOtherSigners = true;
    unsettled.add(tag); // of a key that is to sign this no more
    return false;
  }

  /// Names with signatures that are due, or too many: no more than were asked for.
  public List<DomainName> names() {
    return names;
  }

  /// Tags of keys that should have signed more, or less.
  public Set<Integer> unsettled() {
    return unsettled;
  }

  /// Whether signatures only grow old, and have days left. Otherwise keys wait for the next ones,
  /// or resolvers do.
  public boolean isRoutine() {
    return !hasOtherSigners
        && firstEndSeconds > Integer.toUnsignedLong(plan.times().now()) + ROUTINE_SECONDS_MIN;
  }

  /// Until the next signature is due.
  public int secondsLeft() {
    return secondsLeft;
  }

  /// Since 1970; from then on validating resolvers refuse the zone, or a part of it.
  public long firstEndSeconds() {
    return firstEndSeconds;
  }

  /// The longest TTL in the zone.
  public int ttlSeconds() {
    return ttlSeconds;
  }
}
