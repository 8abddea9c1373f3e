package io.swarmdns.authority.timed.forecast;

import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// The running timed changes of one zone, by the names that their records have or refer to.
public final class RelatedChanges {
  private final NavigableMap<DomainName, List<TimedChange>> byName = new TreeMap<>();
  private final DomainName origin;

  public RelatedChanges(DomainName origin, List<TimedChange> changes) {
    this.origin = origin;
    for (var change : changes) {
      if (!change.isStopped()) {
        names(change)
            .forEach(name -> byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(change));
      }
    }
  }

  private Set<DomainName> names(TimedChange change) {
    var names = new HashSet<DomainName>();
    for (var rrset : change.rrsets()) {
      names.addAll(
          names(new RRsetChange(rrset.owner(), rrset.type(), rrset.before(), rrset.after())));
    }
    return names;
  }

  private Set<DomainName> names(RRsetChange change) {
    var names = new HashSet<>(Set.of(change.owner()));
    if (NoteKind.TIMED.has(change.type())) {
      TimedNotes.parts(change.owner(), change.type(), change.before())
          .forEach(part -> names.addAll(names(part)));
      return names;
    }
    Dependencies.of(change, change.before()).forEach(it -> names.add(it.target()));
    Dependencies.of(change, change.after()).forEach(it -> names.add(it.target()));
    names.removeIf(name -> !name.isAtOrBelow(origin));
    return names;
  }

  /// Returns the timed changes whose steps an edit can affect.
  public Set<TimedChange> affectedBy(List<RRsetChange> edit) {
    var affected = new HashSet<TimedChange>();
    for (var change : edit) {
      for (var name : names(change)) {
        // A timed wildcard, delegation or DNAME record can answer for the name.
        name.upwards()
            .forEach(above -> {
              Dependencies.below(above).ifPresent(wildcard -> affected.addAll(at(wildcard)));
              at(above).stream()
                  .filter(it -> above.equals(name) || hasCut(it))
                  .forEach(affected::add);
            });
      }
      var top = Dependencies.answeredTree(change.owner());
      if (!top.equals(change.owner()) || isCut(change.owner(), change.type())) {
        byName.tailMap(top, true).entrySet().stream()
            .takeWhile(each -> each.getKey().isAtOrBelow(top))
            .forEach(each -> affected.addAll(each.getValue()));
      }
    }
    return affected;
  }

  private List<TimedChange> at(DomainName name) {
    return byName.getOrDefault(name, List.of());
  }

  private boolean hasCut(TimedChange change) {
    return change.rrsets().stream().anyMatch(rrset -> isCut(rrset.owner(), rrset.type()));
  }

  private boolean isCut(DomainName owner, int type) {
    return type == RrType.DNAME || (type == RrType.NS && !owner.equals(origin));
  }

  /// Returns a change together with all changes that are linked to it through common names.
  public Set<TimedChange> group(TimedChange first) {
    var group = new HashSet<>(Set.of(first));
    var seen = new HashSet<DomainName>();
    var open = new ArrayDeque<>(group);
    while (!open.isEmpty()) {
      for (var name : names(open.remove())) {
        if (seen.add(name)) {
          at(name).stream().filter(group::add).forEach(open::add);
        }
      }
    }
    return group;
  }
}
