package io.swarmdns.authority.client;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTypes;

/// What a primary is asked about a zone.
public sealed interface OutboundQuery {
  DomainName origin();

  /// The message, not signed yet.
  byte[] message(int id);

  /// What it asks for, for messages.
  String text();

  /// Which version the primary has.
  record Soa(DomainName origin) implements OutboundQuery {
    @Override
    public byte[] message(int id) {
      return QueryBuilder.soa(id, origin);
    }

    @Override
    public String text() {
      return "the SOA";
    }
  }

  /// Which version it has, and how that is signed (RFC 3225).
  record SignedSoa(DomainName origin) implements OutboundQuery {
    private static final int OPT_BYTES = 11;
    private static final int DNSSEC_OK = 1 << 15;

    /// What gets through everywhere in one piece.
    private static final int UDP_PAYLOAD_BYTES = 1232;

    @Override
    public byte[] message(int id) {
      return QueryBuilder.begin(id, 0, origin, RrType.SOA, OPT_BYTES)
          .putShort(QueryBuilder.ARCOUNT_OFFSET, (short) 1)
          .put((byte) 0)
          .putShort((short) RrType.OPT)
          .putShort((short) UDP_PAYLOAD_BYTES)
          .putInt(DNSSEC_OK)
          .putShort((short) 0)
          .array();
    }

    @Override
    public String text() {
      return "the SOA";
    }
  }

  /// Records with the zone's name, which its parent may have instead.
  record Records(DomainName origin, int type) implements OutboundQuery {
    @Override
    public byte[] message(int id) {
      return QueryBuilder.begin(id, 0, origin, type, 0).array();
    }

    @Override
    public String text() {
      return type == RrType.DS ? "the delegation (DS)" : RecordTypes.name(type);
    }
  }

  /// The whole zone (RFC 5936).
  record Axfr(DomainName origin) implements OutboundQuery {
    @Override
    public byte[] message(int id) {
      return QueryBuilder.begin(id, 0, origin, RrType.AXFR, 0).array();
    }

    @Override
    public String text() {
      return "the zone (AXFR)";
    }
  }

  /// What has changed since the version with a serial (RFC 1995).
  record Ixfr(DomainName origin, int serial) implements OutboundQuery {
    private static final int SOA_BYTES = 22;

    @Override
    public byte[] message(int id) {
      // RFC 1995 §3: a SOA in the authority section, of which the serial counts.
      return QueryBuilder.begin(id, 0, origin, RrType.IXFR, 12 + SOA_BYTES)
          .putShort(QueryBuilder.NSCOUNT_OFFSET, (short) 1)
          .putShort((short) QueryBuilder.QNAME_POINTER)
          .putShort((short) RrType.SOA)
          .putShort((short) QueryBuilder.CLASS_IN)
          .putInt(0)
          .putShort((short) SOA_BYTES)
          .putShort((short) 0)
          .putInt(serial)
          .array();
    }

    @Override
    public String text() {
      return "what has changed (IXFR)";
    }
  }
}
