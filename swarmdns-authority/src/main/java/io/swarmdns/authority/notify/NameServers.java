package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The servers in zones' NS records, without those of this swarm. Thread-safe.
public final class NameServers {
  /// How long addresses are remembered: many zones have the same servers.
  static final Duration REMEMBERED = Duration.ofMinutes(5);

  private static final int REMEMBERED_MAX = 10_000;
  private static final int OF_ZONE_MAX = 20;

  private final ZoneRecords records;
  private final Resolver resolver;
  private final Predicate<ServerAddress> isOurs;
  private final int port;
  private final LongSupplier millis;

  private final Map<DomainName, Known> known =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<DomainName, Known> eldest) {
          return size() > REMEMBERED_MAX;
        }
      };

  private record Known(List<InetAddress> addresses, long untilMillis) {}

  /// Finds the addresses of names in zones that are not here.
  @FunctionalInterface
  public interface Resolver {
    /// Blocks.
    InetAddress[] addresses(String name) throws UnknownHostException;
  }

  /// @param isOurs whether a node of this swarm answers at an address
  /// @param port where name servers answer
  public NameServers(
      ZoneRecords records,
      Resolver resolver,
      Predicate<ServerAddress> isOurs,
      int port,
      LongSupplier millis) {
    this.records = records;
    this.resolver = resolver;
    this.isOurs = isOurs;
    this.port = port;
    this.millis = millis;
  }

  /// Those of a zone. Blocks while their names are looked up.
  List<ServerAddress> of(DomainName zone) {
    return records.find(zone, zone, RrType.NS).stream()
        .flatMap(servers -> servers.records().stream())
        .flatMap(data -> addresses(DomainName.ofWire(data, 0, data.length)).stream())
        .filter(address -> !address.isAnyLocalAddress() && !address.isMulticastAddress())
        .map(address -> new ServerAddress(address, port))
        .filter(address -> !isOurs.test(address))
        .distinct()
        .limit(OF_ZONE_MAX)
        .toList();
  }

  private List<InetAddress> addresses(DomainName server) {
    long now = millis.getAsLong();
    synchronized (known) {
      var before = known.get(server);
      if (before != null && before.untilMillis > now) {
        return before.addresses;
      }
    }
    var found = find(server);
    synchronized (known) {
      known.remove(server);
      known.put(server, new Known(found, now + REMEMBERED.toMillis()));
    }
    return found;
  }

  private List<InetAddress> find(DomainName server) {
    var here = new ArrayList<InetAddress>();
    Stream.of(RrType.A, RrType.AAAA)
        .flatMap(type -> records.find(server, type).stream())
        .flatMap(addresses -> addresses.records().stream())
        .forEach(data -> address(data).ifPresent(here::add));
    if (!here.isEmpty()) {
      return here;
    }
    try {
      return List.of(resolver.addresses(server.toString()));
    } catch (UnknownHostException e) {
      return List.of(); // and once more in some minutes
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
