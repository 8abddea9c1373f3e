package io.swarmdns.authority.timed;

import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceChecks;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneBranch;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// Finds the errors for which the leader would reject records that are written without an edit
/// request. The caller must keep the version alive. Not thread-safe.
public final class RecordConflicts {
  private final ZoneVersion zone;
  private final List<RRsetChange> changes;
  private final NameHash hasher;
  private final OwnerLookup lookup;
  private final Map<DomainName, Map<Integer, RRsetData>> changed = new LinkedHashMap<>();

  /// @param zone the version without the changes
  public RecordConflicts(ZoneVersion zone, List<RRsetChange> changes, NameHash hasher) {
    this.zone = zone;
    this.hasher = hasher;
    this.changes = new ArrayList<>();
    lookup = new OwnerLookup(hasher);
    var written =
        changes.stream()
            .filter(it -> !NoteKind.isNote(it.type()) || RrType.isPseudo(it.type()))
            .toList();
    written.stream().map(RRsetChange::owner).distinct().forEach(this::dropInherited);
    this.changes.addAll(written);
    for (var change : this.changes) {
      changed
          .computeIfAbsent(change.owner(), this::authored)
          .compute(change.type(), (_, _) -> change.after());
    }
  }

  /// An overlay stops inheriting the RRsets that conflict with its own.
  private void dropInherited(DomainName owner) {
    authored(owner)
        .forEach((type, data) -> {
          if (type != RrType.SOA
              && !(type == RrType.NS && owner.equals(zone.origin()))
              && OverlayRules.isInherited(zone, owner, type)) {
            changes.add(new RRsetChange(owner, type, data, null));
          }
        });
  }

  private Map<Integer, RRsetData> authored(DomainName owner) {
    return new TreeMap<>(DerivedData.authored(zone, owner, lookup));
  }

  private Map<Integer, RRsetData> result(DomainName owner) {
    return Objects.requireNonNullElseGet(changed.get(owner), () -> authored(owner));
  }

  /// Returns the first error. The version must be published, or belong to no store.
  public Optional<EditError> first() {
    return ofSources().or(this::ofRecords);
  }

  /// Returns the first conflict with a POOL, STEER, ALIAS or LUA record.
  public Optional<EditError> ofSources() {
    var owners = new LinkedHashSet<>(changed.keySet());
    for (var change : changes) {
      if (change.type() == RrType.NS || change.type() == RrType.DNAME) {
        SourceRecord.atOrBelow(zone, change.owner())
            .filter(it -> !OverlayRules.isInherited(zone, it.owner(), it.type()))
            .forEach(it -> owners.add(it.owner()));
      }
    }
    for (var owner : owners) {
      for (var rrset : result(owner).entrySet()) {
        if (RrType.isPseudo(rrset.getKey())) {
          var source = new SourceRecord(owner, rrset.getKey(), rrset.getValue(), Reach.ANY);
          var conflict = SourceChecks.conflict(source, zone.origin(), this::result);
          if (conflict.isPresent()) {
            return Optional.of(EditError.at(owner, source.type(), conflict.get()));
          }
        }
      }
    }
    return Optional.empty();
  }

  private Optional<EditError> ofRecords() {
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    var next = ZoneBranch.ofAuthored(zone, changes, hasher);
    try {
      return new ZoneChecks(hasher)
          .errorsAt(next, List.copyOf(changed.keySet())).stream().findFirst();
    } finally {
      next.release();
    }
  }

  /// Returns the changes that let each ALIAS record supply exactly the address family that has no
  /// authored records.
  List<RRsetChange> aliasFamilies() {
    var marks = new ArrayList<RRsetChange>();
    changed.forEach((owner, rrsets) ->
        marks.add(
            new RRsetChange(
                owner,
                AliasFamilies.FIXED,
                zone.notes().at(owner).get(AliasFamilies.FIXED),
                AliasFamilies.markFor(rrsets.keySet()))));
    marks.removeIf(mark -> Objects.equals(mark.before(), mark.after()));
    return marks;
  }
}
