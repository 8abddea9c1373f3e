package io.swarmdns.transport.xdp;

import static io.swarmdns.transport.xdp.BpfAssembler.ANY_BIT;
import static io.swarmdns.transport.xdp.BpfAssembler.AT_MOST;
import static io.swarmdns.transport.xdp.BpfAssembler.EQUAL;
import static io.swarmdns.transport.xdp.BpfAssembler.GREATER;
import static io.swarmdns.transport.xdp.BpfAssembler.NOT_EQUAL;
import static io.swarmdns.transport.xdp.BpfAssembler.U16;
import static io.swarmdns.transport.xdp.BpfAssembler.U32;
import static io.swarmdns.transport.xdp.BpfAssembler.U64;
import static io.swarmdns.transport.xdp.BpfAssembler.U8;

import io.swarmdns.transport.xdp.BpfAssembler.Register;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/// Generates the BPF program that selects the frames for AF_XDP, and encodes its map entries.
///
/// A frame is redirected if it is a plain, unfragmented UDP datagram, its destination is in the
/// listener map, and the route map has a next hop for its source. The program then replaces the
/// frame's source MAC address with that of the next hop, and the EtherType with the route's MTU, so
/// that [UdpFrame] needs no lookup. Every other frame goes to the kernel unchanged.
///
/// The route map replaces `bpf_fib_lookup`, which works only on hosts that forward packets.
///
/// ```
/// listener map  port:2 zero:2  addressBytes:4 address:16  ->  interfaceMac:6
/// route map     prefixBits:4   addressBytes:4 address:16  ->  nextHopMac:6 mtu:2 isGateway:1
/// ```
final class XdpProgram {
  static final int KEY_BYTES = 24;
  static final int VALUE_BYTES = 16;
  private static final int KEY_FAMILY_AT = 4;
  private static final int KEY_ADDRESS_AT = 8;
  private static final int VALUE_MTU_AT = 6;
  private static final int VALUE_IS_GATEWAY_AT = 8;

  // Stack offsets
  private static final int LISTENER_KEY = -KEY_BYTES;
  private static final int ROUTE_KEY = -2 * KEY_BYTES;

  // struct xdp_md
  private static final int DATA_AT = 0;
  private static final int DATA_END_AT = 4;
  private static final int INTERFACE_AT = 12;
  private static final int QUEUE_AT = 16;

  private static final int MAP_LOOKUP_ELEM = 1;
  private static final int REDIRECT_MAP = 51;
  private static final int XDP_PASS = 2;
  private static final int XDP_REDIRECT = 4;

  private static final Register RESULT = new Register(0);
  private static final Register R1 = new Register(1);
  private static final Register R2 = new Register(2);
  private static final Register R3 = new Register(3);
  private static final Register QUEUE = new Register(6);
  private static final Register FRAME = new Register(7);
  private static final Register FRAME_END = new Register(8);
  private static final Register NEXT_HOP = new Register(9);
  private static final Register STACK = new Register(10);
  private static final String PASS = "pass";

  private final BpfAssembler code = new BpfAssembler();

  private XdpProgram() {}

  /// Returns the instructions for one interface, given the file descriptors of the maps.
  static byte[] assemble(int interfaceIndex, int listenerMap, int routeMap, int socketMap) {
    var program = new XdpProgram();
    program.passOtherInterfaces(interfaceIndex);
    program.parse();
    program.select(listenerMap, routeMap);
    program.redirect(socketMap);
    return program.code.assemble();
  }

  static byte[] listenerKey(InetSocketAddress listener) {
    return key(networkOrder(listener.getPort()), listener.getAddress());
  }

  static byte[] listenerValue(long interfaceMac) {
    return Struct.buffer(VALUE_BYTES).putLong(interfaceMac).array();
  }

  static byte[] routeKey(IpPrefix prefix) {
    return key(Integer.SIZE + prefix.bits(), prefix.address());
  }

  static byte[] routeValue(ReturnRoutes.NextHop hop) {
    return Struct.buffer(VALUE_BYTES)
        .putLong(hop.mac())
        .putShort(VALUE_MTU_AT, (short) networkOrder(hop.mtu()))
        .put(VALUE_IS_GATEWAY_AT, (byte) (hop.isGateway() ? 1 : 0))
        .array();
  }

  private static byte[] key(int first, InetAddress address) {
    byte[] bytes = address.getAddress();
    return Struct.buffer(KEY_BYTES).putInt(first).putInt(bytes.length).put(bytes).array();
  }

  /// The bonding and Hyper-V drivers also run the program on their ports. The kernel drops a frame
  /// that is redirected to the socket of another interface (`xsk_rcv_check`).
  private void passOtherInterfaces(int interfaceIndex) {
    code.load(U32, R2, R1, INTERFACE_AT);
    code.jumpIf(R2, NOT_EQUAL, interfaceIndex, PASS);
  }

  private void parse() {
    code.load(U32, QUEUE, R1, QUEUE_AT);
    code.load(U32, FRAME, R1, DATA_AT);
    code.load(U32, FRAME_END, R1, DATA_END_AT);
    passIfOffset(UdpFrame.V4_PAYLOAD_AT, GREATER);
    passIfOffset(UdpFrame.BYTES_MAX + 1, AT_MOST);
    for (int at = ROUTE_KEY; at < 0; at += Long.BYTES) {
      code.store(U64, STACK, at, 0);
    }
    code.load(U16, R1, FRAME, UdpFrame.ETHER_TYPE_AT);
    code.jumpIf(R1, EQUAL, networkOrder(UdpFrame.ETHER_TYPE_V6), "ipv6");
    code.jumpIf(R1, NOT_EQUAL, networkOrder(UdpFrame.ETHER_TYPE_V4), PASS);
    passIfField(U8, UdpFrame.IP_AT, NOT_EQUAL, UdpFrame.V4_WITHOUT_OPTIONS);
    passIfField(U8, UdpFrame.V4_PROTOCOL_AT, NOT_EQUAL, UdpFrame.PROTOCOL_UDP);
    passIfField(U16, UdpFrame.V4_FRAGMENT_AT, ANY_BIT, networkOrder(UdpFrame.V4_FRAGMENT_MASK));
    buildKeys(UdpFrame.V4_SOURCE_AT, 4);
    code.jump("parsed");

    code.label("ipv6");
    passIfOffset(UdpFrame.V6_PAYLOAD_AT, GREATER);
    code.load(U8, R1, FRAME, UdpFrame.IP_AT);
    code.and(R1, 0xf0);
    code.jumpIf(R1, NOT_EQUAL, UdpFrame.V6_VERSION, PASS);
    passIfField(U8, UdpFrame.V6_NEXT_HEADER_AT, NOT_EQUAL, UdpFrame.PROTOCOL_UDP);
    buildKeys(UdpFrame.V6_SOURCE_AT, 16);
    code.label("parsed");
  }

  /// In both IP versions, the destination address and the two ports follow the source address.
  private void buildKeys(int sourceAt, int addressBytes) {
    code.store(U32, STACK, ROUTE_KEY, Integer.SIZE + addressBytes * Byte.SIZE);
    copyAddress(sourceAt, addressBytes, ROUTE_KEY);
    code.load(U16, R1, FRAME, sourceAt + 2 * addressBytes + Short.BYTES);
    code.store(U32, STACK, LISTENER_KEY, R1);
    copyAddress(sourceAt + addressBytes, addressBytes, LISTENER_KEY);
  }

  private void copyAddress(int from, int addressBytes, int key) {
    code.store(U32, STACK, key + KEY_FAMILY_AT, addressBytes);
    for (int i = 0; i < addressBytes; i += Integer.BYTES) {
      code.load(U32, R1, FRAME, from + i);
      code.store(U32, STACK, key + KEY_ADDRESS_AT + i, R1);
    }
  }

  private void select(int listenerMap, int routeMap) {
    lookUpOrPass(listenerMap, LISTENER_KEY);
    passUnlessMacMatches(0);
    lookUpOrPass(routeMap, ROUTE_KEY);
    code.load(U64, NEXT_HOP, RESULT, 0);
    code.jumpIf(NEXT_HOP, EQUAL, 0, PASS);
    code.load(U8, R1, RESULT, VALUE_IS_GATEWAY_AT);
    code.jumpIf(R1, NOT_EQUAL, 0, "selected");
    // If an on-link client has a new MAC address, the kernel must respond to detect the change.
    passUnlessMacMatches(UdpFrame.SOURCE_MAC_AT);
    code.label("selected");
  }

  private void redirect(int socketMap) {
    code.loadMap(R1, socketMap);
    code.set(R2, QUEUE, 0);
    code.set(R3, XDP_PASS); // the result for a queue without a socket
    code.call(REDIRECT_MAP);
    code.jumpIf(RESULT, NOT_EQUAL, XDP_REDIRECT, PASS);
    code.store(U64, FRAME, UdpFrame.SOURCE_MAC_AT, NEXT_HOP);
    code.exit();

    code.label(PASS);
    code.set(RESULT, XDP_PASS);
    code.exit();
  }

  /// Compares an offset with the length of the frame.
  private void passIfOffset(int offset, int condition) {
    code.set(R1, FRAME, offset);
    code.jumpIf(R1, condition, FRAME_END, PASS);
  }

  private void passIfField(int size, int offset, int condition, int value) {
    code.load(size, R1, FRAME, offset);
    code.jumpIf(R1, condition, value, PASS);
  }

  private void lookUpOrPass(int map, int key) {
    code.loadMap(R1, map);
    code.set(R2, STACK, key);
    code.call(MAP_LOOKUP_ELEM);
    code.jumpIf(RESULT, EQUAL, 0, PASS);
  }

  /// Compares a MAC address in the frame with the result of the last lookup.
  private void passUnlessMacMatches(int offset) {
    for (int i = 0; i < UdpFrame.MAC_BYTES; i += Short.BYTES) {
      code.load(U16, R1, FRAME, offset + i);
      code.load(U16, R2, RESULT, i);
      code.jumpIf(R1, NOT_EQUAL, R2, PASS);
    }
  }

  private static int networkOrder(int unsignedShort) {
    return Integer.reverseBytes(unsignedShort) >>> Short.SIZE;
  }
}
