package io.swarmdns.gossip.relay;

/// A query of a client, and what the node that answers must know of the client.
///
/// @param message as it came: 2 to 65,535 bytes. Not to be changed by anybody
/// @param clientHigh the first eight bytes of the client's IPv6 address as a number; IPv4 addresses
///   are mapped (::ffff:a.b.c.d, RFC 4291 §2.5.5.2)
/// @param clientLow the last eight
/// @param clientPort 0 to 65,535
public record ClientQuery(
    byte[] message, long clientHigh, long clientLow, int clientPort, Transport transport) {
  /// The id, which the answer repeats (RFC 1035 §4.1.1).
  static final int MESSAGE_MIN_BYTES = 2;

  /// The longest that TCP can carry (RFC 1035 §4.2.2).
  static final int MESSAGE_MAX_BYTES = 65_535;

  static final int PORT_MAX = 65_535;

  /// How it came to the node that relays it, and how the answer will go.
  public enum Transport {
    UDP,
    TCP,
    TLS
  }

  public ClientQuery {
    if (message.length < MESSAGE_MIN_BYTES || message.length > MESSAGE_MAX_BYTES) {
      throw new IllegalArgumentException("a query of " + message.length + " bytes");
    }
    if (clientPort < 0 || clientPort > PORT_MAX) {
      throw new IllegalArgumentException("port " + clientPort);
    }
  }
}
