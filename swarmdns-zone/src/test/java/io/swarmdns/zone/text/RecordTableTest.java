package io.swarmdns.zone.text;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.message.MessageRdata;
import io.swarmdns.zone.message.MessageRdata.Verdict;
import io.swarmdns.zone.name.DomainName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.UNKRecord;

/// Tests parsing, formatting and name decompression for every type in [RecordTable].
class RecordTableTest {
  static final List<String> TYPES =
      Arrays.stream(RecordTable.ALL)
          .filter(form -> !RecordTypes.isMeta(form.type()))
          .map(RdataForm::mnemonic)
          .toList();

  private static final DomainName ORIGIN = DomainName.parse("sub.example.");
  private static final int ROUNDS = 100;

  private final RecordText parser = new RecordText();
  private final RdataParser rdata = new RdataParser();
  private final MessageRdata received = new MessageRdata();

  @ParameterizedTest
  @FieldSource("TYPES")
  void dataStaysTheSameAsTextAndInMessages(String name) throws TextRefused {
    int type = RecordTypes.parse(name).orElseThrow();
    var random = new RandomRecords(type);
    var form = RecordTable.form(type);
    for (int round = 0; round < ROUNDS; round++) {
      var text = random.data(name);
      assertTrue(
          form.isLeftToDnsjava() || !text.startsWith("\\#"),
          "RandomRecords generates no text for this type");
      byte[] data = parser.parse(type, text, ORIGIN);
      assertTrue(form.fits(data, data.length), text);
      assertArrayEquals(data, parser.parse(type, RdataText.of(type, data), ORIGIN), text);
      var message = new CompressedMessage(new SplittableRandom(round));
      message.add(type, data);
      message.add(type, data);
      for (var record : message.records()) {
        assertEquals(Verdict.WELL_FORMED, read(message.bytes(), record), text);
        assertArrayEquals(data, Arrays.copyOf(received.data(), received.length()), text);
      }
    }
  }

  private Verdict read(byte[] message, CompressedMessage.Data record) {
    return received.read(record.type(), message, record.at(), record.length());
  }

  /// dnsjava parses these texts into unusual data, which must remain readable after it is stored.
  @ParameterizedTest
  @CsvSource({"IPSECKEY, 10 2 2 ::ffff:192.0.2.1 AQID"})
  void parsedTextIsWellFormedForItsType(String name, String text) throws TextRefused {
    int type = RecordTypes.parse(name).orElseThrow();
    byte[] data = parser.parse(type, text, ORIGIN);
    assertTrue(RecordTable.form(type).fits(data, data.length));
  }

  @Test
  void invalidBase64IsRefusedInATypeThatDnsjavaParses() {
    int type = RecordTypes.parse("OPENPGPKEY").orElseThrow();
    assertThrows(TextRefused.class, () -> parser.parse(type, ".g==", ORIGIN));
  }

  /// An earlier release may have stored this data, which dnsjava refuses.
  @Test
  void anEmptyOpenPgpKeySurvivesAnExport() throws TextRefused {
    int type = RecordTypes.parse("OPENPGPKEY").orElseThrow();
    assertArrayEquals(new byte[0], parser.parse(type, RdataText.of(type, new byte[0]), ORIGIN));
  }

  /// Some types have dedicated parsers that bypass the table. These parsers must agree with the
  /// table.
  @ParameterizedTest
  @FieldSource("TYPES")
  void everyTypeIsParsedAsTheTableSays(String name) {
    int type = RecordTypes.parse(name).orElseThrow();
    var records = new RandomRecords(type);
    var random = new SplittableRandom(type);
    for (int round = 0; round < ROUNDS && !RecordTable.form(type).isLeftToDnsjava(); round++) {
      var text = records.data(name);
      int cut = random.nextInt(text.length());
      var damaged = text.substring(0, cut) + "x8 :\"".charAt(random.nextInt(5));
      for (var each : List.of(text, damaged, damaged + text.substring(cut))) {
        assertEquals(outcome(type, each, this::parseByTable), outcome(type, each, rdata::parse));
      }
    }
  }

  private interface Parser {
    void parse(int type, FieldParser in) throws SyntaxException;
  }

  private void parseByTable(int type, FieldParser in) throws SyntaxException {
    rdata.buffer().clear();
    rdata.parseByTable(type, in);
    in.end();
  }

  /// Returns the parsed data in hexadecimal, or the error.
  private String outcome(int type, String text, Parser parse) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    var tokens = new ZoneTokenizer();
    tokens.scan(bytes, 0, bytes.length, true, 1);
    var fields = new FieldParser();
    fields.begin(tokens, 0, ORIGIN.wire());
    try {
      parse.parse(type, fields);
      return HexFormat.of().formatHex(rdata.buffer().bytes(), 0, rdata.buffer().length());
    } catch (SyntaxException e) {
      return text + ": " + e.token() + " " + e.message();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void messagesAreReadAsDnsjavaReadsThem(long seed) throws TextRefused, IOException {
    var random = new SplittableRandom(seed);
    var records = new RandomRecords(seed);
    for (int round = 0; round < 5 * ROUNDS; round++) {
      var message = new CompressedMessage(random);
      for (int i = random.nextInt(1, 6); i > 0; i--) {
        var name = TYPES.get(random.nextInt(TYPES.size()));
        int type = RecordTypes.parse(name).orElseThrow();
        message.add(type, parser.parse(type, records.data(name), ORIGIN));
      }
      byte[] bytes = message.bytes();
      var theirs = new Message(bytes).getSection(Section.ANSWER);
      for (int i = 0; i < theirs.size(); i++) {
        assertEquals(Verdict.WELL_FORMED, read(bytes, message.records().get(i)));
        assertReadAs(theirs.get(i));
      }
    }
  }

  /// These types contain only names and numbers, so both parsers must reject the same messages.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "NS", "CNAME", "DNAME", "PTR", "MX", "SOA", "SRV", "RP", "AFSDB", "RT", "KX", "PX", "MINFO"
      })
  void damagedMessagesAreRefusedAsDnsjavaRefusesThem(String name) throws TextRefused {
    int type = RecordTypes.parse(name).orElseThrow();
    var random = new SplittableRandom(type);
    var records = new RandomRecords(type);
    int refused = 0;
    for (int round = 0; round < 5 * ROUNDS; round++) {
      var message = new CompressedMessage(random);
      message.add(type, parser.parse(type, records.data(name), ORIGIN));
      message.add(type, parser.parse(type, records.data(name), ORIGIN));
      byte[] bytes = message.bytes();
      var last = message.records().getLast();
      for (int i = random.nextInt(1, 3); i > 0; i--) {
        int value = random.nextInt(random.nextBoolean() ? 64 : 256);
        bytes[last.at() + random.nextInt(last.length())] = (byte) value;
      }
      var verdict = read(bytes, last);
      try {
        var theirs = new Message(bytes).getSection(Section.ANSWER).getLast();
        assertEquals(Verdict.WELL_FORMED, verdict, HexFormat.of().formatHex(bytes));
        assertReadAs(theirs);
      } catch (IOException e) {
        assertNotEquals(Verdict.WELL_FORMED, verdict, HexFormat.of().formatHex(bytes));
        refused++;
      }
    }
    assertTrue(refused > ROUNDS / 2);
  }

  /// Skips types that are unknown to dnsjava, because dnsjava does not decompress their names.
  private void assertReadAs(Record theirs) {
    if (!(theirs instanceof UNKRecord)) {
      assertArrayEquals(
          DnsjavaRdata.data(theirs),
          Arrays.copyOf(received.data(), received.length()),
          theirs::toString);
    }
  }
}
