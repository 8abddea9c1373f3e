package io.swarmdns.admin.check;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.proto.ManagedCertificate.Challenge;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.check.StoredZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.text.AddressText;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/// Finds the servers in the NS records that still answer without an ACME challenge. After a timeout
/// or an error, the CA's resolver queries another server, so only an outdated answer fails the
/// validation. Blocks.
public final class ChallengePropagation {
  private static final int SERVERS_MAX = 20;

  private final ClusterRecords records;
  private final List<Zone> zones = new ArrayList<>();

  private record Zone(ZoneId id, int serial, Set<InetAddress> servers, Challenge challenge) {}

  /// @param challenges have been added in one change per zone, so one of them stands for its zone
  public ChallengePropagation(ClusterRecords records, List<Challenge> challenges) {
    this.records = records;
    var byZone = new TreeMap<ZoneId, Challenge>();
    challenges.forEach(each -> byZone.put(ZoneId.parse(each.getZone()), each));
    byZone.forEach((id, challenge) ->
        zones.add(new Zone(id, records.info(id).getSerial(), nameServers(id), challenge)));
  }

  private Optional<OutsideQueries> outside(ZoneId zone) {
    var context = records.context();
    return context
        .steering()
        .aliases()
        .get()
        .filter(_ -> isPublic(zone))
        .map(aliases -> new OutsideQueries(context, aliases.lookups().resolver(), Reach.ANY));
  }

  private boolean isPublic(ZoneId zone) {
    return records.publicZone(zone.origin()).equals(Optional.of(zone));
  }

  private Set<InetAddress> nameServers(ZoneId zone) {
    var addresses = new LinkedHashSet<InetAddress>();
    var queries = outside(zone);
    for (var name :
        records.at(zone, zone.origin()).getOrDefault("NS", List.of()).stream()
            .limit(SERVERS_MAX)
            .toList()) {
      var host = DomainName.parse(name);
      var own = ownAddresses(zone, host);
      try {
        addresses.addAll(
            own.isEmpty() && queries.isPresent() ? queries.get().host(host).addresses() : own);
      } catch (IOException _) {
        // A server without a known address does not delay the order.
      }
    }
    addresses.removeIf(address -> address.isAnyLocalAddress() || address.isMulticastAddress());
    return addresses;
  }

  private List<InetAddress> ownAddresses(ZoneId zone, DomainName host) {
    var holder = isPublic(zone) ? records.publicZone(host) : records.zoneInView(zone.view(), host);
    var rrsets = holder.map(id -> records.at(id, host)).orElse(Map.of());
    return Stream.of("A", "AAAA")
        .flatMap(type -> rrsets.getOrDefault(type, List.of()).stream())
        .limit(SERVERS_MAX)
        .map(InetAddress::ofLiteral)
        .toList();
  }

  /// Returns the addresses of the outdated servers.
  public Set<String> outdated() {
    var outdated = new ConcurrentSkipListSet<String>();
    for (var zone : zones) {
      var others = new HashSet<>(zone.servers());
      others.removeIf(address ->
          records
              .context()
              .secondaries()
              .isClusterAddress(new ServerAddress(address, ServerAddress.DNS_PORT)));
      if (!others.isEmpty()) {
        outdated.addAll(outdatedSecondaries(zone));
        outside(zone.id())
            .ifPresent(queries ->
                OutsideQueries.inParallel(
                    others,
                    address -> {
                      if (lacksChallenge(queries, address, zone)) {
                        outdated.add(AddressText.of(address));
                      }
                    }));
      }
    }
    return outdated;
  }

  /// A configured secondary server is queried with its TSIG key, which also reaches private zones
  /// and views.
  private List<String> outdatedSecondaries(Zone zone) {
    return records
        .admin()
        .getZoneAtSecondaries(ZoneRequest.newBuilder().setOrigin(zone.id().toString()).build())
        .getSecondariesList()
        .stream()
        .filter(server ->
            server.getView().isEmpty()
                && server.hasSerial()
                && SerialArithmetic.isAbove(zone.serial(), server.getSerial()))
        .map(server -> ServerAddress.parse(server.getAddress()))
        .filter(server -> zone.servers().contains(server.ip()))
        .map(ServerAddress::shortText)
        .toList();
  }

  private static boolean lacksChallenge(OutsideQueries queries, InetAddress server, Zone zone) {
    try {
      return queries
          .texts(server, zone.id().origin(), DomainName.parse(zone.challenge().getOwner()))
          .stream()
          .map(StoredZoneChecks::text)
          .noneMatch(zone.challenge().getDigest()::equals);
    } catch (IOException | TransferFailed _) {
      return false;
    }
  }
}
