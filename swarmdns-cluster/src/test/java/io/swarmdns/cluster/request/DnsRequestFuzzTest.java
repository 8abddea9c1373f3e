package io.swarmdns.cluster.request;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.testkit.cost.LargeInputs;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Verifies that any input to [DnsRequest] is either parsed or rejected, and that the response
/// matches the parsed request.
final class DnsRequestFuzzTest {
  private static final int HEADER_BYTES = 12;
  private static final int MESSAGE_BYTES_MAX = 65_535;

  static Stream<byte[]> requests() {
    var zone = Name.fromConstantString("example.org.");
    var soa = new SOARecord(zone, DClass.IN, 60, zone, zone, 4_000_000_000L, 1, 2, 3, 4);
    var whole = Message.newQuery(Record.newRecord(zone, Type.AXFR, DClass.IN));
    var changes = Message.newQuery(Record.newRecord(zone, Type.IXFR, DClass.IN));
    changes.addRecord(soa, Section.AUTHORITY);
    changes.addRecord(new OPTRecord(1400, 0, 0), Section.ADDITIONAL);
    var notify = Message.newQuery(Record.newRecord(zone, Type.SOA, DClass.IN));
    notify.getHeader().setOpcode(Opcode.NOTIFY);
    notify.addRecord(soa, Section.ANSWER);
    var update = new Update(zone);
    update.add(soa);
    update.addRecord(new OPTRecord(1400, 0, 0), Section.ADDITIONAL);
    return Stream.of(whole, changes, notify, update).map(Message::toWire);
  }

  static Stream<byte[]> largeRequests() {
    return Stream.of(LargeInputs.QUERY, LargeInputs.NOTIFY, LargeInputs.UPDATE)
        .flatMap(LargeInputs::messages);
  }

  @Test
  void aSoaRecordMustEndWithinItsRdata() {
    assertTrue(DnsRequest.parse(LargeInputs.overlappingNames(LargeInputs.NOTIFY)).isEmpty());
  }

  @MethodSource({"requests", "largeRequests"})
  @FuzzTest
  void anyBytesAreParsedOrRejected(byte[] bytes) throws IOException {
    byte[] message = Arrays.copyOf(bytes, Math.min(bytes.length, MESSAGE_BYTES_MAX));
    LinearCost.WIRE.check(message, () -> DnsRequest.parse(message));
    var read = DnsRequest.parse(message);
    if (read.isEmpty()) {
      return;
    }
    var request = read.get();
    var answer = new Message(request.response(Rcode.REFUSED));
    assertEquals((message[0] & 0xff) << 8 | message[1] & 0xff, answer.getHeader().getID());
    assertEquals(Rcode.REFUSED, answer.getRcode());
    assertArrayEquals(request.name().wire(), answer.getQuestion().getName().toWireCanonical());
    assertEquals(request.udpPayloadSize().isPresent(), answer.getOPT() != null);
    assertTrue(
        request.truncateToFit(new byte[MESSAGE_BYTES_MAX], 1, 1232).length < MESSAGE_BYTES_MAX);

    var again = DnsRequest.parse(serialize(request)).orElseThrow();
    assertEquals(request.requestType(), again.requestType());
    assertEquals(request.name(), again.name());
    assertEquals(request.serial(), again.serial());
    assertEquals(request.udpPayloadSize(), again.udpPayloadSize());
  }

  /// Encodes a request as the shortest equivalent DNS message.
  private static byte[] serialize(DnsRequest request) {
    byte[] name = request.name().wire();
    boolean hasSerial = request.serial().isPresent();
    boolean isNews = request.requestType() == DnsRequest.RequestType.NOTIFY;
    var out = ByteBuffer.allocate(HEADER_BYTES + name.length + 4 + 33 + 11);
    out.putShort((short) 1)
        .putShort((short) (opcode(request.requestType()) << 11))
        .putShort((short) 1);
    out.putShort((short) (hasSerial && isNews ? 1 : 0));
    out.putShort((short) (hasSerial && !isNews ? 1 : 0));
    out.putShort((short) (request.udpPayloadSize().isPresent() ? 1 : 0));
    out.put(name).putShort((short) type(request.requestType())).putShort((short) 1);
    if (hasSerial) {
      out.put((byte) 0).putShort((short) RrType.SOA).putShort((short) 1).putInt(0);
      out.putShort((short) 22).putShort((short) 0).putInt(request.serial().getAsInt());
      out.put(new byte[16]);
    }
    request
        .udpPayloadSize()
        .ifPresent(payload ->
            out.put((byte) 0)
                .putShort((short) RrType.OPT)
                .putShort((short) payload)
                .put(new byte[6]));
    return Arrays.copyOf(out.array(), out.position());
  }

  private static int opcode(DnsRequest.RequestType kind) {
    return switch (kind) {
      case NOTIFY -> Opcode.NOTIFY;
      case UPDATE -> Opcode.UPDATE;
      case AXFR, IXFR, QUERY -> Opcode.QUERY;
    };
  }

  private static int type(DnsRequest.RequestType kind) {
    return switch (kind) {
      case AXFR -> RrType.AXFR;
      case IXFR -> RrType.IXFR;
      case NOTIFY, UPDATE, QUERY -> RrType.SOA;
    };
  }
}
