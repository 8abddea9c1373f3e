package io.swarmdns.bench.faults;

import io.swarmdns.zone.store.Soa;
import java.nio.ByteBuffer;
import java.util.List;

/// What a node's answer to a [SoakQuery] says.
///
/// @param rcode the response code
/// @param records in the answer section
/// @param serial of the SOA record that was asked for; -1 when there is none
record SoakResponse(int rcode, int records, long serial) {
  static final int SERVFAIL = 2;

  private static final List<String> CODES =
      List.of("NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED");

  /// @param question whose message begins as the answer does
  static SoakResponse parse(SoakQuery question, byte[] bytes) {
    var message = ByteBuffer.wrap(bytes);
    int code = message.get(3) & 15;
    int records = message.getShort(6) & 0xffff;
    if (question.type() != SoakQuery.SOA || records == 0) {
      return new SoakResponse(code, records, -1);
    }
    message.position(question.message().length);
    skipName(message);
    message.position(message.position() + 8); // type, class, TTL
    int length = message.getShort() & 0xffff;
    int end = message.position() + length;
    return new SoakResponse(code, records, message.getInt(end - Soa.NUMBERS_BYTES) & 0xffff_ffffL);
  }

  private static void skipName(ByteBuffer message) {
    int length = message.get() & 0xff;
    while (length > 0) {
      if (length >= 0xc0) { // a pointer, which ends the name
        message.get();
        return;
      }
      message.position(message.position() + length);
      length = message.get() & 0xff;
    }
  }

  /// Whether it has the records that were asked for.
  boolean isPositive() {
    return rcode == 0 && records > 0;
  }

  @Override
  public String toString() {
    return (rcode < CODES.size() ? CODES.get(rcode) : "code " + rcode)
        + ", "
        + records
        + " records";
  }
}
