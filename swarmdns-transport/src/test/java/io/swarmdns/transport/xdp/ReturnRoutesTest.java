package io.swarmdns.transport.xdp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.transport.xdp.ReturnRoutes.NextHop;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReturnRoutesTest {
  private static final NetworkLink LINK = new NetworkLink("eth0", 2, 0xa, 9000);
  private static final Optional<InetAddress> GATEWAY =
      Optional.of(InetAddress.ofLiteral("192.0.2.254"));

  private final ReturnRoutes routes =
      new ReturnRoutes(
          LINK,
          List.of(
              remote("0.0.0.0/0", 20, 9000, 3, GATEWAY),
              remote("0.0.0.0/0", 10, 9000, 2, GATEWAY),
              remote("::/0", 10, 9000, 2, GATEWAY),
              remote("10.0.0.0/8", 0, 9000, 3, GATEWAY),
              remote("10.1.0.0/16", 0, 1300, 2, GATEWAY),
              remote("127.1.0.0/16", 0, 9000, 2, GATEWAY),
              remote("192.0.2.0/24", 0, 9000, 2, Optional.empty()),
              remote("192.0.2.8/30", 0, 9000, 3, GATEWAY),
              own("127.0.0.1/32", KernelRoute.Kind.LOCAL),
              own("203.0.113.53/32", KernelRoute.Kind.LOCAL),
              own("192.0.2.255/32", KernelRoute.Kind.SPECIAL)),
          Map.of(
              GATEWAY.orElseThrow(), new NetworkLink.Neighbor(0xb, true),
              InetAddress.ofLiteral("192.0.2.7"), new NetworkLink.Neighbor(0xc, true),
              InetAddress.ofLiteral("192.0.2.9"), new NetworkLink.Neighbor(0xd, false),
              InetAddress.ofLiteral("192.0.2.255"), new NetworkLink.Neighbor(0xe, false)));

  @Test
  void theBestRouteDeterminesTheNextHopAndMtu() {
    assertEquals(new NextHop(0xb, 1500, true), lookUp("198.51.100.1"));
    assertEquals(new NextHop(0xb, 1280, true), lookUp("2001:db8::1"));
    assertEquals(new NextHop(0xb, 1300, true), lookUp("10.1.0.1"));
    assertEquals(new NextHop(0xc, 1500, false), lookUp("192.0.2.7"));
  }

  @Test
  void otherInterfacesAndUnknownNeighborsAreLeftToTheKernel() {
    for (String source : List.of("10.2.0.1", "192.0.2.9", "192.0.2.6")) {
      assertEquals(NextHop.KERNEL, lookUp(source), source);
    }
  }

  @Test
  void reservedAndOwnSourcesAreLeftToTheKernel() {
    for (String source :
        List.of(
            "127.1.0.1", "0.0.0.0", "224.0.0.1", "192.0.2.255", "203.0.113.53", "::1", "ff02::1")) {
      assertEquals(NextHop.KERNEL, lookUp(source), source);
    }
  }

  @Test
  void loopbackAndBroadcastAddressesAreNotDestinations() {
    assertEquals(List.of(InetAddress.ofLiteral("203.0.113.53")), routes.localAddresses());
  }

  @Test
  void onlyGatewaysAreProbed() {
    assertEquals(List.of(GATEWAY.orElseThrow()), routes.staleGateways());
  }

  private NextHop lookUp(String source) {
    return routes.nextHops().entrySet().stream()
        .filter(entry -> entry.getKey().contains(IpPrefix.host(InetAddress.ofLiteral(source))))
        .max(Comparator.comparingInt(entry -> entry.getKey().bits()))
        .orElseThrow()
        .getValue();
  }

  private static KernelRoute remote(
      String prefix, int metric, int mtu, int index, Optional<InetAddress> gateway) {
    var paths = List.of(new KernelRoute.Path(index, gateway));
    return new KernelRoute(IpPrefix.parse(prefix), KernelRoute.Kind.REMOTE, metric, mtu, paths);
  }

  private static KernelRoute own(String prefix, KernelRoute.Kind kind) {
    return new KernelRoute(IpPrefix.parse(prefix), kind, 0, Integer.MAX_VALUE, List.of());
  }
}
