package io.swarmdns.zone.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.DynamicMarks;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.TextBesideUpdates;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.RecordText;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import io.swarmdns.zone.text.TextSource;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TransferChecksTest {
  private static final DomainName ORIGIN = DomainName.parse("example.");
  private static final String SOA = "$TTL 60\n@ SOA ns.test. h 1 7200 3600 1209600 3600\n";
  private static final String APEX = SOA + "@ NS ns.test.\n";
  private static final String CONFLICT = "$ALLOW-ERRORS x\nx CNAME a\nx A 192.0.2.1\nx TXT a\n";

  private final NameHash hasher = new NameHash(1);
  private final ZoneStore store =
      new ZoneStore(hasher, new ZoneChecks(hasher, ZoneChecks.WholeZones.LOADED));

  /// An existing record, a new record, and the servers that reject a zone with both.
  static Stream<Arguments> rejectedRecords() {
    return Stream.of(
        Arguments.of("", "x DHCID \\# 0", "BIND, Knot DNS or NSD"),
        Arguments.of("", "x NAPTR 1 1 u s !a**!x! .", "BIND"),
        Arguments.of("", "* NS ns.test.", "BIND"),
        Arguments.of("", "@ DS 1 13 9 ab", "Knot DNS"),
        Arguments.of("", "x NSEC3 2 0 0 - 00 A", "BIND"),
        Arguments.of("d DNAME test.", "x.y.d A 192.0.2.1", "Knot DNS"),
        Arguments.of("x.y.d A 192.0.2.1", "d DNAME test.", "Knot DNS"),
        Arguments.of("x A 192.0.2.1", "@ DNAME test.", "Knot DNS"),
        Arguments.of("c NS ns.test.\nd.c DNAME test.", "x.d.c A 192.0.2.1", "Knot DNS"),
        Arguments.of("d DNAME test.", "d NS ns.test.", "Knot DNS"),
        Arguments.of("d NS ns.test.", "d DNAME test.", "Knot DNS"),
        Arguments.of("x CNAME test.", "x KEY 256 3 8 AQAB", "Knot DNS"),
        Arguments.of("x TXT " + text('a', 31_000), "x TXT " + text('b', 31_000), "NSD"));
  }

  private static String text(char letter, int bytes) {
    return (String.valueOf(letter).repeat(249) + " ").repeat(bytes / 250);
  }

  private LoadedZone load(String text) {
    return new ZoneTextLoader(hasher, InstantSource.system())
        .load(TextSource.of("zone", text + "\n"), ZoneId.of(ORIGIN), _ -> {});
  }

  private ZoneVersion version(String text) {
    return load(text).version().orElseThrow();
  }

  private void assertDone(ZoneChange change) {
    assertEquals(new Commit.Done(), store.commit(List.of(change)));
  }

  private void assertRefused(ZoneChange change, String expected) {
    var commit = store.commit(List.of(change));
    assertTrue(commit instanceof Commit.Refused, "" + commit);
    assertTrue(commit.toString().contains(expected), "" + commit);
  }

  private static EditOperation.AddRecords add(String line) throws TextRefused {
    var fields = line.split(" ", 3);
    int type = RecordTypes.parse(fields[1]).orElseThrow();
    var data = List.of(new RecordText().parse(type, fields[2], ORIGIN));
    return new EditOperation.AddRecords(OwnerText.parse(fields[0], ORIGIN), type, 60, data);
  }

  private static ZoneChange authored(EditOperation... operations) {
    return new ZoneChange.Authored(ZoneId.of(ORIGIN), List.of(operations));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("rejectedRecords")
  void aNewRecordIsRefusedUnlessItRestoresEarlierContent(String old, String line, String servers)
      throws TextRefused {
    assertDone(new ZoneChange.Create(version(APEX + old)));
    var add = add(line);
    assertRefused(authored(add), servers);
    assertRefused(new ZoneChange.Dynamic(ZoneId.of(ORIGIN), List.of(add)), servers);
    assertDone(new ZoneChange.Update(ZoneId.of(ORIGIN), List.of(add)));
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      var change = new RRsetChange(add.owner(), add.type(), null, new RRsetData(60, add.records()));
      assertTrue(TransferChecks.summary(zone.get(), List.of(change), hasher).contains(servers));
    }
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("rejectedRecords")
  void aZoneLoadsWithAWarningAndCanBeRepaired(String old, String line, String servers)
      throws TextRefused {
    var loaded = load(APEX + old + "\n" + line);
    var warnings = loaded.problems().list().toString();
    assertTrue(warnings.contains(servers), warnings);
    var version = loaded.version().orElseThrow();
    assertTrue(TransferChecks.summary(version).contains(servers));
    assertDone(new ZoneChange.Create(version));
    var add = add(line);
    assertDone(authored(add("@ TXT unrelated")));
    assertDone(authored(new EditOperation.AddRecords(add.owner(), add.type(), 9, add.records())));
    assertDone(authored(new EditOperation.RemoveRecords(add.owner(), add.type(), add.records())));
  }

  @Test
  void aValidRecordCanJoinAnRRsetThatHasAnInvalidOne() throws TextRefused {
    assertDone(new ZoneChange.Create(version(APEX + "x DHCID \\# 0")));
    assertDone(authored(add("x DHCID AQID")));
  }

  @Test
  void aSignatureThatBindWouldDiscardIsRefused() throws TextRefused {
    assertDone(new ZoneChange.Create(version(APEX)));
    assertRefused(authored(add("@ RRSIG NSEC3 13 1 60 2 1 1 example. AQID")), "BIND discard");
  }

  @Test
  void aDnameCanReplaceTheNamesBelowIt() throws TextRefused {
    assertDone(new ZoneChange.Create(version(APEX + "x.d A 192.0.2.1\ne A 192.0.2.1")));
    assertDone(authored(add("a A 192.0.2.1"), add("y.d A 192.0.2.1")));
    var deleteX = new EditOperation.DeleteName(DomainName.parse("x.d.example."));
    var deleteY = new EditOperation.DeleteName(DomainName.parse("y.d.example."));
    assertRefused(authored(deleteX, add("d DNAME test.")), "such as y.d.example.");
    assertDone(authored(deleteX, deleteY, add("d DNAME test.")));
  }

  @Test
  void bindsConfigurableLimitsDoNotRefuseAChange() throws TextRefused {
    assertDone(new ZoneChange.Create(version(APEX + "$GENERATE 1-100 x A 192.0.2.$")));
    assertDone(authored(add("x A 192.0.2.101")));
  }

  @Test
  void existingErrorsBlockOnlyChangesThatAddToThem() throws TextRefused {
    assertDone(new ZoneChange.Create(version("$ALLOW-ERRORS @\n" + SOA + CONFLICT)));
    assertDone(authored(add("y A 192.0.2.1")));
    assertRefused(authored(add("x MX 1 test.")), "cannot coexist");
    assertDone(authored(new EditOperation.DeleteRRset(add("x TXT a").owner(), RrType.TXT)));
  }

  @Test
  void manyExistingErrorsDoNotHideANewOne() throws TextRefused {
    var text = new StringBuilder(APEX + "z CNAME a\n");
    var operations = new ArrayList<EditOperation>();
    for (int i = 0; i < 2 * Findings.EACH_MAX; i++) {
      text.append(CONFLICT.replace("x", "x" + i));
      operations.add(add("x" + i + " A 192.0.2.2"));
    }
    assertDone(new ZoneChange.Create(version(text.toString())));
    operations.add(add("z A 192.0.2.2"));
    assertRefused(new ZoneChange.Authored(ZoneId.of(ORIGIN), operations), "z.example.");
    assertDone(
        new ZoneChange.Authored(ZoneId.of(ORIGIN), operations.subList(0, operations.size() - 1)));
  }

  @Test
  void theDirectiveAllowsOnlyServableErrorsAtItsName() {
    var loaded = load(APEX + CONFLICT);
    assertTrue(loaded.problems().list().toString().contains("BIND or Knot DNS"));
    var version = loaded.version().orElseThrow();
    assertTrue(TransferChecks.summary(version).contains("cannot coexist"));
    version.release();
    assertTrue(load(APEX + CONFLICT + "y CNAME a\ny TXT a").problems().refuse());
    assertTrue(load("$ALLOW-ERRORS @\n@ 60 NS ns.test.").problems().refuse());
  }

  @Test
  void anImportMustNotConflictWithRRsetsFromAnUpdate() throws TextRefused {
    assertDone(new ZoneChange.Create(version(APEX)));
    assertDone(new ZoneChange.Dynamic(ZoneId.of(ORIGIN), List.of(add("x A 192.0.2.1"))));
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      var merged =
          TextBesideUpdates.of(
              version(APEX + "x CNAME a"), zone.get(), DynamicMarks.all(zone.get()), hasher);
      assertRefused(new ZoneChange.Replace(merged.version()), "cannot coexist");
    }
  }

  @Test
  void anExportNeedsTheDirectiveOnlyAtNamesWithErrors() {
    var one = new RRsetData(60, List.of(new byte[1]));
    var two = new RRsetData(60, List.of(new byte[1], new byte[3]));
    assertFalse(ZoneChecks.needsAllowErrors(Map.of(RrType.CNAME, one, RrType.RRSIG, two)));
    assertFalse(ZoneChecks.needsAllowErrors(Map.of(RrType.SOA, one, RrType.NS, two)));
    assertTrue(ZoneChecks.needsAllowErrors(Map.of(RrType.CNAME, one, RrType.A, one)));
    assertTrue(ZoneChecks.needsAllowErrors(Map.of(RrType.DNAME, two)));
    assertTrue(ZoneChecks.needsAllowErrors(Map.of(RrType.SOA, one)));
  }
}
