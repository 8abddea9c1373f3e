package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Builds the version that a zone would have after some changes, for checks that run outside the
/// commit lock. Such a version is never published, and is neither validated nor signed.
/// Thread-safe.
public final class ZoneBranch {
  private ZoneBranch() {}

  /// Takes time in proportion to the changes. Signatures disappear with the last records of their
  /// name, even if the changes omit them.
  ///
  /// @param base a published version, or one that no store knows; it must outlive the result
  /// @return a version with one reference, which the caller must release
  /// @throws IllegalArgumentException if a name would have too much data
  public static ZoneVersion of(ZoneVersion base, List<RRsetChange> changes, NameHash hasher) {
    var lookup = new OwnerLookup(hasher);
    var byOwner = new LinkedHashMap<DomainName, Map<Integer, RRsetChange>>();
    for (var change : changes) {
      byOwner.computeIfAbsent(change.owner(), _ -> new TreeMap<>()).put(change.type(), change);
    }
    var complete = new ArrayList<RRsetChange>();
    byOwner.forEach((owner, ofOwner) -> {
      removeSignatures(owner, DerivedData.rrsets(base, owner, lookup), ofOwner);
      complete.addAll(ofOwner.values());
    });
    try {
      return ZoneEditor.branch(base, complete, new Workbench(hasher));
    } catch (EditRefused e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /// Like [#of], for changes without derived data, which disappears with its source record.
  public static ZoneVersion ofAuthored(
      ZoneVersion base, List<RRsetChange> changes, NameHash hasher) {
    var lookup = new OwnerLookup(hasher);
    var complete = new ArrayList<RRsetChange>();
    for (var change : changes) {
      if (RrType.isPseudo(change.type()) && change.after() == null) {
        var owner = change.owner();
        DerivedData.rrsets(base, owner, lookup)
            .forEach((type, data) -> {
              if (SourceRecord.isDerived(base, owner, type)) {
                complete.add(new RRsetChange(owner, type, data, null));
              }
            });
      }
    }
    complete.addAll(changes); // A later change of an RRset replaces an earlier one.
    return of(base, complete, hasher);
  }

  /// Like [#of], for a zone that does not exist yet.
  public static ZoneVersion ofNewZone(ZoneId id, List<RRsetChange> changes, NameHash hasher) {
    ZoneVersion empty;
    try (var builder = new ZoneBuilder(id, hasher)) {
      empty = builder.build();
    }
    try {
      return of(empty, changes, hasher); // The result has its own reference to the image.
    } finally {
      empty.release();
    }
  }

  /// Checks changes from an untrusted source, before they are passed to [#of].
  ///
  /// @throws IllegalArgumentException if the old or the new data is malformed
  public static void requireWellFormed(ZoneId zone, List<RRsetChange> changes) {
    for (var change : changes) {
      for (var data : new RRsetData[] {change.before(), change.after()}) {
        var operation =
            data == null
                ? new EditOperation.DeleteRRset(change.owner(), change.type())
                : new EditOperation.SetRRset(
                    change.owner(), change.type(), data.ttlSeconds(), data.records());
        var refusal = EditChecks.operations(zone, List.of(operation));
        if (refusal != null) {
          throw new IllegalArgumentException(refusal.errors().getFirst().toString());
        }
      }
    }
  }

  private static void removeSignatures(
      DomainName owner, Map<Integer, RRsetData> present, Map<Integer, RRsetChange> changes) {
    var remaining = new HashSet<>(present.keySet());
    for (var change : changes.values()) {
      if (change.after() == null) {
        remaining.remove(change.type());
      } else {
        remaining.add(change.type());
      }
    }
    remaining.removeIf(NoteKind::isNote);
    if (Set.of(RrType.RRSIG, RrType.NSEC).containsAll(remaining)) {
      remaining.forEach(
          type -> changes.putIfAbsent(type, new RRsetChange(owner, type, present.get(type), null)));
    }
  }
}
