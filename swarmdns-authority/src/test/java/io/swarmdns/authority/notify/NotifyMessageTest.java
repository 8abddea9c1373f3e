package io.swarmdns.authority.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.client.QueryBuilder;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.RRsetData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/// Messages to secondaries, as another library reads and answers them.
class NotifyMessageTest {
  private static final DomainName ZONE = DomainName.parse("example.org");

  private static byte[] notification() {
    var soa = new ByteArrayOutputStream();
    soa.writeBytes(DomainName.parse("ns.example.org").wire());
    soa.writeBytes(DomainName.parse("host.example.org").wire());
    soa.writeBytes(ByteBuffer.allocate(20).putInt(1).putInt(2).putInt(3).putInt(4).array());
    return NotifyMessage.notify(7, ZONE, new RRsetData(300, List.of(soa.toByteArray())), 42);
  }

  private static Message answer(byte[] query, int rcode) throws IOException {
    var answer = new Message(query);
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setFlag(Flags.AA);
    answer.getHeader().setRcode(rcode);
    return answer;
  }

  @Test
  void aNotifyHasTheNewSoa() throws IOException {
    var message = new Message(notification());
    assertEquals(Opcode.NOTIFY, message.getHeader().getOpcode());
    assertTrue(message.getHeader().getFlag(Flags.AA));
    var soa = (SOARecord) message.getSection(Section.ANSWER).getFirst();
    assertEquals("example.org.", soa.getName().toString());
    assertEquals(42, soa.getSerial());
    assertEquals(2, soa.getRefresh());
  }

  @Test
  void responsesAreParsed() throws IOException {
    byte[] notify = notification();
    assertEquals(
        Optional.of(new SecondaryReply.Acknowledged()),
        NotifyMessage.parseReply(notify, answer(notify, 0).toWire()));
    assertEquals(
        Optional.of(new SecondaryReply.Refused("answers NOTAUTH")),
        NotifyMessage.parseReply(notify, answer(notify, Rcode.NOTAUTH).toWire()));

    byte[] query = QueryBuilder.soa(7, ZONE);
    var has = answer(query, 0);
    has.addRecord(new Message(notify).getSection(Section.ANSWER).getFirst(), Section.ANSWER);
    assertEquals(
        Optional.of(new SecondaryReply.Serial(42)), NotifyMessage.parseReply(query, has.toWire()));
    has.getHeader().unsetFlag(Flags.AA); // a resolver's
    assertEquals(
        Optional.of(new SecondaryReply.Refused("lacks the zone")),
        NotifyMessage.parseReply(query, has.toWire()));
  }

  @Test
  void mismatchedResponsesAreIgnored() throws IOException {
    byte[] query = QueryBuilder.soa(7, ZONE);
    assertEquals(Optional.empty(), NotifyMessage.parseReply(query, query), "a question");
    byte[] another = answer(QueryBuilder.soa(8, ZONE), 0).toWire();
    assertEquals(Optional.empty(), NotifyMessage.parseReply(query, another), "another id");
    byte[] good = answer(query, 0).toWire();
    var random = new Random(5);
    for (int i = 0; i < 10_000; i++) {
      byte[] bad = Arrays.copyOf(good, random.nextInt(40));
      for (int j = 4; j < bad.length; j++) {
        bad[j] = (byte) random.nextInt();
      }
      var _ = NotifyMessage.parseReply(query, bad); // nothing is thrown
    }
  }
}
