package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Compares two versions of a zone as zone files. Unlike [ZoneDiff], the comparison includes source
/// records and excludes the records that are derived from them.
public final class AuthoredDiff {
  private final ZoneVersion before;
  private final ZoneVersion after;
  private final OwnerLookup lookup;
  private final Predicate<RRsetChange> visitor;

  /// The names that have a source record or an automatic PTR RRset in either version, and those not
  /// yet compared.
  private final Set<DomainName> sources = new HashSet<>();

  private final TreeSet<DomainName> pending;
  private boolean wanted = true;

  private AuthoredDiff(
      ZoneVersion before, ZoneVersion after, NameHash hasher, Predicate<RRsetChange> visitor) {
    this.before = before;
    this.after = after;
    this.visitor = visitor;
    lookup = new OwnerLookup(hasher);
    SourceRecord.in(before).forEach(source -> sources.add(source.owner()));
    SourceRecord.in(after).forEach(source -> sources.add(source.owner()));
    sources.addAll(AutomaticPtrs.owners(before));
    sources.addAll(AutomaticPtrs.owners(after));
    pending = new TreeSet<>(sources);
  }

  /// Passes each change to the visitor, in canonical order. The caller must hold a lease on both
  /// versions.
  ///
  /// @param visitor returns true to continue, or false to stop
  public static void each(
      ZoneVersion before, ZoneVersion after, NameHash hasher, Predicate<RRsetChange> visitor) {
    var diff = new AuthoredDiff(before, after, hasher, visitor);
    ZoneDiff.each(before, after, diff::visit);
    diff.compareSources(_ -> true);
  }

  private boolean visit(RRsetChange change) {
    compareSources(owner -> owner.compareTo(change.owner()) < 0);
    wanted = wanted && (sources.contains(change.owner()) || visitor.test(change));
    return wanted;
  }

  private void compareSources(Predicate<DomainName> isDue) {
    while (wanted && !pending.isEmpty() && isDue.test(pending.first())) {
      var owner = pending.removeFirst();
      var from = DerivedData.authored(before, owner, lookup);
      var to = DerivedData.authored(after, owner, lookup);
      var types = new TreeSet<>(from.keySet());
      types.addAll(to.keySet());
      for (int type : types) {
        var old = from.get(type);
        var data = to.get(type);
        if (wanted && (old == null || data == null || !old.isSame(type, data))) {
          wanted = visitor.test(new RRsetChange(owner, type, old, data)) && visitMark(owner, type);
        }
      }
    }
  }

  /// Writing a source record clears its mark, so the mark is reported even if it is unchanged.
  private boolean visitMark(DomainName owner, int type) {
    int mark = NoteKind.RESTRICTED.on(type);
    var data = RrType.isPseudo(type) ? after.notes().at(owner).get(mark) : null;
    return data == null
        || visitor.test(new RRsetChange(owner, mark, before.notes().at(owner).get(mark), data));
  }
}
