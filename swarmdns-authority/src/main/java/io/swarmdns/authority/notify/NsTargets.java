package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Resolves the name servers in a zone's NS records to addresses for NOTIFY, excluding this
/// cluster's own nodes. Thread-safe.
public final class NsTargets {
  /// How long resolved addresses are cached. Many zones share the same name servers.
  static final Duration CACHE_TTL = Duration.ofMinutes(5);

  private static final int CACHE_SIZE_MAX = 10_000;
  private static final int PER_ZONE_MAX = 20;

  private final LocalRRsetLookup records;
  private final NotifyService.Network network;
  private final LongSupplier millis;

  private final Map<Host, CacheEntry> cache =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Host, CacheEntry> eldest) {
          return size() > CACHE_SIZE_MAX;
        }
      };

  /// @param zone the cluster's zone that has the host's addresses, which depends on the view
  private record Host(DomainName name, Optional<ZoneId> zone) {}

  private record CacheEntry(List<InetAddress> addresses, long untilMillis) {}

  /// Resolves host names that have no address records in the local zones.
  @FunctionalInterface
  public interface Resolver {
    /// Returns the addresses of a host name. Blocks.
    InetAddress[] addresses(String name) throws UnknownHostException;
  }

  NsTargets(LocalRRsetLookup records, NotifyService.Network network, LongSupplier millis) {
    this.records = records;
    this.network = network;
    this.millis = millis;
  }

  /// Returns the addresses of a zone's name servers. Blocks while their names are resolved.
  List<ServerAddress> of(ZoneId zone) {
    return records.find(zone, zone.origin(), RrType.NS).stream()
        .flatMap(servers -> servers.records().stream())
        .map(data -> DomainName.ofWire(data, 0, data.length))
        .flatMap(name -> addresses(new Host(name, records.enclosingZone(name, zone))).stream())
        .filter(address -> !address.isAnyLocalAddress() && !address.isMulticastAddress())
        .map(address -> new ServerAddress(address, network.nameServerPort()))
        .filter(address -> !network.isClusterAddress().test(address))
        .distinct()
        .limit(PER_ZONE_MAX)
        .toList();
  }

  private List<InetAddress> addresses(Host server) {
    long now = millis.getAsLong();
    synchronized (cache) {
      var before = cache.get(server);
      if (before != null && before.untilMillis > now) {
        return before.addresses;
      }
    }
    var found = find(server);
    synchronized (cache) {
      cache.remove(server);
      cache.put(server, new CacheEntry(found, now + CACHE_TTL.toMillis()));
    }
    return found;
  }

  private List<InetAddress> find(Host server) {
    var here = new ArrayList<InetAddress>();
    Stream.of(RrType.A, RrType.AAAA)
        .flatMap(
            type -> server.zone.flatMap(zone -> records.find(zone, server.name, type)).stream())
        .flatMap(addresses -> addresses.records().stream())
        .forEach(data -> address(data).ifPresent(here::add));
    if (!here.isEmpty()) {
      return here;
    }
    try {
      return List.of(network.resolver().addresses(server.name.toString()));
    } catch (UnknownHostException e) {
      return List.of(); // Retried when the cache entry expires.
    }
  }

  private static Optional<InetAddress> address(byte[] data) {
    try {
      return Optional.of(InetAddress.getByAddress(data));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }
}
