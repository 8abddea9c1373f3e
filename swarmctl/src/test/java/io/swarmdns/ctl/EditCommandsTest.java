package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.convert.SkeletonText;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.NodeLive;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneDefaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the commands that change zones: the requests that they send, and how they report each
/// possible outcome.
@Tag("slow")
class EditCommandsTest {
  @TempDir Path directory;
  private final FakeAdminService cluster = new FakeAdminService();
  private FakeNode node;
  private Path socket;
  private Cli cli;

  @BeforeEach
  void start() throws Exception {
    socket = directory.resolve("admin.sock");
    node = FakeNode.onSocket(socket, cluster);
    cli = new Cli(directory).socket(socket);
    cluster.zone("example.org.", 7, "@ SOA", "www A 192.0.2.1");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Operation onlyOperation() {
    assertEquals(1, cluster.changesets.size());
    return cluster.changesets.getFirst().getZones(0).getOperations().getOperations(0);
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private FakeAdminService.Zone zone() {
    return Objects.requireNonNull(cluster.zones.get("example.org."));
  }

  @Test
  void recordsAreSet() {
    var run =
        cli.run(
            "record",
            "set",
            "example.org",
            "www",
            "A",
            "192.0.2.1",
            "192.0.2.2",
            "--ttl",
            "300",
            "--comment",
            "why",
            "--if-serial",
            "7");
    assertEquals("example.org. serial 8 committed\n", run.out());
    assertEquals(0, run.code());
    var set = onlyOperation().getSet();
    assertEquals(List.of("192.0.2.1", "192.0.2.2"), List.copyOf(set.getRecordsList()));
    assertEquals(300, set.getTtlSeconds());
    Changeset changeset = cluster.changesets.getFirst();
    assertEquals("why", changeset.getComment());
    assertEquals(7, changeset.getPreconditions(0).getSerialIs());
    assertEquals(16, changeset.getRequestId().size());
  }

  @Test
  void aLineFromDigMayBeOneArgument() {
    var run =
        cli.run("record", "set", "example.org", "api.example.org.\t600\tIN\tTXT\t\"a  b\" \"c\"");
    assertEquals(0, run.code(), run.err());
    var set = onlyOperation().getSet();
    assertEquals("api.example.org.", set.getOwner());
    assertEquals(600, set.getTtlSeconds());
    assertEquals(List.of("\"a  b\" \"c\""), List.copyOf(set.getRecordsList()));
  }

  @Test
  void anArgumentStartingWithAtIsNotExpandedAsAFile() throws Exception {
    var secret = "@" + write("secret", "example.org\n--yes\n");
    assertEquals(0, cli.run("record", "set", "example.org", "@", "TXT", secret).code());
    assertEquals(
        List.of("\"" + secret + "\""), List.copyOf(onlyOperation().getSet().getRecordsList()));
    assertNotEquals(0, cli.run("zone", "delete", secret).code());
    assertEquals(1, cluster.changesets.size());
  }

  @Test
  void recordsAreAddedAndDeleted() {
    cli.run("record", "add", "example.org.", "@", "TXT", "\"a b\"");
    assertEquals("\"a b\"", onlyOperation().getAdd().getRecords(0));
    assertFalse(onlyOperation().getAdd().hasTtlSeconds());
    cluster.changesets.clear();
    cli.run("record", "delete", "example.org", "www", "A", "192.0.2.1");
    assertEquals("192.0.2.1", onlyOperation().getRemoveRecords().getRecords(0));
    cluster.changesets.clear();
    cli.run("record", "delete", "example.org", "www", "A");
    assertEquals("A", onlyOperation().getRemoveRrset().getType());
    cluster.changesets.clear();
    cli.run("record", "delete", "example.org", "www");
    assertEquals("www", onlyOperation().getRemoveName());
  }

  @Test
  void anEditResultIsWrittenAsJson() {
    var run =
        cli.run(
            "record",
            "add",
            "example.org",
            "a",
            "A",
            "192.0.2.9",
            "-o",
            "json",
            "--request-id",
            "00112233445566778899aabbccddeeff");
    assertEquals(
        "{\"outcome\":\"committed\",\"index\":17,\"repeated\":false,\"zones\":[{\"origin\":"
            + "\"example.org.\",\"serial\":8,\"removed\":false}],"
            + "\"request_id\":\"00112233445566778899aabbccddeeff\"}\n",
        run.out());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "record set example.org www A 192.0.2.2",
        "record add example.org www A 192.0.2.2",
        "record delete example.org @",
        "record batch example.org {batch}",
        "zone create new.example --ns ns1.example.net",
        "zone import example.org {zone}",
        "zone delete example.org",
        "zone rollback example.org 5",
        "apply {zone}"
      })
  void aDryRunOfAnyEditChangesNothing(String command) throws Exception {
    var batch = write("batch", "set www A 192.0.2.3\n").toString();
    var zone = write("example.org.zone", "www A 192.0.2.3\n").toString();
    var words = new ArrayList<>(List.of(command.split(" ")));
    words.replaceAll(word -> word.replace("{batch}", batch).replace("{zone}", zone));
    words.add("--dry-run");
    var run = cli.run(words.toArray(String[]::new));
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("example"), run.out());
    assertEquals(0, cluster.edits.get());
    assertEquals(List.of(), cluster.changesets);
  }

  @Test
  void waitLiveReportsEachNode() {
    cluster.liveNodes =
        List.of(
            NodeLive.newBuilder().setNode("ns1").setLive(true).build(),
            NodeLive.newBuilder().setNode("ns2").setLive(true).build());
    var run = cli.run("record", "add", "example.org", "a", "A", "192.0.2.9", "--wait=live");
    assertEquals("example.org. serial 8 committed\n  ns1 live\n  ns2 live\n", run.out());
    assertEquals(0, run.code());
  }

  @Test
  void aTerminalGetsTheNodesInTheResultLine() {
    var live = NodeLive.newBuilder().setNode("ns1").setLive(true).build();
    var lagging = NodeLive.newBuilder().setNode("ns2").setReason("lags by 40").build();
    cli.terminal(80, false);
    cluster.liveNodes = List.of(live, lagging);
    assertEquals(
        "example.org. serial 8 committed, and live on 1 of 2 nodes; ns2: lags by 40\n",
        cli.run("record", "add", "example.org", "a", "A", "192.0.2.9", "--wait=live").out());
    cluster.liveNodes = List.of(live, lagging.toBuilder().setLive(true).build());
    assertEquals(
        "example.org. serial 9 committed, and live on all 2 nodes\n",
        cli.run("record", "add", "example.org", "b", "A", "192.0.2.9", "--wait=live").out());
  }

  @Test
  void committedButNotLiveHasItsOwnExitCode() {
    cluster.liveNodes =
        List.of(
            NodeLive.newBuilder().setNode("ns1").setLive(true).build(),
            NodeLive.newBuilder().setNode("ns2").setReason("lags by 40").build());
    var run = cli.run("record", "add", "example.org", "a", "A", "192.0.2.9", "--wait=live");
    assertTrue(run.out().contains("  ns2 not live: lags by 40\n"), run.out());
    assertEquals(5, run.code());
  }

  @Test
  void aRefusalIsReportedWithZoneAndAdvice() {
    cluster.refusals.add(
        Refused.newBuilder()
            .setKind(Refused.Kind.MALFORMED)
            .setOrigin("example.org.")
            .addProblems(TextProblem.newBuilder().setMessage("not an address").setAdvice("add .1"))
            .build());
    var run = cli.run("record", "add", "example.org", "a", "A", "192.0.2");
    assertEquals("swarmctl: example.org.: rejected: not an address (add .1)\n", run.err());
    assertEquals(3, run.code());
  }

  @Test
  void aTransientRefusalIsRetried() {
    cluster.refusals.add(Refused.newBuilder().setKind(Refused.Kind.NO_LEADER).build());
    var run = cli.run("record", "add", "example.org", "a", "A", "192.0.2.9");
    assertTrue(run.err().contains("there is currently no leader"), run.err());
    assertEquals(0, run.code());
    assertEquals(1, cluster.edits.get());
  }

  /// The first node applies the edit and stops before it responds. The second node recognizes the
  /// request ID and does not apply the edit again.
  @Test
  void anEditWithALostResponseIsRetriedAndAppliedOnce() throws Exception {
    var authority = new TestCertificateAuthority();
    Path identity = authority.identity(directory.resolve("alice.pem"));
    try (var first = FakeNode.overTls(authority, authority.node("ns1"), cluster);
        var second = FakeNode.overTls(authority, authority.node("ns2"), cluster)) {
      cluster.beforeResponse =
          () -> {
            cluster.beforeResponse = () -> {};
            first.kill();
          };
      var run =
          cli.server(first.address() + "," + second.address(), identity)
              .run("record", "add", "example.org", "a", "A", "192.0.2.9");
      assertEquals(0, run.code(), run.err());
      assertTrue(run.out().contains("had already applied this change"), run.out());
      assertEquals(1, cluster.edits.get());
      assertEquals(2, cluster.changesets.size());
      assertEquals(
          cluster.changesets.get(0).getRequestId(), cluster.changesets.get(1).getRequestId());
    }
  }

  private static Refused expired(long nowMillis) {
    return Refused.newBuilder()
        .setKind(Refused.Kind.EXPIRED)
        .setNowMillis(nowMillis)
        .addProblems(TextProblem.newBuilder().setMessage("too old"))
        .build();
  }

  @Test
  void clockSkewIsCorrectedFromTheClusterTime() {
    long swarmMillis = 1_000_000_000_000L;
    cluster.refusals.add(expired(swarmMillis));
    var run = cli.run("record", "add", "example.org", "a", "A", "192.0.2.9");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.err().contains("ahead of the cluster's clock"), run.err());
    var first = cluster.changesets.get(0);
    var second = cluster.changesets.get(1);
    assertEquals(first.getRequestId(), second.getRequestId());
    assertTrue(Math.abs(System.currentTimeMillis() - first.getMadeMillis()) < 60_000);
    long age = swarmMillis - second.getMadeMillis();
    assertTrue(
        age >= 0 && age < 60_000,
        "the request's timestamp is " + age + " ms before the cluster's time");
  }

  @Test
  void clockSkewIsCorrectedOnlyOnce() {
    cluster.refusals.addAll(List.of(expired(1), expired(2)));
    var run = cli.run("record", "add", "example.org", "a", "A", "192.0.2.9");
    assertEquals(3, run.code(), run.err());
    assertEquals(2, cluster.changesets.size());
  }

  /// An old request ID supplied by the user may belong to an edit that was already applied.
  /// Repeating that edit could undo newer edits.
  @Test
  void anExpiredUserRequestIdIsNotRetried() {
    cluster.refusals.add(expired(1_900_000_000_000L));
    var run =
        cli.run(
            "record",
            "add",
            "example.org",
            "a",
            "A",
            "192.0.2.9",
            "--request-id",
            "0199b5a0c0007123a23456789abcdef0");
    assertEquals(3, run.code());
    assertTrue(run.err().contains("too old; see swarmctl zone history, and if"), run.err());
    assertEquals(1, cluster.changesets.size());
    assertEquals(0x0199b5a0c000L, cluster.changesets.getFirst().getMadeMillis());
  }

  @Test
  void anUnknownOutcomeIsNeitherSuccessNorFailure() {
    cluster.beforeResponse =
        () -> {
          throw Status.UNAVAILABLE.withDescription("going down").asRuntimeException();
        };
    var run = cli.run("record", "add", "example.org", "a", "A", "192.0.2.9", "--timeout", "3s");
    assertTrue(run.err().contains("the change may or may not have been applied"), run.err());
    assertTrue(run.err().contains("--request-id "), run.err());
    assertEquals(4, run.code());
    assertEquals(1, cluster.edits.get());
  }

  /// Backup nodes and witnesses reject the request and refer the client to a primary node.
  @Test
  void aNodeOfTheWrongRoleIsSkipped() throws Exception {
    var authority = new TestCertificateAuthority();
    Path identity = authority.identity(directory.resolve("alice.pem"));
    var backup = new FakeAdminService();
    var trailers = new Metadata();
    trailers.put(Metadata.Key.of("swarmdns-ask-another", Metadata.ASCII_STRING_MARSHALLER), "ns1");
    backup.beforeResponse =
        () -> {
          throw Status.PERMISSION_DENIED.withDescription("ask n2").asRuntimeException(trailers);
        };
    String[] edit = {"record", "add", "example.org", "a", "A", "192.0.2.9"};
    try (var first = FakeNode.overTls(authority, authority.node("ns1"), backup);
        var second = FakeNode.overTls(authority, authority.node("ns2"), cluster)) {
      var both = cli.server(first.address() + "," + second.address(), identity);
      assertEquals(0, both.run(edit).code());
      assertEquals(1, cluster.edits.get());
      assertEquals(0, both.run("token", "create").code());
      for (var command : List.of(edit, new String[] {"token", "create"})) {
        var alone = cli.server(first.address(), identity).run(command);
        assertEquals(3, alone.code(), alone.err());
        assertTrue(alone.err().contains("permission denied: ask n2"), alone.err());
      }
    }
  }

  @Test
  void aDenialAfterALostResponseLeavesTheOutcomeUnknown() {
    cluster.beforeResponse =
        () -> {
          cluster.beforeResponse =
              () -> {
                throw Status.PERMISSION_DENIED
                    .withDescription("ask a primary")
                    .asRuntimeException();
              };
          throw Status.UNAVAILABLE.withDescription("going down").asRuntimeException();
        };
    var run = cli.run("record", "add", "example.org", "a", "A", "192.0.2.9", "--timeout", "1s");
    assertTrue(run.err().contains("the change may or may not have been applied"), run.err());
    assertTrue(run.err().contains("ask a primary"), run.err());
    assertEquals(4, run.code());
    var refused = cli.run("record", "add", "example.org", "b", "A", "192.0.2.9");
    assertEquals(3, refused.code(), refused.err());
  }

  @Test
  void anUnknownOutcomeIsRetried() throws Exception {
    var unsure = new UnknownOutcomeService();
    Path other = directory.resolve("unsure.sock");
    try (var _ = FakeNode.onSocket(other, unsure)) {
      var run =
          new Cli(directory)
              .socket(other)
              .run("record", "add", "example.org", "a", "A", "192.0.2.9", "--timeout", "3s");
      assertTrue(run.err().contains("leadership was lost"), run.err());
      assertEquals(4, run.code());
      assertTrue(unsure.editCalls > 1, "the edit was not retried");
    }
  }

  /// An admin service that reports the outcome of every edit as unknown.
  private static final class UnknownOutcomeService extends AdminGrpc.AdminImplBase {
    private int editCalls;

    @Override
    public void edit(EditRequest request, StreamObserver<EditProgress> to) {
      editCalls++;
      FakeAdminService.respond(
          to, EditProgress.newBuilder().setUnknown("leadership was lost").build());
    }
  }

  /// A lost response must not cause a second token to be created.
  @Test
  void aNonIdempotentCallIsNotRetried() {
    cluster.beforeResponse =
        () -> {
          throw Status.UNAVAILABLE.asRuntimeException();
        };
    var run = cli.run("token", "create");
    assertTrue(run.err().contains("the request may or may not have been executed"), run.err());
    assertEquals(4, run.code());
    assertEquals(1, cluster.calls.get());
  }

  @Test
  void aZoneIsCreatedFromNameServers() {
    var run = cli.run("zone", "create", "example.com", "--ns", "ns1=192.0.2.1,2001:db8::1");
    assertEquals("example.com. serial 1 committed\n", run.out());
    assertEquals(
        """
        $TTL 3600
        @ SOA ns1 hostmaster 1 7200 1800 1209600 3600
        @ NS ns1
        ns1 A 192.0.2.1
        ns1 AAAA 2001:db8::1
        """,
        SkeletonText.of(
            "example.com.",
            cluster.changesets.getFirst().getZones(0).getCreate().getSkeleton(),
            ZoneDefaults.getDefaultInstance()));
    assertEquals(2, cli.run("zone", "create", "example.com").code());
  }

  @Test
  void aNewZoneIsPutIntoTheGroupThatIsNamed() throws Exception {
    cli.run("zone", "create", "example.com", "--ns", "ns.example.net.", "--group", "3");
    assertEquals(3, cluster.changesets.getFirst().getZones(0).getGroup());
    Path file = write("example.net.zone", "@ SOA\n");
    cli.run("zone", "import", "example.net", file.toString(), "--group", "0");
    assertTrue(cluster.imports.getLast().hasGroup());
    write("example.net.zone", "@ SOA\nwww A 192.0.2.1\n");
    cli.run("apply", file.toString(), "--yes");
    assertFalse(cluster.imports.getLast().hasGroup());
  }

  @Test
  void aZoneIsMoved() {
    var run = cli.run("zone", "move", "example.org", "2");
    assertEquals("example.org. is in placement group 2\n", run.out());
    assertEquals("example.org.", cluster.moves.getFirst().getOrigin());
    assertEquals(2, cluster.moves.getFirst().getGroup());
    assertEquals(2, cli.run("zone", "move", "example.org").code());
  }

  @Test
  void deletingAZoneRequiresConfirmation() {
    assertEquals(1, cli.typing("n\n").run("zone", "delete", "example.org").code());
    assertTrue(cluster.changesets.isEmpty());
    var deleted = cli.typing("y\n").run("zone", "delete", "example.org");
    assertEquals(
        """
        example.org. deleted, committed
        to restore it: swarmctl zone undelete example.org.
        """,
        deleted.out());
    assertTrue(
        deleted
            .err()
            .startsWith("Delete example.org. with 3 records (not counting DNSSEC), serial 7?"));
    cluster.zone("example.org.", 7, "@ SOA");
    var alone = new Cli(directory).socket(socket).run("zone", "delete", "example.org");
    assertTrue(alone.err().contains("use --yes"), alone.err());
    assertEquals(2, alone.code());
  }

  @Test
  void aRollbackShowsItsPlanAndRequiresThePlannedSerial() {
    var run = cli.typing("y\n").run("zone", "rollback", "example.org", "5");
    assertTrue(run.out().contains("example.org. serial 7 -> 8"), run.out());
    assertEquals(0, run.code());
    Changeset changeset = cluster.changesets.getFirst();
    assertEquals(5, changeset.getZones(0).getRollBackTo());
    assertEquals(7, changeset.getPreconditions(0).getSerialIs());
  }

  @Test
  void aRollbackWithoutASerialLeavesTheChoiceToTheNode() {
    var run = cli.run("zone", "rollback", "example.org", "--yes");
    assertEquals(0, run.code(), run.err());
    Changeset changeset = cluster.changesets.getFirst();
    assertTrue(changeset.getZones(0).getRollBackLast());
  }

  @Test
  void aConfirmedUndoOrRollbackIsBoundToThePreviewedChange() {
    for (var verb : List.of("undo", "rollback")) {
      var run = cli.typing("y\n").run("zone", verb, "example.org");
      assertTrue(run.out().contains("reverts serial 7 by ann"), run.out());
      assertEquals("last", cluster.changesets.getLast().getZones(0).getChangeId().toStringUtf8());
      cluster.changesets.clear();
    }
  }

  @Test
  void anAmbiguousNameRequiresAnExplicitChoice() {
    String[] command = {"record", "set", "example.org", "@", "MX", "1", "smtp.example.net"};
    for (String typed : List.of("\n", "", "what?\n")) {
      var run = cli.typing(typed).run(command);
      assertEquals(1, run.code(), run.err());
      assertTrue(run.err().contains("nothing was changed"), run.err());
    }
    assertEquals(0, cluster.edits.get());
    assertEquals(0, cli.typing("1\n").run(command).code());
    assertEquals(List.of("1 smtp.example.net."), onlyOperation().getSet().getRecordsList());
  }

  @Test
  void applyShowsTheChangesAndCommitsJustThese() throws Exception {
    Path file = write("example.org.zone", "@ SOA\nwww A 192.0.2.2\n");
    var run = cli.typing("y\n").run("apply", file.toString());
    assertEquals(
        """
        example.org. serial 7 -> 8: 1 record added, 1 removed
        -www A 192.0.2.1
        +www A 192.0.2.2
        example.org. serial 8 committed
        """,
        run.out());
    assertEquals(List.of("@ SOA", "www A 192.0.2.2"), zone().lines());
    assertEquals(7, cluster.imports.getFirst().getExpectedSerial());
  }

  @Test
  void applyOfADirectoryChangesNothingWhenOneFileIsWrong() throws Exception {
    Files.createDirectory(directory.resolve("zones"));
    write("zones/example.org.zone", "@ SOA\n");
    Path wrong = write("zones/example.net.zone", "@ SOA\nwww BAD 1\n");
    var run = cli.run("apply", directory.resolve("zones").toString(), "--yes");
    assertTrue(run.err().contains(wrong + ":2: no such type: BAD (is it A?)\n"), run.err());
    assertTrue(run.err().contains("nothing was changed (1 of 2 files were rejected)"), run.err());
    assertEquals(3, run.code());
    assertEquals(7, zone().serial());
  }

  @Test
  void aDryRunCommitsNothing() throws Exception {
    Path file = write("draft.txt", "@ SOA\n");
    var run = cli.run("apply", file.toString(), "--origin", "example.org", "-n", "-o", "json");
    assertEquals(
        "{\"zones\":[{\"file\":\""
            + file
            + "\",\"plan\":{\"origin\":\"example.org.\","
            + "\"is_new\":false,\"from_serial\":7,\"to_serial\":8,\"records_added\":0,"
            + "\"records_removed\":1,\"changes\":[\"-www A 192.0.2.1\"],"
            + "\"changes_left_out\":false}}]}\n",
        run.out());
    assertEquals(7, zone().serial());
  }

  @Test
  void applyIsRefusedWhenTheZoneChangesMeanwhile() throws Exception {
    Path file = write("example.org.zone", "@ SOA\n");
    cluster.afterPlan = each -> each.zone("example.org.", 9, "@ SOA", "new");
    var run = cli.run("apply", file.toString(), "--yes");
    assertTrue(run.err().contains("no longer has the expected serial"), run.err());
    assertEquals(3, run.code());
    assertEquals(9, zone().serial());
  }

  @Test
  void aLargeFileIsUploadedInPieces() throws Exception {
    var text = new StringBuilder();
    for (int i = 0; i < 200_000; i++) {
      text.append("n").append(i).append(" A 192.0.2.1\n");
    }
    Path file = write("big.zone", text.toString());
    var run = cli.run("zone", "import", "big", file.toString(), "--new");
    assertEquals("big. serial 1 committed\n", run.out(), run.err());
    assertEquals(200_000, Objects.requireNonNull(cluster.zones.get("big.")).lines().size());
  }

  @Test
  void aDeletedZoneIsRestoredInItsPlacementGroup() {
    cli.run("zone", "delete", "example.org", "--yes");
    assertEquals(
        """
        ZONE          SERIAL  RECORDS  GROUP  DELETED               DELETED BY  COMMENT
        example.org.       7        2      3  2026-09-21 14:13:20Z  alice
        """,
        cli.run("zone", "list", "--deleted").out());
    assertTrue(cli.run("zone", "history", "example.org").out().contains("alice"));

    var other = cli.run("zone", "undelete", "example.org", "--if-serial", "6");
    assertEquals("swarmctl: example.org. was deleted at serial 7, not 6\n", other.err());
    assertEquals(3, other.code());

    var run = cli.run("zone", "undelete", "example.org", "--if-serial", "7");
    assertEquals("example.org. serial 8 committed\n", run.out(), run.err());
    assertEquals(3, cluster.changesets.getLast().getZones(0).getGroup());
    assertEquals(0, cluster.changesets.getLast().getPreconditionsCount());
    assertEquals("no deleted zones\n", cli.run("zone", "list", "--deleted").out());
  }

  private Cli withEditor(String script) throws IOException {
    Path editor = write("editor.sh", "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(editor, PosixFilePermissions.fromString("rwx------"));
    return cli.env("EDITOR", editor.toString());
  }

  @Test
  void aZoneIsEdited() throws Exception {
    var run =
        withEditor("stat -c %a \"$1\" > " + directory + "/mode\nsed -i s/2.1/2.9/ \"$1\"\n")
            .typing("y\n")
            .run("zone", "edit", "example.org");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("+www A 192.0.2.9\n"), run.out());
    assertEquals(List.of("@ SOA", "www A 192.0.2.9"), zone().lines());
    assertEquals("600\n", Files.readString(directory.resolve("mode")));
  }

  @Test
  void textWithMistakesIsEditedAgain() throws Exception {
    var run =
        withEditor(
                "if grep -q BAD \"$1\"; then sed -i s/BAD/AAAA/ \"$1\";"
                    + " else echo 'x BAD 1' >> \"$1\"; fi\n")
            .typing("e\ny\n")
            .run("zone", "edit", "example.org");
    assertTrue(run.err().contains("example.org.zone:3: no such type: BAD"), run.err());
    assertEquals(0, run.code(), run.err());
    assertEquals(List.of("@ SOA", "www A 192.0.2.1", "x AAAA 1"), zone().lines());
  }

  @Test
  void quittingTheEditorKeepsTheEditedFile() throws Exception {
    var run =
        withEditor("echo 'x BAD 1' >> \"$1\"\n").typing("q\n").run("zone", "edit", "example.org");
    assertEquals(3, run.code());
    assertEquals(7, zone().serial());
    Path kept = Path.of(run.err().strip().replaceFirst("(?s).* is kept in ", ""));
    assertTrue(Files.readString(kept).endsWith("x BAD 1\n"));
    Files.delete(kept);
    Files.delete(Objects.requireNonNull(kept.getParent()));
  }

  @Test
  void editingAZoneThatChangesMeanwhileKeepsTheText() throws Exception {
    cluster.afterPlan = each -> each.zone("example.org.", 9, "@ SOA", "new");
    var run =
        withEditor("echo 'y A 1' >> \"$1\"\n").typing("y\n").run("zone", "edit", "example.org");
    assertTrue(run.err().contains("was changed while you were editing it"), run.err());
    assertTrue(run.err().contains("your edited zone file is kept in "), run.err());
    assertEquals(3, run.code());
    assertEquals(9, zone().serial());
  }

  @Test
  void anUnchangedFileCommitsNothing() throws Exception {
    var run = withEditor("true\n").run("zone", "edit", "example.org");
    assertEquals("nothing was changed\n", run.out());
    assertEquals(0, run.code());
    var failed = withEditor("exit 3\n").run("zone", "edit", "example.org");
    assertTrue(failed.err().contains("exited with code 3"), failed.err());
    assertEquals(1, failed.code());
  }

  /// The first line is invalid, so a size error proves that no line was processed.
  @Test
  void anOversizedBatchIsRefusedBeforeItsLinesAreProcessed() throws Exception {
    var batch = write("batch", "nonsense\n" + "set www A 192.0.2.3\n".repeat(10_000)).toString();
    var run = cli.run("record", "batch", "example.org", batch, "--output", "json");
    assertEquals(3, run.code(), run.err());
    assertTrue(run.err().contains("10001 operations; the limit is 10000"), run.err());
    assertTrue(run.out().contains("TOO_LARGE"), run.out());
    assertEquals(List.of(), cluster.changesets);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--dry-run", "--if-serial 7"})
  void aBatchLineCannotHaveAnOptionOfTheWholeChange(String option) throws Exception {
    var batch = write("batch", "set www A 192.0.2.3 " + option + "\n").toString();
    var run = cli.run("record", "batch", "example.org", batch);
    assertEquals(2, run.code(), run.err());
    assertTrue(run.err().contains("applies to the whole batch"), run.err());
    assertEquals(List.of(), cluster.changesets);
  }

  @Test
  void aDryRunNeverCreatesASecondaryZone() {
    var run = cli.run("zone", "create", "example.net", "--from", "127.0.0.1", "--dry-run");
    assertEquals(2, run.code(), run.err());
    assertTrue(run.err().contains("--dry-run cannot be used with --from"), run.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--wait=live", "--comment=why", "--request-id=0123456789abcdef0123456789abcdef"})
  void anOptionThatCannotBeHonouredCausesAWarning(String option) throws Exception {
    var warning = option.replaceFirst("=.*", " is ignored");
    var batch = write("batch", "set www A 192.0.2.3 " + option + "\n").toString();
    var run = cli.run("record", "batch", "example.org", batch);
    assertEquals(0, run.code(), run.err());
    assertTrue(run.err().contains("line 1: " + warning), run.err());
    run = cli.run("zone", "create", "example.net", "--from", "127.0.0.1", option);
    assertTrue(run.err().contains(warning), run.err());
  }

  @Test
  void aBatchAtTheLimitIsSentAndItsLinesAreIndependent() throws Exception {
    var text =
        "# comment\n\nset a A 192.0.2.1 192.0.2.2 --ttl 5m\ndelete b A 192.0.2.1\ndelete c\n"
            + "set www A 192.0.2.3\n".repeat(9_997);
    var run = cli.run("record", "batch", "example.org", write("batch", text).toString());
    assertEquals(0, run.code(), run.err());
    var operations = cluster.changesets.getFirst().getZones(0).getOperations().getOperationsList();
    assertEquals(10_000, operations.size());
    assertEquals(300, operations.getFirst().getSet().getTtlSeconds());
    assertTrue(operations.get(2).hasRemoveName());
    assertFalse(operations.get(3).getSet().hasTtlSeconds());
    assertEquals(List.of("192.0.2.3"), operations.get(3).getSet().getRecordsList());
  }

  /// Runs `node undrain` against a node that reports a missing leader for the given number of
  /// calls.
  private Cli.Run undrainDuringElection(int refusals, String timeout) throws Exception {
    var calls = new AtomicInteger();
    var electing =
        new AdminGrpc.AdminImplBase() {
          @Override
          public void undrainNode(NodeRequest request, StreamObserver<Done> to) {
            if (calls.incrementAndGet() > refusals) {
              cluster.undrainNode(request, to);
            } else {
              to.onError(
                  Status.UNAVAILABLE
                      .withDescription("no edits can be made now: no node leads now")
                      .asException());
            }
          }
        };
    var path = directory.resolve("electing.sock");
    try (var _ = FakeNode.onSocket(path, electing)) {
      return new Cli(directory).socket(path).run("node", "undrain", "ns2", "--timeout", timeout);
    }
  }

  @Test
  void aChangeOfSettingsIsRetriedDuringAnElection() throws Exception {
    var run = undrainDuringElection(2, "2m");
    assertEquals(0, run.code(), run.err());
  }

  @Test
  void aChangeOfSettingsFailsWithoutALeaderWithinTheTimeout() throws Exception {
    var run = undrainDuringElection(Integer.MAX_VALUE, "3s");
    assertEquals(4, run.code());
    assertTrue(run.err().contains("no node leads"), run.err());
  }

  @Test
  void recordsAreNotListedWithoutTheirTimedChanges() {
    assertEquals(0, cli.run("record", "list", "example.org").code());
    cluster.timedChangeError = Status.RESOURCE_EXHAUSTED;
    assertEquals(1, cli.run("record", "list", "example.org").code());
  }

  @Test
  void aFailedReadOfDisabledRecordsStopsADeletion() {
    cluster.readErrors.addAll(List.of(Status.RESOURCE_EXHAUSTED, Status.RESOURCE_EXHAUSTED));
    assertEquals(1, cli.run("record", "list", "example.org").code());
    var run = cli.run("record", "delete", "example.org", "www");
    assertEquals(1, run.code());
    assertTrue(run.err().contains("nothing was changed"), run.err());
    assertEquals(List.of(), cluster.changesets);
  }

  @Test
  void theReadOfDisabledRecordsIsRetried() {
    cluster.readErrors.addAll(List.of(Status.UNAVAILABLE, Status.NOT_FOUND));
    assertEquals(0, cli.run("record", "delete", "example.org", "www").code());
    assertTrue(cluster.readErrors.isEmpty());
  }
}
