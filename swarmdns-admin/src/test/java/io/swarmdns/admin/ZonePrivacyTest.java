package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.ZONE;
import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.assertRefused;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.exportText;
import static io.swarmdns.admin.AdminRequests.remove;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static io.swarmdns.admin.AdminRequests.zone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.FollowRequest;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.Delegations;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how the privacy of a zone is set and kept. Each test uses its own zones.
class ZonePrivacyTest {
  private static final int RANDOM_STEPS = 60;

  @TempDir static Path directory;
  private static PrivacyCluster cluster;
  private static TestNode node;

  @BeforeAll
  static void start() throws Exception {
    cluster = new PrivacyCluster(directory);
    node = cluster.node;
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static ZoneEdit.Builder zoneEdit(String zone) {
    return ZoneEdit.newBuilder().setOrigin(zone);
  }

  private static String text(int serial, int address) {
    return ZONE.replace(" 1 7200", " " + serial + " 7200") + "www 300 A 192.0.2." + address + "\n";
  }

  private static List<HistoryRecord> history(String zone) {
    return cluster.groupOf(zone).state.history(ZoneId.parse(zone)).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void onlyAnExplicitRequestChangesPrivacy(long seed) throws Exception {
    var random = new Random(seed);
    var zone = seed == 1 ? "random." : "random..office";
    assertCommitted(edit(node, createZone(zone, (int) seed - 1).setPrivate(true)));
    boolean expected = true;
    for (int step = 0; step < RANDOM_STEPS; step++) {
      if (random.nextInt(5) == 0) {
        expected = !expected;
        assertTrue((expected ? cluster.makePrivate(zone) : cluster.makePublic(zone)).getChanged());
      }
      changeAtRandom(zone, random);
      assertEquals(expected, cluster.isPrivate(zone), "seed " + seed + ", step " + step);
    }
  }

  private static void changeAtRandom(String zone, Random random) throws Exception {
    int serial = zone(node, zone).getSerial();
    int earlier = Math.max(1, serial - random.nextInt(4));
    var text = text(serial + 1, random.nextInt(250));
    int group = cluster.groupOf(zone).context.number();
    switch (random.nextInt(8)) {
      case 0 -> assertCommitted(edit(node, setAddress(zone, "192.0.2." + random.nextInt(250))));
      case 1 -> {
        var apex = Operation.newBuilder().setRemoveName("@");
        assertCommitted(
            edit(node, zoneEdit(zone).setOperations(Operations.newBuilder().addOperations(apex))));
      }
      case 2 -> cluster.importText(node.header(zone), text);
      case 3 ->
          assertCommitted(
              edit(node, zoneEdit(zone).setReplace(ZoneText.newBuilder().setText(text))));
      case 4 -> edit(node, zoneEdit(zone).setRollBackTo(earlier)); // A replacement blocks this.
      case 5 -> edit(node, zoneEdit(zone).setUndo(earlier));
      case 6 -> {
        assertCommitted(edit(node, remove(zone)));
        assertCommitted(edit(node, zoneEdit(zone).setUndelete(true).setGroup(group)));
      }
      default -> cluster.importText(node.header(zone).setRestoreKeys(true), text);
    }
  }

  @Test
  void aChangeOfPrivacyIsInTheHistoryButNotInDiffsOrIxfr() throws Exception {
    var zone = "history.";
    assertCommitted(edit(node, createZone(zone, 0)));
    assertCommitted(edit(node, setAddress(zone, "192.0.2.2")));
    cluster.makePrivate(zone);
    assertFalse(cluster.makePrivate(zone).getChanged());
    assertCommitted(edit(node, setAddress(zone, "192.0.2.3")));

    assertEquals(
        List.of("3  true", "2 made private false", "2  false", "1  false"),
        history(zone).stream()
            .map(step ->
                step.getAfter().getSerial() + " " + step.getComment() + " " + step.getWasPrivate())
            .toList());
    for (int from : new int[] {1, 2}) {
      var changes = node.state.changesBetween(ZoneId.parse(zone), from, 3).orElseThrow();
      assertEquals(
          Set.of(RrType.SOA, RrType.A),
          changes.stream().map(RRsetChange::type).collect(Collectors.toSet()));
    }
    var diff = DiffRequest.newBuilder().setOrigin(zone).setToSerial(2).build();
    var summary = node.admin().getDiff(diff).next().getSummary();
    assertEquals(List.of(1, 2L), List.of(summary.getFromSerial(), summary.getRecordsAdded()));

    assertCommitted(edit(node, zoneEdit(zone).setUndo(3)));
    assertTrue(edit(node, zoneEdit(zone).setUndo(2)).hasRefused(), "two changes have this serial");
    var ofRecords = history(zone).reversed().get(1).getRequestId();
    assertCommitted(edit(node, zoneEdit(zone).setUndo(2).setChangeId(ofRecords)));
    assertFalse(exportText(node, zone).contains("www"));
    assertCommitted(edit(node, zoneEdit(zone).setRollBackTo(3)));
    assertCommitted(edit(node, zoneEdit(zone).setRollBackTo(1)));
    assertTrue(cluster.isPrivate(zone));
  }

  @Test
  void anIxfrDoesNotRevealRecordsThatWereDeletedWhileTheZoneWasPrivate() throws Exception {
    var zone = "published.";
    assertCommitted(edit(node, createZone(zone, 0).setPrivate(true)));
    assertCommitted(edit(node, setAddress(zone, "10.0.0.2")));
    assertCommitted(edit(node, setAddress(zone, "192.0.2.3")));
    var id = ZoneId.parse(zone);
    assertTrue(node.state.changesBetween(id, 2, 3).isPresent());

    cluster.makePublic(zone);
    assertEquals(Optional.empty(), node.state.changesBetween(id, 2, 3));
    assertCommitted(edit(node, setAddress(zone, "192.0.2.4")));
    assertEquals(Optional.empty(), node.state.changesBetween(id, 2, 4));
    assertTrue(node.state.changesBetween(id, 3, 4).isPresent());
  }

  @Test
  void aLargeZoneIsPrivateFromItsFirstVersionAndAfterAMove() throws Exception {
    var zone = "large.";
    var text = ZONE + "$GENERATE 1-1500 h$ 300 TXT " + "x".repeat(200) + "\n";
    var versions = new CopyOnWriteArrayList<Boolean>();
    node.store.addListener((id, _, after) -> {
      if (id.toString().equals(zone) && after != null) {
        versions.add(after.isPrivate() && cluster.hasSetting(zone));
      }
    });
    cluster.importText(node.header(zone).setGroup(0).setPrivate(true), text);
    cluster.importText(node.header(zone), text.replace('x', 'y'));
    assertEquals(List.of(true, true), versions);

    node.admin().moveZone(MoveZoneRequest.newBuilder().setOrigin(zone).setGroup(1).build());
    assertTrue(cluster.isPrivate(zone));
  }

  @Test
  void theLeaderRejectsAnEditThatRemovesTheMark() throws Exception {
    var zone = ZoneId.parse("guarded.");
    assertCommitted(edit(node, createZone("guarded.", 0).setPrivate(true)));
    var removal = new RRsetChange(zone.origin(), PrivacyMark.TYPE, null, null);
    var changeset =
        Changeset.newBuilder().setRequestId(node.requestId()).addZones(zoneEdit("guarded."));
    var request =
        SubmitRequest.newBuilder()
            .setChangeset(changeset)
            .setAllZonesAllowed(true)
            .addDifference(ZoneMessages.message(removal));

    var outcome = node.leader.submit(request.build()).get();

    assertEquals(
        "the change would alter whether the existing zone is private (retry, or first run swarmctl zone set guarded. with --private or --public)",
        outcome.text());
    assertTrue(cluster.isPrivate("guarded."));
  }

  @Test
  void aDeletedZoneIsRestoredAsPrivateUntilItsNameIsCreatedAsPublic() throws Exception {
    var zone = "deleted.";
    assertCommitted(edit(node, createZone(zone, 1).setPrivate(true)));
    assertCommitted(edit(node, remove(zone)));
    assertTrue(cluster.hasSetting(zone));
    assertEquals("", cluster.importText(node.header(zone).setRestoreKeys(true), ZONE));
    assertTrue(cluster.isPrivate(zone));

    assertCommitted(edit(node, remove(zone)));
    assertTrue(node.importText(node.header(zone), "broken").getLast().hasRefused());
    assertTrue(cluster.hasSetting(zone));
    assertTrue(
        cluster.importText(node.header(zone), ZONE).contains("was private when it was deleted"));
    assertFalse(cluster.isPrivate(zone));
  }

  @Test
  void aRejectedCreationChangesNothing() throws Exception {
    var broken = createZone("broken.").setCreate(ZoneText.newBuilder().setText("broken"));
    assertRefused(Refused.Kind.INVALID, edit(node, broken.setPrivate(true)));
    assertFalse(cluster.hasSetting("broken."));

    var zone = "public.";
    assertCommitted(edit(node, createZone(zone)));
    assertRefused(Refused.Kind.ZONE_EXISTS, edit(node, createZone(zone).setPrivate(true)));
    assertRefused(
        Refused.Kind.MALFORMED, edit(node, setAddress(zone, "192.0.2.2").setPrivate(true)));
    var replacement = zoneEdit(zone).setReplace(ZoneText.newBuilder().setText(text(2, 2)));
    assertRefused(Refused.Kind.PRECONDITION, edit(node, replacement.setPrivate(true)));
    var refused = node.importText(node.header(zone).setPrivate(true), text(2, 2)).getLast();
    assertTrue(
        refused.toString().contains("swarmctl zone set public. --private"), refused.toString());
    assertFalse(cluster.isPrivate(zone));
  }

  private static FollowPrimariesRequest.Builder secondaryZone(String zone) {
    return FollowPrimariesRequest.newBuilder()
        .setOrigin(zone)
        .addAddresses("127.0.0.1:1")
        .setMustBeNew(true)
        .setGroup(0);
  }

  /// Commits a zone as if it had arrived by AXFR.
  private static void transfer(String name, String text) throws Exception {
    var zone = ZoneId.parse(name);
    var group = node.context.rootGroup();
    var names = new ZoneNameRegistry(group, group, node.context.settings());
    var source =
        new TextSource(
            "text",
            text.length(),
            () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    var next = node.loader.load(source, zone, _ -> {}).version().orElseThrow();
    try (var base = node.store.lease(zone).orElse(null)) {
      var outcome =
          new TransferSubmitter(group, names, node.context.random(), List.of())
              .replace("primary", "AXFR", Optional.ofNullable(base).map(Lease::get), next);
      assertInstanceOf(EditOutcome.Committed.class, outcome);
    } finally {
      next.release();
    }
  }

  @Test
  void aSecondaryZoneStaysPrivateAndKeepsTheSerialOfItsPrimary() throws Exception {
    var zone = "secondary.";
    node.admin().followPrimaries(secondaryZone(zone).setPrivate(true).build());
    node.admin().followPrimaries(secondaryZone(zone).build());
    for (int serial : new int[] {5, 6, 6, 2}) {
      transfer(zone, text(serial, serial));
      assertTrue(cluster.isPrivate(zone));
    }
    assertEquals(3, history(zone).size());

    cluster.makePublic(zone);
    assertFalse(cluster.isPrivate(zone));
    cluster.makePrivate(zone);
    node.admin().releaseZone(ZoneRequest.newBuilder().setOrigin(zone).build());
    assertTrue(cluster.isPrivate(zone));
    assertEquals(2, zone(node, zone).getSerial());
  }

  @Test
  void aSecondaryZoneCanBeMadePrivateBeforeItsFirstTransfer() throws Exception {
    var zone = "awaited.";
    node.admin().followPrimaries(secondaryZone(zone).build());
    assertRefused(Refused.Kind.HAS_PRIMARY, edit(node, createZone(zone, 0).setPrivate(true)));
    assertFalse(cluster.hasSetting(zone));

    cluster.makePrivate(zone);
    transfer(zone, ZONE);
    assertTrue(cluster.isPrivate(zone));
  }

  @Test
  void aZoneThatFollowsAFileCanBePrivateButAZoneOutsideTheLogCannot() {
    assertCommitted(edit(node, createZone("followed.", 0)));
    node.admin().followZone(FollowRequest.newBuilder().setOrigin("followed.").build());
    cluster.makePrivate("followed.");
    assertTrue(cluster.isPrivate("followed."));

    var file = ZoneId.parse("file.");
    var source =
        new TextSource(
            "text",
            ZONE.length(),
            () -> new ByteArrayInputStream(ZONE.getBytes(StandardCharsets.UTF_8)));
    var version = node.loader.load(source, file, _ -> {}).version().orElseThrow();
    node.state.setZoneFiles(new GroupContents.ZoneFiles("n1", file::equals));
    node.store.commitInTurn(List.of(new ZoneChange.Replace(version)));
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "swarmctl zone release file.",
        () -> cluster.makePrivate("file."));
    assertFalse(cluster.isPrivate("file."));
  }

  @Test
  void maintenanceRepairsAMissingMarkAndAMissingSetting() throws Exception {
    assertCommitted(edit(node, createZone("unmarked.", 1)));
    node.set(ZonePrivacy.setting(ZoneId.parse("unmarked.")));
    assertCommitted(edit(node, createZone("undeclared.", 1).setPrivate(true)));
    var key = ZonePrivacy.setting(ZoneId.parse("undeclared.")).getKey();
    node.context
        .settings()
        .change("test", _ -> Optional.of(SettingsChange.newBuilder().addRemove(key)));

    node.service.maintenance().runOnce();
    node.service.maintenance().runOnce();

    assertTrue(cluster.isPrivate("unmarked."));
    assertTrue(cluster.isPrivate("undeclared."));
  }

  @Test
  void theSecondaryServersThatHoldTheZoneAreListed() throws Exception {
    var zone = "copied.";
    assertCommitted(edit(node, createZone(zone, 0)));
    try (var holder = new LoopbackSecondary(0, Optional.empty());
        var other = new LoopbackSecondary(0, Optional.empty())) {
      holder.serve(zone, 1);
      other.lags = true; // A NOTIFY must not give it the zone.
      for (var server : List.of(holder, other)) {
        node.admin()
            .addSecondary(
                SecondarySetting.newBuilder().setAddress(server.address()).addZones(zone).build());
      }
      var request = ZoneRequest.newBuilder().setOrigin(zone).build();
      Poll.until(
          "the NOTIFY service has loaded both servers",
          () -> node.admin().getZoneAtSecondaries(request).getSecondariesCount() == 2);
      assertEquals(List.of(holder.address()), cluster.makePrivate(zone).getSecondariesList());
    }
  }

  @Test
  void aZoneNeedsItsView() throws Exception {
    var zone = "example..lab";
    var remedy = "swarmctl view create lab";
    assertTrue(
        edit(node, createZone(zone).setPrivate(true)).getRefused().toString().contains(remedy));
    assertTrue(node.importText(node.header(zone), ZONE).toString().contains(remedy));
    assertTrue(node.plan(node.header(zone), ZONE).toString().contains(remedy));
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        remedy,
        () -> node.admin().followPrimaries(secondaryZone(zone).build()));
    assertFalse(cluster.hasSetting(zone));
  }

  @Test
  void aZoneThatAViewRefersToCannotBeDeleted() throws Exception {
    assertCommitted(edit(node, createZone("shared..office")));
    var view = View.newBuilder().setName("guests").addReferences("shared..office");
    node.set(PrivacyCluster.setting(SettingKey.Kind.VIEW, "guests").setView(view).build());

    var refused = edit(node, remove("shared..office")).getRefused().toString();

    assertTrue(refused.contains("view set guests --remove-reference shared..office"), refused);
  }

  @Test
  void anEditorNeedsAScopeThatCoversPrivateZones() throws Exception {
    var enrolment = "00112233445566778899aabbccddeeff";
    var policy =
        AdminPolicy.newBuilder()
            .setLevel(AdminPolicy.Level.EDITOR)
            .addZones("team.")
            .setEnrolment(ByteString.fromHex(enrolment));
    node.set(PrivacyCluster.setting(SettingKey.Kind.ADMIN, "kim").setAdmin(policy).build());
    assertCommitted(edit(node, createZone("hr.team.").setPrivate(true)));
    node.caller = node.admin("kim", enrolment);
    try {
      assertCommitted(edit(node, createZone("team.").setPrivate(true)));
      assertCommitted(
          edit(node, createZone("web.team.").setSetup(ZoneSetup.newBuilder().setPublic(true))));
      assertRefused(Refused.Kind.NOT_ALLOWED, edit(node, createZone("new.team.").setPrivate(true)));
      assertFails(
          Status.Code.PERMISSION_DENIED, "web.team.", () -> cluster.makePrivate("web.team."));
      assertFails(Status.Code.PERMISSION_DENIED, "hr.team.", () -> cluster.makePublic("hr.team."));
    } finally {
      node.caller = TestNode.OWNER;
    }
    assertFalse(cluster.hasSetting("new.team."));
  }

  /// Returns a zone file with dummy signatures and one key.
  private static String signed(String zone, String key, String more) {
    var signature = " 13 1 300 20380101000000 20200101000000 1 " + zone + " AAAA\n";
    return ZONE + "@ 300 DNSKEY 257 3 13 " + key + "\n@ 300 RRSIG SOA" + signature + more;
  }

  @Test
  void aZoneThatResolversWillRejectGetsAWarning() throws Exception {
    var ds =
        HexFormat.of()
            .formatHex(
                Delegations.ds(
                    DomainName.parse("secure.signed."), new byte[] {1, 1, 3, 13, 0, 0, 0}, 2));
    var delegations = "insecure 300 NS ns\nsecure 300 NS ns\nsecure 300 DS \\# 36 " + ds + "\n";
    cluster.importText(node.header("signed.").setGroup(0), signed("signed.", "AAAA", delegations));

    assertEquals("", cluster.importText(node.header("insecure.signed.").setPrivate(true), ZONE));
    assertEquals(
        "",
        cluster.importText(node.header("secure.signed."), signed("secure.signed.", "AAAA", "")));
    assertEquals(List.of(), cluster.makePrivate("secure.signed.").getWarningsList());
    assertTrue(cluster.isPrivate("secure.signed."));
    assertTrue(
        cluster
            .importText(node.header("hidden.signed.").setPrivate(true), ZONE)
            .contains("validating resolvers reject"));
    assertTrue(cluster.importText(node.header("signed..office"), ZONE).contains("--overlay"));
    assertEquals(
        "",
        cluster.importText(
            node.header("signed..office"),
            signed("signed.", "AAAA", "").replace(" 1 7200", " 2 7200")));

    assertCommitted(edit(node, remove("secure.signed.")));
    assertTrue(
        cluster
            .importText(node.header("secure.signed.").setPrivate(true), ZONE)
            .contains("DS records match none"));
  }
}
