package io.swarmdns.cluster.request;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;

/// A parsed AXFR, IXFR, NOTIFY, UPDATE or query. The engine has already checked the basic format of
/// the message.
///
/// @param message the message without its TSIG record
/// @param serial the serial of the SOA record in the message, if any: the client's version for
///   IXFR, or the new version for NOTIFY
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
record DnsRequest(
    byte[] message,
    RequestType requestType,
    DomainName name,
    OptionalInt serial,
    Optional<Edns> edns) {
  /// The fields of an OPT record (RFC 6891 §6.1.2).
  record Edns(int udpPayloadSize, int version) {}

  enum RequestType {
    /// A full zone transfer (RFC 5936).
    AXFR,
    /// An incremental zone transfer (RFC 1995).
    IXFR,
    /// A notification that a zone has changed on its primary server (RFC 1996).
    NOTIFY,
    /// A dynamic update (RFC 2136).
    UPDATE,
    /// An ordinary query that is handled here because it needs a TSIG or ACL check.
    QUERY
  }

  private static final int OPCODE_NOTIFY = 4;
  private static final int OPCODE_UPDATE = 5;
  private static final int HEADER_BYTES = 12;

  /// The UDP payload size that every client accepts.
  private static final int UDP_PAYLOAD_MIN = 512;

  /// The offsets of the extended RCODE and the version in an OPT record, whose owner is the root.
  private static final int OPT_RCODE_AT = 5;

  private static final int OPT_VERSION_AT = 6;

  /// An OPT record without options that advertises a UDP payload size of 1,232 bytes.
  private static final byte[] OPT = {0, 0, RrType.OPT, 0x04, (byte) 0xd0, 0, 0, 0, 0, 0, 0};

  int questionType() {
    return ByteBuffer.wrap(message).getShort(HEADER_BYTES + name.wireLength()) & 0xffff;
  }

  /// Parses a message. Returns empty if the message is malformed.
  static Optional<DnsRequest> parse(byte[] message) {
    try {
      int end = DomainName.end(message, HEADER_BYTES, message.length);
      var in = ByteBuffer.wrap(message);
      if (end < 0 || in.getShort(4) != 1) {
        return Optional.empty();
      }
      var name = DomainName.ofWire(message, HEADER_BYTES, end - HEADER_BYTES);
      var kind = requestType(opcode(message), in.getShort(end) & 0xffff);
      var serial = OptionalInt.empty();
      in.position(end + 4);
      if (kind == RequestType.UPDATE) {
        return Optional.of(new DnsRequest(message, kind, name, serial, updateEdns(in)));
      }
      // The SOA record is in the authority section for IXFR (RFC 1995 §3), and in the answer
      // section for NOTIFY (RFC 1996 §3.7).
      for (int left = in.getShort(6) + in.getShort(8); left > 0; left--) {
        serial = serial(in);
      }
      return Optional.of(new DnsRequest(message, kind, name, serial, edns(in)));
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  static boolean isUpdate(byte[] message) {
    return message.length >= HEADER_BYTES && opcode(message) == OPCODE_UPDATE;
  }

  /// Returns an UPDATE for the same zone without prerequisites and operations.
  static byte[] emptyUpdate(byte[] update) {
    int zoneSectionEnd = DomainName.end(update, HEADER_BYTES, update.length) + 4;
    byte[] empty = Arrays.copyOf(update, zoneSectionEnd);
    Arrays.fill(empty, 6, HEADER_BYTES, (byte) 0); // PRCOUNT, UPCOUNT and ADCOUNT
    return empty;
  }

  /// Returns the RCODE in the header of a response.
  static int rcode(byte[] response) {
    return response.length < HEADER_BYTES ? Rcode.SERVFAIL : response[3] & 0xf;
  }

  private static int opcode(byte[] message) {
    return message[2] >> 3 & 15;
  }

  /// Builds a FORMERR response for a message of which only the header can be parsed.
  static byte[] formErrResponse(byte[] message) {
    byte[] answer = Arrays.copyOf(Arrays.copyOf(message, 4), HEADER_BYTES);
    answer[2] = (byte) (message[2] & 0x79 | 0x80);
    answer[3] = Rcode.FORMERR;
    return answer;
  }

  private static RequestType requestType(int opcode, int type) {
    return switch (opcode) {
      case OPCODE_NOTIFY -> RequestType.NOTIFY;
      case OPCODE_UPDATE -> RequestType.UPDATE;
      default ->
          switch (type) {
            case RrType.AXFR -> RequestType.AXFR;
            case RrType.IXFR -> RequestType.IXFR;
            default -> RequestType.QUERY;
          };
    };
  }

  /// Returns the OPT record of an UPDATE. Malformed records are ignored here, because the UPDATE
  /// parser reports them.
  private static Optional<Edns> updateEdns(ByteBuffer in) {
    try {
      for (int left = (in.getShort(6) & 0xffff) + (in.getShort(8) & 0xffff); left > 0; left--) {
        DomainName.skip(in);
        skipAfterOwner(in);
      }
      return edns(in);
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Reads one record, and returns its serial if it is an SOA record.
  private static OptionalInt serial(ByteBuffer in) {
    DomainName.skip(in);
    int type = in.getShort() & 0xffff;
    in.position(in.position() + 6);
    int end = (in.getShort() & 0xffff) + in.position();
    var serial = OptionalInt.empty();
    if (type == RrType.SOA) {
      // Without this limit, the names of each record could extend over all later records.
      var data = in.duplicate().limit(end);
      DomainName.skip(data);
      DomainName.skip(data);
      serial = OptionalInt.of(data.getInt());
    }
    in.position(end);
    return serial;
  }

  private static void skipAfterOwner(ByteBuffer in) {
    in.position(in.position() + 8);
    in.position((in.getShort() & 0xffff) + in.position());
  }

  /// Finds the OPT record in the additional section, which starts at the buffer's position.
  private static Optional<Edns> edns(ByteBuffer in) {
    for (int left = in.getShort(10) & 0xffff; left > 0; left--) {
      int at = in.position();
      if (in.get(at) == 0 && in.getShort(at + 1) == RrType.OPT) {
        return Optional.of(
            new Edns(in.getShort(at + 3) & 0xffff, in.get(at + OPT_VERSION_AT) & 0xff));
      }
      DomainName.skip(in);
      skipAfterOwner(in);
    }
    return Optional.empty();
  }

  OptionalInt udpPayloadSize() {
    return edns.stream().mapToInt(Edns::udpPayloadSize).findFirst();
  }

  /// Returns whether the request must be answered with BADVERS (RFC 6891 §6.1.3).
  boolean hasUnknownEdnsVersion() {
    return edns.filter(opt -> opt.version > 0).isPresent();
  }

  /// Builds a response with the given RCODE that contains only the header, the question and, if the
  /// request used EDNS, an OPT record.
  byte[] response(int rcode) {
    int end = DomainName.end(message, HEADER_BYTES, message.length) + 4;
    byte[] answer = Arrays.copyOf(message, end + (edns.isPresent() ? OPT.length : 0));
    answer[2] = (byte) (answer[2] & 0x79 | 0x80); // set QR; keep the opcode and RD
    if (rcode == Rcode.NOERROR && requestType != RequestType.UPDATE) {
      answer[2] |= 0x04; // AA
    }
    answer[3] = (byte) (rcode & 15);
    ByteBuffer.wrap(answer).putShort(6, (short) 0).putInt(8, edns.isPresent() ? 1 : 0);
    if (edns.isPresent()) {
      System.arraycopy(OPT, 0, answer, end, OPT.length);
      answer[end + OPT_RCODE_AT] = (byte) (rcode >> 4);
    }
    return answer;
  }

  /// Returns the response if it fits into the client's UDP payload size. Otherwise returns an empty
  /// response with the TC flag, so that the client retries over TCP.
  ///
  /// @param more the number of bytes that will be appended to the response
  byte[] truncateToFit(byte[] answer, int more, int udpBytesMax) {
    if (answer.length + more
        <= Math.clamp(udpPayloadSize().orElse(0), UDP_PAYLOAD_MIN, udpBytesMax)) {
      return answer;
    }
    byte[] truncated = response(Rcode.NOERROR);
    truncated[2] |= 0x02;
    return truncated;
  }
}
