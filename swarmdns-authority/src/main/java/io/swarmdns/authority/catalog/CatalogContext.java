package io.swarmdns.authority.catalog;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/// The node that catalogs are kept at.
///
/// @param rootGroup group 0, which has the swarm's settings
/// @param groups the placement groups that the node holds, by number
/// @param settings changes the swarm's
/// @param workers run what blocks, a virtual thread each
/// @param timer for delays; nothing that blocks runs there
public record CatalogContext(
    GroupContext rootGroup,
    IntFunction<Optional<GroupContext>> groups,
    SettingsWriter settings,
    ExecutorService workers,
    ScheduledExecutorService timer,
    RandomGenerator random) {

  Settings cluster() {
    return rootGroup.state().settings();
  }

  ZoneLocator places() {
    return new ZoneLocator(this::cluster, rootGroup.store());
  }

  /// A placement group, if this node leads it.
  Optional<GroupContext> groupIfLeader(int number) {
    return groups.apply(number).filter(group -> group.log().status().isLeader());
  }

  /// The placement group of a zone, if this node leads it.
  Optional<GroupContext> zoneGroupIfLeader(DomainName zone) {
    var group = places().groupOf(zone);
    return group.isPresent() ? groupIfLeader(group.getAsInt()) : Optional.empty();
  }

  /// Whether catalogs of either kind concern anybody.
  boolean hasCatalogs() {
    return !cluster().all(Kind.FOLLOWED_CATALOG).isEmpty()
        || !cluster().all(Kind.OFFERED_CATALOG).isEmpty();
  }
}
