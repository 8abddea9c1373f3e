package io.swarmdns.authority.update;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.Precondition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Tests the parsing of UPDATE messages that dnsjava builds, with name compression.
class UpdateMessageTest {
  private static final Name ZONE = Name.fromConstantString("example.org.");
  private static final Name WWW = Name.fromConstantString("www.example.org.");

  private final Update update = new Update(ZONE);

  @Test
  void readsEachKindOfUpdate() throws Exception {
    update.add(WWW, Type.A, 60, "192.0.2.1");
    update.add(WWW, Type.A, 60, "192.0.2.2");
    update.add(WWW, Type.MX, 60, "10 mail.example.org.");
    update.delete(WWW, Type.TXT);
    update.delete(WWW);
    update.delete(WWW, Type.A, "192.0.2.1");
    var steps = UpdateMessage.of(update.toWire(), ZoneId.DEFAULT_VIEW).operations();
    assertEquals(5, steps.size());
    var addresses = assertInstanceOf(EditOperation.AddRecords.class, steps.getFirst());
    assertEquals(2, addresses.records().size());
    assertEquals(60, addresses.ttlSeconds());
    var mail = assertInstanceOf(EditOperation.AddRecords.class, steps.get(1));
    assertEquals(2 + "4mail7example3org0".length(), mail.records().getFirst().length);
    assertEquals(
        RrType.TXT, assertInstanceOf(EditOperation.DeleteRRset.class, steps.get(2)).type());
    assertInstanceOf(EditOperation.DeleteName.class, steps.get(3));
    assertInstanceOf(EditOperation.RemoveRecords.class, steps.get(4));
  }

  @Test
  void readsEachKindOfPrerequisite() throws Exception {
    update.present(WWW);
    update.present(WWW, Type.A);
    update.present(WWW, Type.A, "192.0.2.1");
    update.present(WWW, Type.A, "192.0.2.2");
    update.absent(WWW);
    update.absent(WWW, Type.TXT);
    var read = UpdateMessage.of(update.toWire(), ZoneId.DEFAULT_VIEW).prerequisites();
    assertEquals(
        List.of(
            Precondition.NameExists.class,
            Precondition.RRsetExists.class,
            Precondition.NameAbsent.class,
            Precondition.RRsetAbsent.class,
            Precondition.RRsetEquals.class),
        read.stream().map(Object::getClass).toList());
    assertEquals(2, ((Precondition.RRsetEquals) read.getLast()).records().size());
  }

  @Test
  void rejectsMalformedAndOutOfZoneRecords() throws Exception {
    update.add(Name.fromConstantString("www.example.net."), Type.A, 60, "192.0.2.1");
    assertEquals(Rcode.NOTZONE, refused(update.toWire()).rcode());

    var meta = new Update(ZONE);
    meta.addRecord(Record.newRecord(WWW, Type.AXFR, DClass.IN, 0), Section.UPDATE);
    assertEquals(Rcode.FORMERR, refused(meta.toWire()).rcode());

    var withTtl = new Update(ZONE);
    withTtl.addRecord(Record.newRecord(WWW, Type.A, DClass.ANY, 5), Section.UPDATE);
    assertTrue(refused(withTtl.toWire()).toString().contains("TTL"));
  }

  @Test
  void rejectsWrongSectionCounts() throws Exception {
    update.add(WWW, Type.A, 60, "192.0.2.1");
    byte[] message = update.toWire();
    message[9] = 2;
    assertEquals(Rcode.FORMERR, refused(message).rcode());
    message[9] = 1;
    message[5] = 0;
    assertEquals(Rcode.FORMERR, refused(message).rcode());
    assertEquals(Rcode.FORMERR, refused(new byte[5]).rcode());
  }

  private static UpdateRefused refused(byte[] message) {
    return assertThrows(UpdateRefused.class, () -> UpdateMessage.of(message, ZoneId.DEFAULT_VIEW));
  }
}
