package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.QueryBuilder;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Soa;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// The messages that go to secondaries, and what comes back.
final class NotifyMessage {
  private static final int HEADER_BYTES = 12;
  private static final int NOTIFY = 4 << 11; // RFC 1996 §3.6
  private static final int AUTHORITATIVE = 1 << 10;
  private static final int RESPONSE = 1 << 15;
  private static final int OPCODE = 0xf << 11;
  private static final int TRUNCATED = 1 << 9;

  private NotifyMessage() {}

  /// Tells that a zone has changed, with its new SOA (RFC 1996 §3.7).
  ///
  /// @param serial that the secondary will find at every node
  static byte[] notify(int id, DomainName zone, RRsetData soa, int serial) {
    byte[] data = Soa.withSerial(soa, serial).records().getFirst();
    return QueryBuilder.begin(id, NOTIFY | AUTHORITATIVE, zone, RrType.SOA, 12 + data.length)
        .putShort(QueryBuilder.ANCOUNT_OFFSET, (short) 1)
        .putShort((short) QueryBuilder.QNAME_POINTER)
        .putShort((short) RrType.SOA)
        .putShort((short) QueryBuilder.CLASS_IN)
        .putInt(soa.ttlSeconds())
        .putShort((short) data.length)
        .put(data)
        .array();
  }

  /// What an answer says; empty when it is none to this question.
  static Optional<SecondaryReply> parseReply(byte[] query, byte[] answer) {
    try {
      var asked = ByteBuffer.wrap(query);
      var in = ByteBuffer.wrap(answer);
      int flags = in.getShort(2);
      boolean fits =
          in.getShort(0) == asked.getShort(0)
              && (flags & RESPONSE) != 0
              && (flags & OPCODE) == (asked.getShort(2) & OPCODE);
      return fits ? parseReply(in, flags, (flags & OPCODE) == NOTIFY) : Optional.empty();
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Optional<SecondaryReply> parseReply(ByteBuffer in, int flags, boolean isNotify) {
    int rcode = flags & 0xf;
    if (rcode != Rcode.NOERROR) {
      return Optional.of(new SecondaryReply.Refused("answers " + Rcode.name(rcode)));
    }
    if (isNotify) {
      return Optional.of(new SecondaryReply.Acknowledged());
    }
    if ((flags & TRUNCATED) != 0) {
      return Optional.of(new SecondaryReply.Refused("cuts its answers short"));
    }
    var serial = (flags & AUTHORITATIVE) == 0 ? Optional.<Integer>empty() : serial(in);
    return Optional.of(
        serial
            .<SecondaryReply>map(SecondaryReply.Serial::new)
            .orElseGet(() -> new SecondaryReply.Refused("lacks the zone")));
  }

  private static Optional<Integer> serial(ByteBuffer in) {
    int questions = in.getShort(4) & 0xffff;
    int answers = in.getShort(6) & 0xffff;
    in.position(HEADER_BYTES);
    for (int i = 0; i < questions; i++) {
      DomainName.skip(in);
      skip(in, 4);
    }
    for (int i = 0; i < answers; i++) {
      DomainName.skip(in);
      int type = in.getShort() & 0xffff;
      skip(in, 6);
      int length = in.getShort() & 0xffff;
      skip(in, length);
      if (type == RrType.SOA && length > Soa.NUMBERS_BYTES) {
        return Optional.of(in.getInt(in.position() - Soa.NUMBERS_BYTES));
      }
    }
    return Optional.empty();
  }

  private static void skip(ByteBuffer in, int bytes) {
    in.position(in.position() + bytes);
  }
}
