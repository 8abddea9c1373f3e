package io.swarmdns.cluster.request;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;

/// What a request asks for. The engine has read the message before: its form is sound.
///
/// @param message without a signature
/// @param serial in the SOA that came along: of the version that the client has, or that there is
///   now
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
record DnsRequest(
    byte[] message,
    RequestType requestType,
    DomainName name,
    OptionalInt serial,
    OptionalInt udpPayloadSize) {
  enum RequestType {
    /// A whole zone (AXFR).
    AXFR,
    /// What has changed in a zone (IXFR).
    IXFR,
    /// A zone has changed at its primary (NOTIFY).
    NOTIFY,
    /// A change of records (UPDATE).
    UPDATE,
    /// A question, of interest for its signature alone.
    QUERY
  }

  private static final int OPCODE_NOTIFY = 4;
  private static final int OPCODE_UPDATE = 5;
  private static final int HEADER_BYTES = 12;

  /// What every client takes by UDP.
  private static final int UDP_PAYLOAD_MIN = 512;

  /// An OPT record without options; this server takes queries of 1,232 bytes.
  private static final byte[] OPT = {0, 0, RrType.OPT, 0x04, (byte) 0xd0, 0, 0, 0, 0, 0, 0};

  /// Empty when the message is malformed.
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
        return Optional.of(new DnsRequest(message, kind, name, serial, updateUdpPayloadSize(in)));
      }
      // RFC 1995 §3 has the SOA in the authority section, RFC 1996 §3.7 among the answers.
      for (int left = in.getShort(6) + in.getShort(8); left > 0; left--) {
        serial = serial(in);
      }
      return Optional.of(new DnsRequest(message, kind, name, serial, udpPayloadSize(in)));
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  static boolean isUpdate(byte[] message) {
    return message.length >= HEADER_BYTES && opcode(message) == OPCODE_UPDATE;
  }

  private static int opcode(byte[] message) {
    return message[2] >> 3 & 15;
  }

  /// The answer to a message of which only the header can be read.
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

  /// Whoever reads the update's records says what is wrong with them.
  private static OptionalInt updateUdpPayloadSize(ByteBuffer in) {
    try {
      for (int left = (in.getShort(6) & 0xffff) + (in.getShort(8) & 0xffff); left > 0; left--) {
        DomainName.skip(in);
        in.position(in.position() + 8);
        in.position((in.getShort() & 0xffff) + in.position());
      }
      return udpPayloadSize(in);
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      return OptionalInt.empty();
    }
  }

  /// Reads a record; empty when it is no SOA.
  private static OptionalInt serial(ByteBuffer in) {
    DomainName.skip(in);
    int type = in.getShort() & 0xffff;
    in.position(in.position() + 6);
    int end = (in.getShort() & 0xffff) + in.position();
    var serial = OptionalInt.empty();
    if (type == RrType.SOA) {
      DomainName.skip(in);
      DomainName.skip(in);
      serial = OptionalInt.of(in.getInt());
    }
    in.position(end);
    return serial;
  }

  /// From the OPT record, if one begins here.
  private static OptionalInt udpPayloadSize(ByteBuffer in) {
    boolean isOpt = in.getShort(10) > 0 && in.get() == 0 && (in.getShort() & 0xffff) == RrType.OPT;
    return isOpt ? OptionalInt.of(in.getShort() & 0xffff) : OptionalInt.empty();
  }

  /// An answer of nothing but a header, the question and this code; with EDNS if the client has it.
  byte[] response(int rcode) {
    int end = DomainName.end(message, HEADER_BYTES, message.length) + 4;
    byte[] answer = Arrays.copyOf(message, end + (udpPayloadSize.isPresent() ? OPT.length : 0));
    answer[2] = (byte) (answer[2] & 0x79 | 0x80); // QR; the opcode and RD stay
    if (rcode == Rcode.NOERROR && requestType != RequestType.UPDATE) {
      answer[2] |= 0x04; // AA
    }
    answer[3] = (byte) rcode;
    ByteBuffer.wrap(answer).putShort(6, (short) 0).putInt(8, udpPayloadSize.isPresent() ? 1 : 0);
    if (udpPayloadSize.isPresent()) {
      System.arraycopy(OPT, 0, answer, end, OPT.length);
    }
    return answer;
  }

  /// An answer, or that the client is to come by TCP when it does not fit into a datagram.
  ///
  /// @param more bytes that come behind it
  byte[] truncateToFit(byte[] answer, int more) {
    if (answer.length + more <= Math.max(UDP_PAYLOAD_MIN, udpPayloadSize.orElse(0))) {
      return answer;
    }
    byte[] truncated = response(Rcode.NOERROR);
    truncated[2] |= 0x02;
    return truncated;
  }
}
