package io.swarmdns.server.daemon;

import io.swarmdns.peer.identity.HostPort;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Guesses the local IP address at which other machines can reach this machine. Sends no packets.
public final class LocalHostAddress {
  /// The kernel's IPv4 routing table. Each line has an interface name, then the destination network
  /// in hexadecimal.
  private static final Path ROUTES = Path.of("/proc/net/route");

  private static final String DEFAULT_ROUTE = "00000000";

  private LocalHostAddress() {}

  /// Returns the local source address that this machine would use to reach one of `others`. The
  /// first host to which a route exists is used.
  public static Optional<String> towards(List<HostPort> others) {
    return others.stream().flatMap(other -> towards(other).stream()).findFirst();
  }

  private static Optional<String> towards(HostPort other) {
    try (var socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(other.host(), other.port()));
      return Optional.of(socket.getLocalAddress())
          .filter(address -> !address.isAnyLocalAddress())
          .map(LocalHostAddress::text);
    } catch (IOException | RuntimeException _) {
      return Optional.empty(); // the host name cannot be resolved, or there is no route
    }
  }

  /// Returns an address of the interface that has the default route, preferring IPv4.
  public static Optional<String> ofDefaultRoute() {
    try (var lines = Files.lines(ROUTES)) {
      return lines
          .map(line -> line.split("\\s+", -1))
          .filter(LocalHostAddress::isDefault)
          .findFirst()
          .flatMap(route -> ofInterface(route[0]));
    } catch (IOException _) {
      return Optional.empty(); // not Linux
    }
  }

  private static Optional<String> ofInterface(String name) {
    try {
      return NetworkInterface.networkInterfaces()
          .filter(each -> each.getName().equals(name))
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLinkLocalAddress())
          .min(Comparator.comparing(address -> !(address instanceof Inet4Address)))
          .map(LocalHostAddress::text);
    } catch (SocketException _) {
      return Optional.empty(); // the interface has disappeared
    }
  }

  private static boolean isDefault(String[] route) {
    return route.length > 1 && route[1].equals(DEFAULT_ROUTE);
  }

  /// Formats the address without the `%interface` suffix of scoped IPv6 addresses.
  private static String text(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }
}
