package io.swarmdns.authority.notify;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Reads single RRsets from the zones on this node.
///
/// @param stores supplies the zone stores of the placement groups that this node holds
public record LocalRRsetLookup(Supplier<Settings> settings, Supplier<List<ZoneStore>> stores) {
  /// Returns a zone's current SOA record; empty if this node does not have the zone.
  public Optional<RRsetData> soa(ZoneId zone) {
    return find(zone, zone.origin(), RrType.SOA);
  }

  /// Returns whether the settings or the local copy declare a zone private.
  boolean isPrivate(ZoneId zone) {
    return settings.get().isPrivate(zone) || held(zone).anyMatch(it -> it.current().isPrivate());
  }

  private Stream<Zone> held(ZoneId zone) {
    return stores.get().stream().flatMap(store -> Stream.ofNullable(store.current().get(zone)));
  }

  /// Returns the closest enclosing zone of a name server's name in the view of the zone that lists
  /// the server. Private zones count only if that zone is private too.
  Optional<ZoneId> enclosingZone(DomainName server, ZoneId listedBy) {
    var now = settings.get();
    boolean seesPrivate = isPrivate(listedBy);
    Predicate<ZoneId> isVisible =
        zone ->
            (now.placedZones().containsKey(zone) || held(zone).findAny().isPresent())
                && (seesPrivate || !isPrivate(zone));
    return server
        .upwards()
        .flatMap(
            origin -> ViewSettings.views(now).resolve(listedBy.view(), origin, isVisible).stream())
        .findFirst();
  }

  Optional<RRsetData> find(ZoneId zone, DomainName owner, int type) {
    for (var store : stores.get()) {
      var lease = store.lease(zone);
      if (lease.isPresent()) {
        try (var held = lease.get()) {
          long node = new OwnerLookup(store.hasher()).find(held.get(), owner);
          if (node == 0) {
            return Optional.empty();
          }
          var rrsets = new NodeRRsets(zone.origin());
          rrsets.read(node);
          return Optional.ofNullable(rrsets.ofType(type));
        }
      }
    }
    return Optional.empty();
  }
}
