package io.swarmdns.zone.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.message.MessageRdata.Verdict;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTypes;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests name decompression with hand-written record data. The enclosing message has the name
/// `b.c.` at offset 4, and the label `a` followed by a pointer to that name at offset 9.
class MessageRdataTest {
  private static final String BEFORE = "00000000" + "0162016300" + "0161c004" + "ff";
  private static final int AT = 14;

  private final MessageRdata received = new MessageRdata();

  private Verdict read(String type, String data, String behind) {
    byte[] message = HexFormat.of().parseHex(BEFORE + data + behind);
    int length = data.length() / 2;
    return received.read(RecordTypes.parse(type).orElseThrow(), message, AT, length);
  }

  @ParameterizedTest
  @CsvSource({
    "NS, c004, 0162016300",
    "NS, c009, 01610162016300",
    "NS, 0158c009, 015801610162016300",
    "MX, 0007c006, 0007016300",
    "SOA, c004c0090000000100000002000000030000000400000005, "
        + "016201630001610162016300"
        + "0000000100000002000000030000000400000005",
    "NAPTR, 00010002015300013fc004, 00010002015300013f0162016300",
    "PX, 0001c006c004, 00010163000162016300",
    "IPSECKEY, 0a0302c006aabb, 0a0302016300aabb",
    "IPSECKEY, 0a0102c006aabbcc, 0a0102c006aabbcc",
    "HIP, 010200011122c006c006, 010200011122016300016300",
    "TXT, 02c004, 02c004",
    "TYPE65280, c004, c004",
    "NULL, '', ''",
  })
  void namesAreExpanded(String type, String data, String expected) {
    assertEquals(Verdict.WELL_FORMED, read(type, data, "00"));
    assertEquals(expected, HexFormat.of().formatHex(received.data(), 0, received.length()));
  }

  @ParameterizedTest
  @CsvSource({
    "NS, c00e, BAD_NAME", // pointer to itself
    "NS, 0161c00e, BAD_NAME", // pointer loop
    "NS, c010, BAD_NAME", // forward pointer
    "NS, c0ff, BAD_NAME", // pointer past the end of the message
    "NS, c0, BAD_NAME",
    "NS, 0161, BAD_NAME",
    "NS, 0561, BAD_NAME",
    "NS, 4161, BAD_NAME", // unknown label type
    "NS, '', BAD_FORM",
    "NS, c00400, BAD_FORM",
    "MX, 00, BAD_FORM",
    "MX, 0001, BAD_FORM",
    "SOA, c004, BAD_FORM",
    "SOA, c004c00400000001000000020000000300000004000000, BAD_FORM",
    "A, c00002, BAD_FORM",
    "A, c000020100, BAD_FORM",
    "TXT, 0261, BAD_FORM",
    "RRSIG, 0001, BAD_FORM",
  })
  void damagedDataIsRefused(String type, String data, Verdict expected) {
    assertEquals(expected, read(type, data, "000000"));
  }

  @Test
  void aNameHasAtMost255Bytes() {
    assertEquals(Verdict.WELL_FORMED, read("NS", "0161".repeat(125) + "c004", ""));
    assertEquals(255, received.length());
    assertEquals(Verdict.BAD_NAME, read("NS", "0161".repeat(125) + "c009", ""));
    assertEquals(Verdict.BAD_NAME, read("NS", "0161".repeat(128) + "00", ""));
  }

  @Test
  void dataThatBecomesTooLongIsRefused() {
    var servers = "3f" + "61".repeat(63) + "c00e";
    var data = "010200011122" + ("0161".repeat(125) + "00").repeat(20) + "c014".repeat(250);
    assertEquals(Verdict.BAD_FORM, read("HIP", data, servers));
  }

  /// Reads an NS record whose name reaches the root through a chain of pointers.
  private Verdict readChain(int pointers) {
    var message = ByteBuffer.allocate(2 + 2 * pointers);
    for (int link = 1; link <= pointers; link++) {
      message.putShort(2 * link, (short) (0xc000 | 2 * (link - 1)));
    }
    return received.read(RrType.NS, message.array(), 2 * pointers, 2);
  }

  @Test
  void aRecordFollowsAtMost256Pointers() {
    assertEquals(Verdict.WELL_FORMED, readChain(256));
    assertEquals(Verdict.BAD_NAME, readChain(257));
    assertEquals(Verdict.WELL_FORMED, readChain(256));
  }

  @Test
  void theNamesOfAListShareTheLimit() {
    assertEquals(Verdict.WELL_FORMED, read("HIP", "010200011122" + "c004".repeat(256), ""));
    assertEquals(Verdict.BAD_NAME, read("HIP", "010200011122" + "c004".repeat(257), ""));
  }

  @Test
  void twoNamesOfMaximumLengthMayHaveAPointerAfterEveryLabel() {
    var message = ByteBuffer.allocate(600).put((byte) 0);
    int name = 0;
    for (int labels = 0; labels < 127; labels++) {
      int suffix = name;
      name = message.position();
      message.put((byte) 1).put((byte) 'a').putShort((short) (0xc000 | suffix));
    }
    int from = message.position();
    message.putShort((short) (0xc000 | name)).putShort((short) (0xc000 | name));

    assertEquals(Verdict.WELL_FORMED, received.read(RrType.SOA, message.array(), from, 4 + 20));
    assertEquals(2 * 255 + 20, received.length());
  }
}
