package io.swarmdns.cluster.request;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.Rcode;
import java.io.IOException;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class DnsRequestTest {
  private static final Name ZONE = Name.fromConstantString("example.org.");
  private static final Record SOA =
      new SOARecord(ZONE, DClass.IN, 60, ZONE, ZONE, 4_000_000_000L, 1, 2, 3, 4);

  private static Message query(int type) {
    return Message.newQuery(Record.newRecord(ZONE, type, DClass.IN));
  }

  private static DnsRequest read(Message query) {
    return DnsRequest.parse(query.toWire()).orElseThrow();
  }

  @Test
  void theRequestTypeAndSerialAreParsed() {
    assertEquals(DnsRequest.RequestType.AXFR, read(query(Type.AXFR)).requestType());
    assertEquals(DnsRequest.RequestType.QUERY, read(query(Type.SOA)).requestType());
    var changes = query(Type.IXFR);
    changes.addRecord(SOA, Section.AUTHORITY);
    assertEquals(DnsRequest.RequestType.IXFR, read(changes).requestType());
    assertEquals(OptionalInt.of((int) 4_000_000_000L), read(changes).serial());
    var notify = query(Type.SOA);
    notify.getHeader().setOpcode(Opcode.NOTIFY);
    notify.addRecord(SOA, Section.ANSWER);
    assertEquals(DnsRequest.RequestType.NOTIFY, read(notify).requestType());
    assertEquals(OptionalInt.of((int) 4_000_000_000L), read(notify).serial());
  }

  @Test
  void aResponseEchoesTheQuestionAndEdns() throws IOException {
    var query = query(Type.AXFR);
    var plain = new Message(read(query).response(Rcode.REFUSED));
    assertEquals(query.getHeader().getID(), plain.getHeader().getID());
    assertEquals(query.getQuestion(), plain.getQuestion());
    assertEquals(Rcode.REFUSED, plain.getRcode());
    assertTrue(plain.getHeader().getFlag(Flags.QR) && !plain.getHeader().getFlag(Flags.AA));

    query.addRecord(new org.xbill.DNS.OPTRecord(1400, 0, 0), Section.ADDITIONAL);
    assertEquals(OptionalInt.of(1400), read(query).udpPayloadSize());
    assertNotNull(new Message(read(query).response(Rcode.NOTAUTH)).getOPT());
  }

  @Test
  void theEdnsVersionIsFoundBehindOtherAdditionalRecords() throws IOException {
    for (int opcode : new int[] {Opcode.UPDATE, Opcode.NOTIFY}) {
      var request = query(Type.SOA);
      request.getHeader().setOpcode(opcode);
      request.addRecord(SOA, Section.ADDITIONAL);
      request.addRecord(new org.xbill.DNS.OPTRecord(1400, 0, 1), Section.ADDITIONAL);
      assertTrue(read(request).hasUnknownEdnsVersion());

      var response = new Message(read(request).response(Rcode.BADVERS));
      assertEquals(Rcode.BADVERS, response.getRcode());
      assertEquals(0, response.getOPT().getVersion());
    }
  }

  @Test
  void aSignedResponseTooLargeForUdpIsTruncated() throws IOException {
    byte[] answer = new byte[500];
    assertArrayEquals(answer, read(query(Type.SOA)).truncateToFit(answer, 12, 1232));
    var truncated = new Message(read(query(Type.SOA)).truncateToFit(answer, 13, 1232));
    assertTrue(truncated.getHeader().getFlag(Flags.TC));
  }

  @Test
  void damagedMessagesAreParsedOrRejected() {
    var query = query(Type.IXFR);
    query.addRecord(SOA, Section.AUTHORITY);
    byte[] whole = query.toWire();
    for (int length = 0; length < whole.length; length++) {
      assertTrue(
          DnsRequest.parse(Arrays.copyOf(whole, length)).isEmpty(),
          "truncated to " + length + " bytes");
    }
    var random = new SplittableRandom(7);
    for (int i = 0; i < 20_000; i++) {
      byte[] damaged = whole.clone();
      for (int bytes = random.nextInt(1, 4); bytes > 0; bytes--) {
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      }
      DnsRequest.parse(damaged)
          .ifPresent(read -> assertTrue(read.response(Rcode.REFUSED).length >= 12));
    }
  }
}
