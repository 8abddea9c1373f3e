package io.swarmdns.admin.lookup;

import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The owners of the records in one zone that need each name. Not thread-safe.
final class ZoneReferences {
  private final NavigableSet<Pair> byTarget = new TreeSet<>();
  private final NavigableSet<Pair> byOwner = new TreeSet<>();

  /// The names whose references can change without a change of their records, through pools or
  /// timed changes.
  private List<DomainName> unsteadyNames;

  private int serial;

  private record Pair(DomainName key, DomainName value) implements Comparable<Pair> {
    @Override
    public int compareTo(Pair other) {
      int order = key.compareTo(other.key);
      return order != 0 ? order : value.compareTo(other.value);
    }
  }

  ZoneReferences(ZoneVersion zone, Dependencies records) {
    forEachReference(zone, records, this::add);
    unsteadyNames = unsteadyNames(zone, PendingReference.in(zone.notes()));
    serial = zone.serial();
  }

  /// Returns the names outside a zone that its records need. This is much faster than building the
  /// sorted tables of an instance.
  static List<DomainName> outsideTargets(ZoneVersion zone, Dependencies records) {
    var targets = new HashSet<DomainName>();
    forEachReference(zone, records, record -> targets.add(record.target()));
    return targets.stream().filter(name -> !name.isAtOrBelow(zone.origin())).toList();
  }

  /// Visits the references of the zone's records, and those that its timed changes will write.
  private static void forEachReference(
      ZoneVersion zone, Dependencies records, Consumer<RecordTarget> visitor) {
    records.forEach(visitor);
    PendingReference.in(zone.notes()).forEach(it -> visitor.accept(it.record()));
  }

  private static List<DomainName> unsteadyNames(ZoneVersion zone, List<PendingReference> pending) {
    return Stream.concat(
            SourceRecord.in(zone).stream().map(SourceRecord::owner),
            pending.stream().map(it -> it.record().owner()))
        .toList();
  }

  int serial() {
    return serial;
  }

  private void add(RecordTarget record) {
    byTarget.add(new Pair(record.target(), record.owner()));
    byOwner.add(new Pair(record.owner(), record.target()));
  }

  /// Reads the changed names again, and returns their former and their new targets.
  Set<DomainName> update(ZoneVersion zone, Dependencies records, Collection<DomainName> changed) {
    var owners = new HashSet<>(changed);
    var pending = PendingReference.in(zone.notes());
    owners.addAll(unsteadyNames);
    unsteadyNames = unsteadyNames(zone, pending);
    owners.addAll(unsteadyNames);
    serial = zone.serial();
    var targets = new HashSet<DomainName>();
    for (var owner : owners) {
      for (var target : from(byOwner, owner, owner::equals).toList()) {
        byOwner.remove(new Pair(owner, target));
        byTarget.remove(new Pair(target, owner));
        targets.add(target);
      }
      for (var record : records.at(owner)) {
        add(record);
        targets.add(record.target());
      }
    }
    for (var reference : pending) {
      add(reference.record());
      targets.add(reference.record().target());
    }
    return targets;
  }

  List<DomainName> targets() {
    return byTarget.stream().map(Pair::key).distinct().toList();
  }

  Stream<DomainName> owners(DomainName target) {
    return from(byTarget, target, target::equals);
  }

  Stream<DomainName> ownersInTree(DomainName top) {
    return from(byTarget, top, target -> target.isAtOrBelow(top));
  }

  /// The root is the first name in canonical order, and the names below a name follow it directly.
  private static Stream<DomainName> from(
      NavigableSet<Pair> pairs, DomainName first, Predicate<DomainName> isSelected) {
    return Stream.iterate(
            pairs.ceiling(new Pair(first, DomainName.ROOT)),
            pair -> pair != null && isSelected.test(pair.key()),
            pairs::higher)
        .map(Pair::value);
  }
}
