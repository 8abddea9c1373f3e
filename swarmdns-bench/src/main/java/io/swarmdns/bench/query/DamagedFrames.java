package io.swarmdns.bench.query;

import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.load.VethNetwork.Link;
import io.swarmdns.testkit.hostile.MalformedPackets;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;

/// Generates Ethernet frames that each differ from a valid query in the headers, the length or the
/// DNS message. Most have correct checksums, so that they reach the later stages of parsing.
final class DamagedFrames {
  private static final int ETHERNET_BYTES = 14;
  private static final int IPV4_BYTES = 20;
  private static final int IPV6_BYTES = 40;
  private static final int UDP_BYTES = 8;
  private static final int FRAME_MAX_BYTES = 1514;
  private static final int ETHER_TYPE_AT = 12;
  private static final int IPV4_CHECKSUM_AT = ETHERNET_BYTES + 10;
  private static final short IPV4 = 0x0800;
  private static final short IPV6 = (short) 0x86dd;
  private static final short VLAN = (short) 0x8100;
  private static final byte UDP = 17;
  private static final byte HOP_LIMIT = 64;

  private final SplittableRandom random;
  private final MalformedPackets packets;
  private final byte[] query;
  private final byte[] macAddresses;
  private final byte[] ipv4Addresses;
  private final byte[] ipv6Addresses;
  private final int port;

  DamagedFrames(long seed, Link link, int port, BenchQuery query) {
    this.random = new SplittableRandom(seed);
    this.packets = new MalformedPackets(random);
    this.query = query.message();
    this.port = port;
    macAddresses =
        HexFormat.ofDelimiter(":").parseHex(link.server().mac() + ":" + link.client().mac());
    ipv4Addresses = addresses(link.client().ipv4(), link.server().ipv4());
    ipv6Addresses = addresses(link.client().ipv6(), link.server().ipv6());
  }

  private static byte[] addresses(String source, String destination) {
    byte[] first = InetAddress.ofLiteral(source).getAddress();
    byte[] second = InetAddress.ofLiteral(destination).getAddress();
    return ByteBuffer.allocate(2 * first.length).put(first).put(second).array();
  }

  byte[] next() {
    return switch (random.nextInt(8)) {
      case 0 -> frame(packets.noise());
      case 1 -> frame(packets.damaged(corrupt(query.clone(), 0)));
      case 2 -> corrupt(frame(query), 0);
      case 3 -> truncate(frame(query));
      case 4 ->
          Arrays.copyOf(damagedHeaders(), random.nextInt(ETHERNET_BYTES, FRAME_MAX_BYTES + 1));
      case 5 -> addVlanTag(damagedHeaders());
      default -> damagedHeaders();
    };
  }

  /// Returns a frame with wrong IP or UDP fields: lengths, options, fragments, addresses or ports.
  private byte[] damagedHeaders() {
    byte[] frame = frame(query);
    byte[] headers = corrupt(Arrays.copyOf(frame, frame.length - query.length), ETHERNET_BYTES);
    System.arraycopy(headers, 0, frame, 0, headers.length);
    return setChecksums(frame);
  }

  private byte[] corrupt(byte[] bytes, int from) {
    for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
      int at = random.nextInt(from, bytes.length);
      int mask = random.nextBoolean() ? 1 << random.nextInt(8) : random.nextInt(1, 256);
      bytes[at] = (byte) (bytes[at] ^ mask);
    }
    return bytes;
  }

  private byte[] truncate(byte[] frame) {
    return Arrays.copyOf(frame, random.nextInt(ETHERNET_BYTES, frame.length));
  }

  private byte[] addVlanTag(byte[] frame) {
    return ByteBuffer.allocate(frame.length + 4)
        .put(frame, 0, ETHER_TYPE_AT)
        .putShort(VLAN)
        .putShort((short) random.nextInt(4))
        .put(frame, ETHER_TYPE_AT, frame.length - ETHER_TYPE_AT)
        .array();
  }

  /// Returns a valid IPv4 or IPv6 frame with the given UDP payload.
  private byte[] frame(byte[] payload) {
    boolean ipv4 = random.nextBoolean();
    int udpLength = UDP_BYTES + payload.length;
    var frame = ByteBuffer.allocate(ETHERNET_BYTES + (ipv4 ? IPV4_BYTES : IPV6_BYTES) + udpLength);
    frame.put(macAddresses);
    if (ipv4) { // RFC 791 §3.1
      frame.putShort(IPV4).putInt(0x4500_0000 + IPV4_BYTES + udpLength).putInt(0);
      frame.put(HOP_LIMIT).put(UDP).putShort((short) 0).put(ipv4Addresses);
    } else { // RFC 8200 §3
      frame.putShort(IPV6).putInt(0x6000_0000).putShort((short) udpLength);
      frame.put(UDP).put(HOP_LIMIT).put(ipv6Addresses);
    }
    frame.putShort((short) random.nextInt(1024, 65_536)).putShort((short) port);
    frame.putShort((short) udpLength).putShort((short) 0).put(payload);
    return setChecksums(frame.array());
  }

  private byte[] setChecksums(byte[] bytes) {
    var frame = ByteBuffer.wrap(bytes);
    boolean ipv4 = frame.getShort(ETHER_TYPE_AT) == IPV4;
    int udpAt = ETHERNET_BYTES + (ipv4 ? IPV4_BYTES : IPV6_BYTES);
    if (ipv4) {
      frame.putShort(IPV4_CHECKSUM_AT, (short) 0);
      frame.putShort(IPV4_CHECKSUM_AT, checksum(bytes, ETHERNET_BYTES, udpAt, 0));
    }
    int addressesAt = udpAt - (ipv4 ? ipv4Addresses : ipv6Addresses).length;
    int checksumAt = udpAt + UDP_BYTES - 2;
    frame.putShort(checksumAt, (short) 0);
    frame.putShort(
        checksumAt, checksum(bytes, addressesAt, bytes.length, UDP + bytes.length - udpAt));
    return bytes;
  }

  /// Returns the Internet checksum (RFC 1071) of a range that starts at an even offset.
  private static short checksum(byte[] bytes, int from, int to, int initialSum) {
    int sum = initialSum;
    for (int i = from; i < to; i++) {
      sum += (bytes[i] & 0xff) << (i % 2 == 0 ? 8 : 0);
    }
    return (short) ~(sum % 0xffff);
  }
}
