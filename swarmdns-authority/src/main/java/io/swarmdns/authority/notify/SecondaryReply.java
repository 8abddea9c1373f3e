package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.DnsResponseReader;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.AddressText;
import java.net.InetAddress;

/// The result of a message to a secondary server.
public sealed interface SecondaryReply {
  /// The server has acknowledged a NOTIFY.
  record Acknowledged() implements SecondaryReply {}

  /// The server is authoritative for the zone and has this serial.
  record Serial(int serial) implements SecondaryReply {}

  /// The server has a higher serial than this cluster, and therefore transfers no change.
  record Ahead(int serial, int localSerial) implements SecondaryReply {
    /// Completes a sentence about the server.
    String reason(ZoneId zone) {
      return "is ahead of this cluster on %s (serial %s, here %s) and does not transfer changes"
          .formatted(zone, Integer.toUnsignedString(serial), Integer.toUnsignedString(localSerial));
    }
  }

  /// The server's response is an error or has no authoritative SOA record.
  ///
  /// @param reason completes a sentence about the server, such as `responds with REFUSED`
  record Refused(String reason) implements SecondaryReply {}

  /// The server has rejected a NOTIFY, usually because of its source address (RFC 1996 §3.10).
  ///
  /// @param source the local address from which the NOTIFY was sent
  record NotifyRefused(InetAddress source, int rcode) implements SecondaryReply {
    /// Knot DNS responds with NOTAUTH if its ACL denies a NOTIFY.
    static boolean isRefusal(int rcode) {
      return rcode == Rcode.REFUSED || rcode == Rcode.NOTAUTH;
    }

    /// Completes a sentence about the server.
    public String reason() {
      return "refuses NOTIFY from %s (%s)".formatted(AddressText.of(source), Rcode.name(rcode));
    }

    public String reasonAndRemedy() {
      return reason() + "; " + remedy(AddressText.of(source));
    }

    public static String remedy(String source) {
      return "allow NOTIFY for the zone from %s on that server, or set transfers.source-addresses on each node to an address that the server allows"
          .formatted(source);
    }
  }

  /// @param reason completes a sentence about the server, such as `does not respond`
  record NoResponse(String reason) implements SecondaryReply {}

  /// Interprets the response to a NOTIFY or an SOA query.
  ///
  /// @throws TransferFailed if the response is malformed
  static SecondaryReply of(NotifyAction action, DnsResponseReader response) throws TransferFailed {
    if (response.rcode() != Rcode.NOERROR) {
      return new Refused("responds with " + Rcode.name(response.rcode()));
    }
    if (action == NotifyAction.NOTIFY) {
      return new Acknowledged();
    }
    if (response.isTruncated()) {
      return new Refused("sends truncated responses");
    }
    while (response.isAuthoritative() && response.next()) {
      if (response.type() == RrType.SOA) {
        return new Serial(response.soaSerial());
      }
    }
    return new Refused("is not authoritative for the zone");
  }
}
