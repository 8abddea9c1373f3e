package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.RRsetChanges;
import io.swarmdns.zone.canonical.ZoneDiff;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Computes the RRset changes that turn an existing zone into an imported zone.
final class ImportDiff {
  /// The maximum size of a zone difference. The difference, with the old and new content of each
  /// RRset, must fit into one log entry of 1 MiB.
  private static final int BYTES_MAX = 384 << 10;

  private ImportDiff() {}

  /// Converts a difference to a protobuf message, or returns empty if the difference is too large
  /// for one log entry.
  static Optional<RRsetChanges> message(List<RRsetChange> changes) {
    if (changes.size() > ChangesetParser.DIFFERENCE_MAX) {
      return Optional.empty();
    }
    return Optional.of(ZoneMessages.message(changes))
        .filter(all -> all.getSerializedSize() <= BYTES_MAX);
  }

  /// Returns the changes from the existing zone to the imported zone, or empty if more than
  /// `rrsetsMax` RRsets differ.
  static Optional<List<RRsetChange>> between(ImportBase base, ZoneVersion text, int rrsetsMax) {
    var changes = new ArrayList<RRsetChange>();
    base.compareWithZonemd(text, change -> changes.add(change) && changes.size() <= rrsetsMax);
    if (changes.size() > rrsetsMax) {
      return Optional.empty();
    }
    return base.isSignedHere() || !text.isSigned()
        ? Optional.of(changes)
        : Optional.of(withSignatures(changes, text)).filter(all -> all.size() <= rrsetsMax);
  }

  /// Returns the changes between two versions of a zone that the cluster signs, ignoring the DNSSEC
  /// records that the cluster generates. The caller must hold leases on both versions.
  ///
  /// @return empty if more than `rrsetsMax` RRsets differ
  static Optional<List<RRsetChange>> withoutDnssec(
      ZoneVersion before, ZoneVersion after, int rrsetsMax) {
    var changes = new ArrayList<RRsetChange>();
    ZoneDiff.each(
        before,
        after,
        change -> {
          if (!SigningPlan.isOurs(change, before.origin())) {
            changes.add(change);
          }
          return changes.size() <= rrsetsMax;
        });
    return Optional.of(changes).filter(all -> all.size() <= rrsetsMax).map(List::copyOf);
  }

  /// Returns the changes between two versions of a zone. The caller must hold leases on both
  /// versions.
  ///
  /// @return empty if more than `rrsetsMax` RRsets differ
  static Optional<List<RRsetChange>> between(ZoneVersion before, ZoneVersion after, int rrsetsMax) {
    var changes = ZoneDiff.between(before, after, rrsetsMax);
    return changes.isEmpty() || !after.isSigned()
        ? changes
        : Optional.of(withSignatures(changes.get(), after)).filter(all -> all.size() <= rrsetsMax);
  }

  /// For each edited name whose RRSIG records are the same in both versions, adds a change that
  /// writes those records again. This is necessary because editing an RRset removes its signatures.
  private static List<RRsetChange> withSignatures(List<RRsetChange> changes, ZoneVersion after) {
    var edited = new HashSet<DomainName>();
    changes.forEach(change -> edited.add(change.owner()));
    changes.stream()
        .filter(change -> change.type() == RrType.RRSIG)
        .forEach(change -> edited.remove(change.owner()));
    var all = new ArrayList<>(changes);
    RrsigLookup.rrsetsAt(after, edited)
        .forEach((name, rrsets) -> {
          var signatures = rrsets.get(RrType.RRSIG);
          if (signatures != null) {
            all.add(new RRsetChange(name, RrType.RRSIG, signatures, signatures));
          }
        });
    return all;
  }
}
