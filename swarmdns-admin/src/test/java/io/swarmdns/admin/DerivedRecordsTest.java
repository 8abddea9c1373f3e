package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.ZONE;
import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertRefused;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.exportText;
import static io.swarmdns.admin.AdminRequests.remove;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.submit.DerivationSubmitter;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.text.RdataText;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how history, imports and exports treat derived records. Each test has its own zone, in
/// which `www` has an address at serial 2, an ALIAS at serial 3, and a derived address at serial 4.
class DerivedRecordsTest {
  private static final String STATIC = "192.0.2.9";
  private static final String DERIVED = "198.51.100.1";
  private static final String ALIAS = "www 300 ALIAS lb.example.net.\n";

  private static TestNode node;
  private static int zones;

  private final String name = "zone" + zones++ + ".example.";
  private final ZoneId id = ZoneId.ofOrigin(name);
  private final DomainName www = DomainName.parse("www." + name);

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void createAlias() throws Exception {
    assertCommitted(edit(node, createZone(name)));
    assertCommitted(edit(node, setAddress(name, STATIC)));
    assertCommitted(edit(node, setAlias("lb.example.net.")));
    assertEquals(STATIC, served(), "the old address is served until the ALIAS is resolved");
    derive(DERIVED);
  }

  @Test
  void exportsAndDiffsShowOnlyAuthoredRecords() {
    assertTrue(exportText(node, name).endsWith(www + " 300 IN ALIAS lb.example.net.\n"));
    assertFalse(exportText(node, name).contains(DERIVED));
    var earlier = new StringBuilder();
    node.admin()
        .exportZone(ExportRequest.newBuilder().setOrigin(name).setSerial(2).build())
        .forEachRemaining(piece -> earlier.append(piece.getText()));
    assertTrue(earlier.toString().endsWith(STATIC + "\n"), earlier::toString);
    assertEquals(List.of("- A " + STATIC, "+ ALIAS lb.example.net."), diff(2, 4));
    assertEquals(List.of("- A " + STATIC, "+ A " + DERIVED), diff(3, 4));
  }

  @Test
  void anIxfrHasTheDerivedRecordsButNoSourceRecord() throws InterruptedException {
    var changes = node.state.changesBetween(id, 2, 4).orElseThrow();
    assertEquals(
        Set.of(RrType.SOA, RrType.A),
        changes.stream().map(RRsetChange::type).collect(Collectors.toSet()));
  }

  @Test
  void aRollbackRestoresAuthoredRecordsOnly() throws InterruptedException {
    derive("198.51.100.2");
    assertCommitted(edit(node, zone().setRollBackTo(4)));
    assertEquals("198.51.100.2", served());
    assertCommitted(edit(node, zone().setRollBackTo(2)));
    assertEquals(STATIC, served());
    assertFalse(exportText(node, name).contains("ALIAS"));
    assertCommitted(edit(node, zone().setRollBackTo(4)));
    assertTrue(exportText(node, name).contains("ALIAS"));
    assertCommitted(edit(node, zone().setRollBackTo(1)));
    assertEquals("", served());
  }

  @Test
  void theHistoryCountsOnlyAuthoredRRsets() {
    var history = node.admin().getHistory(HistoryRequest.newBuilder().setOrigin(name).build());
    // The ALIAS record of serial 3 also replaces the address.
    assertEquals(
        List.of(0, 2, 1, 0),
        history.getEntriesList().stream().map(HistoryEntry::getRrsetsAuthored).toList());
  }

  @Test
  void anUndoSkipsAutomaticChanges() {
    var history = node.admin().getHistory(HistoryRequest.newBuilder().setOrigin(name).build());
    assertTrue(history.getEntries(0).getAutomatic());
    assertFalse(history.getEntries(1).getAutomatic());
    assertRefused(Refused.Kind.INVALID, edit(node, zone().setUndo(4)));
    assertCommitted(edit(node, zone().setUndo(3)));
    assertEquals(STATIC, served());
  }

  @Test
  void anExpectedSerialSurvivesAutomaticChangesOnly() throws Exception {
    assertRefused(Refused.Kind.PRECONDITION, edit(node, ifSerial(2)));
    assertCommitted(edit(node, ifSerial(3)));
    derive("198.51.100.2");
    var header = node.header(name).setExpectedSerial(5);
    assertCommitted(node.importText(header, ZONE + ALIAS).getLast());
  }

  @Test
  void importsAndReplacementsKeepTheDerivedRecords() throws Exception {
    assertCommitted(node.importText(node.header(name), exportText(node, name)).getLast());
    assertEquals(4, AdminRequests.zone(node, name).getSerial());
    var text = ZoneText.newBuilder().setText(ZONE.replace(" 1 7200", " 9 7200") + ALIAS);
    assertCommitted(edit(node, zone().setReplace(text)));
    assertEquals(DERIVED, served());
    var large =
        IntStream.range(0, 5_000)
            .mapToObj(i -> "t" + i + " 300 TXT " + "x".repeat(250) + "\n")
            .collect(Collectors.joining());
    assertCommitted(node.importText(node.header(name), ZONE + ALIAS + large).getLast());
    assertEquals(DERIVED, served());
    assertCommitted(node.importText(node.header(name), ZONE).getLast());
    assertEquals("", served());
  }

  @Test
  void anImportCanMakeADerivedRecordStatic() throws Exception {
    assertCommitted(node.importText(node.header(name), ZONE + "www 60 A " + DERIVED).getLast());
    assertTrue(exportText(node, name).endsWith(" 60 IN A " + DERIVED + "\n"));
  }

  @Test
  void anUndeletedZoneKeepsItsDerivedRecords() {
    assertCommitted(edit(node, remove(name)));
    assertCommitted(edit(node, zone().setUndelete(true)));
    assertEquals(DERIVED, served());
  }

  @Test
  void aScopedAuthorsRecordStaysRestrictedAfterARollback() {
    assertInstanceOf(EditOutcome.Committed.class, submitScoped(setAlias("a.")));
    assertEquals(Reach.PUBLIC_ONLY, source().reach());
    assertCommitted(edit(node, setAlias("b.")));
    assertEquals(Reach.ANY, source().reach());
    assertCommitted(edit(node, zone().setRollBackTo(5)));
    assertEquals(Reach.PUBLIC_ONLY, source().reach());
  }

  @Test
  void aScopedAuthorsRecordStaysRestrictedAfterAnExportAndImport() throws Exception {
    assertInstanceOf(EditOutcome.Committed.class, submitScoped(setAlias("a.")));
    var saved = exportText(node, name);
    for (var change : List.of(setAlias("b."), remove(name))) {
      assertCommitted(edit(node, change));
      assertCommitted(node.importText(node.header(name), saved).getLast());
      assertEquals(Reach.PUBLIC_ONLY, source().reach());
    }
    assertCommitted(
        node.importText(node.header(name), saved.replace("ALIAS a.", "ALIAS c.")).getLast());
    assertEquals(Reach.PUBLIC_ONLY, source().reach());
    assertCommitted(edit(node, remove(name)));
    assertCommitted(edit(node, zone().setUndelete(true)));
    assertEquals(Reach.PUBLIC_ONLY, source().reach());
  }

  @Test
  void aScopedAuthorsRecordStaysRestrictedInAnEarlierVersionAndAfterAnUndo() {
    assertInstanceOf(EditOutcome.Committed.class, submitScoped(setAlias("a.")));
    assertInstanceOf(EditOutcome.Committed.class, submitScoped(setAlias("b.")));
    assertCommitted(edit(node, setAlias("c.")));
    assertCommitted(edit(node, setAlias("b.")));
    assertFalse(exportText(node, name).contains("$PUBLIC-ONLY"));
    var earlier = new StringBuilder();
    node.admin()
        .exportZone(ExportRequest.newBuilder().setOrigin(name).setSerial(5).build())
        .forEachRemaining(piece -> earlier.append(piece.getText()));
    assertTrue(earlier.toString().contains("$PUBLIC-ONLY " + www), earlier::toString);
    assertCommitted(edit(node, zone().setUndo(6)));
    assertEquals("a.", source().target().toString());
    assertEquals(Reach.PUBLIC_ONLY, source().reach());
  }

  @Test
  void aScopedAuthorHasAQuotaOfAliasTargets() {
    var text = new StringBuilder(ZONE);
    IntStream.range(0, 200).forEach(i -> text.append("a" + i + " 60 ALIAS t" + i + ".\n"));
    assertCommitted(edit(node, remove(name)));
    var full = zone().setCreate(ZoneText.newBuilder().setText(text.toString()));
    var tooMany = zone().setCreate(ZoneText.newBuilder().setText(text + ALIAS));
    assertTrue(submitScoped(tooMany).text().contains("quota of 200"));
    assertInstanceOf(EditOutcome.Committed.class, submitScoped(full));
    assertTrue(submitScoped(setAlias("new.")).text().contains("quota of 200"));
    assertInstanceOf(EditOutcome.Committed.class, submitScoped(setAlias("t7.")));
    assertCommitted(edit(node, setAlias("new.")));
  }

  @Test
  void aLoopThroughOtherZonesIsRejected() {
    var other = "other-" + name;
    var text = ZONE + "c 60 CNAME x.w\n*.w 60 ALIAS " + www + "\n";
    var create = createZone(other).setCreate(ZoneText.newBuilder().setText(text));
    assertRefused(Refused.Kind.INVALID, edit(node, create, setAlias("c." + other)));
    assertCommitted(edit(node, create));
    var reply = edit(node, setAlias("c." + other));
    assertTrue(reply.getRefused().toString().contains("forms a loop"), reply::toString);
    assertCommitted(edit(node, remove(other), setAlias("c." + other)));
    assertRefused(Refused.Kind.INVALID, edit(node, create));
  }

  private EditOutcome submitScoped(ZoneEdit.Builder edit) {
    var changeset = Changeset.newBuilder().setRequestId(node.requestId()).addZones(edit);
    var scoped = SubmitRequest.newBuilder().setChangeset(changeset).addZonesAllowed(name);
    return node.leader.submit(scoped.build()).join();
  }

  private ZoneEdit.Builder zone() {
    return ZoneEdit.newBuilder().setOrigin(name);
  }

  private ZoneEdit.Builder setAlias(String target) {
    var edit = zone();
    var operations = edit.getOperationsBuilder();
    operations.addOperationsBuilder().getRemoveRrsetBuilder().setOwner("www").setType("A");
    var set = operations.addOperationsBuilder().getSetBuilder();
    set.setOwner("www").setType("ALIAS").addRecords(target);
    return edit;
  }

  private Changeset.Builder ifSerial(int serial) {
    var changeset = Changeset.newBuilder().setRequestId(node.requestId()).addZones(setAlias("a."));
    changeset.addPreconditionsBuilder().setOrigin(name).setSerialIs(serial);
    return changeset;
  }

  private void derive(String address) throws InterruptedException {
    var addresses = List.of(InetAddress.ofLiteral(address).getAddress());
    var submitter = new DerivationSubmitter(node.rootGroup.context, node.context.random());
    assertInstanceOf(
        EditOutcome.Committed.class,
        submitter.submit(id, "alias", "", List.of(Derivation.addresses(source(), 60, addresses))));
    assertEquals(address, served());
  }

  private SourceRecord source() {
    try (var zone = node.store.lease(id).orElseThrow()) {
      return SourceRecord.at(zone.get(), www).orElseThrow();
    }
  }

  /// Returns the address of `www`, or an empty string if the name does not exist.
  private String served() {
    try (var zone = node.store.lease(id).orElseThrow()) {
      long address = new OwnerLookup(node.store.hasher()).find(zone.get(), www);
      if (address == 0) {
        return "";
      }
      var rrsets = new NodeRRsets(id.origin());
      rrsets.read(address);
      var records = Objects.requireNonNull(rrsets.ofType(RrType.A)).records();
      return RdataText.of(RrType.A, records.getFirst());
    }
  }

  /// Returns the sign, type and data of the changed records at `www`.
  private List<String> diff(int from, int to) {
    var lines = new StringBuilder();
    var request = DiffRequest.newBuilder().setOrigin(name).setFromSerial(from).setToSerial(to);
    node.admin().getDiff(request.build()).forEachRemaining(it -> lines.append(it.getLines()));
    return lines
        .toString()
        .lines()
        .filter(line -> line.startsWith("www.", 1))
        .map(line -> line.replaceAll("www.* IN ", " ").replaceAll(" +", " "))
        .toList();
  }
}
