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
  private static final int ARPHRD_ETHER = 1;
  private static final int IFLA_ADDRESS = 1;
  private static final short IFLA_IFNAME = 3;
  private static final int IFLA_MTU = 4;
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
  private static final int COMBINED_COUNT_AT = 32;

  /// A resolved entry of the ARP or IPv6 neighbor cache.
  record Neighbor(long mac, boolean isStale) {}

  static NetworkLink read(String name) throws IOException {
    var request = Struct.buffer(LINK_BYTES + 4 + NAME_BYTES).position(LINK_BYTES);
    request.putShort((short) (4 + NAME_BYTES)).putShort(IFLA_IFNAME).put(encode(name));
    for (var link : Netlink.request(RTM_GETLINK, Netlink.ACKNOWLEDGE, request)) {
      var attributes = Netlink.attributes(link, LINK_BYTES);
      var address = attributes.get(IFLA_ADDRESS);
      var mtu = attributes.get(IFLA_MTU);
      if (link.getShort(LINK_TYPE_AT) == ARPHRD_ETHER && address != null && mtu != null) {
        return new NetworkLink(name, link.getInt(INDEX_AT), decodeMac(address), mtu.getInt(0));
      }
    }
    throw new IOException("there is no Ethernet interface of that name");
  }

  /// Returns the number of receive queues; 1 if the driver does not report it.
  int queueCount() throws IOException {
    int fd = LinuxSyscalls.require("opening a socket", "socket", LinuxAddress.AF_INET, SOCK_DGRAM);
    try (var request = new Struct(40);
        var channels = new Struct(36)) {
      var counts = channels.fields.putInt(ETHTOOL_GCHANNELS);
      request.fields.put(encode(name)).putLong(channels.address);
      LinuxSyscalls.attempt("ioctl", fd, SIOCETHTOOL, request.address);
      return Math.max(1, counts.getInt(RX_COUNT_AT) + counts.getInt(COMBINED_COUNT_AT));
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
