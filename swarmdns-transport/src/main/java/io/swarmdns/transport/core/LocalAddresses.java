package io.swarmdns.transport.core;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The addresses of this machine that wildcards stand for.
public final class LocalAddresses {
  private static final Logger LOG = LoggerFactory.getLogger(LocalAddresses.class);

  private LocalAddresses() {}

  /// Where sockets are to be opened for an address from the configuration: there, or for a wildcard
  /// at every address of the same family that an interface has now, if the transport needs it. None
  /// for a wildcard that stands for nothing, such as IPv6's on a machine without IPv6, where the
  /// other addresses are to be answered on all the same.
  public static List<InetSocketAddress> of(InetSocketAddress configured, IoTransport transport)
      throws IOException {
    if (!configured.getAddress().isAnyLocalAddress()) {
      return List.of(configured);
    }
    // Netty's datagram channels cannot choose the source of an answer; only NativeUdpListener can.
    var addresses =
        transport != IoTransport.NATIVE
            ? ofInterfaces(configured)
            : Stream.of(configured).filter(LinuxSocket::isFamilySupported).toList();
    if (addresses.isEmpty()) {
      LOG.info(
          "{} is left out: this machine has no {}",
          SocketAddressText.of(configured),
          configured.getAddress() instanceof Inet4Address ? "IPv4" : "IPv6");
    }
    return addresses;
  }

  /// Interfaces that come later are not noticed.
  private static List<InetSocketAddress> ofInterfaces(InetSocketAddress wildcard)
      throws IOException {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (NetworkInterface network : NetworkInterface.networkInterfaces().toList()) {
      if (network.isUp()) {
        network
            .inetAddresses()
            .filter(local -> local.getClass() == wildcard.getAddress().getClass())
            .map(local -> new InetSocketAddress(local, wildcard.getPort()))
            .forEach(addresses::add);
      }
    }
    return addresses;
  }
}
