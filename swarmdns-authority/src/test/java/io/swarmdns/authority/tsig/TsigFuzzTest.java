package io.swarmdns.authority.tsig;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.authority.tsig.TsigSession.Received;
import io.swarmdns.authority.tsig.TsigSession.TsigException;
import io.swarmdns.testkit.cost.LargeInputs;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.zone.name.DomainName;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Fuzzes TSIG. A signed message must verify and be recovered unchanged, and a message that was
/// modified in transit must be rejected.
final class TsigFuzzTest {
  private static final long NOW = 1_800_000_000L;
  private static final int HEADER_BYTES = 12;

  /// The length of the input prefix that describes the modification: a two-byte offset and a
  /// one-byte XOR mask.
  private static final int CHANGE_BYTES = 3;

  private static final int CASE = 0x20;

  private static final TsigSharedKey KEY =
      new TsigSharedKey(
          DomainName.parse("transfer.z.example"), TsigAlgorithm.HMAC_SHA256, new byte[] {1, 2, 3});

  private static Optional<TsigSharedKey> key(DomainName name) {
    return Optional.of(KEY).filter(key -> key.name().equals(name));
  }

  static Stream<byte[]> messages() {
    var zone = Name.fromConstantString("z.example.");
    var soa = new SOARecord(zone, DClass.IN, 60, zone, zone, 7, 1, 2, 3, 4);
    var query = Message.newQuery(Record.newRecord(zone, Type.IXFR, DClass.IN));
    query.getHeader().setID(5);
    query.addRecord(soa, Section.AUTHORITY);
    var answer = new Message(5);
    answer.addRecord(query.getQuestion(), Section.QUESTION);
    answer.addRecord(soa, Section.ANSWER);
    answer.addRecord(new ARecord(zone, DClass.IN, 60, new byte[] {1, 2, 3, 4}), Section.ANSWER);
    return Stream.of(query, answer).map(Message::toWire);
  }

  static Stream<byte[]> signed() {
    return Stream.concat(messages(), LargeInputs.messages(LargeInputs.UPDATE))
        .map(plain -> new TsigSession(KEY).sign(plain, NOW));
  }

  static Stream<byte[]> changed() {
    return messages()
        .flatMap(plain ->
            Stream.of(0, 3, 20, plain.length + 3, plain.length + 30, plain.length + 60)
                .map(at ->
                    ByteBuffer.allocate(CHANGE_BYTES + plain.length)
                        .putShort((short) (int) at)
                        .put((byte) 1)
                        .put(plain)
                        .array()));
  }

  @MethodSource("signed")
  @FuzzTest
  void aTsigRecordSurvivesARoundTrip(byte[] bytes) {
    LinearCost.WIRE.check(bytes, () -> TsigSession.verifyRequest(bytes, TsigFuzzTest::key, NOW));
    Optional<TsigRecord> found;
    try {
      found = TsigRecord.find(bytes);
    } catch (IllegalArgumentException e) {
      assertTrue(
          TsigSession.verifyRequest(bytes, TsigFuzzTest::key, NOW) instanceof Received.Malformed);
      return;
    }
    switch (TsigSession.verifyRequest(bytes, TsigFuzzTest::key, NOW)) {
      case Received.Unsigned(byte[] message) -> {
        assertTrue(found.isEmpty());
        assertArrayEquals(bytes, message);
      }
      case Received.Rejected(byte[] answer, String reason) -> {
        assertFalse(reason.isEmpty());
        assertEquals(found.orElseThrow().key(), TsigRecord.find(answer).orElseThrow().key());
      }
      case Received.Signed _, Received.Malformed _ -> assertTrue(found.isPresent());
    }
    found.ifPresent(record -> {
      byte[] plain = record.removeFrom(bytes);
      byte[] again = record.appendTo(plain);
      var read = TsigRecord.find(again).orElseThrow();
      assertArrayEquals(record.variables(), read.variables());
      assertArrayEquals(record.mac(), read.mac());
      assertEquals(record.originalId(), read.originalId());
      assertArrayEquals(plain, read.removeFrom(again));
    });
  }

  /// Without the key, only two modifications may go undetected: the message ID, which a forwarder
  /// may replace, and the case of the names in the TSIG record.
  @MethodSource("changed")
  @FuzzTest
  void aModifiedMessageIsRejected(byte[] bytes) {
    if (bytes.length < CHANGE_BYTES + HEADER_BYTES || bytes[2] == 0) {
      return;
    }
    byte[] plain = Arrays.copyOfRange(bytes, CHANGE_BYTES, bytes.length);
    plain[2] &= 0x7f;
    var client = new TsigSession(KEY);
    byte[] query = client.sign(plain, NOW);
    if (!(TsigSession.verifyRequest(query, TsigFuzzTest::key, NOW)
        instanceof Received.Signed(byte[] message, var _, var server))) {
      return; // The input is not a valid DNS message.
    }
    assertArrayEquals(plain, message);
    int at = (ByteBuffer.wrap(bytes).getShort() & 0xffff) % query.length;
    byte[] changed = changed(query, at, bytes[2]);
    LinearCost.WIRE.check(
        changed, () -> TsigSession.verifyRequest(changed, TsigFuzzTest::key, NOW));
    assertEquals(
        isHarmless(query, plain.length, at, bytes[2]),
        TsigSession.verifyRequest(changed, TsigFuzzTest::key, NOW) instanceof Received.Signed);

    plain[2] |= (byte) 0x80;
    byte[] answer = server.sign(plain, NOW);
    at %= answer.length;
    assertEquals(
        isHarmless(answer, plain.length, at, bytes[2]),
        verifies(client, changed(answer, at, bytes[2])));
  }

  private static byte[] changed(byte[] message, int at, byte by) {
    byte[] changed = message.clone();
    changed[at] ^= by;
    return changed;
  }

  private static boolean isHarmless(byte[] signed, int plainBytes, int at, byte by) {
    int letter = signed[at] | CASE;
    return at < 2
        || by == CASE
            && at >= plainBytes
            && isInName(at - plainBytes)
            && letter >= 'a'
            && letter <= 'z';
  }

  /// Whether an offset in the TSIG record lies within the key name or the algorithm name.
  private static boolean isInName(int at) {
    int owner = KEY.name().wireLength();
    int data = owner + 10;
    return at < owner || at >= data && at < data + KEY.algorithm().wireName().wireLength();
  }

  private static boolean verifies(TsigSession client, byte[] answer) {
    try {
      client.verifyResponse(answer, NOW);
      return true;
    } catch (TsigException e) {
      assertFalse(String.valueOf(e.getMessage()).isEmpty());
      return false;
    }
  }
}
