package io.swarmdns.cluster.node;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.cluster.relay.RouteMonitor;
import io.swarmdns.cluster.relay.RouteMonitor.Coverage;
import io.swarmdns.cluster.replica.LocalGroup;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.routing.relay.PeerRoutes;
import io.swarmdns.routing.relay.RelayPeer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/// Compares the relay's links with the live peers and with the placement of the zones.
record RouteObserver(PeerRoutes routes, Peers peers, LocalGroups groups, GroupContext root) {
  RouteMonitor.Observation observe() {
    var unlinked = new HashSet<String>();
    peers.relayPeers().stream().map(RelayPeer::name).filter(peers::isAlive).forEach(unlinked::add);
    var settings = root.state().settings();
    var missing = new HashSet<>(settings.groups().keySet());
    missing.removeIf(group -> groups.get(group).filter(LocalGroup::isServed).isPresent());
    for (var route : routes.ranking()) {
      unlinked.remove(route.name());
      missing.removeAll(route.groups());
    }
    var zones = settings.placedZones().values();
    missing.removeIf(group -> zones.stream().noneMatch(zone -> zone.getGroup() == group));
    return new RouteMonitor.Observation(unlinked, missing, coverage(zones, missing));
  }

  private Coverage coverage(Collection<PlacedZone> zones, Set<Integer> missing) {
    if (missing.isEmpty()) {
      return Coverage.ALL_ZONES;
    }
    if (root.store().current().size() == 0
        && zones.stream().allMatch(zone -> missing.contains(zone.getGroup()))) {
      return Coverage.NO_ZONE;
    }
    var voters = PeerIds.voters(root.log().status());
    return voters.stream().filter(peers::isAlive).count() > voters.size() / 2
        ? Coverage.SOME_ZONES
        : Coverage.SOME_ZONES_IN_MINORITY;
  }
}
