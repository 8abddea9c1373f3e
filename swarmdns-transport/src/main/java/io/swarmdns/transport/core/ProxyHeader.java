package io.swarmdns.transport.core;

import io.netty.buffer.ByteBuf;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.Batch;
import java.util.HexFormat;

/// Parses version 2 headers of the PROXY protocol (HAProxy's `proxy-protocol.txt`, §2.2), with
/// which a proxy reports the address of its client.
///
/// The accessors describe the last header that was [Result#VALID]. The destination port and the
/// TLVs are skipped. Parsing does not allocate. Not thread-safe.
public final class ProxyHeader {
  /// The size of the largest accepted header, including its TLVs.
  public static final int BYTES_MAX = 2_048;

  private static final byte[] SIGNATURE = HexFormat.of().parseHex("0d0a0d0a000d0a515549540a");

  // The fixed part: signature, version and command, family and transport, remaining length.
  private static final int COMMAND_AT = 12;
  private static final int PROTOCOL_AT = 13;
  private static final int LENGTH_AT = 14;
  private static final int FIXED_BYTES = 16;

  private static final int V2_LOCAL = 0x20;
  private static final int V2_PROXY = 0x21;
  private static final int TCP_V4 = 0x11;
  private static final int UDP_V4 = 0x12;
  private static final int TCP_V6 = 0x21;
  private static final int UDP_V6 = 0x22;

  /// The outcome of parsing, with the counter that records it.
  public enum Result {
    VALID(Counter.PROXY_HEADER_ACCEPTED),
    /// The input does not start with the signature of version 2.
    MISSING(Counter.PROXY_HEADER_MISSING),
    /// The input ends within the header. On a stream, the rest may still arrive.
    TRUNCATED(Counter.PROXY_HEADER_TRUNCATED),
    /// The header declares more than [#BYTES_MAX] bytes.
    OVERSIZED(Counter.PROXY_HEADER_OVERSIZED),
    /// The version or command is unknown, or the header names no TCP or UDP client.
    INVALID(Counter.PROXY_HEADER_INVALID);

    public final Counter counter;

    Result(Counter counter) {
      this.counter = counter;
    }
  }

  private int length;
  private long high;
  private long low;
  private int port;
  private boolean datagram;
  private boolean hasDestination;
  private long destinationHigh;
  private long destinationLow;

  /// Parses the header at the start of the `available` bytes from `index`. Does not change the
  /// buffer's indexes.
  ///
  /// The last three arguments are the proxy's own address and port. They count as the client's if
  /// the header has the LOCAL command, which proxies use for health checks.
  public Result parse(
      ByteBuf in, int index, int available, long proxyHigh, long proxyLow, int proxyPort) {
    for (int i = 0; i < Math.min(available, SIGNATURE.length); i++) {
      if (in.getByte(index + i) != SIGNATURE[i]) {
        return Result.MISSING;
      }
    }
    if (available < FIXED_BYTES) {
      return Result.TRUNCATED;
    }
    int command = in.getUnsignedByte(index + COMMAND_AT);
    if (command != V2_LOCAL && command != V2_PROXY) {
      return Result.INVALID;
    }
    length = FIXED_BYTES + in.getUnsignedShort(index + LENGTH_AT);
    if (length > BYTES_MAX) {
      return Result.OVERSIZED;
    }
    if (length > available) {
      return Result.TRUNCATED;
    }
    hasDestination = command == V2_PROXY;
    if (hasDestination) {
      return parseClient(in, index);
    }
    high = proxyHigh;
    low = proxyLow;
    port = proxyPort;
    datagram = false;
    return Result.VALID;
  }

  /// Reads the address block: source address, destination address, source port and destination
  /// port. A header without an IP address is rejected, because the unknown client would otherwise
  /// get the proxy's grants.
  private Result parseClient(ByteBuf in, int index) {
    int protocol = in.getUnsignedByte(index + PROTOCOL_AT);
    int addressBytes =
        switch (protocol) {
          case TCP_V4, UDP_V4 -> Integer.BYTES;
          case TCP_V6, UDP_V6 -> 2 * Long.BYTES;
          default -> 0;
        };
    if (addressBytes == 0 || length < FIXED_BYTES + 2 * (addressBytes + Short.BYTES)) {
      return Result.INVALID;
    }
    int source = index + FIXED_BYTES;
    boolean v4 = addressBytes == Integer.BYTES;
    high = v4 ? 0 : in.getLong(source);
    low = v4 ? ClientPrefix.mapped(in.getInt(source)) : in.getLong(source + Long.BYTES);
    int destination = source + addressBytes;
    destinationHigh = v4 ? 0 : in.getLong(destination);
    destinationLow =
        v4 ? ClientPrefix.mapped(in.getInt(destination)) : in.getLong(destination + Long.BYTES);
    port = in.getUnsignedShort(source + 2 * addressBytes);
    datagram = protocol == UDP_V4 || protocol == UDP_V6;
    return Result.VALID;
  }

  /// Returns the size of the header in bytes.
  public int length() {
    return length;
  }

  /// Returns the first half of the client's address, as in [ClientPrefix].
  public long high() {
    return high;
  }

  public long low() {
    return low;
  }

  public int port() {
    return port;
  }

  /// Returns the address to which the client sent its query.
  ///
  /// @param received the address that received the header, which counts for the LOCAL command
  public ClientPrefix destination(ClientPrefix received) {
    return hasDestination ? new ClientPrefix(destinationHigh, destinationLow) : received;
  }

  /// Makes the header's destination the local address of a query, without allocating.
  public void copyDestination(Batch batch, int slot) {
    if (hasDestination) {
      batch.localAddress(slot, destinationHigh, destinationLow);
    }
  }

  /// Returns whether the client reached the proxy over UDP, so that its address may be spoofed.
  public boolean isDatagram() {
    return datagram;
  }
}
