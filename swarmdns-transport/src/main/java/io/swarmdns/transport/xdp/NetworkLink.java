package io.swarmdns.transport.xdp;

import io.swarmdns.transport.core.LinuxAddress;
import io.swarmdns.transport.core.LinuxSyscalls;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// The state of an Ethernet interface.
///
/// @param mac the six bytes of the MAC address as a little-endian number
record NetworkLink(String name, int index, long mac, int mtu) {
  private static final int RTM_GETLINK = 18;
  private static final int RTM_NEWNEIGH = 28;
  private static final int RTM_GETNEIGH = 30;
  private static final int INDEX_AT = 4;

  // struct ifinfomsg
  private static final int LINK_BYTES = 16;
  private static final int LINK_TYPE_AT = 2;
  private static final int LINK_FLAGS_AT = 8;
  private static final int IFF_MASTER = 0x400;
  private static final int ARPHRD_ETHER = 1;
  private static final int IFLA_ADDRESS = 1;
  private static final short IFLA_IFNAME = 3;
  private static final int IFLA_MTU = 4;
  private static final int IFLA_MASTER = 10;
  private static final int NAME_BYTES = 16;

  // struct ndmsg
  private static final int NEIGHBOR_BYTES = 12;
  private static final int NEIGHBOR_STATE_AT = 8;
  private static final int NDA_DST = 1;
  private static final int NDA_LLADDR = 2;
  private static final short NUD_STALE = 0x04;
  private static final short NTF_USE = 1;

  // struct ifreq and struct ethtool_channels
  private static final int SOCK_DGRAM = 2;
  private static final int SIOCETHTOOL = 0x8946;
  private static final int ETHTOOL_GCHANNELS = 0x3c;
  private static final int RX_COUNT_AT = 20;
  private static final int TX_COUNT_AT = 24;
  private static final int COMBINED_COUNT_AT = 32;

  /// A resolved entry of the ARP or IPv6 neighbor cache.
  record Neighbor(long mac, boolean isStale) {}

  /// @throws IOException if the interface does not exist or cannot use AF_XDP
  static NetworkLink read(String name) throws IOException {
    var request = Struct.buffer(LINK_BYTES + 4 + NAME_BYTES).position(LINK_BYTES);
    request.putShort((short) (4 + NAME_BYTES)).putShort(IFLA_IFNAME).put(encode(name));
    for (var link : Netlink.request(RTM_GETLINK, Netlink.ACKNOWLEDGE, request)) {
      var attributes = Netlink.attributes(link, LINK_BYTES);
      var address = attributes.get(IFLA_ADDRESS);
      var mtu = attributes.get(IFLA_MTU);
      if (link.getShort(LINK_TYPE_AT) == ARPHRD_ETHER && address != null && mtu != null) {
        requireStandalone(link);
        return new NetworkLink(name, link.getInt(INDEX_AT), decodeMac(address), mtu.getInt(0));
      }
    }
    throw new IOException("there is no Ethernet interface of that name");
  }

  /// The receive queues and the routes must belong to the same interface. With a bond, for example,
  /// the ports have the queues and the master has the routes.
  private static void requireStandalone(ByteBuffer link) throws IOException {
    if (Netlink.attributes(link, LINK_BYTES).containsKey(IFLA_MASTER)) {
      throw new IOException("the interface is a port of another device, such as a bond or bridge");
    }
    // The flag identifies a bond that has no ports yet. Most other masters do not set the flag.
    if ((link.getInt(LINK_FLAGS_AT) & IFF_MASTER) != 0 || hasPorts(link.getInt(INDEX_AT))) {
      throw new IOException(
          "the interface receives through other devices"
              + " (it is a bond, team or bridge, or is paired with an SR-IOV virtual function)");
    }
  }

  private static boolean hasPorts(int index) throws IOException {
    var request = Struct.buffer(LINK_BYTES + 4 + Integer.BYTES).position(LINK_BYTES);
    request.putShort((short) (4 + Integer.BYTES)).putShort((short) IFLA_MASTER).putInt(index);
    return !Netlink.request(RTM_GETLINK, Netlink.DUMP, request).isEmpty();
  }

  /// Returns the number of queue pairs; 1 if the driver does not report it. On a receive queue
  /// without a transmit queue, a socket would accept responses and never send them.
  int queueCount() throws IOException {
    int fd = LinuxSyscalls.require("opening a socket", "socket", LinuxAddress.AF_INET, SOCK_DGRAM);
    try (var request = new Struct(40);
        var channels = new Struct(36)) {
      var counts = channels.fields.putInt(ETHTOOL_GCHANNELS);
      request.fields.put(encode(name)).putLong(channels.address);
      LinuxSyscalls.attempt("ioctl", fd, SIOCETHTOOL, request.address);
      int separate = Math.min(counts.getInt(RX_COUNT_AT), counts.getInt(TX_COUNT_AT));
      return Math.max(1, separate + counts.getInt(COMBINED_COUNT_AT));
    } finally {
      LinuxSyscalls.attempt("close", fd);
    }
  }

  Map<InetAddress, Neighbor> neighbors() throws IOException {
    var neighbors = new HashMap<InetAddress, Neighbor>();
    for (var entry : Netlink.request(RTM_GETNEIGH, Netlink.DUMP, Struct.buffer(NEIGHBOR_BYTES))) {
      var attributes = Netlink.attributes(entry, NEIGHBOR_BYTES);
      var ip = attributes.get(NDA_DST);
      var address = attributes.get(NDA_LLADDR); // present only while the entry is valid
      if (entry.getInt(INDEX_AT) == index && ip != null && address != null) {
        boolean isStale = entry.getShort(NEIGHBOR_STATE_AT) == NUD_STALE;
        neighbors.put(KernelRoute.address(ip, 0), new Neighbor(decodeMac(address), isStale));
      }
    }
    return neighbors;
  }

  /// Makes the kernel verify a stale neighbor, as if the kernel had sent a packet to it.
  void probe(InetAddress neighbor) throws IOException {
    byte[] ip = neighbor.getAddress();
    var request = Struct.buffer(NEIGHBOR_BYTES + 4 + ip.length);
    request.putInt(neighbor instanceof Inet4Address ? LinuxAddress.AF_INET : LinuxAddress.AF_INET6);
    request.putInt(index).putShort(NUD_STALE).putShort(NTF_USE);
    request.putShort((short) (4 + ip.length)).putShort((short) NDA_DST).put(ip);
    Netlink.request(RTM_NEWNEIGH, Netlink.ACKNOWLEDGE, request);
  }

  private static byte[] encode(String name) {
    return Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), NAME_BYTES);
  }

  private static long decodeMac(ByteBuffer address) {
    return Struct.buffer(Long.BYTES).put(address).getLong(0);
  }
}
