package io.swarmdns.server.querylog;

import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.name.DomainName;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.Locale;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/// One entry of the query log.
///
/// @param timeMillis the time of the response, in milliseconds since the epoch
/// @param client the client's address as 16 bytes; IPv4 addresses are IPv4-mapped
/// @param name the query name in wire format, logged in lower case; empty if the query has no
///   complete question
/// @param queryFlags the flags field of the query's header (RFC 1035 §4.1.1)
/// @param answerFlags the flags field of the response's header
/// @param rcode the response code including the extended EDNS bits, 0 to 4095
/// @param answerBytes the length of the response; 0 if there was none
/// @param relayed whether the query was relayed to another node instead of being answered here
/// @param view the client's view; empty for the default view, which is not logged
@SuppressWarnings("ArrayRecordComponent") // instances exist only while one line is written
record LoggedQuery(
    long timeMillis,
    Transport transport,
    byte[] client,
    int port,
    byte[] name,
    int type,
    int dnsClass,
    int queryFlags,
    int answerFlags,
    int rcode,
    int answerBytes,
    boolean relayed,
    String view) {
  private static final int AA = 0x0400;
  private static final int TC = 0x0200;
  private static final int RD = 0x0100;

  /// Appends a human-readable line, such as `2026-01-01T00:00:00Z udp 192.0.2.1#4242 www.example.
  /// IN A +rd NOERROR +aa 60`.
  void appendText(StringBuilder to) {
    to.append(Instant.ofEpochMilli(timeMillis)).append(' ');
    to.append(transport.name().toLowerCase(Locale.ROOT)).append(' ');
    to.append(clientText()).append('#').append(port).append(' ');
    if (name.length == 0) {
      to.append("- - -");
    } else {
      to.append(nameText()).append(' ').append(DClass.string(dnsClass));
      to.append(' ').append(Type.string(type));
    }
    to.append(is(queryFlags, RD) ? " +rd " : " - ").append(outcome());
    if (answerBytes > 0) {
      to.append(is(answerFlags, AA) ? " +aa" : "").append(is(answerFlags, TC) ? " +tc" : "");
      to.append(' ').append(answerBytes);
    }
    to.append(view.isEmpty() ? "" : " view=" + view).append('\n');
  }

  /// Appends one line with a JSON object. Omits `name`, `class` and `type` if the query has no
  /// question.
  void appendJson(StringBuilder to) {
    to.append("{\"time\":\"").append(Instant.ofEpochMilli(timeMillis));
    to.append("\",\"transport\":\"").append(transport.name().toLowerCase(Locale.ROOT));
    to.append("\",\"client\":\"").append(clientText()).append("\",\"port\":").append(port);
    if (!view.isEmpty()) {
      to.append(",\"view\":\"").append(view).append('"');
    }
    if (name.length > 0) {
      to.append(",\"name\":");
      JsonText.quote(to, nameText());
      to.append(",\"class\":\"").append(DClass.string(dnsClass));
      to.append("\",\"type\":\"").append(Type.string(type)).append('"');
    }
    to.append(",\"rd\":").append(is(queryFlags, RD));
    to.append(",\"outcome\":\"").append(outcome()).append('"');
    to.append(",\"aa\":").append(is(answerFlags, AA)).append(",\"tc\":");
    to.append(is(answerFlags, TC)).append(",\"bytes\":").append(answerBytes).append("}\n");
  }

  private static boolean is(int flags, int flag) {
    return (flags & flag) != 0;
  }

  private String outcome() {
    if (answerBytes > 0) {
      return Rcode.string(rcode);
    }
    return relayed ? "RELAYED" : "DROPPED";
  }

  private String nameText() {
    return DomainName.ofWire(name, 0, name.length).toString();
  }

  String clientText() {
    try {
      return InetAddress.getByAddress(client).getHostAddress();
    } catch (UnknownHostException e) {
      throw new AssertionError("a 16-byte address is always valid", e);
    }
  }
}
