package io.swarmdns.authority.client;

import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.message.RecordReader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.text.RecordTypes;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/// A query or NOTIFY message for one name, without its message ID and TSIG record. Immutable.
public final class OutboundQuery {
  private static final int ANCOUNT_OFFSET = 6;
  private static final int NSCOUNT_OFFSET = 8;
  private static final int ARCOUNT_OFFSET = 10;
  private static final int QNAME_POINTER = 0xc00c;

  private static final short RECURSION_DESIRED = 1 << 8;

  /// The NOTIFY opcode and the AA flag (RFC 1996 §3.6).
  private static final int NOTIFY_FLAGS = 4 << 11 | 1 << 10;

  /// An OPT record with a UDP payload size of 1232 bytes, the DO bit (RFC 3225) and an empty EXPIRE
  /// option (RFC 7314 §2).
  private static final byte[] OPT = HexFormat.of().parseHex("00002904d000008000000400090000");

  private static final byte[] KEY_CHECK_OPT =
      HexFormat.of()
          .parseHex(
              "00002904d0000000000004" + Integer.toHexString(Query.OPTION_KEY_CHECK) + "0000");

  private final DomainName name;
  private final String description;
  private final byte[] message;

  private OutboundQuery(DomainName name, String description, ByteBuffer message) {
    this.name = name;
    this.description = description;
    this.message = new byte[message.capacity()];
    message.get(0, this.message);
  }

  public static OutboundQuery soa(DomainName zone) {
    return new OutboundQuery(zone, "the SOA query", question(zone, RrType.SOA, 0));
  }

  static OutboundQuery rrset(DomainName name, int type) {
    var description = "the " + RecordTypes.name(type) + " query";
    return new OutboundQuery(name, description, question(name, type, 0));
  }

  /// Creates a DS query with the RD flag, so that a resolver can stand in for the parent's servers.
  static OutboundQuery ds(DomainName zone) {
    return recursive(zone, RrType.DS);
  }

  /// Creates a query with the RD flag, for a resolver.
  static OutboundQuery recursive(DomainName name, int type) {
    var description = "the " + RecordTypes.name(type) + " query";
    return new OutboundQuery(
        name, description, question(name, type, 0).putShort(2, RECURSION_DESIRED));
  }

  public static OutboundQuery axfr(DomainName zone) {
    return new OutboundQuery(zone, "the AXFR request", question(zone, RrType.AXFR, 0));
  }

  /// Creates an IXFR request. Its authority section has an SOA record in which only the serial is
  /// significant (RFC 1995 §3).
  public static OutboundQuery ixfr(DomainName zone, int serial) {
    byte[] soa = ByteBuffer.allocate(2 + Soa.NUMBERS_BYTES).putInt(2, serial).array();
    var message = withSoa(zone, RrType.IXFR, 0, soa).putShort(NSCOUNT_OFFSET, (short) 1);
    return new OutboundQuery(zone, "the IXFR request", message);
  }

  /// Creates a NOTIFY message with the zone's new SOA record in the answer section (RFC 1996 §3.7).
  public static OutboundQuery notification(DomainName zone, RRsetData soa) {
    var message = withSoa(zone, RrType.SOA, soa.ttlSeconds(), soa.records().getFirst());
    message.putShort(2, (short) NOTIFY_FLAGS).putShort(ANCOUNT_OFFSET, (short) 1);
    return new OutboundQuery(zone, "NOTIFY", message);
  }

  private static ByteBuffer withSoa(DomainName zone, int type, int ttlSeconds, byte[] soa) {
    return question(zone, type, 12 + soa.length)
        .putShort((short) QNAME_POINTER)
        .putShort((short) RrType.SOA)
        .putShort((short) RecordReader.CLASS_IN)
        .putInt(ttlSeconds)
        .putShort((short) soa.length)
        .put(soa);
  }

  /// Returns a buffer with the header and the question, and `recordBytes` of free space for
  /// records.
  private static ByteBuffer question(DomainName name, int type, int recordBytes) {
    return ByteBuffer.allocate(RecordReader.HEADER_BYTES + name.wireLength() + 4 + recordBytes)
        .putShort(4, (short) 1)
        .position(RecordReader.HEADER_BYTES)
        .put(name.wire())
        .putShort((short) type)
        .putShort((short) RecordReader.CLASS_IN);
  }

  /// Returns this query with an OPT record that requests RRSIG records and the EXPIRE option.
  public OutboundQuery withEdns() {
    return with(OPT);
  }

  /// Returns this query with an OPT record that keeps it out of the statistics of a cluster node.
  OutboundQuery asKeyCheck() {
    return with(KEY_CHECK_OPT);
  }

  private OutboundQuery with(byte[] opt) {
    var extended = ByteBuffer.allocate(message.length + opt.length).put(message).put(opt);
    return new OutboundQuery(name, description, extended.putShort(ARCOUNT_OFFSET, (short) 1));
  }

  public DomainName name() {
    return name;
  }

  public byte[] message(int id) {
    return ByteBuffer.wrap(message.clone()).putShort((short) id).array();
  }

  /// Throws unless the response to this request has the RCODE NOERROR.
  public void requireSuccess(TargetServer server, DnsResponseReader response)
      throws TransferFailed {
    if (response.rcode() != Rcode.NOERROR) {
      var reason = server + " answered " + description + " with " + hint(response.rcode());
      throw response.rcode() == Rcode.REFUSED
          ? new RefusedException(reason)
          : new TransferFailed(reason);
    }
  }

  private static String hint(int rcode) {
    return switch (rcode) {
      case Rcode.FORMERR -> "FORMERR: the server could not parse the request";
      case Rcode.SERVFAIL -> "SERVFAIL: the server may have no valid copy of the zone";
      case Rcode.NXDOMAIN -> "NXDOMAIN: the server does not have the zone";
      case Rcode.NOTIMP -> "NOTIMP: the server does not support this type of request";
      case Rcode.REFUSED ->
          "REFUSED: check that the server's ACL allows this node's address or TSIG key";
      case Rcode.NOTAUTH -> "NOTAUTH: check that the server has the zone and the same TSIG key";
      default -> "RCODE " + rcode;
    };
  }
}
