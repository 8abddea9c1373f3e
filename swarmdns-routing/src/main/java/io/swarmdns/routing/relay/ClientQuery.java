package io.swarmdns.routing.relay;

import io.swarmdns.proto.ResponseOptions;
import java.util.Optional;

/// A client's query, with the client information that the answering node needs.
///
/// @param message the DNS message as received, 2 to 65,535 bytes; must not be modified
/// @param clientHigh the first eight bytes of the client's IPv6 address. An IPv4 address is mapped
///   to `::ffff:a.b.c.d` (RFC 4291 §2.5.5.2)
/// @param clientLow the last eight bytes of the client's IPv6 address
/// @param clientPort 0 to 65,535
/// @param isProven whether the transport or a valid cookie rules out a spoofed address
/// @param region the region of the node that received the query, or empty to use the region of the
///   node that answers
/// @param localHigh the first eight bytes of the address that received the query
/// @param view the client's view, or empty if the node that answers has to select it
/// @param options the settings of the node that received the query, or empty if that node runs
///   version 0.2.0
public record ClientQuery(
    byte[] message,
    long clientHigh,
    long clientLow,
    int clientPort,
    Transport transport,
    boolean isProven,
    String region,
    long localHigh,
    long localLow,
    Optional<String> view,
    Optional<ResponseOptions> options) {
  /// The size of the message ID, which the response repeats (RFC 1035 §4.1.1).
  static final int MESSAGE_MIN_BYTES = 2;

  /// The maximum size of a DNS message over TCP (RFC 1035 §4.2.2).
  static final int MESSAGE_MAX_BYTES = 65_535;

  static final int PORT_MAX = 65_535;

  /// The transport between the client and the relaying node.
  public enum Transport {
    UDP,
    TCP,
    TLS
  }

  public ClientQuery {
    if (message.length < MESSAGE_MIN_BYTES || message.length > MESSAGE_MAX_BYTES) {
      throw new IllegalArgumentException("invalid query length: " + message.length + " bytes");
    }
    if (clientPort < 0 || clientPort > PORT_MAX) {
      throw new IllegalArgumentException("invalid client port: " + clientPort);
    }
  }
}
