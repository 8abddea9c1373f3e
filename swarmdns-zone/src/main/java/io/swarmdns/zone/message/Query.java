package io.swarmdns.zone.message;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;

/// A received query, parsed in place without copying the message.
///
/// An instance is reusable: [#parse] resets all state. Parsing reads at most [Memory#SLACK_BYTES]
/// bytes beyond the received length, does not allocate, and does not throw. Not thread-safe.
public final class Query {
  /// An empty EDNS option from the range for local use (RFC 6891 §9), with which a node marks its
  /// DNSSEC checks at other nodes.
  public static final int OPTION_KEY_CHECK = 65_301;

  /// The result of parsing a message.
  public enum Verdict {
    /// A well-formed query that can be answered.
    WELL_FORMED,
    /// The message must be dropped, because it is shorter than a header or is itself a response.
    /// Replying to a response could cause a loop.
    DROP,
    /// The message is malformed.
    FORMERR,
    /// The query has a cookie but no question, so the client is requesting a server cookie (RFC
    /// 7873 §5.4).
    COOKIE_ONLY,
    /// The opcode is not QUERY.
    NOTIMP,
    /// The query uses an EDNS version above 0 (RFC 6891 §6.1.3).
    BADVERS,
    /// The query has a TSIG record, and must be answered by a handler that has the TSIG keys.
    SIGNED
  }

  public static final int HEADER_BYTES = 12;

  /// The length of a client cookie without a server cookie (RFC 7873 §4).
  public static final int CLIENT_COOKIE_BYTES = 8;

  private static final int OPCODE_QUERY = 0;
  private static final int OPCODE_NOTIFY = 4;
  private static final int OPCODE_UPDATE = 5;
  private static final int OPTION_NSID = 3;
  private static final int OPTION_CLIENT_SUBNET = 8;
  private static final int OPTION_EXPIRE = 9;
  private static final int OPTION_COOKIE = 10;
  private static final int OPTION_KEEPALIVE = 11;
  private static final int OPTION_PADDING = 12;
  private static final int OPTION_ZONE_VERSION = 19;
  private static final int RR_FIXED_BYTES = 10; // type, class, TTL and RDLENGTH
  private static final int COOKIE_MIN_BYTES = 16;
  private static final int COOKIE_MAX_BYTES = 40;
  private static final int ADDITIONAL_MAX = 2; // OPT and TSIG
  private static final int AUTHORITY_MAX = 1; // the SOA of an IXFR query
  private static final int UDP_PAYLOAD_MIN = 512; // RFC 6891 §6.2.3

  private final ParsedName name;
  private final ClientSubnet subnet = new ClientSubnet();
  private long message;
  private int length;
  private int questionEnd;
  private int type;
  private int qclass;

  private boolean edns;
  private int ednsVersion;
  private int udpPayload;
  private boolean dnssecOk;
  private int cookieLength;
  private long cookieAddress;
  private boolean cookieMalformed;
  private boolean optionMalformed;
  private boolean nsid;
  private boolean expire;
  private boolean zoneVersion;
  private boolean keyCheck;
  private boolean keepalive;
  private boolean padding;
  private boolean tsig;

  public Query(NameHash hasher) {
    name = new ParsedName(hasher);
  }

  /// Parses the message at the given address.
  public Verdict parse(long address, int lengthBytes) {
    message = address;
    length = lengthBytes;
    questionEnd = 0;
    type = 0;
    edns = false;
    udpPayload = UDP_PAYLOAD_MIN;
    dnssecOk = false;
    cookieLength = 0;
    cookieMalformed = false;
    subnet.clear();
    optionMalformed = false;
    nsid = false;
    expire = false;
    zoneVersion = false;
    keyCheck = false;
    keepalive = false;
    padding = false;
    tsig = false;
    if (length < HEADER_BYTES || (Memory.getByte(address + 2) & 0x80) != 0) {
      return Verdict.DROP;
    }
    if (opcode() != OPCODE_QUERY) {
      return Verdict.NOTIMP;
    }
    // RFC 9619: a query has at most one question. It has no answer records, and at most two
    // additional records (OPT and TSIG).
    int questions = Memory.getShort(address + 4);
    if (questions > 1
        || Memory.getShort(address + 6) != 0
        || Memory.getShort(address + 8) > AUTHORITY_MAX
        || Memory.getShort(address + 10) > ADDITIONAL_MAX) {
      return Verdict.FORMERR;
    }
    return questions == 1 ? question() : noQuestion();
  }

  private Verdict question() {
    if (!name.set(message + HEADER_BYTES, length - HEADER_BYTES)) {
      return Verdict.FORMERR;
    }
    int at = HEADER_BYTES + name.length();
    if (at + 4 > length) {
      return Verdict.FORMERR;
    }
    type = Memory.getShort(message + at);
    qclass = Memory.getShort(message + at + 2);
    questionEnd = at + 4;
    boolean alone = length == questionEnd && Memory.getInt(message + 8) == 0;
    return alone ? Verdict.WELL_FORMED : records(questionEnd);
  }

  private Verdict noQuestion() {
    var verdict = records(HEADER_BYTES);
    return verdict == Verdict.WELL_FORMED && cookieLength > 0
        ? Verdict.COOKIE_ONLY
        : Verdict.FORMERR;
  }

  /// Parses the records that follow the question.
  private Verdict records(int from) {
    int at = from;
    if (Memory.getShort(message + 8) > 0) {
      // RFC 1995 §3: an IXFR query carries the client's current SOA record.
      at = type == RrType.IXFR ? recordEnd(at) : -1;
    }
    for (int left = Memory.getShort(message + 10); left > 0 && at >= 0; left--) {
      at = record(at);
    }
    if (at != length) {
      return Verdict.FORMERR; // a malformed record, or trailing bytes (which NSD also rejects)
    }
    if (edns && ednsVersion > 0) {
      return Verdict.BADVERS;
    }
    if (cookieMalformed || optionMalformed) {
      return Verdict.FORMERR;
    }
    return tsig ? Verdict.SIGNED : Verdict.WELL_FORMED;
  }

  /// Returns the offset at which the record ends, or -1 if it extends beyond the message.
  private int recordEnd(int at) {
    int fixed = skipName(at);
    if (fixed < 0 || fixed + RR_FIXED_BYTES > length) {
      return -1;
    }
    int end = fixed + RR_FIXED_BYTES + Memory.getShort(message + fixed + 8);
    return end > length ? -1 : end;
  }

  /// Parses one record of the additional section. Returns the offset at which the record ends, or
  /// -1 if it is malformed.
  private int record(int at) {
    int end = recordEnd(at);
    if (end < 0 || tsig) { // RFC 8945 §5.1: TSIG must be the last record
      return -1;
    }
    int fixed = skipName(at);
    int rrType = Memory.getShort(message + fixed);
    if (rrType == RrType.TSIG) {
      tsig = true;
      return end;
    }
    if (rrType != RrType.OPT) {
      return end;
    }
    // RFC 6891 §6.1.1: there is at most one OPT record, and its owner is the root.
    if (edns || fixed != at + 1) {
      return -1;
    }
    edns = true;
    udpPayload = Math.max(UDP_PAYLOAD_MIN, Memory.getShort(message + fixed + 2));
    ednsVersion = Memory.getByte(message + fixed + 5);
    dnssecOk = (Memory.getByte(message + fixed + 6) & 0x80) != 0;
    // RFC 6891 §6.1.3: the options of a newer EDNS version are not parsed, because their format is
    // unknown.
    return ednsVersion > 0 || options(fixed + RR_FIXED_BYTES, end) ? end : -1;
  }

  private boolean options(int from, int end) {
    int at = from;
    while (at < end) {
      if (at + 4 > end) {
        return false;
      }
      int option = Memory.getShort(message + at);
      int size = Memory.getShort(message + at + 2);
      at += 4;
      if (at + size > end) {
        return false;
      }
      switch (option) {
        case OPTION_NSID -> nsid = true;
        case OPTION_CLIENT_SUBNET ->
            optionMalformed |= subnet.isPresent() || !subnet.parse(message + at, size);
        case OPTION_EXPIRE -> expire = true;
        case OPTION_ZONE_VERSION -> {
          // RFC 9660 §3.2.1: a query has at most one such option, which is empty.
          optionMalformed |= zoneVersion || size != 0;
          zoneVersion = true;
        }
        case OPTION_COOKIE -> cookie(at, size);
        case OPTION_KEEPALIVE -> keepalive = true;
        case OPTION_PADDING -> padding = true;
        case OPTION_KEY_CHECK -> keyCheck = true;
        default -> {
          // RFC 6891 §6.1.2: unknown options are ignored.
        }
      }
      at += size;
    }
    return true;
  }

  /// Reads a cookie option, which must be either 8 bytes or 16 to 40 bytes long (RFC 7873 §5.2.2).
  /// If the query has several cookies, the first is used.
  private void cookie(int at, int size) {
    if (size != CLIENT_COOKIE_BYTES && (size < COOKIE_MIN_BYTES || size > COOKIE_MAX_BYTES)) {
      cookieMalformed = true;
    } else if (cookieLength == 0) {
      cookieLength = size;
      cookieAddress = message + at;
    }
  }

  /// Returns the offset at which the name ends, or -1 if the name is malformed or unterminated.
  private int skipName(int from) {
    int at = from;
    while (at < length) {
      int label = Memory.getByte(message + at);
      if (label == 0) {
        return at + 1;
      }
      if (label >= 0xc0) {
        return at + 2;
      }
      if (label > 63) {
        return -1;
      }
      at += 1 + label;
    }
    return -1;
  }

  /// Returns the memory address of the message.
  public long address() {
    return message;
  }

  public int id() {
    return Memory.getShort(message);
  }

  /// Returns the second 16-bit word of the header: QR, opcode, AA, TC, RD, RA, Z, AD, CD and RCODE.
  public int flags() {
    return Memory.getShort(message + 2);
  }

  public int opcode() {
    return Memory.getByte(message + 2) >>> 3 & 15;
  }

  /// Returns whether the message is a NOTIFY (RFC 1996) or an UPDATE (RFC 2136).
  public boolean isNews() {
    return opcode() == OPCODE_NOTIFY || opcode() == OPCODE_UPDATE;
  }

  /// Returns the query name. The name is undefined if the verdict was DROP, NOTIMP, FORMERR or
  /// COOKIE_ONLY.
  public ParsedName name() {
    return name;
  }

  public int type() {
    return type;
  }

  public int qclass() {
    return qclass;
  }

  /// Returns the offset after the question, or 0 if the message has no complete question.
  public int questionEnd() {
    return questionEnd;
  }

  public boolean hasEdns() {
    return edns;
  }

  /// Returns the size of the largest UDP response that the client accepts, which is at least 512
  /// bytes.
  public int udpPayload() {
    return udpPayload;
  }

  /// Returns whether the DO bit is set (RFC 3225).
  public boolean isDnssecOk() {
    return dnssecOk;
  }

  /// Returns the length of the cookie option: 0 if absent, 8 for only a client cookie, and 16 to 40
  /// with a server cookie.
  public int cookieLength() {
    return cookieLength;
  }

  public long cookieAddress() {
    return cookieAddress;
  }

  public boolean isCookieMalformed() {
    return cookieMalformed;
  }

  /// Returns the EDNS Client Subnet option (RFC 7871), which may be absent. A query with several
  /// such options is malformed.
  public ClientSubnet subnet() {
    return subnet;
  }

  /// Returns whether the client requests the name server identifier (NSID, RFC 5001).
  public boolean asksNsid() {
    return nsid;
  }

  /// Returns whether the client requests the time until the zone expires (RFC 7314).
  public boolean asksExpire() {
    return expire;
  }

  /// Returns whether the client requests the version of the zone that answers (RFC 9660).
  public boolean asksZoneVersion() {
    return zoneVersion;
  }

  public boolean isKeyCheck() {
    return keyCheck;
  }

  /// Returns whether the client requests the connection's idle timeout (RFC 7828).
  public boolean asksKeepalive() {
    return keepalive;
  }

  /// Returns whether the query is padded, in which case the response should be padded too (RFC
  /// 7830).
  public boolean isPadded() {
    return padding;
  }
}
