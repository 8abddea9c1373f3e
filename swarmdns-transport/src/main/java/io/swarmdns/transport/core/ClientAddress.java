package io.swarmdns.transport.core;

import io.swarmdns.proto.ResponseOptions;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.text.AddressBits;
import java.net.InetAddress;
import java.util.Optional;

/// The source address, port and transport of a query.
///
/// @param high the first eight bytes of the IPv6 address; IPv4 addresses are IPv4-mapped
///   (::ffff:a.b.c.d, RFC 4291 §2.5.5.2)
/// @param low the last eight bytes of the address
/// @param region the region of the node that received and forwarded the query, or empty if this
///   node received the query
/// @param localHigh the first eight bytes of the address that received the query, or of the
///   destination in a PROXY protocol header; the address is `::` if it is unknown
/// @param options the settings of the node that received the query, if they are known
public record ClientAddress(
    Batch.Transport transport,
    long high,
    long low,
    int port,
    String region,
    long localHigh,
    long localLow,
    Optional<ResponseOptions> options) {
  /// Returns the client's address. An IPv4-mapped address is returned as an IPv4 address.
  public InetAddress address() {
    return address(high, low);
  }

  /// Returns the address that received the query.
  public InetAddress localAddress() {
    return address(localHigh, localLow);
  }

  /// Returns the largest UDP response that the node that received the query may send.
  public int udpBytesMax() {
    return options.map(RelayedResponses::udpBytesMax).orElse(MessageLimits.MESSAGE_BYTES_MAX);
  }

  private static InetAddress address(long high, long low) {
    return new AddressBits(high, low).address();
  }
}
