package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.ClusterVerdict;
import io.swarmdns.proto.FailureTolerance;
import io.swarmdns.proto.FailureTolerance.Verdict;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the exact output of `swarmctl` commands against a fake node on a real Unix socket.
class CommandOutputTest {
  @TempDir Path directory;
  private final FakeAdminService cluster = new FakeAdminService();
  private FakeNode node;
  private Cli cli;

  @BeforeEach
  void start() throws Exception {
    Path socket = directory.resolve("admin.sock");
    node = FakeNode.onSocket(socket, cluster);
    cli = new Cli(directory).socket(socket);
    cluster.status = status();
    cluster.zone("example.org.", 7, "@ SOA", "www A 192.0.2.1");
    cluster.zone("example.net.", 2026112401, "@ SOA");
  }

  @AfterEach
  void stop() throws Exception {
    node.close();
  }

  @Test
  void globalOptionsMayPrecedeTheCommand() {
    String socket = directory.resolve("admin.sock").toString();
    var ran = new Cli(directory).run("--socket", socket, "-o", "json", "zone", "list");
    assertEquals(0, ran.code(), ran.err());
    assertEquals(cli.run("zone", "list", "-o", "json").out(), ran.out());
  }

  private static SwarmStatus status() {
    return SwarmStatus.newBuilder()
        .setSwarm("00112233445566778899aabbccddeeff")
        .setAskedNode("ns1")
        .setLeader("ns1")
        .setTerm(3)
        .setCommittedIndex(120)
        .setZones(2)
        .setRecords(3)
        .setWantedVoters(3)
        .addNodes(node("ns1", Role.PRIMARY, NodeStatus.Vote.LEADER, 120))
        .addNodes(
            node("backup-2", Role.BACKUP, NodeStatus.Vote.LISTENER, 100).toBuilder()
                .setLiveness(NodeStatus.Liveness.SILENT)
                .setLastHeardMillisAgo(65_000)
                .setDigestDiffers(true))
        .setFeatureLevel(14)
        .setVerdict(
            ClusterVerdict.newBuilder()
                .setEditable(true)
                .setService("Zones can be changed.")
                .setTolerance("It is unknown whether a node may fail."))
        .setFailureTolerance(FailureTolerance.newBuilder().setReason("no report"))
        .addProblems(
            ClusterProblem.newBuilder()
                .setSeverity(ClusterProblem.Severity.WARNING)
                .setMessage("backup-2 is silent\u001b[31m")
                .setRemedy("Start it"))
        .addWarnings("backup-2 is silent\u001b[31m. Start it")
        .build();
  }

  private static NodeStatus node(String name, Role role, NodeStatus.Vote vote, long applied) {
    return NodeStatus.newBuilder()
        .setMetadata(
            NodeMetadata.newBuilder()
                .setName(name)
                .setRegion("eu-west")
                .setPhase(Phase.READY)
                .setSwarmHost("192.0.2.7")
                .setControlPort(7530)
                .setVersion("0.1.0")
                .addDnsAddresses("192.0.2.7:53")
                .setCores(2)
                .setMemoryMib(2048))
        .setRole(role)
        .setVote(vote)
        .setAppliedIndex(applied)
        .setLastHeardMillisAgo(20)
        .setLiveness(NodeStatus.Liveness.ALIVE_NODE)
        .build();
  }

  @Test
  void statusIsShownAsText() {
    var run = cli.run("status");
    assertEquals("", run.err());
    assertEquals(
        """
        Zones can be changed.
        It is unknown whether a node may fail.

        warning   backup-2 is silent\\x1b[31m. Start it

        CLUSTER ID:     00112233445566778899aabbccddeeff
        REPORTED BY:    ns1
        LEADER:         ns1
        TERM:           3
        COMMIT INDEX:   120
        FEATURE LEVEL:  14
        VOTERS:         1
        DESIRED VOTERS: 3
        ZONES:          2
        LOCAL RECORDS:  3
        EXPIRED ZONES:  0

        NODE      ROLE     REGION   PHASE  VOTE      APPLIED  LAG  ALIVE  LAST CONTACT  NOTE
        ns1       primary  eu-west  ready  leader        120    0  yes    20 ms
        backup-2  backup   eu-west  ready  listener      100   20  no     65 s          zones differ
        """,
        run.out());
    assertEquals(0, run.code());
  }

  @Test
  void fiftyThousandPendingZonesMakeOneEntryOfTheStatus() {
    var status = status().toBuilder();
    status
        .getPendingBuilder()
        .addStepsBuilder()
        .setCode("add-ds")
        .setTitle("add a DS record")
        .setZoneCount(50_000)
        .addAllFirstZones(List.of("a.", "b.", "c."));
    cluster.status = status.build();

    var run = cli.run("status");

    var entry =
        """
        pending   add a DS record, for a., b., c. and 49,997 more zones
                  $ swarmctl zone list --pending
        """;
    assertTrue(run.out().contains(entry), run.out());
    assertEquals(0, run.code());
    assertTrue(cli.run("status", "-o", "json").out().contains("\"zone_count\":50000"));
  }

  @Test
  void aTerminalGetsTheInternalsOnlyOnRequest() {
    cli.terminal(80, false);
    assertFalse(cli.run("status").out().contains("TERM:"));
    assertTrue(cli.run("status", "--details").out().contains("TERM:"));
  }

  @Test
  void aPipeGetsEachProblemOnOneLine() {
    var status = status().toBuilder().clearProblems();
    status
        .addProblemsBuilder()
        .setSeverity(ClusterProblem.Severity.CRITICAL)
        .addNodes("ns1")
        .setSinceMillis(FakeAdminService.TIME_MILLIS)
        .setMessage("the disk is full")
        .setRemedy("Free some space");
    cluster.status = status.build();
    assertEquals(
        List.of(
            "",
            "critical  at ns1 since 2026-09-21T14:13:20Z: the disk is full. Free some space",
            ""),
        cli.run("status").out().lines().toList().subList(2, 5));
  }

  @Test
  void theVerdictOfTheNodeIsShownUnchanged() {
    var status = status().toBuilder().clearVerdict();
    status.getVerdictBuilder().setUnreachable("One").setService("Two.").setTolerance("Three.");
    cluster.status = status.build();
    assertVerdict("One. Two.", "false");
    assertEquals("Three.", cli.run("status").out().lines().toList().get(1));
  }

  private void assertVerdict(String firstLine, String editable) {
    assertEquals(firstLine, cli.run("status").out().lines().toList().getFirst());
    var json = cli.run("status", "-o", "json").out();
    assertTrue(json.contains("\"editable\":" + editable), json);
  }

  @Test
  void jsonStatesWhetherAnyOneNodeMayFail() {
    assertTolerance(Verdict.TOLERANT, "true");
    assertTolerance(Verdict.NOT_TOLERANT, "false");
    assertTolerance(Verdict.UNKNOWN, "null");
  }

  private void assertTolerance(Verdict verdict, String field) {
    var tolerance = FailureTolerance.newBuilder().setVerdict(verdict);
    cluster.status = status().toBuilder().setFailureTolerance(tolerance).build();
    assertEquals(0, cli.run("status").code());
    var json = cli.run("status", "-o", "json").out();
    assertTrue(json.contains("\"any_node_may_fail\":" + field + ","), json);
  }

  @Test
  void statusIsShownAsJson() {
    var run = cli.run("status", "-o", "json");
    assertTrue(
        run.out()
            .startsWith(
                "{\"swarm\":\"00112233445566778899aabbccddeeff\",\"asked_node\":\"ns1\","
                    + "\"leader\":\"ns1\",\"term\":3,\"committed_index\":120,\"feature_level\":14,\"voters\":1,"
                    + "\"wanted_voters\":3,\"zones\":2,\"records\":3,\"expired_zones\":0,\"editable\":true,"
                    + "\"any_node_may_fail\":null,"
                    + "\"any_node_may_fail_reason\":\"no report\","
                    + "\"nodes\":[{\"node\":\"ns1\","
                    + "\"role\":\"primary\",\"region\":\"eu-west\",\"phase\":\"ready\","
                    + "\"vote\":\"leader\",\"applied_index\":120,\"lag\":0,\"alive\":true,"),
        run.out());
    assertTrue(
        run.out().endsWith("\"warnings\":[\"backup-2 is silent\\u001b[31m. Start it\"]}\n"),
        run.out());
    assertEquals(0, run.code());
  }

  @Test
  void aNarrowTerminalLosesNoColumn() {
    var run = cli.terminal(40, false).run("node", "list");
    assertTrue(run.out().startsWith("NODE      ROLE     REGION   PHASE\n"), run.out());
    assertTrue(run.out().endsWith("  LAST CONTACT: 65 s\n  NOTE: zones differ\n"), run.out());
  }

  @Test
  void zonesAreListedAsTableAndAsJson() {
    assertEquals(
        """
        ZONE              SERIAL  RECORDS  SIGNED  GROUP  CHANGED               CHANGED BY  FILE ON NODE  PRIMARY  FLAGS
        example.net.  2026112401        1  no          0  2026-09-21 14:13:20Z  alice
        example.org.           7        2  no          0  2026-09-21 14:13:20Z  alice
        """,
        cli.run("zone", "list").out());
    assertEquals(
        """
        {"zones":[
        {"origin":"example.org.","serial":7,"records":2,"signed":false,\
        "group":0,"changed":"2026-09-21T14:13:20Z","changed_by":"alice","follows_node":null,\
        "primaries":null,"confirmed":null,"failure":null,"view":null,"private":null,"overlay":null,\
        "protected":null,"pending":null}
        ]}
        """,
        cli.run("zone", "list", "org", "-o", "json").out());
    assertEquals("no zones\n", cli.run("zone", "list", "nothing-like-it").out());
    assertEquals("{\"zones\":[]}\n", cli.run("zone", "list", "nothing", "-o", "json").out());
  }

  @Test
  void onlyJsonCountsTheRecordsOfTheSigner() {
    cli.run("zone", "list");
    assertTrue(cluster.listings.getLast().getWithoutDnssec());
    cli.run("zone", "list", "-o", "json");
    assertFalse(cluster.listings.getLast().getWithoutDnssec());
  }

  @Test
  void zoneShowPrintsOneZone() {
    assertEquals(
        """
        ZONE:            example.org.
        SERIAL:          7
        RECORDS:         2
        SIGNED:          no
        GROUP:           0
        CHANGED:         2026-09-21 14:13:20Z
        CHANGED BY:      alice
        DIGEST:          abababababababababababababababababababababababababababababababab
        """,
        cli.run("zone", "show", "example.org").out());
    var missing = cli.run("zone", "show", "example.com");
    assertEquals("swarmctl: example.com.: no such zone\n", missing.err());
    assertEquals(3, missing.code());
  }

  @Test
  void aZoneIsExportedAsText() throws Exception {
    assertEquals("@ SOA\nwww A 192.0.2.1\n", cli.run("zone", "export", "example.org").out());
    Path file = directory.resolve("x.zone");
    assertEquals(0, cli.run("zone", "export", "example.org", "-f", file.toString()).code());
    assertEquals("@ SOA\nwww A 192.0.2.1\n", Files.readString(file));
    assertEquals(
        "{\"origin\":\"example.org.\",\"lines\":[\"@ SOA\",\"www A 192.0.2.1\"],"
            + "\"records\":[]}\n",
        cli.run("zone", "export", "example.org", "-o", "json").out());
  }

  @Test
  void historyIsReadPageAfterPage() {
    assertEquals(
        """
        SERIAL  PREVIOUS  TIME                  AUTHOR  RRSETS  ACTION  COMMENT
             5         4  2026-09-21 14:13:20Z  alice        5  edited  new mail server
             4         3  2026-09-21 14:13:20Z  alice        4  edited
             3         2  2026-09-21 14:13:20Z  alice        3  edited
        """,
        cli.run("zone", "history", "example.org", "--limit", "3").out());
    assertTrue(cli.run("zone", "history", "example.org").out().contains("created"));
  }

  @Test
  void theAuditLogIsListedAndFiltered() {
    assertEquals(
        """
        TIME                  AUTHOR  NODE  CHANGE                                                 COMMENT
        2026-09-21 14:13:20Z  alice   ns2   example.org. replaced, serial 8, example.net. deleted  new mail server
        2026-09-21 14:13:20Z  local         node ns3 removed
        older entries are omitted; use --limit or --until to see them
        """,
        cli.run("audit", "--since", "2026-01-31Z", "--author", "alice").out());
    var request = cluster.audits.getFirst();
    assertEquals(Instant.parse("2026-01-31T00:00:00Z").toEpochMilli(), request.getFromMillis());
    assertEquals("alice", request.getAuthor());
    assertEquals(0, request.getUntilMillis());
    var json = cli.run("audit", "-o", "json").out();
    assertTrue(json.contains("\"zones\":[\"example.org.\",\"example.net.\"]"), json);
    assertEquals(2, cli.run("audit", "--since", "yesterday").code());
  }

  @Test
  void controlAndBidiCharactersAreEscaped() {
    cluster.comment = "paid \u202e)gnp.exe\u009b2K\u001b[2K";
    String shown = "paid \\u202e)gnp.exe\\x9b2K\\x1b[2K";
    assertTrue(cli.run("zone", "history", "example.org").out().contains(shown));
    var json = cli.run("zone", "history", "example.org", "-o", "json").out();
    assertTrue(json.contains("paid \\u202e)gnp.exe\\u009b2K\\u001b[2K"), json);
    var unknown = cli.run("zone", "histor\u202ey");
    assertTrue(unknown.err().contains("histor\\u202ey"), unknown.err());
  }

  @Test
  void aDiffIsColouredOnATerminal() {
    assertEquals(
        """
        example.org. serial 6 -> 7: 0 records added, 1 removed
        \u001b[31m-www 3600 A 192.0.2.1\u001b[0m
        """,
        cli.terminal(80, true).run("zone", "diff", "example.org", "6", "7").out());
  }

  @Test
  void watchAppendsWhereThereIsNoTerminal() {
    var run = cli.run("watch", "--count", "2");
    assertEquals(2, run.out().split("COMMIT INDEX:", -1).length - 1, run.out());
    assertTrue(run.out().contains("COMMIT INDEX:   121"), run.out());
    assertTrue(!run.out().contains("\u001b"), "the output must contain no escape sequences");
    assertTrue(
        cli.terminal(80, false).run("watch", "-n", "1").out().startsWith("\u001b[H\u001b[2J"));
  }

  @Test
  void nodeShowPrintsOneNode() {
    var run = cli.run("node", "show", "ns1");
    assertTrue(run.out().contains("ADDRESS:       192.0.2.7:7530\n"), run.out());
    var missing = cli.run("node", "show", "ns9");
    assertEquals("swarmctl: ns9: no such node; see swarmctl node list\n", missing.err());
    assertEquals(3, missing.code());
  }

  @Test
  void aRefusalFromTheNodeIsPrintedVerbatim() {
    var run = cli.run("node", "drain", "ns1");
    assertEquals("swarmctl: ns1 is the last voter\n", run.err());
    assertEquals(3, run.code());
  }

  @Test
  void drainWaitsUntilTheNodeMayBeStopped() {
    cluster.drainBlockers.addAll(List.of("its vote is needed", ""));
    assertEquals("ns2 is draining and can be stopped now\n", cli.run("node", "drain", "ns2").out());
    cluster.drainBlockers.clear();
    cluster.drainBlockers.add("its vote is needed");
    var run = cli.run("node", "drain", "ns2", "--timeout", "1s");
    assertTrue(run.err().contains("must not be stopped yet: its vote is needed"), run.err());
    assertEquals(1, run.code());
  }

  @Test
  void undrainReturnsANodeToService() {
    var run = cli.run("node", "undrain", "ns1");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("ns1 is in service again"), run.out());
  }

  @Test
  void anUnimplementedCallReportsAnOlderVersion() {
    var run = cli.run("token", "list");
    assertTrue(run.err().contains("older version"), run.err());
    assertEquals(1, run.code());
  }

  @Test
  void aCreatedTokenIsShownAsJson() {
    assertEquals(
        "{\"token\":\"swarm1-secret\",\"id\":\"t1\",\"expires\":\"2026-09-21T16:13:20Z\"}\n",
        cli.run("token", "create", "--valid", "2h", "-o", "json").out());
  }

  /// Lists 200,000 zones page by page, so that `swarmctl` never needs the whole list at once.
  @Test
  void anyNumberOfZonesIsListed() {
    for (int i = 0; i < 200_000; i++) {
      cluster.zone("z%06d.example.".formatted(i), i);
    }
    var run = cli.run("zone", "list", "z", "-o", "json");
    assertEquals(0, run.code());
    assertEquals(200_000, run.out().lines().count() - 2);
    assertEquals(200, cluster.calls.get());
    assertEquals(200_001, cli.run("zone", "list", "z").out().lines().count());
  }
}
