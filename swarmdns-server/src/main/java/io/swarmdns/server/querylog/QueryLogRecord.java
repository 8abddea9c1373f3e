package io.swarmdns.server.querylog;

import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.memory.Memory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The binary layout of a [QueryLogRing] record, which describes one query and its response.
///
/// Records are written on the event loops, so writing must not allocate.
@SuppressWarnings("EnumOrdinal") // only this class writes and reads the ordinal
final class QueryLogRecord {
  static final int HEADER_BYTES = 12; // RFC 1035 §4.1.1
  static final int NAME_BYTES_MAX = 255;

  private static final int TIME_AT = 0;
  private static final int CLIENT_HIGH_AT = 8;
  private static final int CLIENT_LOW_AT = 16;
  private static final int PORT_AT = 24;
  private static final int TRANSPORT_AT = 28;
  private static final int ANSWER_LENGTH_AT = 32;
  private static final int RCODE_AT = 36;
  private static final int QUERY_FLAGS_AT = 40;
  private static final int ANSWER_FLAGS_AT = 44;
  private static final int TYPE_AT = 48;
  private static final int CLASS_AT = 52;
  private static final int NAME_LENGTH_AT = 56;
  private static final int RELAYED_AT = 60;
  private static final int NAME_AT = 64;
  private static final int VIEW_LENGTH_AT = 320;
  private static final int VIEW_AT = 321; // at most 63 ASCII characters
  private static final int OPT = 41;
  private static final Transport[] TRANSPORTS = Transport.values();

  private QueryLogRecord() {}

  /// Returns the length of the query name, or 0 if the query has no complete question.
  static int questionNameLength(long query, int queryLength) {
    int at = HEADER_BYTES;
    while (at < queryLength) {
      int label = Memory.getByte(query + at);
      if (label > 63) {
        return 0;
      }
      at += 1 + label;
      if (at - HEADER_BYTES > NAME_BYTES_MAX) {
        return 0;
      }
      if (label == 0) {
        return at + 4 <= queryLength ? at - HEADER_BYTES : 0;
      }
    }
    return 0;
  }

  /// Fills a record from one slot of a batch.
  ///
  /// @param nameLength the result of [#questionNameLength]
  static void write(long record, Batch batch, int slot, int nameLength, long timeMillis) {
    long query = batch.queryAddress(slot);
    Memory.putLong(record + TIME_AT, timeMillis);
    Memory.putLong(record + CLIENT_HIGH_AT, batch.clientHigh(slot));
    Memory.putLong(record + CLIENT_LOW_AT, batch.clientLow(slot));
    Memory.putInt(record + PORT_AT, batch.clientPort(slot));
    Memory.putInt(record + TRANSPORT_AT, batch.transport().ordinal());
    Memory.putInt(record + NAME_LENGTH_AT, nameLength);
    Memory.putInt(record + RELAYED_AT, batch.relayedTo(slot) == Batch.NOT_RELAYED ? 0 : 1);
    boolean hasHeader = batch.queryLength(slot) >= HEADER_BYTES;
    Memory.putInt(record + QUERY_FLAGS_AT, hasHeader ? Memory.getShort(query + 2) : 0);
    if (nameLength > 0) {
      long name = query + HEADER_BYTES;
      Memory.copy(name, record + NAME_AT, nameLength);
      Memory.putInt(record + TYPE_AT, Memory.getShort(name + nameLength));
      Memory.putInt(record + CLASS_AT, Memory.getShort(name + nameLength + 2));
    }
    writeView(record, batch.view(slot));
    writeAnswer(record, batch.answerAddress(slot), batch.answerLength(slot), nameLength);
  }

  private static void writeView(long record, String view) {
    Memory.putByte(record + VIEW_LENGTH_AT, view.length());
    for (int i = 0; i < view.length(); i++) {
      Memory.putByte(record + VIEW_AT + i, view.charAt(i));
    }
  }

  private static void writeAnswer(long record, long answer, int length, int nameLength) {
    Memory.putInt(record + ANSWER_LENGTH_AT, length);
    if (length >= HEADER_BYTES) {
      int flags = Memory.getShort(answer + 2);
      Memory.putInt(record + ANSWER_FLAGS_AT, flags);
      Memory.putInt(record + RCODE_AT, flags & 15 | extendedRcode(answer, length, nameLength) << 4);
    }
  }

  /// Returns the upper bits of the response code from the OPT record (RFC 6891 §6.1.3). Responses
  /// with a code above 15 have no other records, so the OPT record directly follows the question.
  private static int extendedRcode(long answer, int length, int nameLength) {
    int opt = HEADER_BYTES + (Memory.getShort(answer + 4) == 0 ? 0 : nameLength + 4);
    boolean bare = Memory.getInt(answer + 6) == 0 && Memory.getShort(answer + 10) > 0;
    return bare && opt + 11 <= length && Memory.getShort(answer + opt + 1) == OPT
        ? Memory.getByte(answer + opt + 5)
        : 0;
  }

  /// Decodes a record. Called by the thread that consumes the ring.
  static LoggedQuery read(long record) {
    byte[] client = new byte[16];
    ByteBuffer.wrap(client)
        .putLong(Memory.getLong(record + CLIENT_HIGH_AT))
        .putLong(Memory.getLong(record + CLIENT_LOW_AT));
    byte[] name = new byte[Memory.getInt(record + NAME_LENGTH_AT)];
    Memory.copyToArray(record + NAME_AT, name, 0, name.length);
    byte[] view = new byte[Memory.getByte(record + VIEW_LENGTH_AT)];
    Memory.copyToArray(record + VIEW_AT, view, 0, view.length);
    return new LoggedQuery(
        Memory.getLong(record + TIME_AT),
        TRANSPORTS[Memory.getInt(record + TRANSPORT_AT)],
        client,
        Memory.getInt(record + PORT_AT),
        name,
        Memory.getInt(record + TYPE_AT),
        Memory.getInt(record + CLASS_AT),
        Memory.getInt(record + QUERY_FLAGS_AT),
        Memory.getInt(record + ANSWER_FLAGS_AT),
        Memory.getInt(record + RCODE_AT),
        Memory.getInt(record + ANSWER_LENGTH_AT),
        Memory.getInt(record + RELAYED_AT) != 0,
        new String(view, StandardCharsets.US_ASCII));
  }
}
