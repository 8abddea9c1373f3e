package io.swarmdns.admin.zone.edit;

import io.swarmdns.authority.submit.ImportBase;
import io.swarmdns.authority.submit.RrsigLookup;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.CommentPairing;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Builds the diff between an existing zone and its imported content.
final class ImportLines {
  private ImportLines() {}

  static PlanBuilder of(ImportBase base, ZoneVersion after, NameHash hasher) {
    var before = base.version().orElseThrow();
    var signed = signedNames(base, after);
    var oldRRsets = RrsigLookup.rrsetsAt(before, signed);
    var newRRsets = RrsigLookup.rrsetsAt(after, signed);
    var plan =
        new PlanBuilder(
            name -> oldRRsets.getOrDefault(name, Map.of()),
            name -> newRRsets.getOrDefault(name, Map.of()),
            new CommentDiff(
                CommentPairing.names(before, hasher), CommentPairing.names(after, hasher)));
    // The comparison delivers the changes grouped by owner name.
    var ofName = new ArrayList<RRsetChange>();
    base.compare(
        after,
        change -> {
          if (!ofName.isEmpty() && !ofName.getFirst().owner().equals(change.owner())) {
            plan.add(ofName);
            ofName.clear();
          }
          ofName.add(change);
          return true;
        });
    plan.add(ofName);
    return plan;
  }

  /// Returns the names whose RRSIG records will appear in the diff.
  private static Set<DomainName> signedNames(ImportBase base, ZoneVersion after) {
    var names = new HashSet<DomainName>();
    base.compare(
        after,
        change -> {
          if (change.type() == RrType.RRSIG) {
            names.add(change.owner());
          }
          return names.size() < DiffLines.LINES_MAX;
        });
    return names;
  }
}
