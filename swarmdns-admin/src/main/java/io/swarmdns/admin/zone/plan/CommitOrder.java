package io.swarmdns.admin.zone.plan;

import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Kind;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.view.Views;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Finds the zones of a plan that must be committed before others, so that no answer breaks in
/// between: a target appears before its references and disappears after them, and a child zone
/// appears before its parent gives up its names. The result can have cycles.
final class CommitOrder {
  private final PlannedZones plan;
  private final Views views;
  private final ClusterView before;
  private final ClusterView after;
  private final Map<ZoneId, Set<ZoneId>> predecessors = new HashMap<>();

  /// The names at which each zone gains or loses an RRset.
  private final Map<ZoneId, Set<DomainName>> gained = new HashMap<>();

  private final Map<ZoneId, Set<DomainName>> lost = new HashMap<>();

  /// @param isReadable selects the zones through which aliases are followed
  CommitOrder(StoredNames stored, PlannedZones plan, Predicate<ZoneId> isReadable) {
    this.plan = plan;
    views = ViewSettings.views(stored.context().clusterSettings());
    before = new ClusterView(stored, plan, Side.BEFORE, isReadable);
    after = new ClusterView(stored, plan, Side.AFTER, isReadable);
    for (var zone : plan.allZones()) {
      for (var change : zone.changes()) {
        if (change.before() == null || change.after() == null) {
          (change.before() == null ? gained : lost)
              .computeIfAbsent(zone.id(), _ -> new HashSet<>())
              .add(change.owner());
        }
      }
    }
    plan.allZones().forEach(this::addDependencies);
  }

  Set<ZoneId> before(ZoneId zone) {
    return predecessors.getOrDefault(zone, Set.of());
  }

  private void addDependencies(PlannedZone zone) {
    var id = zone.id();
    var parent =
        id.origin()
            .parent()
            .filter(_ -> zone.kind() == Kind.CREATED)
            .flatMap(above -> holder(id, above, Side.BEFORE));
    parent.ifPresent(it -> add(id, it));
    for (var change : zone.changes()) {
      // Each node reports the predecessors of its own zones only.
      if (plan.isJudgedHere(id)) {
        for (var name : chains(after, id, Dependencies.added(change))) {
          holder(id, name, Side.AFTER)
              .filter(it -> !parent.equals(Optional.of(it)) && answers(gained, it, name))
              .ifPresent(it -> add(it, id));
        }
      }
      if (!lost.isEmpty()) {
        for (var name : chains(before, id, Dependencies.added(change.inverted()))) {
          holder(id, name, Side.BEFORE)
              .filter(it -> answers(lost, it, name))
              .ifPresent(it -> add(id, it));
        }
      }
    }
  }

  /// Returns the targets of some records, and the names to which their aliases lead.
  private static Set<DomainName> chains(ClusterView view, ZoneId from, List<RecordTarget> records) {
    var names = new HashSet<DomainName>();
    for (var record : records) {
      var name = record.target();
      for (int hops = 0; hops < ClusterView.HOPS_MAX && names.add(name); hops++) {
        var next = view.lookUp(from, name).state().getNext();
        name = next.isEmpty() ? name : DomainName.parse(next);
      }
    }
    return names;
  }

  /// Returns the planned zone that answers a name for the clients of another zone. The base zone
  /// stands in for a view's zone that is not planned, because an overlay follows its base.
  private Optional<ZoneId> holder(ZoneId from, DomainName name, Side side) {
    return views
        .closest(from.view(), name, zone -> plan.exists(zone, side))
        .map(zone -> plan.find(zone).isPresent() ? zone : ZoneId.of(zone.origin()))
        .filter(zone -> plan.find(zone).isPresent());
  }

  /// Whether one of a zone's names is the target, or a wildcard above it.
  private static boolean answers(
      Map<ZoneId, Set<DomainName>> names, ZoneId zone, DomainName target) {
    var owners = names.getOrDefault(zone, Set.of());
    return owners.contains(target)
        || target
            .upwards()
            .skip(1)
            .flatMap(above -> Dependencies.below(above).stream())
            .anyMatch(owners::contains);
  }

  private void add(ZoneId earlier, ZoneId later) {
    if (!earlier.equals(later)) {
      predecessors.computeIfAbsent(later, _ -> new TreeSet<>()).add(earlier);
    }
  }
}
