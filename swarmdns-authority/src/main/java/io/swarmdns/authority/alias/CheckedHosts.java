package io.swarmdns.authority.alias;

import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.TargetCheck;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/// Resolves the host names of health checks, with the view and privacy rules of ALIAS records.
/// Blocks.
public record CheckedHosts(AliasLookups lookups) {
  private static final int HOPS_MAX = 16;

  /// Returns the IPv4 addresses or, if there are none, the IPv6 addresses. The list is empty only
  /// if the host is known to have no address.
  ///
  /// @throws IOException if the addresses are unknown
  public List<InetAddress> addresses(TargetCheck check) throws IOException {
    var name = DomainName.parse(check.host());
    var target =
        check.zone().isEmpty()
            ? AliasTarget.first(name)
            : lookups.seenFrom(ZoneId.parse(check.zone()), name);
    for (int hops = 0; hops < HOPS_MAX; hops++) {
      switch (lookups.anywhere(target)) {
        case AliasStep.Redirect next -> target = target.withName(next.target());
        case AliasStep.Found found -> {
          return addresses(found);
        }
        case AliasStep.Failed failed when failed.isNxdomain() -> {
          return List.of();
        }
        case AliasStep.Failed failed -> throw new IOException(failed.reason());
        case AliasStep.Hidden hidden -> throw new IOException(hidden.reason());
      }
    }
    throw new IOException("the CNAME chain of " + name + " is a loop or too long");
  }

  private static List<InetAddress> addresses(AliasStep.Found found) throws IOException {
    var all =
        Stream.concat(
                found.addresses().stream().map(AliasChain::target),
                found.plans().stream().flatMap(AliasChain::targets))
            .flatMap(target -> target.address().stream())
            .distinct()
            .toList();
    var ipv4 = all.stream().filter(Inet4Address.class::isInstance).toList();
    if (ipv4.isEmpty() && !found.errors().isEmpty()) {
      throw new IOException(String.join("; ", found.errors().values()));
    }
    return ipv4.isEmpty() ? all : ipv4;
  }
}
