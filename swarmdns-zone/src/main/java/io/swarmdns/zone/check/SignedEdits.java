package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Whether a signed zone is still signed after a change. Nobody here has its keys: what changes
/// must bring signatures of its own. They are not verified, but one that was there before cannot
/// fit what came later.
///
/// Each change of a zone changes its SOA. So a SOA that is not signed anew tells of every edit that
/// did not come from the signer, text that was changed by hand included.
public final class SignedEdits {
  /// More of the same say nothing more.
  private static final int ERRORS_MAX = 5;

  private final NodeFinder names;
  private final CheckedNode node;

  /// @param names finds nodes of this version
  SignedEdits(ZoneVersion after, NodeFinder names) {
    this.names = names;
    node = new CheckedNode(after.origin());
  }

  /// What is wrong with the signature of the SOA, if the next content of a signed zone has another.
  ///
  /// @param before held by a lease meanwhile, as `after`
  public static Optional<String> soaError(ZoneVersion before, ZoneVersion after) {
    if (!after.isSigned()) {
      return Optional.of(
          after.origin()
              + ": the zone is signed, and the edit brings no signatures: resolvers that check them"
              + " would refuse the whole zone ("
              + advice(after.origin())
              + ")");
    }
    var old = apex(before);
    var young = apex(after);
    var soa = new RRsetChange(after.origin(), RrType.SOA, old.soa(), young.soa());
    var signatures =
        new RRsetChange(after.origin(), RrType.RRSIG, old.signatures(), young.signatures());
    return isResigned(soa, signatures)
        ? Optional.empty()
        : Optional.of(
            after.origin()
                + ": the SOA has changed, and its signature is the old one: resolvers that check it"
                + " would refuse the zone (sign the text again after the last change)");
  }

  private static String advice(DomainName origin) {
    return "edit and sign its text instead: swarmctl zone export "
        + origin
        + " --file FILE; then change FILE, raise the serial in it, and sign it with your keys; then"
        + " swarmctl zone import "
        + origin
        + " SIGNED-FILE. Importing a text without signatures ends the signing";
  }

  private record Apex(@Nullable RRsetData soa, @Nullable RRsetData signatures) {}

  private static Apex apex(ZoneVersion version) {
    var rrsets = new NodeRRsets(version.origin());
    rrsets.read(version.apex());
    return new Apex(rrsets.ofType(RrType.SOA), rrsets.ofType(RrType.RRSIG));
  }

  /// What is left without a signature of its own at the names that were edited.
  ///
  /// @param edited name by name
  List<String> errors(List<RRsetChange> edited) {
    var errors = new ArrayList<String>();
    for (int from = 0, to; from < edited.size() && errors.size() < ERRORS_MAX; from = to) {
      var owner = edited.get(from).owner();
      to = from + 1;
      while (to < edited.size() && edited.get(to).owner().equals(owner)) {
        to++;
      }
      checkName(owner, edited.subList(from, to), errors);
    }
    return errors;
  }

  private void checkName(DomainName owner, List<RRsetChange> changes, List<String> errors) {
    long at = names.setName(owner.wire()) ? names.find(0) : 0;
    if (at == 0) {
      return; // it is gone, or has nothing but NSEC3
    }
    node.at(at);
    node.forEachRRset((type, rrset) -> {
      if (SignatureChecks.needsSignature(node, type)
          && (RRset.signatureCount(rrset) == 0 || !isResigned(type, changes))) {
        errors.add(
            owner
                + " "
                + RecordTypes.name(type)
                + ": the zone is signed, and this has no signature of its own (put its RRSIG into"
                + " the same edit, behind the records)");
      }
    });
  }

  private static boolean isResigned(int type, List<RRsetChange> ofName) {
    var signatures = ofType(RrType.RRSIG, ofName);
    var change = ofType(type, ofName);
    return change == null || isResigned(change, signatures);
  }

  private static @Nullable RRsetChange ofType(int type, List<RRsetChange> ofName) {
    return ofName.stream().filter(change -> change.type() == type).findFirst().orElse(null);
  }

  /// Whether one of its signatures was not there before, if its records were not.
  ///
  /// @param signatures what became of all at the name; null: they stayed
  private static boolean isResigned(RRsetChange change, @Nullable RRsetChange signatures) {
    if (hasSameRecords(change)) {
      return true;
    }
    if (signatures == null) {
      return false;
    }
    var before = covering(change.type(), signatures.before());
    return covering(change.type(), signatures.after()).stream()
        .anyMatch(signature -> before.stream().noneMatch(old -> isSame(old, signature)));
  }

  /// Another TTL alone needs no other signature: it has the original one (RFC 4034 §3.1.4).
  private static boolean hasSameRecords(RRsetChange change) {
    var before = change.before();
    var after = change.after();
    return before != null
        && after != null
        && new RRsetData(after.ttlSeconds(), before.records()).isSame(change.type(), after);
  }

  private static List<byte[]> covering(int type, @Nullable RRsetData signatures) {
    return signatures == null
        ? List.of()
        : signatures.records().stream().filter(data -> RRsetData.covered(data) == type).toList();
  }

  private static boolean isSame(byte[] a, byte[] b) {
    return new RRsetData(0, List.of(a)).isSame(RrType.RRSIG, new RRsetData(0, List.of(b)));
  }
}
