package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Adds the DNSSEC records to a [ZoneDraft] before the draft becomes a zone version. Runs under the
/// commit lock.
final class DraftSigner {
  /// The types at the apex that mark a zone as signed, or that an unsigned edit makes invalid.
  private static final List<Integer> APEX_TYPES =
      List.of(
          RrType.DNSKEY,
          RrType.CDS,
          RrType.CDNSKEY,
          RrType.NSEC3PARAM,
          RrType.ZONEMD,
          RrType.RRSIG);

  private final Workbench workbench;
  private final OwnerLookup lookup;
  private final IntUnaryOperator nextSerial;

  DraftSigner(Workbench workbench, OwnerLookup lookup, IntUnaryOperator nextSerial) {
    this.workbench = workbench;
    this.lookup = lookup;
    this.nextSerial = nextSerial;
  }

  /// Signs an edit. Returns the edit's own changes together with the resulting changes to DNSSEC
  /// records.
  ///
  /// @param changes the edit's own changes
  List<RRsetChange> signEdit(
      ZoneVersion base, ZoneDraft draft, List<RRsetChange> changes, ZoneSigner.Signing signing) {
    EditResolver.set(draft, signing.apex(base.origin(), /* begins= */ false));
    complete(base, draft, List.of(), signing);
    EditResolver.set(draft, signing.finish(base, NoteKind.without(draft.changes())));
    var requested = Set.copyOf(changes);
    return draft.changes().stream()
        .map(change -> requested.contains(change.updated()) ? change.updated() : change)
        .toList();
  }

  /// Completes an edit of a zone that is being unsigned. The edit itself is not signed, so the zone
  /// must not publish keys any longer. The NSEC records of deleted RRsets are removed too, because
  /// a name with only an NSEC record would still exist.
  static void unsignEdit(ZoneVersion base, ZoneDraft draft) {
    if (base.isSigned() && !draft.changes().isEmpty()) {
      APEX_TYPES.forEach(type -> draft.put(base.origin(), type, null));
    }
    EditResolver.set(
        draft,
        NoteKind.without(draft.changes()).stream()
            .filter(change -> change.after() == null)
            .map(RRsetChange::owner)
            .distinct()
            .map(owner -> RRsetEdit.delete(owner, RrType.NSEC))
            .toList());
  }

  /// Signs a whole zone, or renews the signatures at selected names.
  ///
  /// @return false if the zone's signatures are already valid; the caller must then discard the
  ///   draft
  boolean signZone(
      ZoneVersion base, ZoneDraft draft, ZoneChange.Sign change, ZoneSigner.Signing signing) {
    var signer = change.names().isEmpty() ? signing.unhurried() : signing;
    sign(base, draft, change, signer);
    EditResolver.set(draft, signer.finish(base, NoteKind.without(draft.changes())));
    return !draft.changes().stream().allMatch(DraftSigner::isSerialOnly)
        || !isSoaSigned(base, signing);
  }

  private void sign(
      ZoneVersion base, ZoneDraft draft, ZoneChange.Sign change, ZoneSigner.Signing signing) {
    boolean begins = change.isAnew() || !signing.hasBegun(base);
    EditResolver.set(draft, signing.apex(base.origin(), begins));
    draft.raiseSerial(nextSerial);
    if (!begins) {
      complete(base, draft, change.names(), signing);
      return;
    }
    var next = ZoneEditor.apply(base, draft.changes(), workbench);
    try {
      EditResolver.set(draft, signing.begin(next));
    } finally {
      next.discard();
    }
  }

  /// Adds the signatures and the NSEC or NSEC3 records for the changed names and for `names`.
  private void complete(
      ZoneVersion base, ZoneDraft draft, List<DomainName> names, ZoneSigner.Signing signing) {
    var touched = new HashSet<>(names);
    var changes = draft.changes();
    changes.stream()
        .filter(change -> NoteKind.isDerived(change.type()))
        .forEach(change -> touched.add(change.owner()));
    var next = ZoneEditor.apply(base, changes, workbench, touched::add);
    try {
      EditResolver.set(draft, signing.complete(base, next, touched));
    } finally {
      next.discard();
    }
  }

  /// Returns whether the SOA record has valid signatures for its current serial.
  private boolean isSoaSigned(ZoneVersion base, ZoneSigner.Signing signing) {
    var draft = new ZoneDraft(base, lookup, new NodeRRsets(base.origin()));
    complete(base, draft, List.of(base.origin()), signing);
    return draft.changes().isEmpty();
  }

  /// Returns whether the change could result from a serial increment alone, that is, whether it
  /// affects only the SOA record, the ZONEMD record or their signatures.
  private static boolean isSerialOnly(RRsetChange change) {
    return change.type() == RrType.SOA
        || change.type() == RrType.ZONEMD && change.before() != null && change.after() != null
        || change.type() == RrType.RRSIG
            && otherSignatures(change.before()).equals(otherSignatures(change.after()));
  }

  private static RRsetData otherSignatures(@Nullable RRsetData signatures) {
    return new RRsetData(
        0,
        signatures == null
            ? List.of()
            : signatures.records().stream()
                .filter(data -> RRsetData.covered(data) != RrType.SOA)
                .filter(data -> RRsetData.covered(data) != RrType.ZONEMD)
                .toList());
  }
}
