package io.swarmdns.transport.xdp;

import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.udp.DatagramRing;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import java.util.concurrent.ThreadLocalRandom;

/// Parses the Ethernet frames that [XdpProgram] redirects, and writes the headers of responses.
/// Each frame must be followed by [Memory#SLACK_BYTES] readable bytes. Does not allocate.
final class UdpFrame {
  static final int MAC_BYTES = 6;
  static final int SOURCE_MAC_AT = 6;
  static final int ETHER_TYPE_AT = 12;
  static final int ETHER_TYPE_V4 = 0x0800;
  static final int ETHER_TYPE_V6 = 0x86dd;
  static final int IP_AT = 14;
  static final int MTU_MAX = 1500;
  static final int BYTES_MAX = IP_AT + MTU_MAX;
  static final int PROTOCOL_UDP = 17;
  private static final int HOP_LIMIT = 64;

  // RFC 768
  private static final int UDP_LENGTH_AT = 4;
  private static final int UDP_CHECKSUM_AT = 6;
  private static final int UDP_BYTES = 8;

  // RFC 791 §3.1
  static final int V4_WITHOUT_OPTIONS = 0x45;
  static final int V4_FRAGMENT_MASK = 0x3fff;
  private static final int V4_BYTES = 20;
  private static final int V4_LENGTH_AT = IP_AT + 2;
  private static final int V4_ID_AT = IP_AT + 4;
  static final int V4_FRAGMENT_AT = IP_AT + 6;
  private static final int V4_TTL_AT = IP_AT + 8;
  static final int V4_PROTOCOL_AT = IP_AT + 9;
  static final int V4_SOURCE_AT = IP_AT + 12;
  private static final int V4_DESTINATION_AT = IP_AT + 16;
  static final int V4_PAYLOAD_AT = IP_AT + V4_BYTES + UDP_BYTES;

  // RFC 8200 §3
  static final int V6_VERSION = 0x60;
  private static final int V6_BYTES = 40;
  private static final int V6_ADDRESS_BYTES = 16;
  private static final int V6_LENGTH_AT = IP_AT + 4;
  static final int V6_NEXT_HEADER_AT = IP_AT + 6;
  static final int V6_SOURCE_AT = IP_AT + 8;
  private static final int V6_DESTINATION_AT = IP_AT + 24;
  static final int V6_PAYLOAD_AT = IP_AT + V6_BYTES + UDP_BYTES;

  static final int MALFORMED = -1;
  private static final int ALL_ONES = 0xffff;

  private UdpFrame() {}

  /// Returns the length of the UDP payload, or [#MALFORMED] if a length or checksum is wrong.
  static int payloadLength(long frame, int frameBytes) {
    int udpAt = headerBytes(frame) - UDP_BYTES;
    if (frameBytes < udpAt + UDP_BYTES) {
      return MALFORMED;
    }
    boolean isV4 = isV4(frame);
    int ipPayloadBytes =
        isV4
            ? Memory.getShort(frame + V4_LENGTH_AT) - V4_BYTES
            : Memory.getShort(frame + V6_LENGTH_AT);
    long udp = frame + udpAt;
    int udpBytes = Memory.getShort(udp + UDP_LENGTH_AT);
    if (udpBytes < UDP_BYTES
        || udpBytes > ipPayloadBytes
        || ipPayloadBytes > frameBytes - udpAt
        || (isV4 && fold(sum(frame + IP_AT, V4_BYTES)) != ALL_ONES)) {
      return MALFORMED;
    }
    return hasValidChecksum(frame, udp, udpBytes) ? udpBytes - UDP_BYTES : MALFORMED;
  }

  private static boolean hasValidChecksum(long frame, long udp, int udpBytes) {
    int checksum = Memory.getShort(udp + UDP_CHECKSUM_AT);
    if (checksum == 0) {
      return isV4(frame); // RFC 8200 §8.1: only IPv4 may omit the checksum
    }
    long pseudoHeader = addressSum(frame) + PROTOCOL_UDP + udpBytes;
    // With checksum offload on veth or virtio, the field covers only the pseudo-header.
    return checksum == fold(pseudoHeader) || fold(pseudoHeader + sum(udp, udpBytes)) == ALL_ONES;
  }

  static int headerBytes(long frame) {
    return isV4(frame) ? V4_PAYLOAD_AT : V6_PAYLOAD_AT;
  }

  static int sourcePort(long frame) {
    return Memory.getShort(frame + headerBytes(frame) - UDP_BYTES);
  }

  static int destinationPort(long frame) {
    return Memory.getShort(frame + headerBytes(frame) - UDP_BYTES + Short.BYTES);
  }

  /// Returns whether a response to the query fits the MTU that [XdpProgram] stored in the frame.
  static boolean fitsMtu(long query, int payloadBytes) {
    return headerBytes(query) - IP_AT + payloadBytes <= Memory.getShort(query + ETHER_TYPE_AT);
  }

  /// Adds a valid frame to the batch, so that the engine writes directly into the frame at
  /// `response`. Returns the slot.
  static int addTo(Batch batch, long frame, int payloadBytes, long response) {
    int slot =
        batch.add(
            frame + headerBytes(frame),
            payloadBytes,
            response + headerBytes(frame),
            DatagramRing.ANSWER_BYTES,
            addressHigh(frame, V6_SOURCE_AT),
            addressLow(frame, V4_SOURCE_AT, V6_SOURCE_AT),
            sourcePort(frame));
    batch.localAddress(
        slot,
        addressHigh(frame, V6_DESTINATION_AT),
        addressLow(frame, V4_DESTINATION_AT, V6_DESTINATION_AT));
    return slot;
  }

  private static long addressHigh(long frame, int v6At) {
    return isV4(frame) ? 0 : Memory.getOffset(frame + v6At);
  }

  private static long addressLow(long frame, int v4At, int v6At) {
    return isV4(frame)
        ? ClientPrefix.mapped(Memory.getInt(frame + v4At))
        : Memory.getOffset(frame + v6At + Long.BYTES);
  }

  /// Writes the headers of a response whose payload is in place. Returns the length of the frame.
  static int writeHeaders(long query, long response, int payloadBytes) {
    // Each of these writes has two surplus bytes, which the next field replaces.
    Memory.putLong(response, Memory.getLong(query + SOURCE_MAC_AT));
    Memory.putLong(response + SOURCE_MAC_AT, Memory.getLong(query));
    int udpBytes = UDP_BYTES + payloadBytes;
    if (isV4(query)) {
      writeV4(query, response, udpBytes);
    } else {
      writeV6(query, response, udpBytes);
    }
    int udpAt = headerBytes(query) - UDP_BYTES;
    long udp = response + udpAt;
    int ports = Integer.rotateLeft(Memory.getInt(query + udpAt), Short.SIZE);
    // The length occurs in both the pseudo-header and the UDP header.
    long headers = addressSum(query) + PROTOCOL_UDP + 2L * udpBytes + Integer.toUnsignedLong(ports);
    int checksum = ALL_ONES - fold(headers + sum(udp + UDP_BYTES, payloadBytes));
    Memory.putInt(udp, ports);
    Memory.putInt(udp + UDP_LENGTH_AT, udpBytes << 16 | (checksum == 0 ? ALL_ONES : checksum));
    return udpAt + udpBytes;
  }

  private static void writeV4(long query, long response, int udpBytes) {
    int versionAndLength = V4_WITHOUT_OPTIONS << 24 | (V4_BYTES + udpBytes);
    // Routers may fragment the response, so the ID must not be sequential (RFC 9715 §3.1).
    int id = ThreadLocalRandom.current().nextInt() & ALL_ONES;
    int ttlAndProtocol = HOP_LIMIT << 8 | PROTOCOL_UDP;
    int checksum = ALL_ONES - fold(addressSum(query) + versionAndLength + id + ttlAndProtocol);
    Memory.putShort(response + ETHER_TYPE_AT, ETHER_TYPE_V4);
    Memory.putInt(response + IP_AT, versionAndLength);
    Memory.putInt(response + V4_ID_AT, id << 16);
    Memory.putInt(response + V4_TTL_AT, ttlAndProtocol << 16 | checksum);
    Memory.putLong(
        response + V4_SOURCE_AT,
        Long.rotateLeft(Memory.getLong(query + V4_SOURCE_AT), Integer.SIZE));
  }

  private static void writeV6(long query, long response, int udpBytes) {
    Memory.putShort(response + ETHER_TYPE_AT, ETHER_TYPE_V6);
    Memory.putInt(response + IP_AT, V6_VERSION << 24);
    Memory.putInt(response + V6_LENGTH_AT, udpBytes << 16 | PROTOCOL_UDP << 8 | HOP_LIMIT);
    Memory.copyWords(query + V6_DESTINATION_AT, response + V6_SOURCE_AT, V6_ADDRESS_BYTES);
    Memory.copyWords(query + V6_SOURCE_AT, response + V6_DESTINATION_AT, V6_ADDRESS_BYTES);
  }

  private static boolean isV4(long frame) {
    return Memory.getByte(frame + IP_AT) == V4_WITHOUT_OPTIONS;
  }

  private static long addressSum(long frame) {
    return isV4(frame)
        ? addHalves(Memory.getOffset(frame + V4_SOURCE_AT))
        : sum(frame + V6_SOURCE_AT, 2 * V6_ADDRESS_BYTES);
  }

  /// Returns an unfolded Internet checksum. Adds eight bytes at a time in native byte order, and
  /// then swaps the bytes of the result by shifting it (RFC 1071 §2).
  private static long sum(long address, int length) {
    int whole = length & -Long.BYTES;
    long tailMask = (1L << ((length - whole) * Byte.SIZE)) - 1;
    long sum = addHalves(Memory.getLong(address + whole) & tailMask);
    for (int i = 0; i < whole; i += Long.BYTES) {
      sum += addHalves(Memory.getLong(address + i));
    }
    return sum << Byte.SIZE;
  }

  private static long addHalves(long word) {
    return (word >>> Integer.SIZE) + (word & 0xffff_ffffL);
  }

  /// Reduces a sum to 16 bits. Adding a rotated copy leaves the end-around carry in the upper half.
  private static int fold(long sum) {
    int half = (int) ((sum + Long.rotateLeft(sum, Integer.SIZE)) >>> Integer.SIZE);
    return (half + Integer.rotateLeft(half, Short.SIZE)) >>> Short.SIZE;
  }
}
