package io.swarmdns.zone.steer;

import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.text.AddressText;
import io.swarmdns.zone.text.Prefix;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which addresses a health check may connect to, so that checks cannot be used for
/// server-side request forgery. An IPv6 address that embeds an IPv4 address is classified as that
/// IPv4 address. Thread-safe if the predicate is.
public final class AddressGuard {
  private record AddressClass(String description, List<Prefix> networks) {}

  private static final List<AddressClass> RESTRICTED =
      List.of(
          new AddressClass("a loopback address", networks("127.0.0.0/8", "::1")),
          new AddressClass("an unspecified address", networks("0.0.0.0/8", "::")),
          new AddressClass("a link-local address", networks("169.254.0.0/16", "fe80::/10")),
          new AddressClass(
              "a multicast or broadcast address",
              networks("224.0.0.0/4", "255.255.255.255", "ff00::/8")),
          // The endpoints of Alibaba Cloud, Azure, AWS and Google Cloud that are not link-local.
          new AddressClass(
              "the address of a cloud metadata service",
              networks("100.100.100.200", "168.63.129.16", "fd00:ec2::/32", "fd20:ce::254")));

  /// The other special-purpose networks that are not globally reachable (RFC 6890). Documentation
  /// networks are omitted, so that the examples in the manual work with any key.
  private static final List<Prefix> PRIVATE =
      networks(
          "10.0.0.0/8",
          "100.64.0.0/10",
          "172.16.0.0/12",
          "192.0.0.0/24",
          "192.168.0.0/16",
          "198.18.0.0/15",
          "240.0.0.0/4",
          "2001::/23");

  private static final List<Prefix> UNICAST = networks("0.0.0.0/0", "2000::/3");

  /// IPv4-compatible (RFC 4291), IPv4-translated (RFC 2765) and NAT64 addresses (RFC 6052), which
  /// end in an IPv4 address.
  private static final List<Prefix> IPV4_SUFFIX =
      networks("::/96", "::ffff:0:0:0/96", "64:ff9b::/96");

  private static final Prefix SIX_TO_FOUR = Prefix.parse("2002::/16");
  private static final Prefix UNSPECIFIED_OR_LOOPBACK = Prefix.parse("::/127");

  private final List<Prefix> allowNetworks;
  private final Predicate<InetSocketAddress> controlPorts;

  /// @param allowNetworks the value of `health.allow-networks`
  /// @param controlPorts tests whether an address and port belong to a node's control services
  public AddressGuard(List<Prefix> allowNetworks, Predicate<InetSocketAddress> controlPorts) {
    this.allowNetworks = List.copyOf(allowNetworks);
    this.controlPorts = controlPorts;
  }

  /// Returns whether `port` is one of the ports of a node that has the given `swarm.port`: two for
  /// administration and gossip, and one for each of up to 64 placement groups.
  public static boolean isControlPort(int port, int swarmPort) {
    return port >= swarmPort && port < swarmPort + 2 + 64;
  }

  /// Returns whether the address is a global unicast address.
  public static boolean isPublic(InetAddress address) {
    var plain = unwrap(address);
    return contains(UNICAST, plain) && !contains(PRIVATE, plain) && restriction(plain).isEmpty();
  }

  /// Returns the reason why a check must not connect to this address and port, or empty if it may.
  /// The allowed networks do not widen [Reach#PUBLIC_ONLY].
  public Optional<String> refusal(InetAddress address, int port, Reach reach) {
    var plain = unwrap(address);
    boolean isControl = controlPorts.test(new InetSocketAddress(plain, port));
    if (reach == Reach.PUBLIC_ONLY) {
      return isPublic(plain) && !isControl
          ? Optional.empty()
          : Optional.of(
              AddressText.of(address)
                  + (isControl
                      ? " port " + port + " is a control port"
                      : " is not a public address")
                  + ", which a zone-scoped key may not check");
    }
    if (contains(allowNetworks, address) || contains(allowNetworks, plain)) {
      return Optional.empty();
    }
    return restriction(plain)
        .map(description -> " is " + description)
        .or(() ->
            isControl ? Optional.of(" port " + port + " is a control port") : Optional.empty())
        .map(reason ->
            AddressText.of(address)
                + reason
                + "; to check it, add the address to health.allow-networks on every node");
  }

  private static Optional<String> restriction(InetAddress plain) {
    return RESTRICTED.stream()
        .filter(kind -> contains(kind.networks(), plain))
        .map(AddressClass::description)
        .findFirst();
  }

  /// Returns the IPv4 address that is embedded in an IPv6 address, or else the address itself.
  private static InetAddress unwrap(InetAddress address) {
    byte[] bytes = address.getAddress();
    var plain = ofBytes(bytes); // converts an IPv4-mapped address, and drops a scope ID
    if (contains(IPV4_SUFFIX, plain) && !UNSPECIFIED_OR_LOOPBACK.contains(plain)) {
      return ofBytes(Arrays.copyOfRange(bytes, 12, 16));
    }
    return SIX_TO_FOUR.contains(plain) ? ofBytes(Arrays.copyOfRange(bytes, 2, 6)) : plain;
  }

  private static InetAddress ofBytes(byte[] bytes) {
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new AssertionError("an array of 4 or 16 bytes was not accepted as an IP address", e);
    }
  }

  /// Compares bytes instead of calling [Prefix#contains], which is too slow for every probe.
  private static boolean contains(List<Prefix> networks, InetAddress address) {
    byte[] bytes = address.getAddress();
    for (var network : networks) {
      byte[] first = network.address().getAddress();
      if (first.length == bytes.length && commonBits(first, bytes) >= network.length()) {
        return true;
      }
    }
    return false;
  }

  private static int commonBits(byte[] one, byte[] other) {
    int at = Arrays.mismatch(one, other);
    return at < 0
        ? one.length * 8
        : at * 8 + Integer.numberOfLeadingZeros((one[at] ^ other[at]) << 24);
  }

  private static List<Prefix> networks(String... texts) {
    return Stream.of(texts).map(Prefix::parse).toList();
  }
}
