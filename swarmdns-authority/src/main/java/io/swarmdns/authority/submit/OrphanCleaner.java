package io.swarmdns.authority.submit;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.DeletedZoneSerials;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Zone;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Cleans up after interrupted edits in a placement group. Acts only on the group's leader.
/// Confined to one thread; the methods block.
public final class OrphanCleaner {
  private static final Logger LOG = LoggerFactory.getLogger(OrphanCleaner.class);

  private final String author;
  private final GroupContext group;
  private final GroupContext rootGroup;
  private final SettingsWriter clusterSettings;
  private final ZoneMove moves;
  private final ZoneLifetimes lifetimes;
  private final ZonePrivacy privacy;
  private final Orphans orphans = new Orphans();

  /// The zones whose privacy was incomplete at the previous check.
  private Set<ZoneId> incomplete = Set.of();

  /// Creates a cleaner for one placement group.
  ///
  /// @param node this node's name
  /// @param rootGroup placement group 0
  /// @param clusterSettings changes the cluster-wide settings
  public OrphanCleaner(
      String node,
      GroupContext group,
      GroupContext rootGroup,
      SettingsWriter clusterSettings,
      ZoneMove moves) {
    author = "node " + node;
    this.group = group;
    this.rootGroup = rootGroup;
    this.clusterSettings = clusterSettings;
    this.moves = moves;
    lifetimes = new ZoneLifetimes(rootGroup, clusterSettings);
    privacy = new ZonePrivacy(group, clusterSettings);
  }

  /// Checks the group for inconsistencies, and repairs those that have outlasted the grace period.
  /// Call this method periodically.
  public void cleanUp(long nowMillis) throws InterruptedException {
    boolean leads = group.log().status().isLeader();
    for (var orphan : orphans.due(leads ? findOrphans() : Set.of(), nowMillis)) {
      LOG.info("cleaning up after an interrupted change of zone {}", orphan.zone());
      clear(orphan);
    }
    repairPrivacy(leads ? privacy.incomplete() : Set.of());
    if (leads && group.number() == 0) {
      pruneSerials();
    }
  }

  /// One change removes only a limited number of serials.
  private void pruneSerials() throws InterruptedException {
    while (new DeletedZoneSerials(group.state().settings()).pruning().isPresent()) {
      clusterSettings.change(author, now -> new DeletedZoneSerials(now).pruning());
    }
  }

  /// Repairs a zone at the second check, because a zone is also incomplete while it is being made
  /// public.
  private void repairPrivacy(Set<ZoneId> now) throws InterruptedException {
    for (var zone : now.stream().filter(incomplete::contains).toList()) {
      var outcome = privacy.makePrivate(author, zone);
      LOG.info("completing the record that zone {} is private: {}", zone, outcome.text());
    }
    incomplete = now;
  }

  private Set<Orphans.Orphan> findOrphans() {
    var found =
        Orphans.find(
            group.number(),
            rootGroup.state().settings().placedZones(),
            group.store().current().zones().stream().map(Zone::id).toList());
    var own = group.state().settings(); // Only group 0 has signing state.
    own.all(Kind.SIGNED_ZONE).stream()
        .map(setting -> ZoneId.parse(setting.getKey().getName()))
        .filter(zone -> lifetimes.leftoverKeys(own, zone).isPresent())
        .forEach(zone -> found.add(new Orphans.LeftoverKeys(zone)));
    return found;
  }

  private void clear(Orphans.Orphan orphan) throws InterruptedException {
    // A failed repair is retried at the next check.
    switch (orphan) {
      case Orphans.UnusedName(var zone, var placed) ->
          new ZoneNameRegistry(group, rootGroup, clusterSettings)
              .release(author, List.of(zone), (_, it) -> it.equals(placed));
      case Orphans.UnpublishedZone(var zone, var placed) ->
          clusterSettings.tryChange(
              author, now -> ZoneNameRegistry.publishChange(now, List.of(zone), placed::equals));
      case Orphans.UnregisteredZone(var zone) ->
          clusterSettings.tryChange(author, now -> reserveName(now, zone));
      case Orphans.StaleCopy(var zone, PlacedZone _) ->
          moves.removeCopy(author, zone, group.number());
      case Orphans.LeftoverKeys(var zone) -> lifetimes.reconcile(author, zone);
    }
  }

  private Optional<SettingsChange.Builder> reserveName(Settings now, ZoneId zone) {
    if (now.placedZones().containsKey(zone) || rootGroup.store().current().get(zone) != null) {
      return Optional.empty();
    }
    var setting =
        ZoneNameRegistry.setting(zone, PlacedZone.newBuilder().setGroup(group.number()).build());
    return Optional.of(SettingsChange.newBuilder().addAbsent(setting.getKey()).addSet(setting));
  }
}
