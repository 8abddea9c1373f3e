package io.swarmdns.zone.answer;

import io.swarmdns.zone.answer.ZoneLookup.Outcome;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.WithheldAnswers;
import io.swarmdns.zone.store.ZoneFinder;
import io.swarmdns.zone.store.ZoneVersion;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// Answers one question from one zone, writing the response section by section. Implements RFC 1034
/// §4.3.2 from step 3 onwards.
///
/// By default, aliases (CNAME and DNAME records) are followed only within the zone, so that the
/// response does not depend on the other zones on this node. Following them into other zones can be
/// enabled for clients that do not follow aliases themselves. Reusable, allocation-free and not
/// thread-safe.
final class ZoneAnswer {
  /// The maximum number of aliases followed in one response. With a longer chain or a loop, the
  /// response contains the records found so far.
  static final int CHAIN_MAX = 16;

  private final ZoneLookup lookup;
  private final MessageWriter out;
  private final SteeredAnswer steered;
  private final ZoneFinder others;
  private final TrafficRecorder traffic;
  private final DenialWriter denial;
  private final AdditionalSection additional;
  private final ParsedName[] chain = new ParsedName[CHAIN_MAX + 1];
  private final MemorySegment targetBytes = Arena.ofAuto().allocate(256 + 2 * 64, 8);

  /// For each name in the alias chain: the label index of the closest encloser if a wildcard
  /// matched the name, or -1.
  private final int[] expandedAt = new int[CHAIN_MAX + 1];

  /// For each name in the alias chain: the node of the DNAME that redirected the name, or 0.
  private final long[] redirectedBy = new long[CHAIN_MAX + 1];

  /// For each name in the alias chain that a DNAME redirected: the position of that DNAME in the
  /// message.
  private final int[] dnameAt = new int[CHAIN_MAX + 1];

  private ZoneVersion zone;

  private boolean mayLeaveZone;
  private boolean hasLeftZone;
  private int type;
  private boolean dnssec;
  private boolean stream;
  private int apexAt;

  private int zoneLabel;
  private int firstLabel;
  private int hops;
  private int nameAt;
  private int apexLabel;
  private long lastRRset;
  private int lastRRsetAt;
  private long lastNode;

  private int rcode;
  private boolean authoritative;
  private int answerCount;
  private int authorityCount;
  private int additionalCount;
  private AnswerKind kind = AnswerKind.POSITIVE;

  /// @param others finds the zones of alias targets; the caller sets its requester for each query
  @SuppressWarnings("NullAway.Init") // write() sets zone
  ZoneAnswer(
      NameHash hasher,
      MessageWriter out,
      SteeredAnswer steered,
      ZoneFinder others,
      TrafficRecorder traffic) {
    this.traffic = traffic;
    this.others = others;
    this.lookup = new ZoneLookup(hasher);
    this.out = out;
    this.steered = steered;
    this.denial = new DenialWriter(out);
    this.additional = new AdditionalSection(hasher, out, traffic);
    for (int i = 1; i < chain.length; i++) {
      chain[i] = new ParsedName(hasher);
    }
  }

  int rcode() {
    return rcode;
  }

  boolean isAuthoritative() {
    return authoritative;
  }

  int answerCount() {
    return answerCount;
  }

  int authorityCount() {
    return authorityCount;
  }

  int additionalCount() {
    return additionalCount;
  }

  AnswerKind kind() {
    return kind;
  }

  /// Returns the label index of a suffix of the query name. For rate limiting, responses of the
  /// same kind that have this suffix in common share one account.
  int commonLabel() {
    return kind == AnswerKind.NXDOMAIN || kind == AnswerKind.NODATA ? zoneLabel : firstLabel;
  }

  /// Sets whether aliases (CNAME and DNAME records) are followed into other zones. For a query with
  /// the DO bit, they never are, because the DNSSEC proofs would span several zones.
  void allowOtherZones(boolean isAllowed) {
    mayLeaveZone = isAllowed;
  }

  /// Writes the answer, authority and additional sections. Returns false if a required RRset does
  /// not fit (RFC 2181 §9).
  ///
  /// @param overStream whether an ANY query gets all RRsets, as it does over TCP and TLS
  boolean write(ZoneVersion version, QueryState pending, boolean overStream) {
    dnssec = pending.query.isDnssecOk() && version.isSigned();
    return writeSections(version, pending, overStream);
  }

  /// Like [#write], but omits all DNSSEC records. The response only serves to select the account.
  void writeUnsigned(ZoneVersion version, QueryState pending, boolean overStream) {
    dnssec = false;
    var _ = writeSections(version, pending, overStream);
  }

  private boolean writeSections(ZoneVersion version, QueryState pending, boolean overStream) {
    var question = pending.query.name();
    int apex = pending.apexLabel;
    zone = version;
    type = pending.query.type();
    mayLeaveZone &= !pending.query.isDnssecOk();
    stream = overStream;
    chain[0] = question;
    apexLabel = apex;
    zoneLabel = apex;
    apexAt = MessageWriter.QNAME_AT + question.offset(apex);
    nameAt = MessageWriter.QNAME_AT;
    rcode = Rcode.NOERROR;
    authoritative = true;
    authorityCount = 0;
    additionalCount = 0;
    lastRRset = 0;
    hasLeftZone = false;
    denial.begin(pending);
    boolean fits = resolve();
    if (hasLeftZone) {
      pending.steered = null; // The statistics of a zone must not name another zone's pools.
    }
    return fits;
  }

  private boolean resolve() {
    for (hops = 0; ; hops++) {
      expandedAt[hops] = -1;
      redirectedBy[hops] = 0;
      var outcome = lookup.find(zone, chain[hops], apexLabel, type);
      if (hops == 0) {
        firstLabel = outcome == Outcome.FOUND ? 0 : lookup.label();
      }
      var withheld = zone.withheld();
      if (withheld != null && isWithheld(withheld, outcome)) {
        return fail(withheld.isSuspended() ? Rcode.REFUSED : Rcode.SERVFAIL);
      }
      switch (outcome) {
        case FOUND -> {
          if (!isAlias(lookup.node())) {
            return exists(lookup.node());
          }
        }
        case WILDCARD -> {
          expandedAt[hops] = lookup.label();
          if (!isAlias(lookup.node())) {
            return wildcard(lookup.node());
          }
        }
        case REFERRAL -> {
          return referral(lookup.node(), lookup.label());
        }
        case REDIRECTED -> {
          if (isGrowingLoop(lookup.node())) {
            return endOfChain();
          }
          if (!followDname(lookup.node(), lookup.label())) {
            return false;
          }
          // For a query of type CNAME, the synthesized CNAME is the complete answer.
          boolean answered = type == RrType.CNAME;
          if (rcode != Rcode.NOERROR || answered || !follow()) {
            return endOfChain();
          }
          continue;
        }
        case NO_SUCH_NAME -> {
          return nxdomain(lookup.label());
        }
      }
      if (!followCname(lookup.node())) {
        return false;
      }
      // RFC 7871 §7.2.1: the scope applies to the whole answer, so a steered CNAME ends the answer.
      if (steered.isWritten() || !follow()) {
        return endOfChain();
      }
    }
  }

  private boolean isWithheld(WithheldAnswers withheld, Outcome outcome) {
    var name = chain[hops];
    return withheld.isSuspended()
        || switch (outcome) {
          // In a signed zone, NODATA would contradict the type bitmap of the apex.
          case FOUND ->
              withheld.isUnresolved(name.hash(0), type)
                  || (zone.isSigned() && isPlaceholder(lookup.node(), type));
          case WILDCARD ->
              withheld.isUnresolved(name.hash(lookup.label() - 1), WithheldAnswers.NAME)
                  || withheld.isUnresolved(lookup.ownerHash(name), type);
          case NO_SUCH_NAME ->
              withheld.isUnresolved(name.hash(lookup.label() - 1), WithheldAnswers.NAME)
                  || withheld.isUnresolved(name.hash(lookup.label()), WithheldAnswers.WILDCARD);
          case REFERRAL, REDIRECTED -> false;
        };
  }

  /// A resolver would prefer the placeholder to the parent's NS records (RFC 2181 §5.4.1), and lose
  /// the zone.
  private boolean isPlaceholder(long node, int recordType) {
    var withheld = recordType == RrType.NS ? zone.withheld() : null;
    return withheld != null && withheld.lacksNameServers() && node == zone.apex();
  }

  /// After an alias, the response ends without an error, and the resolver queries the target
  /// itself.
  private boolean fail(int error) {
    if (hops == 0) {
      kind = AnswerKind.ERROR;
      rcode = error;
      authoritative = false;
    }
    return endOfChain();
  }

  /// Returns whether the DNAME points below its own owner, and would therefore produce ever longer
  /// names. A DNAME that points to an ancestor of its owner can also apply several times in a row,
  /// but shortens the name each time (RFC 6672 §2.2).
  private boolean isGrowingLoop(long dnameNode) {
    return hops > 0
        && redirectedBy[hops - 1] == dnameNode
        && chain[hops].length() > chain[hops - 1].length();
  }

  /// Returns whether the node has a CNAME that must be followed for the query type (RFC 1034
  /// §3.6.2). A CNAME is not followed for queries of type CNAME, ANY or RRSIG, or for an NSEC query
  /// if the node has an NSEC record (RFC 4035 §2.5).
  ///
  /// An NSEC query at a node without an NSEC record does follow the CNAME. A NODATA response would
  /// be invalid there, because its NSEC3 proof would show that the name has a CNAME.
  private boolean isAlias(long node) {
    return OwnerNode.has(node, OwnerNode.CNAME)
        && type != RrType.CNAME
        && type != RrType.ANY
        && type != RrType.RRSIG
        && !(type == RrType.NSEC && OwnerNode.has(node, OwnerNode.NSEC));
  }

  private boolean followCname(long node) {
    kind = AnswerKind.ALIAS;
    return rrset(node, OwnerNode.rrset(node, RrType.CNAME));
  }

  /// Continues the lookup at the target of the alias that was just written. Returns false if the
  /// target is outside the permitted zones, the alias chain is too long or loops, or the message
  /// has outgrown the range of compression pointers.
  private boolean follow() {
    if (hops == CHAIN_MAX || !MessageWriter.isWithinReach(out.position())) {
      return false;
    }
    long target = targetBytes.address();
    nameAt = out.skipLabels(lastRRsetAt + 12, 0);
    int length = out.readName(nameAt, target);
    var next = chain[hops + 1];
    if (length == 0 || !next.set(target, length)) {
      return false;
    }
    int apex = next.labelCount() - zone.originLabels();
    if (apex >= 0
        && zone.isOrigin(next, apex)
        && !others.findsInternalZoneBelow(next, type, apex)
        && !mayEnterChild(next, apex)) {
      apexLabel = apex;
    } else if (!enterOtherZone(next)) {
      return false;
    }
    return !isInChain(next);
  }

  private boolean mayEnterChild(ParsedName name, int apex) {
    var other = mayLeaveZone ? others.find(name, type) : null;
    return other != null && others.apexLabel() < apex && others.isAvailable(other);
  }

  /// Continues the lookup in the client's closest enclosing zone of the name. Returns false if
  /// leaving the current zone is not allowed, or if this node cannot serve the other zone.
  private boolean enterOtherZone(ParsedName name) {
    var other = mayLeaveZone ? others.find(name, type) : null;
    var version = others.version();
    if (other == null
        || version == null
        || !others.isAvailable(other)
        || others.isRestricted(other)) {
      return false;
    }
    zone = version;
    apexLabel = others.apexLabel();
    hasLeftZone = true;
    return true;
  }

  private boolean isInChain(ParsedName next) {
    for (int i = 0; i <= hops; i++) {
      var earlier = chain[i];
      if (earlier.hash(0) == next.hash(0) && earlier.length() == next.length()) {
        return true;
      }
    }
    return false;
  }

  /// Returns the position of the DNAME record if the message already contains it, or -1.
  private int writtenAt(long dnameNode) {
    for (int i = 0; i < hops; i++) {
      if (redirectedBy[i] == dnameNode) {
        return dnameAt[i];
      }
    }
    return -1;
  }

  /// Writes the DNAME record and the CNAME record synthesized from it (RFC 6672 §3.1).
  private boolean followDname(long node, int label) {
    kind = AnswerKind.ALIAS;
    redirectedBy[hops] = node;
    traffic.credit(zone, node, RrType.DNAME);
    var name = chain[hops];
    int prefix = name.offset(label);
    long dname = OwnerNode.rrset(node, RrType.DNAME);
    int before = writtenAt(node);
    dnameAt[hops] = before < 0 ? out.position() : before;
    if (before < 0) {
      out.owner(out.skipLabels(nameAt, prefix), name.length() - prefix);
      int prepared = OwnerNode.nameLength(node) + zone.originLength();
      if (!out.records(dname, prepared) || (dnssec && !out.signatures(dname))) {
        return false;
      }
    }
    int targetLength = Memory.getShort(RRset.records(dname) + 10);
    if (prefix + targetLength > DomainName.LENGTH_MAX) {
      rcode = Rcode.YXDOMAIN; // RFC 6672 §2.2
      return true;
    }
    lastRRsetAt = out.position();
    // The DNAME record's owner is a two-byte pointer, and its target is uncompressed.
    return out.synthesizedCname(nameAt, prefix, dnameAt[hops] + 12, RRset.ttl(dname));
  }

  private boolean exists(long node) {
    kind = AnswerKind.POSITIVE;
    int before = out.recordCount();
    if (!records(node)) {
      return false;
    }
    if (out.recordCount() == before) {
      return nodata(node);
    }
    return positive();
  }

  private boolean wildcard(long node) {
    kind = AnswerKind.WILDCARD;
    int before = out.recordCount();
    if (!records(node)) {
      return false;
    }
    return out.recordCount() == before ? wildcardNodata(node) : positive();
  }

  private boolean positive() {
    answerCount = out.recordCount();
    if (!expansionProofs(hops)) {
      return false;
    }
    authorityCount = out.recordCount() - answerCount;
    if (lastRRset != 0 && RRset.targetCount(lastRRset) > 0) {
      additional.ofAnswer(zone, lastNode, lastRRset, lastRRsetAt, dnssec);
    }
    additionalCount = out.recordCount() - answerCount - authorityCount;
    return true;
  }

  /// Completes the response with the records found so far, when the alias chain leaves the zone,
  /// loops or is too long.
  private boolean endOfChain() {
    answerCount = out.recordCount();
    boolean fits = expansionProofs(hops);
    authorityCount = out.recordCount() - answerCount;
    return fits;
  }

  /// Writes the node's records of the queried type into the answer section. Returns false if they
  /// do not fit.
  private boolean records(long node) {
    return switch (type) {
      case RrType.ANY -> any(node);
      case RrType.RRSIG -> signaturesOf(node);
      default -> {
        long rrset = OwnerNode.rrset(node, type);
        yield rrset == 0 || isPlaceholder(node, type) || rrset(node, rrset);
      }
    };
  }

  /// Answers an ANY query. Over UDP, one arbitrary RRset is returned by default (RFC 8482 §4.1).
  /// Over TCP and TLS, where the source address cannot be spoofed, all RRsets are returned.
  private boolean any(long node) {
    long rrset = OwnerNode.firstRRset(node);
    int before = out.recordCount();
    for (int left = OwnerNode.rrsetCount(node);
        left > 0 && (stream || out.recordCount() == before);
        left--) {
      if (!isPlaceholder(node, RRset.type(rrset)) && !rrset(node, rrset)) {
        return false;
      }
      rrset += RRset.size(rrset);
    }
    return true;
  }

  private boolean signaturesOf(long node) {
    ownerIsName();
    long rrset = OwnerNode.firstRRset(node);
    for (int left = OwnerNode.rrsetCount(node); left > 0; left--) {
      if (!out.signatures(rrset) || (RRset.type(rrset) == RrType.RRSIG && !rrset(node, rrset))) {
        return false;
      }
      rrset += RRset.size(rrset);
    }
    return true;
  }

  /// Writes an RRset of the node, using the name that is being looked up as its owner.
  private boolean rrset(long node, long rrset) {
    traffic.credit(zone, node, RRset.type(rrset));
    ownerIsName();
    var index = zone.steered();
    var variants =
        index == null ? null : index.get(lookup.ownerHash(chain[hops]), RRset.type(rrset));
    // While a zone is being signed or unsigned, the default RRset replaces unsigned variants.
    if (variants != null && (!dnssec || variants.isSigned())) {
      lastRRset = 0;
      return steered.write(variants, dnssec);
    }
    lastNode = node;
    lastRRset = rrset;
    lastRRsetAt = out.position();
    return out.records(rrset, OwnerNode.nameLength(node) + zone.originLength())
        && (!dnssec || out.signatures(rrset));
  }

  private void ownerIsName() {
    out.owner(nameAt, chain[hops].length());
  }

  private boolean nxdomain(int encloser) {
    kind = AnswerKind.NXDOMAIN;
    rcode = Rcode.NXDOMAIN; // RFC 6604 §3: also at the end of an alias chain
    return negative()
        && (!dnssec || (setProofSubject(hops) && denial.nxdomain(encloser)))
        && countAuthority();
  }

  private boolean nodata(long node) {
    kind = AnswerKind.NODATA;
    if (!negative()) {
      return false;
    }
    if (!dnssec) {
      return countAuthority();
    }
    setProofSubject(hops);
    boolean fits = OwnerNode.has(node, OwnerNode.CUT) ? denial.noDs(0, node) : denial.nodata(node);
    return fits && countAuthority();
  }

  private boolean wildcardNodata(long source) {
    kind = AnswerKind.NODATA;
    return negative()
        && (!dnssec || (setProofSubject(hops) && denial.wildcardNodata(expandedAt[hops], source)))
        && countAuthority();
  }

  /// Ends the answer section, and starts the authority section with the SOA record (RFC 2308 §3)
  /// and the proofs for any wildcard expansions in the alias chain.
  private boolean negative() {
    answerCount = out.recordCount();
    long soa = OwnerNode.rrset(zone.apex(), RrType.SOA);
    int soaAt = out.position();
    if (hasLeftZone) {
      out.owner(out.skipLabels(nameAt, chain[hops].offset(apexLabel)), zone.originLength());
    } else {
      out.ownerInQuestion(apexAt - MessageWriter.QNAME_AT);
    }
    if (!out.records(soa, zone.originLength()) || (dnssec && !out.signatures(soa))) {
      return false;
    }
    if (RRset.ttl(soa) != zone.negativeTtlSeconds()) {
      out.setTtl(soaAt, zone.negativeTtlSeconds());
    }
    return expansionProofs(hops - 1);
  }

  private boolean countAuthority() {
    authorityCount = out.recordCount() - answerCount;
    return true;
  }

  /// Writes a proof of non-existence for every name in the alias chain, up to index `last`, that
  /// was answered from a wildcard.
  private boolean expansionProofs(int last) {
    if (!dnssec) {
      return true;
    }
    for (int i = 0; i <= last; i++) {
      if (expandedAt[i] >= 0) {
        setProofSubject(i);
        if (!denial.wildcardAnswer(expandedAt[i])) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean setProofSubject(int hop) {
    var subject = chain[hop];
    denial.setSubject(zone, subject, subject.labelCount() - zone.originLabels(), apexAt);
    return true;
  }

  /// Writes a referral, which is not authoritative (RFC 1034 §4.3.2 step 3b). With DNSSEC, the
  /// referral includes the DS RRset or a proof that none exists (RFC 4035 §3.1.4).
  private boolean referral(long cut, int label) {
    kind = AnswerKind.REFERRAL;
    traffic.credit(zone, cut, RrType.NS);
    authoritative = hops > 0;
    answerCount = out.recordCount();
    var name = chain[hops];
    int prefix = name.offset(label);
    int ownerAt = prefix == 0 ? nameAt : out.skipLabels(nameAt, prefix);
    int ownerLength = name.length() - prefix;
    out.owner(ownerAt, ownerLength);
    long ns = OwnerNode.rrset(cut, RrType.NS);
    int nsAt = out.position();
    if (!out.records(ns, ownerLength) || (dnssec && !writeDs(cut, label, ownerLength))) {
      return false;
    }
    countAuthority();
    boolean complete = additional.glue(zone, ns, nsAt, ownerAt, ownerLength, dnssec);
    additionalCount = out.recordCount() - answerCount - authorityCount;
    return complete;
  }

  private boolean writeDs(long cut, int label, int ownerLength) {
    long ds = OwnerNode.rrset(cut, RrType.DS);
    boolean fits =
        ds != 0
            ? out.records(ds, ownerLength) && out.signatures(ds)
            : setProofSubject(hops) && denial.noDs(label, cut);
    return fits && expansionProofs(hops - 1);
  }
}
