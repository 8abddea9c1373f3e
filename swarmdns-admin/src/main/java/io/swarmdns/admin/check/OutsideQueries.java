package io.swarmdns.admin.check;

import io.swarmdns.admin.finding.OutsideHosts;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.client.DelegationClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.StubResolver;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.cluster.stats.Resolution;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.text.AddressText;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Sends all queries of one external check, and so enforces privacy, the address restrictions and
/// the time limit. Blocks; thread-safe.
final class OutsideQueries implements OutsideHosts {
  private static final Duration TIME_MAX = Duration.ofSeconds(15);
  private static final int CONCURRENT_MAX = 32;

  private final AdminContext context;
  private final StubResolver resolver;
  private final Reach reach;
  private final long endNanos = System.nanoTime() + TIME_MAX.toNanos();
  private final Map<DomainName, Host> hosts = new ConcurrentHashMap<>();

  record Host(boolean exists, boolean isCname, Set<InetAddress> addresses) {}

  OutsideQueries(AdminContext context, StubResolver resolver, Reach reach) {
    this.context = context;
    this.resolver = resolver;
    this.reach = reach;
  }

  static <T> void inParallel(Collection<T> items, Consumer<T> check) {
    items.stream()
        .gather(
            Gatherers.mapConcurrent(
                CONCURRENT_MAX,
                item -> {
                  check.accept(item);
                  return item;
                }))
        .forEach(_ -> {});
  }

  /// Whether the closest zone of a name is private, or exists only in views.
  static boolean isInternal(AdminContext context, DomainName name) {
    var settings = context.clusterSettings();
    for (var origin : name.upwards().toList()) {
      var zone = ZoneId.of(origin);
      if (ZoneVisibility.isPrivate(settings, zone) || context.served().isPrivate(zone)) {
        return true;
      }
      if (context.locator().isKnown(zone)) {
        return false;
      }
      if (settings.views().stream()
          .anyMatch(view -> context.locator().isKnown(new ZoneId(origin, view.getName())))) {
        return true;
      }
    }
    return false;
  }

  private void admit(DomainName name) throws IOException {
    if (isInternal(context, name)) {
      throw new IOException("the name is not sent to other servers");
    }
    if (System.nanoTime() - endNanos > 0) {
      throw new IOException(
          "the check has reached its time limit of " + TIME_MAX.toSeconds() + " s");
    }
  }

  /// Returns empty for NXDOMAIN.
  ///
  /// @throws IOException if the result is unknown
  Optional<StubResolver.Answer> resolve(DomainName name, int type) throws IOException {
    admit(name);
    try {
      return resolver.query(name, type);
    } catch (TransferFailed e) {
      throw new IOException(reach == Reach.ANY ? e.reason() : "the resolver has no answer", e);
    }
  }

  Host host(DomainName name) throws IOException {
    var known = hosts.get(name);
    if (known != null) {
      return known;
    }
    var ipv4 = resolve(name, RrType.A);
    var ipv6 = ipv4.isEmpty() ? ipv4 : resolve(name, RrType.AAAA);
    var host =
        new Host(
            ipv4.isPresent(),
            ipv4.filter(answer -> !answer.cnames().isEmpty()).isPresent(),
            addresses(
                Stream.concat(ipv4.stream(), ipv6.stream())
                    .flatMap(answer -> answer.records().stream())));
    hosts.put(name, host);
    return host;
  }

  @Override
  public Map<DomainName, Resolution> resolve(Set<DomainName> names) {
    var results = new ConcurrentHashMap<DomainName, Resolution>();
    inParallel(names, name -> results.put(name, resolution(name)));
    return results;
  }

  private Resolution resolution(DomainName name) {
    try {
      var host = host(name);
      var kind = host.addresses().isEmpty() ? Kind.NO_ADDRESS : Kind.ADDRESS;
      return new Resolution(host.exists() ? kind : Kind.NXDOMAIN, "");
    } catch (IOException e) {
      return new Resolution(Kind.UNKNOWN, String.valueOf(e.getMessage()));
    }
  }

  static Set<InetAddress> addresses(Stream<byte[]> records) throws IOException {
    var addresses = new LinkedHashSet<InetAddress>();
    for (byte[] rdata : records.toList()) {
      addresses.add(InetAddress.getByAddress(rdata));
    }
    return addresses;
  }

  /// See [DelegationClient#serial].
  int serial(InetAddress address, DomainName zone) throws IOException, TransferFailed {
    return new DelegationClient(resolver.client()).serial(server(address, zone), zone);
  }

  /// See [DelegationClient#texts].
  List<byte[]> texts(InetAddress address, DomainName zone, DomainName owner)
      throws IOException, TransferFailed {
    return new DelegationClient(resolver.client()).texts(server(address, zone), owner);
  }

  DelegationClient.Delegation delegation(InetAddress parent, DomainName zone)
      throws IOException, TransferFailed {
    return new DelegationClient(resolver.client()).delegation(server(parent, zone), zone);
  }

  /// Hides the internal addresses that the resolver knows from a restricted caller.
  String text(InetAddress address) {
    return reach == Reach.ANY || AddressGuard.isPublic(address)
        ? AddressText.of(address)
        : "internal address";
  }

  private ServerAddress server(InetAddress address, DomainName zone) throws IOException {
    admit(zone);
    var refusal = context.checkGuard().refusal(address, ServerAddress.DNS_PORT, reach);
    if (refusal.isPresent()) {
      throw new IOException(
          reach == Reach.ANY
              ? refusal.get()
              : "a credential for some zones can check only public addresses");
    }
    try {
      return new ServerAddress(address, ServerAddress.DNS_PORT);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
