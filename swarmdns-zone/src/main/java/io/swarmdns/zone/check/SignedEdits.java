package io.swarmdns.zone.check;

import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks that an externally signed zone is still fully signed after a change. The cluster does not
/// have the zone's keys, so every changed RRset must come with a new signature. Signatures are not
/// verified cryptographically. The check only requires a signature that did not exist before the
/// change, because an old signature cannot be valid for new data.
///
/// Every change to a zone changes its SOA record. An SOA without a new signature therefore reveals
/// any edit that did not come from the signer, including manual changes to the signed zone file.
public final class SignedEdits {
  /// The check stops after this many errors, because further errors of the same kind add no
  /// information.
  private static final int ERRORS_MAX = 5;

  private final NodeFinder names;
  private final CheckedNode node;

  /// @param names a finder for the nodes of `after`
  SignedEdits(ZoneVersion after, NodeFinder names) {
    this.names = names;
    node = new CheckedNode(after.origin());
  }

  /// Returns an error if the new version of a signed zone is unsigned, or has a changed SOA record
  /// without a new signature. The caller must hold a lease on both versions.
  public static Optional<EditError> soaError(ZoneVersion before, ZoneVersion after) {
    if (!after.isSigned()) {
      return Optional.of(
          EditError.at(
                  after.origin(),
                  0,
                  "the zone is signed externally, but the change contains no signatures, so validating resolvers would reject the whole zone")
              .withAdvice(advice(after.id())));
    }
    var old = apex(before);
    var young = apex(after);
    var soa = new RRsetChange(after.origin(), RrType.SOA, old.soa(), young.soa());
    var signatures =
        new RRsetChange(after.origin(), RrType.RRSIG, old.signatures(), young.signatures());
    return isResigned(soa, signatures)
        ? Optional.empty()
        : Optional.of(
            EditError.at(
                    after.origin(),
                    RrType.SOA,
                    "the SOA record has changed but its signature has not, so validating resolvers would reject the zone")
                .withAdvice("re-sign the zone file after the last change"));
  }

  private static String advice(ZoneId zone) {
    return "edit and re-sign the zone file instead: run swarmctl zone export "
        + ShellCommand.word(zone)
        + " --file FILE; edit FILE, increase its serial and sign it"
        + " with your keys; then run swarmctl zone import "
        + ShellCommand.word(zone)
        + " SIGNED-FILE. Importing a file without signatures makes the zone unsigned";
  }

  private record Apex(@Nullable RRsetData soa, @Nullable RRsetData signatures) {}

  private static Apex apex(ZoneVersion version) {
    var rrsets = new NodeRRsets(version.origin());
    rrsets.read(version.apex());
    return new Apex(rrsets.ofType(RrType.SOA), rrsets.ofType(RrType.RRSIG));
  }

  /// Returns an error for each RRset at the edited names that has no signature, or that has changed
  /// without getting a new signature.
  ///
  /// @param edited the changed RRsets, grouped by owner name
  List<EditError> errors(List<RRsetChange> edited) {
    var errors = new ArrayList<EditError>();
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

  private void checkName(DomainName owner, List<RRsetChange> changes, List<EditError> errors) {
    long at = names.setName(owner.wire()) ? names.find(0) : 0;
    if (at == 0) {
      return; // the name was deleted, or owns only NSEC3 records
    }
    node.at(at);
    node.forEachRRset((type, rrset) -> {
      if (SignatureChecks.needsSignature(node, type)
          && (RRset.signatureCount(rrset) == 0 || !isResigned(type, changes))) {
        errors.add(
            EditError.ofRRset(
                    owner,
                    type,
                    ": the zone is signed externally, but this RRset has no matching signature")
                .withAdvice("add its RRSIG record to the same change, after the records"));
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

  /// Returns whether an RRset either has unchanged records or has at least one new signature.
  ///
  /// @param signatures the change to all RRSIG records at the name, or null if they are unchanged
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

  /// Compares the records, ignoring the TTL. A TTL change needs no new signature, because the RRSIG
  /// record contains the original TTL (RFC 4034 §3.1.4).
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
