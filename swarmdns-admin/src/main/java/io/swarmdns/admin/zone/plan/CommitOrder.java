package io.swarmdns.admin.zone.plan;

import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.settings.Settings;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Finds the zones of a plan that must be committed before others, so that no answer breaks in
/// between: a target appears before its references and disappears after them, and a child zone
/// appears before its parent gives up its names. The result can have cycles.
final class CommitOrder {
  private final PlannedZones plan;
  private final Views views;
  private final Map<ZoneId, Set<ZoneId>> predecessors = new HashMap<>();

  /// The names at which each zone gains or loses an RRset.
  private final Map<ZoneId, Set<DomainName>> gained = new HashMap<>();

  private final Map<ZoneId, Set<DomainName>> lost = new HashMap<>();

  CommitOrder(Settings settings, PlannedZones plan) {
    this.plan = plan;
    views = ViewSettings.views(settings);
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
      for (var record : Dependencies.added(change)) {
        holder(id, record.target(), Side.AFTER)
            .filter(it -> !parent.equals(Optional.of(it)) && answers(gained, it, record.target()))
            .ifPresent(it -> add(it, id));
      }
      for (var record : Dependencies.added(change.inverted())) {
        holder(id, record.target(), Side.BEFORE)
            .filter(it -> answers(lost, it, record.target()))
            .ifPresent(it -> add(id, it));
      }
    }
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
