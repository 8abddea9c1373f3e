package io.swarmdns.authority.jobs;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/// The services of a node that the leader's jobs use. Thread-safe.
///
/// @param node the name of this node
/// @param rootGroup placement group 0, which stores the cluster's settings
/// @param locks prevent two jobs from editing the same zone at the same time
public record JobContext(
    String node,
    GroupContext rootGroup,
    GroupEvents events,
    SettingsWriter settings,
    ZoneLocks locks,
    RandomGenerator random) {
  public JobScheduler scheduler() {
    return events.scheduler();
  }

  /// The placement groups that this node holds, by number.
  public IntFunction<Optional<GroupContext>> groups() {
    return events.groups();
  }

  /// The current settings of the cluster.
  public Settings cluster() {
    return rootGroup.state().settings();
  }

  /// The zones that have a setting of the given kind.
  public List<ZoneId> zonesWith(Kind kind) {
    return cluster().all(kind).stream()
        .map(setting -> ZoneId.parse(setting.getKey().getName()))
        .toList();
  }

  public ZoneLocator locator() {
    return new ZoneLocator(this::cluster, rootGroup.store());
  }

  public ZoneNameRegistry nameRegistry(GroupContext group) {
    return new ZoneNameRegistry(group, rootGroup, settings);
  }

  /// The placement group of a zone, if this node holds it.
  public Optional<GroupContext> heldGroup(ZoneId zone) {
    var number = locator().groupOf(zone);
    return number.isEmpty() ? Optional.empty() : groups().apply(number.getAsInt());
  }

  /// Whether the settings or this node's copy declare a zone private.
  public boolean isPrivate(ZoneId zone) {
    return cluster().isPrivate(zone)
        || heldGroup(zone)
            .map(group -> group.store().current().get(zone))
            .filter(held -> held.current().isPrivate())
            .isPresent();
  }

  /// The placement group of a zone, if this node leads it.
  public Optional<GroupContext> ledGroup(ZoneId zone) {
    return heldGroup(zone).filter(group -> events.leads(group.number()));
  }

  public Optional<GroupContext> ledGroup(int number) {
    return groups().apply(number).filter(_ -> events.leads(number));
  }
}
