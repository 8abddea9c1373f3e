package io.swarmdns.server.daemon;

import io.swarmdns.gossip.identity.HostPort;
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

/// The address at which other machines reach this one, as far as it can know. Nothing is sent.
public final class LocalHostAddress {
  /// The kernel's table of routes: an interface a line, and the network behind it in hexadecimal.
  private static final Path ROUTES = Path.of("/proc/net/route");

  private static final String DEFAULT_ROUTE = "00000000";

  private LocalHostAddress() {}

  /// The one from which this machine would call the first of these that it has a way to.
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
      return Optional.empty(); // a name that is not known here, or no way there
    }
  }

  /// That of the interface that leads to the rest of the world, IPv4 first.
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
      return Optional.empty(); // it has gone meanwhile
    }
  }

  private static boolean isDefault(String[] route) {
    return route.length > 1 && route[1].equals(DEFAULT_ROUTE);
  }

  /// Without the interface that Java puts behind some.
  private static String text(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }
}
