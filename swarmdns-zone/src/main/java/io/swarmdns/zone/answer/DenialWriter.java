package io.swarmdns.zone.answer;

import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.SortKey;
import io.swarmdns.zone.store.Nsec3Parameters;
import io.swarmdns.zone.store.Nsec3Search;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;

/// Adds denial-of-existence proofs to the authority section, using NSEC (RFC 4035 §3.1.3) or NSEC3
/// records (RFC 5155 §7.2).
///
/// Each method returns false if its proof does not fit in the response. If a record is missing from
/// the zone's chain, the proof is omitted, and validators will report the zone as broken. Reusable
/// and allocation-free.
final class DenialWriter {
  /// A negative response needs at most three proof records, plus one for each wildcard expansion in
  /// its CNAME chain.
  private static final int PROOFS_MAX = 4 + ZoneAnswer.CHAIN_MAX;

  private final MessageWriter out;
  private final Nsec3Hasher nsec3Hash = new Nsec3Hasher();
  private final byte[] key = new byte[SortKey.LENGTH_MAX];
  private final byte[] scratch = new byte[SortKey.LENGTH_MAX];
  private final Nsec3Search search = new Nsec3Search();
  private final EncloserProofs enclosers = new EncloserProofs();
  private final long[] written = new long[PROOFS_MAX];
  private int writtenCount;

  private QueryState pending;
  private ZoneVersion zone;
  private ParsedName name;
  private int apexLabel;
  private int apexAt;

  @SuppressWarnings("NullAway.Init") // begin() and setSubject() set the other fields
  DenialWriter(MessageWriter out) {
    this.out = out;
  }

  /// Starts a new response by forgetting the proofs written so far.
  void begin(QueryState query) {
    pending = query;
    writtenCount = 0;
  }

  /// Sets the name that the following proofs apply to.
  ///
  /// @param subject the name; the zone apex starts at its label with index `apex`
  /// @param apexPosition the position of the zone name in the message
  void setSubject(ZoneVersion version, ParsedName subject, int apex, int apexPosition) {
    zone = version;
    name = subject;
    apexLabel = apex;
    apexAt = apexPosition;
  }

  /// Writes the proof that neither the name nor a wildcard at its closest encloser exists.
  boolean nxdomain(int encloser) {
    var nsec3 = zone.nsec3Parameters();
    if (nsec3 == null) {
      return nsecFor(0) && nsecForWildcard(encloser);
    }
    return encloserProof(nsec3, encloser) && nsec3(enclosers.wildcard());
  }

  /// Writes the proof that the name has no records of the queried type. The name exists as `node`,
  /// which may be an empty non-terminal.
  boolean nodata(long node) {
    var nsec3 = zone.nsec3Parameters();
    if (nsec3 != null) {
      return matchOrEncloser(nsec3, 0);
    }
    long own = OwnerNode.rrset(node, RrType.NSEC);
    return own == 0 ? nsecFor(0) : write(node, own);
  }

  /// Writes the proof that the delegation `node`, which starts at label `cut`, has no DS record
  /// (RFC 4035 §3.1.4.1, RFC 5155 §7.2.7).
  boolean noDs(int cut, long node) {
    var nsec3 = zone.nsec3Parameters();
    if (nsec3 != null) {
      return matchOrEncloser(nsec3, cut);
    }
    long rrset = OwnerNode.rrset(node, RrType.NSEC);
    return rrset == 0 || write(node, rrset);
  }

  /// Writes the proof that the wildcard `source` at the closest encloser matches the name but has
  /// no records of the queried type (RFC 4035 §3.1.3.4, RFC 5155 §7.2.5).
  boolean wildcardNodata(int encloser, long source) {
    var nsec3 = zone.nsec3Parameters();
    if (nsec3 != null) {
      return encloserProof(nsec3, encloser) && nsec3(enclosers.wildcard());
    }
    long rrset = OwnerNode.rrset(source, RrType.NSEC);
    return nsecFor(0) && (rrset == 0 ? nsecForWildcard(encloser) : write(source, rrset));
  }

  /// Writes the proof that the name itself does not exist, which an answer synthesized from a
  /// wildcard requires (RFC 4035 §3.1.3.3, RFC 5155 §7.2.6).
  boolean wildcardAnswer(int encloser) {
    var nsec3 = zone.nsec3Parameters();
    return nsec3 == null ? nsecFor(0) : nsec3(search(nsec3, encloser - 1).covering());
  }

  /// Writes the NSEC record that matches or covers the name starting at the given label.
  private boolean nsecFor(int label) {
    return nsecAtOrBefore(keyOf(label));
  }

  private boolean nsecForWildcard(int encloser) {
    int length = keyOf(encloser);
    key[length] = '*';
    key[length + 1] = 0;
    return nsecAtOrBefore(length + 2);
  }

  private int keyOf(int label) {
    int from = name.offset(label);
    return SortKey.write(name.lower() + from, name.offset(apexLabel) - from, key);
  }

  private boolean nsecAtOrBefore(int keyLength) {
    long node = zone.chains().nsecAtOrBefore(key, keyLength, scratch);
    return node == 0 || write(node, OwnerNode.rrset(node, RrType.NSEC));
  }

  /// Writes the NSEC3 record that matches the name starting at the given label, or the closest
  /// encloser proof if there is no such record. Opt-out omits the records of insecure delegations,
  /// and of empty non-terminals that have only insecure delegations below them.
  private boolean matchOrEncloser(Nsec3Parameters nsec3, int label) {
    long match = search(nsec3, label).matching();
    return match != 0 ? nsec3(match) : encloserProof(nsec3, Math.min(label + 1, apexLabel));
  }

  /// Writes the closest provable encloser proof (RFC 5155 §7.2.1): the NSEC3 record that matches
  /// the closest name at or above the label that has one, and the record that covers the next
  /// closer name. Leaves that encloser selected in `enclosers`.
  private boolean encloserProof(Nsec3Parameters nsec3, int label) {
    int encloser = label - 1;
    do {
      enclosers.select(zone, nsec3, name, ++encloser, apexLabel);
    } while (encloser < apexLabel && enclosers.match() == 0);
    return nsec3(enclosers.match())
        && (encloser == 0 || nsec3(search(nsec3, encloser - 1).covering()));
  }

  /// Returns the completed search for the name that starts at the given label.
  private Nsec3Search search(Nsec3Parameters nsec3, int label) {
    if (label == pending.proofLabel && name == pending.query.name()) {
      return pending.proof;
    }
    nsec3Hash.name(nsec3, name, label, search.hash());
    search.run(zone.chains());
    return search;
  }

  private boolean nsec3(long node) {
    return node == 0 || write(node, OwnerNode.rrset(node, RrType.NSEC3));
  }

  /// Writes an NSEC or NSEC3 RRset unless the response already contains it. One record can serve in
  /// several proofs.
  private boolean write(long node, long rrset) {
    for (int i = 0; i < writtenCount; i++) {
      if (written[i] == rrset) {
        return true;
      }
    }
    if (!out.withOwner(node, rrset, apexAt, zone.originLength())) {
      return false;
    }
    written[writtenCount++] = rrset;
    return true;
  }
}
