package io.swarmdns.transport;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/// Builds version 2 headers of the PROXY protocol for tests.
public final class ProxyHeaders {
  /// The source port in every header.
  public static final int CLIENT_PORT = 40_053;

  public static final int STREAM = 1;
  public static final int DGRAM = 2;

  private static final byte[] SIGNATURE = HexFormat.of().parseHex("0d0a0d0a000d0a515549540a");
  private static final int FIXED_BYTES = 16;
  private static final int TLV_NOOP = 4;

  private ProxyHeaders() {}

  /// @param transport [#STREAM] or [#DGRAM]
  public static byte[] proxy(int transport, String client) {
    byte[] source = InetAddress.ofLiteral(client).getAddress();
    int length = 2 * source.length + 4;
    return ByteBuffer.allocate(FIXED_BYTES + length)
        .put(SIGNATURE)
        .put((byte) 0x21)
        .put((byte) ((source.length == 4 ? 0x10 : 0x20) | transport))
        .putShort((short) length)
        .put(source)
        .put(destination(client).getAddress())
        .putShort((short) CLIENT_PORT)
        .putShort((short) 53)
        .array();
  }

  /// Returns the destination address in the result of [#proxy].
  public static InetAddress destination(String client) {
    return InetAddress.ofLiteral(client.contains(":") ? "2001:db8:ffff::53" : "203.0.113.53");
  }

  public static byte[] local() {
    return concat(SIGNATURE, new byte[] {0x20, 0, 0, 0});
  }

  /// Appends a TLV that extends the header to `size` bytes.
  public static byte[] padded(byte[] header, int size) {
    return ByteBuffer.allocate(size)
        .put(header)
        .put((byte) TLV_NOOP)
        .putShort((short) (size - header.length - 3))
        .putShort(FIXED_BYTES - 2, (short) (size - FIXED_BYTES))
        .array();
  }

  /// Returns a copy in which one byte is replaced.
  public static byte[] with(byte[] header, int index, int value) {
    byte[] copy = header.clone();
    copy[index] = (byte) value;
    return copy;
  }

  public static byte[] concat(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
