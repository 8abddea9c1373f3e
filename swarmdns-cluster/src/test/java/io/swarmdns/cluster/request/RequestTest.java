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

class RequestTest {
  private static final Name ZONE = Name.fromConstantString("example.org.");
  private static final Record SOA =
      new SOARecord(ZONE, DClass.IN, 60, ZONE, ZONE, 4_000_000_000L, 1, 2, 3, 4);

  private static Message query(int type) {
    return Message.newQuery(Record.newRecord(ZONE, type, DClass.IN));
  }

  private static Request read(Message query) {
    return Request.of(query.toWire()).orElseThrow();
  }

  @Test
  void whatIsAskedForIsRead() {
    assertEquals(Request.Kind.ZONE, read(query(Type.AXFR)).kind());
    assertEquals(Request.Kind.QUESTION, read(query(Type.SOA)).kind());
    var changes = query(Type.IXFR);
    changes.addRecord(SOA, Section.AUTHORITY);
    assertEquals(Request.Kind.CHANGES, read(changes).kind());
    assertEquals(OptionalInt.of((int) 4_000_000_000L), read(changes).serial());
    var news = query(Type.SOA);
    news.getHeader().setOpcode(Opcode.NOTIFY);
    news.addRecord(SOA, Section.ANSWER);
    assertEquals(Request.Kind.NEWS, read(news).kind());
    assertEquals(OptionalInt.of((int) 4_000_000_000L), read(news).serial());
  }

  @Test
  void anAnswerHasTheQuestionAndEdnsIfTheQueryHad() throws IOException {
    var query = query(Type.AXFR);
    var plain = new Message(read(query).answer(Rcode.REFUSED));
    assertEquals(query.getHeader().getID(), plain.getHeader().getID());
    assertEquals(query.getQuestion(), plain.getQuestion());
    assertEquals(Rcode.REFUSED, plain.getRcode());
    assertTrue(plain.getHeader().getFlag(Flags.QR) && !plain.getHeader().getFlag(Flags.AA));

    query.addRecord(new org.xbill.DNS.OPTRecord(1400, 0, 0), Section.ADDITIONAL);
    assertEquals(OptionalInt.of(1400), read(query).payload());
    assertNotNull(new Message(read(query).answer(Rcode.NOTAUTH)).getOPT());
  }

  @Test
  void whoeverCannotTakeASignedAnswerByUdpIsToComeByTcp() throws IOException {
    byte[] answer = new byte[500];
    assertArrayEquals(answer, read(query(Type.SOA)).fitted(answer, 12));
    var truncated = new Message(read(query(Type.SOA)).fitted(answer, 13));
    assertTrue(truncated.getHeader().getFlag(Flags.TC));
  }

  @Test
  void damagedMessagesAreReadOrRefused() {
    var query = query(Type.IXFR);
    query.addRecord(SOA, Section.AUTHORITY);
    byte[] whole = query.toWire();
    for (int length = 0; length < whole.length; length++) {
      assertTrue(Request.of(Arrays.copyOf(whole, length)).isEmpty(), "cut to " + length);
    }
    var random = new SplittableRandom(7);
    for (int i = 0; i < 20_000; i++) {
      byte[] damaged = whole.clone();
      for (int bytes = random.nextInt(1, 4); bytes > 0; bytes--) {
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      }
      Request.of(damaged).ifPresent(read -> assertTrue(read.answer(Rcode.REFUSED).length >= 12));
    }
  }
}
