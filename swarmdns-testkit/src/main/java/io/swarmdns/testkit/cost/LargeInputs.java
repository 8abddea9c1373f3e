package io.swarmdns.testkit.cost;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/// Generates seeds for the fuzz tests that are large enough to reveal a superlinear cost. The
/// fuzzer does not grow its inputs beyond the largest seed.
public final class LargeInputs {
  public static final int QUERY = 0;
  public static final int NOTIFY = 4;
  public static final int UPDATE = 5;

  private static final int TEXT_BYTES = 128 << 10;

  /// Leaves space for a TSIG record.
  private static final int MESSAGE_BYTES = 65_000;

  private static final int POINTER = 0xc000;
  private static final int ZONE_AT = 12;
  private static final int ANCOUNT_AT = 6;
  private static final int NSCOUNT_AT = 8;
  private static final byte[] ZONE = "\1z\7example\0".getBytes(StandardCharsets.US_ASCII);
  private static final int NS = 2;
  private static final int SOA = 6;
  private static final int PRIVATE_TYPE = 65_280;

  private LargeInputs() {}

  /// Returns text in which `unit` is repeated between `prefix` and `suffix`.
  public static byte[] text(String prefix, String unit, String suffix) {
    return (prefix + unit.repeat(TEXT_BYTES / unit.length()) + suffix)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  /// Returns distinct labels that have one hash code, as strings and as arrays.
  public static Stream<String> collidingLabels() {
    int pairs = 12;
    var labels = Stream.<String>builder();
    for (int number = 0; number < 1 << pairs; number++) {
      var label = new StringBuilder();
      for (int bit = 0; bit < pairs; bit++) {
        label.append((number >> bit & 1) == 0 ? "a~" : "b_");
      }
      labels.add(label.toString());
    }
    return labels.build();
  }

  /// Returns messages about the zone `z.example` that are expensive for a naive parser.
  public static Stream<byte[]> messages(int opcode) {
    return Stream.of(
        pointerChain(opcode, 8_000),
        pointerChain(opcode, 255),
        overlappingNames(opcode),
        collidingOwners(opcode));
  }

  /// Returns a message with NS records whose names all pass through a chain of compression
  /// pointers. The chain is the RDATA of the first record.
  public static byte[] pointerChain(int opcode, int links) {
    var message = question(opcode);
    putPointer(message, ZONE_AT);
    putFields(message, PRIVATE_TYPE, 2 * links);
    int last = ZONE_AT;
    for (int i = 0; i < links; i++) {
      int link = message.position();
      putPointer(message, last);
      last = link;
    }
    int records = 1;
    for (; message.remaining() >= 14; records++) {
      putPointer(message, last);
      putFields(message, NS, 2);
      putPointer(message, last);
    }
    return finish(message, opcode == UPDATE ? NSCOUNT_AT : ANCOUNT_AT, records);
  }

  /// Returns a message with SOA records whose RDATA is one length byte. That label ends at the
  /// RDATA of the next record, so each name continues through all later records.
  public static byte[] overlappingNames(int opcode) {
    int recordBytes = 12;
    var message = question(opcode);
    int records = 0;
    for (; message.remaining() >= 3 * recordBytes; records++) {
      message.put((byte) 0);
      putFields(message, SOA, 1);
      message.put((byte) (recordBytes - 1));
    }
    message.position(message.limit()); // The zeros end the names.
    return finish(message, ANCOUNT_AT, records);
  }

  /// Returns a message with records whose owners collide in a hash table. In an UPDATE, the records
  /// are prerequisites.
  private static byte[] collidingOwners(int opcode) {
    var message = question(opcode);
    int records = 0;
    for (String label : collidingLabels().toList()) {
      if (message.remaining() >= label.length() + 13) {
        message.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        putPointer(message, ZONE_AT);
        putFields(message, PRIVATE_TYPE, 0);
        records++;
      }
    }
    return finish(message, ANCOUNT_AT, records);
  }

  private static ByteBuffer question(int opcode) {
    var message = ByteBuffer.allocate(MESSAGE_BYTES);
    message.putShort(2, (short) (opcode << 11)).putShort(4, (short) 1);
    return message.position(ZONE_AT).put(ZONE).putShort((short) SOA).putShort((short) 1);
  }

  private static void putPointer(ByteBuffer message, int target) {
    message.putShort((short) (POINTER | target));
  }

  /// Writes the type, the class IN, the TTL 0 and the RDLENGTH of a record.
  private static void putFields(ByteBuffer message, int type, int dataBytes) {
    message.putShort((short) type).putShort((short) 1).putInt(0).putShort((short) dataBytes);
  }

  private static byte[] finish(ByteBuffer message, int countAt, int records) {
    message.putShort(countAt, (short) records);
    var bytes = new byte[message.position()];
    message.get(0, bytes);
    return bytes;
  }
}
