package io.swarmdns.admin;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.zone.edit.DiffLines;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests importing zone files of any size, and previewing the changes that an import would make.
class ImportsTest {
  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    Files.createDirectories(directory.resolve("imports"));
    Files.writeString(directory.resolve("imports/import-left.zone"), "of a killed process");
    node = new TestNode(directory);
  }

  @AfterEach
  void stop() throws Exception {
    // The node deletes an uploaded file only after it has sent the reply.
    Poll.until("the uploaded files are deleted", () -> spooledFiles().isEmpty());
    node.close();
  }

  private List<Path> spooledFiles() throws Exception {
    try (var files = Files.list(directory.resolve("imports"))) {
      return files.toList();
    }
  }

  private static String zone(int serial, int hosts, String network) {
    var text =
        new StringBuilder()
            .append(
                "@ 300 SOA ns hostmaster "
                    + Integer.toUnsignedString(serial)
                    + " 7200 3600 1209600 300\n")
            .append("@ 300 NS ns\nns 300 A 192.0.2.1\n");
    for (int i = 0; i < hosts; i++) {
      text.append("h" + i + " 300 A " + network + "." + (i >> 8) + "." + (i & 255) + "\n");
    }
    return text.toString();
  }

  private EditProgress importExample(String text) throws Exception {
    return node.importText(node.header("example."), text).getLast();
  }

  private HistoryEntry newest() {
    return node.admin()
        .getHistory(HistoryRequest.newBuilder().setOrigin("example.").build())
        .getEntries(0);
  }

  private int serial() {
    try (var lease = node.store.lease(ZoneId.ofOrigin("example.")).orElseThrow()) {
      return lease.get().serial();
    }
  }

  @Test
  void aNewZoneKeepsTheSerialOfItsFile() throws Exception {
    var done = importExample(zone(2026, 10, "10.0"));
    assertEquals(2026, done.getCommitted().getZones(0).getSerial(), done.toString());
    assertTrue(newest().getCreated());
  }

  @Test
  void onlyChangedRRsetsAreEdited() throws Exception {
    importExample(zone(5, 1_000, "10.0"));
    var text = zone(9, 1_000, "10.0").replace("h7 300", "h7 60").replace("h8 300 A", "x 300 A");
    var done = importExample(text);
    assertEquals(9, done.getCommitted().getZones(0).getSerial(), done.toString());
    assertEquals(4, newest().getRrsetsChanged()); // SOA, h7, h8, x
    assertFalse(newest().getWholeZone());
  }

  @Test
  void aStaleSerialIsIncremented() throws Exception {
    importExample(zone(100, 3, "10.0"));
    var same = importExample(zone(100, 4, "10.0"));
    assertEquals(101, same.getCommitted().getZones(0).getSerial(), same.toString());
    var below = importExample(zone(7, 5, "10.0"));
    assertEquals(102, below.getCommitted().getZones(0).getSerial(), below.toString());
    // The serial wraps around (RFC 1982).
    importExample(zone(0x7fff_0000, 5, "10.0"));
    importExample(zone(0xfffe_0000, 5, "10.0"));
    importExample(zone(0xffff_ffff, 5, "10.0"));
    var around = importExample(zone(0xffff_ffff, 6, "10.0"));
    assertEquals(1, around.getCommitted().getZones(0).getSerial(), around.toString());
  }

  @Test
  void anUnchangedImportCommitsNothing() throws Exception {
    importExample(zone(100, 3, "10.0"));
    for (int serial : new int[] {100, 99}) {
      var done = importExample(zone(serial, 3, "10.0"));
      assertTrue(done.hasCommitted());
      assertEquals(0, done.getCommitted().getZonesCount());
      assertEquals(100, serial());
    }
    // A higher serial is a change in itself.
    assertEquals(200, importExample(zone(200, 3, "10.0")).getCommitted().getZones(0).getSerial());
  }

  @Test
  void aLargeDiffReplacesTheWholeZone() throws Exception {
    importExample(zone(5, 21_000, "10.0"));
    assertTrue(newest().getCreated());
    var done = importExample(zone(5, 21_000, "10.1"));
    assertEquals(6, done.getCommitted().getZones(0).getSerial(), done.toString());
    assertTrue(newest().getWholeZone());
    assertEquals(0, node.state.uploadedBytes(newest().getRequestId()));
    // A diff with few RRsets also replaces the whole zone if it has too many bytes for one log
    // entry.
    var wide = new StringBuilder(zone(7, 10, "10.0"));
    for (int i = 0; i < 3_000; i++) {
      wide.append("t" + i + " 300 TXT \"" + "x".repeat(200) + "\"\n");
    }
    assertEquals(7, importExample(wide.toString()).getCommitted().getZones(0).getSerial());
    assertTrue(newest().getWholeZone());
  }

  @Test
  void anUploadThatIsRefusedLeavesNothingBehind() throws Exception {
    importExample(zone(5, 20, "10.0"));
    var request = node.requestId();
    var content = ByteString.newOutput();
    try (var lease = node.store.lease(ZoneId.ofOrigin("example.")).orElseThrow()) {
      CanonicalZoneWriter.write(lease.get(), content);
    }
    var header =
        SubmitRequest.newBuilder()
            .setAuthor("test")
            .setAllZonesAllowed(true)
            .setChangeset(
                Changeset.newBuilder()
                    .setRequestId(request)
                    .addPreconditions(
                        Precondition.newBuilder().setOrigin("example.").setSerialIs(77))
                    .addZones(
                        ZoneEdit.newBuilder()
                            .setOrigin("example.")
                            .setReplace(ZoneText.getDefaultInstance())))
            .build();
    try (var stream = SpoolFile.in(directory)) {
      stream.append(content.toByteString());
      var outcome =
          node.leader
              .upload(header, stream, Optional.empty())
              .get(TestNode.TIMEOUT_SECONDS, SECONDS);
      assertInstanceOf(EditOutcome.Rejected.class, outcome);
    }
    Poll.until("the upload is discarded", () -> node.state.uploadedBytes(request) == 0);
    // There is no snapshot while the entry that discards the upload is being applied.
    Poll.until(
        "a snapshot is possible",
        () -> {
          try (var snapshot = node.state.snapshot().orElse(null)) {
            return snapshot != null;
          }
        });
  }

  @Test
  void concurrentImportsAreQueued() throws Exception {
    int concurrency = 200;
    try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      var imports = new ArrayList<Future<EditProgress>>();
      for (int i = 0; i < concurrency; i++) {
        var header = node.header("z" + i + ".example.");
        imports.add(clients.submit(() -> node.importText(header, zone(1, 3, "10.0")).getLast()));
      }
      for (var done : imports) {
        assertTrue(done.get().hasCommitted(), done.get().toString());
      }
    }
    assertEquals(concurrency, node.store.current().zones().size());
  }

  @Test
  void errorsHaveLineNumbers() throws Exception {
    var done = importExample(zone(1, 2, "10.0") + "bad 300 A 300.1.1.1\nworse 300 NOSUCH x\n");
    assertEquals(Refused.Kind.INVALID, done.getRefused().getKind(), done.toString());
    assertEquals(
        List.of(6, 7),
        done.getRefused().getProblemsList().stream().map(problem -> problem.getLine()).toList());
    var rules = importExample("@ 300 SOA ns hostmaster 1 7200 3600 1209600 300\n");
    assertEquals(Refused.Kind.INVALID, rules.getRefused().getKind(), rules.toString());
  }

  @Test
  void preconditionsAreEnforced() throws Exception {
    var missing = node.importText(node.header("example.").setExpectedSerial(3), zone(1, 1, "10.0"));
    assertEquals(Refused.Kind.NO_SUCH_ZONE, missing.getLast().getRefused().getKind());
    importExample(zone(5, 1, "10.0"));
    var exists = node.importText(node.header("example.").setMustBeNew(true), zone(6, 2, "10.0"));
    assertEquals(Refused.Kind.ZONE_EXISTS, exists.getLast().getRefused().getKind());
    var other = node.importText(node.header("example.").setExpectedSerial(4), zone(6, 2, "10.0"));
    assertEquals(Refused.Kind.SERIAL, other.getLast().getRefused().getKind());
    assertEquals(5, serial());
    var right = node.importText(node.header("example.").setExpectedSerial(5), zone(6, 2, "10.0"));
    assertEquals(6, right.getLast().getCommitted().getZones(0).getSerial());
  }

  @Test
  void aRepeatedRequestReturnsTheOriginalOutcome() throws Exception {
    var header = node.header("example.").setMustBeNew(true);
    var first = node.importText(header, zone(5, 1, "10.0")).getLast().getCommitted();
    importExample(zone(6, 2, "10.0"));
    var again = node.importText(header, zone(5, 1, "10.0")).getLast().getCommitted();
    assertTrue(again.getRepeated());
    assertEquals(first.getIndex(), again.getIndex());
    assertEquals(6, serial());
  }

  @Test
  void anImportMayWaitForTheNodes() throws Exception {
    var done = node.importText(node.header("example.").setWait(Wait.LIVE), zone(5, 1, "10.0"));
    assertTrue(done.getLast().getLive().getAllLive(), done.toString());
  }

  @Test
  void anInvalidHeaderIsRejected() {
    var noId =
        assertThrows(
            StatusRuntimeException.class,
            () ->
                node.importText(
                    node.header("example.").setRequestId(ByteString.copyFromUtf8("x")), ""));
    assertEquals(Status.Code.INVALID_ARGUMENT, noId.getStatus().getCode());
    var noZone =
        assertThrows(StatusRuntimeException.class, () -> node.importText(node.header(""), ""));
    assertEquals(Status.Code.INVALID_ARGUMENT, noZone.getStatus().getCode());
  }

  private static String lines(List<PlanPiece> pieces) {
    var text = new StringBuilder();
    pieces.forEach(piece -> text.append(piece.getLines()));
    return text.toString().replaceAll(" +", " ");
  }

  @Test
  void aPlanShowsTheDiffAndChangesNothing() throws Exception {
    var whole = node.plan(node.header("example."), zone(5, 2, "10.0"));
    assertTrue(whole.getFirst().getSummary().getZoneIsNew());
    assertEquals(5, whole.getFirst().getSummary().getRecordsAdded());
    assertEquals(5, lines(whole).lines().count());
    importExample(zone(5, 2, "10.0"));
    var plan = node.plan(node.header("example."), zone(5, 3, "10.0"));
    var summary = plan.getFirst().getSummary();
    assertEquals(5, summary.getFromSerial());
    assertEquals(6, summary.getToSerial());
    assertEquals(2, summary.getRecordsAdded());
    assertEquals(1, summary.getRecordsRemoved());
    assertTrue(lines(plan).contains("+h2.example. 300 IN A 10.0.0.2\n"), lines(plan));
    assertEquals(5, serial());

    var nothing = node.plan(node.header("example."), zone(3, 2, "10.0"));
    assertEquals(0, nothing.getFirst().getSummary().getRecordsAdded());
    assertEquals(1, nothing.size());
    var bad = node.plan(node.header("example."), "rubbish\n");
    assertEquals(Refused.Kind.INVALID, bad.getFirst().getRefused().getKind());
  }

  @Test
  void aLargePlanIsTruncatedButFullyCounted() throws Exception {
    importExample(zone(5, 2, "10.0"));
    var plan = node.plan(node.header("example."), zone(6, 30_000, "10.0"));
    assertTrue(plan.getFirst().getSummary().getLinesLeftOut());
    assertEquals(29_999, plan.getFirst().getSummary().getRecordsAdded());
    assertEquals(DiffLines.LINES_MAX, lines(plan).lines().count());

    var entries = plan.getFirst().getSummary().getEntriesList();
    assertEquals(1_000, entries.size());
    assertEquals(
        lines(plan).lines().limit(1_000).map(line -> line.replaceAll("\\s+", " ")).toList(),
        entries.stream()
            .map(it ->
                "%s%s %d IN %s %s"
                    .formatted(
                        it.getSign(),
                        it.getOwner(),
                        it.getTtlSeconds(),
                        it.getType(),
                        it.getData()))
            .toList());
  }
}
