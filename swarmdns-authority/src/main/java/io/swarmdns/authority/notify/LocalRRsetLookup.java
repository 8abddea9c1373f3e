package io.swarmdns.authority.notify;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads single RRsets from the zones on this node.
///
/// @param stores supplies the zone stores of the placement groups that this node holds
public record LocalRRsetLookup(Supplier<List<ZoneStore>> stores) {
  /// Returns a zone's current SOA record; empty if this node does not have the zone.
  public Optional<RRsetData> soa(ZoneId zone) {
    return find(zone, zone.origin(), RrType.SOA);
  }

  /// Looks up an RRset in the closest enclosing zone of the default view on this node.
  Optional<RRsetData> find(DomainName owner, int type) {
    for (var zone = Optional.of(owner); zone.isPresent(); zone = zone.get().parent()) {
      var enclosing = ZoneId.of(zone.get());
      if (stores.get().stream().anyMatch(store -> store.current().get(enclosing) != null)) {
        return find(enclosing, owner, type);
      }
    }
    return Optional.empty();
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
