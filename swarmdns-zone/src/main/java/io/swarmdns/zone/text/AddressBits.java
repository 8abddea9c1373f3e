package io.swarmdns.zone.text;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/// The two halves of an IPv6 address, as the query path represents all addresses.
public record AddressBits(long high, long low) {
  private static final int BYTES = 16;

  /// Converts an address. An IPv4 address is IPv4-mapped (RFC 4291 §2.5.5.2).
  public static AddressBits of(InetAddress address) {
    byte[] bytes = address.getAddress();
    var mapped =
        ByteBuffer.allocate(BYTES).putShort(10, (short) 0xffff).put(BYTES - bytes.length, bytes);
    return new AddressBits(mapped.getLong(), mapped.getLong());
  }

  /// An IPv4-mapped address becomes an IPv4 address.
  public InetAddress address() {
    try {
      return InetAddress.getByAddress(
          ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array());
    } catch (UnknownHostException e) {
      throw new AssertionError("a 16-byte address is always valid", e);
    }
  }
}
