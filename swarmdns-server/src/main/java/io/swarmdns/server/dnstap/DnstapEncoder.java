package io.swarmdns.server.dnstap;

import com.google.protobuf.WireFormat;
import io.swarmdns.system.BuildInfo;
import io.swarmdns.transport.core.MessageTap.Protocol;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Encodes one DNS message at a time as a data frame; see `dnstap.proto` at dnstap.info. Generated
/// protobuf classes would allocate. Not thread-safe.
final class DnstapEncoder {
  private static final int FRAME_BYTES_MAX = 0x10000 + 1_024;
  private static final int OPCODE_UPDATE = 5;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  // The fields of the message `Dnstap`
  private static final int IDENTITY = 1;
  private static final int VERSION = 2;
  private static final int MESSAGE = 14;
  private static final int CONTENT_TYPE = 15;

  // The fields of the message `Message`
  private static final int TYPE = 1;
  private static final int SOCKET_FAMILY = 2;
  private static final int SOCKET_PROTOCOL = 3;
  private static final int QUERY_ADDRESS = 4;
  private static final int RESPONSE_ADDRESS = 5;
  private static final int QUERY_PORT = 6;
  private static final int RESPONSE_PORT = 7;

  /// The values and fields that differ between queries and responses.
  enum Direction {
    QUERY(1, 13, 8),
    RESPONSE(2, 14, 12);

    private final int type;
    private final int updateType;

    /// The nanoseconds and the DNS message are in the two following fields.
    private final int secondsField;

    Direction(int type, int updateType, int secondsField) {
      this.type = type;
      this.updateType = updateType;
      this.secondsField = secondsField;
    }
  }

  private final ByteBuffer frame = ByteBuffer.allocate(FRAME_BYTES_MAX);
  private final ByteBuffer fields = ByteBuffer.allocate(128);
  private final int prefixEnd;

  DnstapEncoder(String identity) {
    frame.putInt(0);
    text(IDENTITY, identity);
    text(VERSION, "SwarmDNS " + BuildInfo.version());
    number(frame, CONTENT_TYPE, 1);
    prefixEnd = frame.position();
  }

  /// Starts a frame.
  void client(Protocol protocol, long high, long low, int port) {
    number(fields.clear(), SOCKET_FAMILY, isIpv4(high, low) ? 1 : 2);
    number(
        fields,
        SOCKET_PROTOCOL,
        switch (protocol) {
          case UDP -> 1;
          case TCP -> 2;
          case TLS -> 3;
          case HTTPS -> 4;
          case QUIC -> 7;
        });
    address(QUERY_ADDRESS, high, low);
    number(fields, QUERY_PORT, port);
  }

  /// An address or port of 0 is unknown, and is omitted.
  void server(long high, long low, int port) {
    if ((high | low) != 0) {
      address(RESPONSE_ADDRESS, high, low);
    }
    if (port != 0) {
      number(fields, RESPONSE_PORT, port);
    }
  }

  /// Completes the frame, and returns the offset in [#bytes] to which the caller must copy the DNS
  /// message.
  ///
  /// @param flags the third byte of the DNS message
  int message(Direction direction, long epochNanos, int flags, int length) {
    number(
        fields, TYPE, (flags >>> 3 & 15) == OPCODE_UPDATE ? direction.updateType : direction.type);
    number(fields, direction.secondsField, epochNanos / NANOS_PER_SECOND);
    tag(fields, direction.secondsField + 1, WireFormat.WIRETYPE_FIXED32)
        .putInt(Integer.reverseBytes((int) (epochNanos % NANOS_PER_SECOND)));
    length(fields, direction.secondsField + 2, length);
    length(frame.position(prefixEnd), MESSAGE, fields.position() + length)
        .put(fields.array(), 0, fields.position());
    return frame.putInt(0, frame.position() + length - Integer.BYTES).position();
  }

  byte[] bytes() {
    return frame.array();
  }

  private static boolean isIpv4(long high, long low) {
    return high == 0 && low >>> 32 == 0xffff;
  }

  private void address(int field, long high, long low) {
    if (isIpv4(high, low)) {
      length(fields, field, Integer.BYTES).putInt((int) low);
    } else {
      length(fields, field, 2 * Long.BYTES).putLong(high).putLong(low);
    }
  }

  private void text(int field, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    length(frame, field, bytes.length).put(bytes);
  }

  private static void number(ByteBuffer to, int field, long value) {
    varint(tag(to, field, WireFormat.WIRETYPE_VARINT), value);
  }

  private static ByteBuffer length(ByteBuffer to, int field, int length) {
    return varint(tag(to, field, WireFormat.WIRETYPE_LENGTH_DELIMITED), length);
  }

  private static ByteBuffer tag(ByteBuffer to, int field, int wireType) {
    return to.put((byte) (field << 3 | wireType));
  }

  private static ByteBuffer varint(ByteBuffer to, long value) {
    long rest = value;
    for (; rest >>> 7 != 0; rest >>>= 7) {
      to.put((byte) (rest | 0x80));
    }
    return to.put((byte) rest);
  }
}
