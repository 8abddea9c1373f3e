package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Separates the data that people write (authored data) from the data that the cluster derives from
/// a [SourceRecord]. Derived records need no mark: they are the records that a source record
/// covers. Marked PTR records are also derived ([AutomaticPtrs]).
public final class DerivedData {
  private DerivedData() {}

  /// Returns all RRsets and notes at a name, by type.
  public static NavigableMap<Integer, RRsetData> rrsets(
      ZoneVersion zone, DomainName owner, OwnerLookup lookup) {
    return lookup.rrsets(zone, owner, new NodeRRsets(zone.origin()));
  }

  /// Returns the RRsets at a name as a zone file would list them: with the source record, and
  /// without derived data and other notes.
  public static NavigableMap<Integer, RRsetData> authored(
      ZoneVersion zone, DomainName owner, OwnerLookup lookup) {
    var rrsets = rrsets(zone, owner, lookup);
    rrsets.keySet().removeIf(type -> Ownership.of(zone, owner, type).isDerived());
    rrsets.keySet().removeIf(type -> NoteKind.isNote(type) && !RrType.isPseudo(type));
    return rrsets;
  }

  /// Returns the changes of one edit by a person, without the edit's effects on derived data. A
  /// record that becomes derived counts as removed, and a record that stops being derived counts as
  /// added. [SteeringEdit] ensures that the changes include everything needed to determine this.
  public static List<RRsetChange> authored(List<RRsetChange> changes) {
    var before = new HashMap<DomainName, Map<Integer, RRsetData>>();
    var after = new HashMap<DomainName, Map<Integer, RRsetData>>();
    var unmarked = new HashSet<DomainName>();
    for (var change : changes) {
      if (change.type() == AutomaticPtrs.MARK) {
        unmarked.add(change.owner());
      } else if (RrType.isPseudo(change.type()) || change.type() == AliasFamilies.FIXED) {
        addSource(before, change, change.before());
        addSource(after, change, change.after());
      }
    }
    var authored = new ArrayList<RRsetChange>();
    for (var change : changes) {
      boolean wasAutomatic = change.type() == RrType.PTR && unmarked.contains(change.owner());
      var from = wasAutomatic || isCovered(before, change) ? null : change.before();
      var to = isCovered(after, change) ? null : change.after();
      if (!NoteRule.ROLLED_BACK.excludes(change.type()) && !Objects.equals(from, to)) {
        authored.add(new RRsetChange(change.owner(), change.type(), from, to, change.byUpdate()));
      }
    }
    return authored;
  }

  private static void addSource(
      Map<DomainName, Map<Integer, RRsetData>> sources,
      RRsetChange change,
      @Nullable RRsetData data) {
    if (data != null) {
      sources.computeIfAbsent(change.owner(), _ -> new HashMap<>()).put(change.type(), data);
    }
  }

  private static boolean isCovered(
      Map<DomainName, Map<Integer, RRsetData>> sources, RRsetChange change) {
    return Ownership.of(
            change.owner(), sources.getOrDefault(change.owner(), Map.of()), change.type())
        .isDerived();
  }

  /// Prepares a zone file's content to replace a zone. Each name with a source record keeps the
  /// answers that it has now, until a job derives new ones.
  ///
  /// @param text the new content; this method takes over the caller's reference, unless it throws
  /// @param current the zone that is being replaced, if any, which the caller keeps alive
  /// @param reach the reach of the source records that are new or changed
  /// @param isRestore whether an unrestricted author also reverts the reach of unchanged records
  /// @return the content with derived data, but without its signatures
  public static ZoneVersion carryOver(
      ZoneVersion text,
      Optional<ZoneVersion> current,
      Reach reach,
      boolean isRestore,
      NameHash hasher) {
    var sources = SourceRecord.in(text);
    if (sources.isEmpty()) {
      return text;
    }
    var lookup = new OwnerLookup(hasher);
    var draft = new ZoneDraft(text, lookup, new NodeRRsets(text.origin()));
    for (var source : sources) {
      var owner = source.owner();
      Map<Integer, RRsetData> old =
          current.isPresent() ? rrsets(current.get(), owner, lookup) : Map.of();
      var unchanged =
          SourceRecord.of(owner, old)
              .filter(it -> isSameRecord(it, source))
              .filter(_ -> !isRestore || reach != Reach.ANY);
      if (unchanged.map(SourceRecord::reach).orElse(reach) == Reach.PUBLIC_ONLY) {
        draft.put(owner, NoteKind.RESTRICTED.on(source.type()), SourceRecord.RESTRICTED);
      }
      boolean allowsCname = SourceChecks.allowsCname(draft.types(owner));
      for (int type : Derivation.types(source, draft.after(owner))) {
        if (old.containsKey(type) && (allowsCname || NoteKind.recordType(type) != RrType.CNAME)) {
          draft.put(owner, type, old.get(type));
        }
      }
    }
    return Derivations.applyDraft(text, draft, hasher);
  }

  private static boolean isSameRecord(SourceRecord a, SourceRecord b) {
    return a.type() == b.type() && a.data().isSame(a.type(), b.data().withTtl(a.ttlSeconds()));
  }
}
