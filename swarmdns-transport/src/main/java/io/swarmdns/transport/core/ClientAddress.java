package io.swarmdns.transport.core;

import io.swarmdns.zone.answer.Batch;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/// Who has sent a query, and how.
///
/// @param high the first eight bytes of the IPv6 address as a number; IPv4 addresses are mapped
///   (::ffff:a.b.c.d, RFC 4291 §2.5.5.2)
/// @param low the last eight
public record ClientAddress(Batch.Transport transport, long high, long low, int port) {
  /// The client's address, IPv4 if it is one.
  public InetAddress address() {
    try {
      // Mapped addresses become IPv4 ones there.
      return InetAddress.getByAddress(
          ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array());
    } catch (UnknownHostException e) {
      throw new AssertionError("sixteen bytes are an address", e);
    }
  }
}
