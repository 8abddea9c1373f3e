package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Operation;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.RdataInput;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Printed records can be typed back, in a batch file and on the command line.
class RecordRoundTripTest {
  private static final String ZONE = PrintedRecord.ZONE;
  private static final Pattern SUGGESTION =
      Pattern.compile("(?m)line (\\d+): .* write: (\\( .* \\))$");

  @TempDir Path directory;
  private final FakeAdminService cluster = new FakeAdminService();
  private FakeNode node;
  private Cli cli;

  @BeforeEach
  void start() throws Exception {
    var socket = directory.resolve("admin.sock");
    node = FakeNode.onSocket(socket, cluster);
    cli = new Cli(directory).socket(socket);
    cluster.zone(ZONE, 7, "@ SOA");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Cli.Run batch(String text) throws IOException {
    return cli.run(
        "record", "batch", ZONE, Files.writeString(directory.resolve("changes"), text).toString());
  }

  private List<RRsetText> sent(Cli.Run run) {
    assertEquals(0, run.code(), run.err());
    return cluster.changesets.getLast().getZones(0).getOperations().getOperationsList().stream()
        .map(Operation::getSet)
        .toList();
  }

  private static void assertNoWarning(Cli.Run run) {
    assertFalse(run.err().contains("warning"), run.err());
  }

  private static void assertUnchanged(PrintedRecord record, RRsetText sent) throws TextRefused {
    assertEquals(record.owner(), sent.getOwner());
    assertEquals(1, sent.getRecordsCount(), record.line());
    assertEquals(record.data(), record.normalize(sent.getRecords(0)), record.line());
  }

  @Test
  void theRandomRecordsCoverEveryType() throws Exception {
    var missing =
        IntStream.range(0, 65_536)
            .filter(type -> !RecordTypes.isMeta(type))
            .mapToObj(RecordTypes::name)
            .filter(name -> !name.startsWith("TYPE"))
            .collect(Collectors.toCollection(TreeSet::new));
    PrintedRecord.ofEveryType(new Random(1)).forEach(record -> missing.remove(record.type()));
    assertEquals(Set.of(), missing);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aBatchReadsPrintedRecordsOrSuggestsASpellingThatItReads(long seed) throws Exception {
    var random = new Random(seed);
    var records = new ArrayList<PrintedRecord>();
    for (int i = 0; i < 20; i++) {
      records.addAll(PrintedRecord.ofEveryType(random));
    }
    var lines = new ArrayList<>(records.stream().map(record -> "set " + record.line()).toList());
    var first = batch(String.join("\n", lines));
    for (var suggestion : SUGGESTION.matcher(first.err()).results().toList()) {
      int index = Integer.parseInt(suggestion.group(1)) - 1;
      var record = records.get(index);
      lines.set(index, String.join(" ", "set", record.owner(), record.type(), suggestion.group(2)));
    }
    var run = batch(String.join("\n", lines));
    var sent = sent(run);
    assertNoWarning(run);
    for (int i = 0; i < records.size(); i++) {
      assertUnchanged(records.get(i), sent.get(i));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {4, 5})
  void theCommandLineReadsPrintedRecords(long seed) throws Exception {
    var random = new Random(seed);
    for (var record : PrintedRecord.ofEveryType(random)) {
      var run =
          switch (random.nextInt(3)) {
            case 0 -> cli.run("record", "set", ZONE, record.line());
            case 1 -> cli.run("record", "set", ZONE, record.owner(), record.type(), record.line());
            default -> cli.run("record", "set", ZONE, record.owner(), record.type(), record.data());
          };
      assertUnchanged(record, sent(run).getFirst());
    }
  }

  /// The web page sends the pasted data to this conversion.
  @ParameterizedTest
  @ValueSource(longs = {6, 7, 8})
  void theConversionReadsPrintedDataAndLines(long seed) throws Exception {
    var random = new Random(seed);
    for (int i = 0; i < 20; i++) {
      for (var record : PrintedRecord.ofEveryType(random)) {
        var input = new RdataInput(NameInput.forPrograms(ZONE), record.owner(), record.type());
        for (var typed : List.of(record.data(), record.line())) {
          assertEquals(
              record.data(), record.normalize(input.data(List.of(typed)).getFirst()), typed);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          TXT "v=spf1 mx " "-all"                   | "v=spf1 mx " "-all"
          TXT ("a" "b") ; it's one record           | "a" "b"
          TXT "v=DMARC1; p=none";ticket 4711        | "v=DMARC1; p=none"
          TXT v=DMARC1;p=none # comment             | "v=DMARC1;p=none"
          TXT (none)                                | "(none)"
          TXT '"a" "b"' --ttl 5m                    | "a" "b"
          TXT 'v=a b' 'c'                           | "v=a b","c"
          TXT --ttl=5m -- -all                      | "-all"
          CAA 0 issue ; --ttl 5m                    | 0 issue ";"
          CAA 0 issue ca.example ; comment          | 0 issue ca.example
          CAA "0 issue \\"a\\"" "0 issue \\"b\\""   | 0 issue "a",0 issue "b"
          CAA 0 iodef jo@a.test                     | 0 iodef mailto:jo@a.test
          CAA '0 iodef "jo@a.test"'                 | 0 iodef "jo@a.test"
          MX "10 a" "20 b"                          | 10 a,20 b
          A 192.0.2.1 192.0.2.2                     | 192.0.2.1,192.0.2.2
          """)
  void anUnambiguousLineHasNoWarning(String line, String records) throws Exception {
    var run = batch("set x " + line);
    assertEquals(records, String.join(",", sent(run).getFirst().getRecordsList()));
    assertNoWarning(run);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\"it's\" \"b\"", "a b", "\"v=a\" \"v=b\"", "\"v=spf1 mx -all\" \"verify=abc\""})
  void otherStringsStaySeparateRecordsWithAWarning(String data) throws Exception {
    var run = batch("\nset x TXT " + data);
    var warning =
        Pattern.compile("line 2: .* to confirm that, write: (.*); for one").matcher(run.err());
    assertTrue(warning.find(), run.err());
    var records = sent(run).getFirst().getRecordsList();
    assertEquals(2, records.size());
    var confirmed = batch("set x TXT " + warning.group(1));
    assertNoWarning(confirmed);
    assertEquals(
        records.toString(),
        sent(confirmed).getFirst().getRecordsList().toString().replace("\\039", "'"));
  }

  @Test
  void parenthesesContinueAChangeOnFurtherLines() throws Exception {
    var text = "add k IN TXT ( \"v=DKIM1; \" ; key\n\t\"p=MIIB\" )\n";
    assertEquals(0, batch(text).code());
    var added = cluster.changesets.getLast().getZones(0).getOperations().getOperations(0).getAdd();
    assertEquals(List.of("\"v=DKIM1; \" \"p=MIIB\""), added.getRecordsList());
    for (var faulty :
        List.of(
            "set x TXT ( a", "set x TXT a )", "set x TXT \"a", "set x TXT ( a\nset y TXT ( b )")) {
      var run = batch(text + faulty);
      assertEquals(2, run.code(), faulty);
      assertTrue(run.err().matches("(?s)swarmctl: line [34]: .*"), run.err());
    }
  }

  @Test
  void aSplitPolicyOnTheCommandLineGetsAWarning() {
    var run = cli.run("record", "set", ZONE, "@", "TXT", "v=spf1 mx ", "a -all");
    assertEquals(2, sent(run).getFirst().getRecordsCount());
    assertTrue(run.err().contains("write: '\"v=spf1 mx \" \"a -all\"'"), run.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"IN DS", "3600 IN DS", "DS"})
  void theWordsOfAPrintedLineAreAcceptedIfOwnerAndTypeAgree(String header) {
    var line = " sub.example.org. " + header + " 1 13 2 AB CD";
    var run = cli.run(("record set example.org sub DS" + line).split(" "));
    assertEquals(List.of("1 13 2 AB CD"), sent(run).getFirst().getRecordsList());
    run = cli.run(("record set example.org other DS" + line).split(" "));
    assertTrue(run.err().contains("has the owner name sub.example.org."), run.err());
    run = cli.run("record set example.org sub TXT sub.example.org. IN DS 1 13 2 AB".split(" "));
    assertTrue(run.err().contains("has the type DS, but TXT was expected"), run.err());
    assertEquals(1, cluster.changesets.size());
  }
}
