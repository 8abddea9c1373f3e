package io.swarmdns.server.daemon;

import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.dnssec.ParentSides;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.cluster.node.ClusterContext;
import java.util.Optional;

/// Creates the clients with which a node queries other DNS servers.
record OtherDnsServers(ClusterContext cluster, ClientSockets sockets) {
  DnsClient client() {
    return new DnsClient(TransferLimits.DEFAULT, sockets, cluster.clock(), cluster.random());
  }

  /// Uses [TransferLimits#SMALL], because an administrator might be waiting for the result.
  RRsetClient rrsetClient() {
    return new RRsetClient(client().withLimits(TransferLimits.SMALL));
  }

  /// Returns the check that queries name servers for their DNSKEY records.
  DnskeyCheck dnskeyCheck() {
    return new DnskeyCheck(
        cluster::settings, new ClusterDnsAddresses(cluster)::liveAddresses, rrsetClient());
  }

  ParentZones parentZones() {
    var locator = new ZoneLocator(cluster::settings, cluster.store());
    return new ParentZones(
        new ParentSides(
            locator,
            zone ->
                locator.groupOf(zone).stream()
                    .mapToObj(cluster.groups())
                    .flatMap(Optional::stream)
                    .findFirst(),
            cluster.holders()::peerPorts,
            dnskeyCheck()));
  }
}
