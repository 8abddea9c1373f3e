package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.assertRefused;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.exportText;
import static io.swarmdns.admin.AdminRequests.remove;
import static io.swarmdns.admin.AdminRequests.zone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.jobs.SigningScheduler;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.RollKeysRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.SigningPolicySetting;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DnssecValidator;
import io.swarmdns.zone.sign.SignatureVerifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests overlay zones through the admin service of a node that runs the leader's jobs.
class OverlayZonesTest {
  private static final String BASE = "example.org.";
  private static final String OVERLAY = "example.org..office";

  private final SharedTimer timer = new SharedTimer();
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
    var context = node.context;
    var signer =
        new ClusterSigner(
            context::clusterSettings, node.zoneKeys.sealer(), node.store.hasher(), context.clock());
    node.store.signBy(signer);
    node.state.setTextSigner(text -> signer.sign(text, node.store, workers));
    var jobs = node.jobContext(new JobScheduler(timer, workers));
    new SigningScheduler(
            jobs, signer, node.zoneKeys, context.parents(), node.components.nameServers())
        .start();
    var view = View.newBuilder().setName("office");
    var _ = node.admin().putView(PutViewRequest.newBuilder().setView(view).build());
    assertCommitted(edit(node, createZone(BASE)));
    assertCommitted(set(BASE, "www", "A", "192.0.2.80"));
    assertCommitted(createOverlay(OVERLAY));
  }

  @AfterEach
  void stop() {
    timer.shutdown();
    workers.shutdownNow();
    workers.close();
    node.close();
  }

  private EditProgress createOverlay(String id) {
    return edit(node, ZoneEdit.newBuilder().setOrigin(id).setOverlay(true));
  }

  private EditProgress apply(String zone, Operation.Builder operation) {
    var operations = Operations.newBuilder().addOperations(operation);
    return edit(node, ZoneEdit.newBuilder().setOrigin(zone).setOperations(operations));
  }

  private EditProgress set(String zone, String owner, String type, String data) {
    var rrset = RRsetText.newBuilder().setOwner(owner).setType(type).addRecords(data);
    return apply(zone, Operation.newBuilder().setSet(rrset));
  }

  private EditProgress reset(String zone, String owner) {
    return apply(zone, Operation.newBuilder().setReset(RRsetKey.newBuilder().setOwner(owner)));
  }

  private List<String> lines(String zone, String part) {
    return exportText(node, zone)
        .replace('\t', ' ')
        .lines()
        .filter(line -> line.contains(part))
        .toList();
  }

  /// Returns the type and the data of each record at a name of the overlay.
  private List<String> served(String label) {
    return lines(OVERLAY, "").stream()
        .filter(line -> line.startsWith(label + "." + BASE + " "))
        .map(line -> line.substring(line.indexOf(" IN ") + 4))
        .toList();
  }

  private String diff() {
    var text = new StringBuilder();
    node.admin()
        .getDiff(DiffRequest.newBuilder().setOrigin(OVERLAY).setPreferBase(true).build())
        .forEachRemaining(piece -> text.append(piece.getLines()));
    return text.toString().replaceAll("[ \t]+", " ");
  }

  private void importText(String zone, String records) throws Exception {
    assertCommitted(node.importText(node.header(zone), AdminRequests.ZONE + records).getLast());
  }

  private static String hosts(int count, String address) {
    return IntStream.range(0, count)
        .mapToObj(i -> "h" + i + " 300 A " + address + "\n")
        .collect(Collectors.joining());
  }

  private void awaitValidUnderTheBaseKeys() {
    Poll.until(
        "the overlay validates with the keys of its base zone",
        () -> isValid(BASE) && isValid(OVERLAY) && keys(BASE).equals(keys(OVERLAY)));
  }

  private List<String> keys(String zone) {
    return records(zone, "DNSKEY");
  }

  /// Unlike a whole export, an export of one type includes the cluster's DNSSEC records.
  private List<String> records(String zone, String type) {
    var text = new StringBuilder();
    node.admin()
        .exportZone(ExportRequest.newBuilder().setOrigin(zone).setType(type).build())
        .forEachRemaining(piece -> text.append(piece.getText()));
    return text.toString()
        .replaceAll("[ \t]+", " ")
        .lines()
        .filter(line -> line.contains(" IN " + type + " "))
        .toList();
  }

  private List<String> signatures(String zone, String covered) {
    var signatures =
        records(zone, "RRSIG").stream()
            .filter(it -> it.contains(" RRSIG " + covered + " "))
            .toList();
    assertFalse(signatures.isEmpty(), zone + " has no signature of type " + covered);
    return signatures;
  }

  private boolean isValid(String id) {
    try (var zone = node.store.lease(ZoneId.parse(id)).orElseThrow()) {
      var validator =
          new DnssecValidator(SignatureVerifier.STANDARD, node.context.clock().instant(), 20);
      return zone.get().isSigned() && validator.validate(zone.get()).problems().isEmpty();
    }
  }

  private void sign(String zone) {
    var _ = node.admin().signZone(SignZoneRequest.newBuilder().setOrigin(zone).build());
  }

  @Test
  void anOverlayFollowsItsBaseZoneExceptForItsOverrides() {
    var change = set(BASE, "mail", "A", "192.0.2.25");
    assertEquals(List.of("A 192.0.2.25"), served("mail"));
    assertEquals(1, change.getCommitted().getZonesCount(), "the reply reveals no overlay");

    assertCommitted(set(OVERLAY, "www", "CNAME", "intranet.example."));
    assertCommitted(apply(OVERLAY, Operation.newBuilder().setRemoveName("mail")));
    int serial = zone(node, OVERLAY).getSerial();
    assertCommitted(set(BASE, "www", "AAAA", "2001:db8::80"));
    assertCommitted(set(BASE, "mail", "A", "192.0.2.26"));
    assertEquals(serial, zone(node, OVERLAY).getSerial());
    assertEquals(
        """
        -mail.example.org. 300 IN A 192.0.2.26
        ; www.example.org. A: conflict: not inherited, because it cannot coexist with the overrides at this name
        ; www.example.org. AAAA: conflict: not inherited, because it cannot coexist with the overrides at this name
        -www.example.org. 300 IN A 192.0.2.80
        +www.example.org. 300 IN CNAME intranet.example.
        -www.example.org. 300 IN AAAA 2001:db8::80
        """,
        diff());

    assertCommitted(reset(OVERLAY, "www"));
    assertCommitted(reset(OVERLAY, "mail"));
    assertEquals("", diff());
    assertRefused(Refused.Kind.INVALID, reset(BASE, "www"));
    assertRefused(Refused.Kind.INVALID, set(OVERLAY, "@", "CDS", "0 0 0 00"));
    assertRefused(Refused.Kind.INVALID, createOverlay("other.example..office"));
    assertRefused(Refused.Kind.MALFORMED, createOverlay("other.example."));
  }

  @Test
  void glueAndSourceRecordsCanBeOverridden() {
    assertCommitted(set(BASE, "ns.child", "A", "192.0.2.53"));
    assertCommitted(set(BASE, "child", "NS", "ns.child"));
    assertCommitted(set(OVERLAY, "ns.child", "A", "10.0.0.53"));
    assertEquals(List.of("NS ns.child.example.org."), served("child"));

    assertCommitted(set(BASE, "app", "LUA", "A \"pickrandom({'192.0.2.1'})\""));
    assertEquals(lines(BASE, "app."), lines(OVERLAY, "app."));
    assertCommitted(set(OVERLAY, "app", "A", "10.0.0.1"));
    assertEquals(List.of("A 10.0.0.1"), served("app"));
    assertCommitted(reset(OVERLAY, "app"));
    assertEquals(lines(BASE, "app."), lines(OVERLAY, "app."));

    assertCommitted(set(OVERLAY, "www", "LUA", "A \"pickrandom({'10.0.0.2'})\""));
    assertCommitted(set(BASE, "www", "A", "192.0.2.81"));
    assertEquals(List.of("LUA A \"pickrandom({'10.0.0.2'})\""), served("www"));
    assertCommitted(reset(OVERLAY, "www"));
    assertEquals(List.of("A 192.0.2.81"), served("www"));
  }

  @Test
  void rollbackUndeleteAndImportAffectOnlyTheOverrides() throws Exception {
    int created = zone(node, OVERLAY).getSerial();
    assertCommitted(set(OVERLAY, "www", "A", "10.0.0.80"));
    assertCommitted(set(BASE, "mail", "A", "192.0.2.25"));
    var undo = ZoneEdit.newBuilder().setOrigin(OVERLAY).setUndo(zone(node, OVERLAY).getSerial());
    assertRefused(Refused.Kind.INVALID, edit(node, undo));
    assertCommitted(edit(node, ZoneEdit.newBuilder().setOrigin(OVERLAY).setRollBackTo(created)));
    assertEquals("", diff());

    importText(OVERLAY, "www 300 A 10.0.0.81\nmail 300 A 192.0.2.25\n");
    assertRefused(Refused.Kind.INVALID, edit(node, remove(BASE)));
    assertCommitted(edit(node, remove(OVERLAY)));
    assertCommitted(set(BASE, "mail", "A", "192.0.2.26"));
    assertCommitted(edit(node, ZoneEdit.newBuilder().setOrigin(OVERLAY).setUndelete(true)));
    assertEquals(List.of("A 10.0.0.81"), served("www"));
    assertEquals(List.of("A 192.0.2.26"), served("mail"));

    var replace = createZone(OVERLAY);
    var text = replace.getCreateBuilder().setText(AdminRequests.ZONE.replace(" 1 ", " 99 "));
    assertCommitted(edit(node, replace.setReplace(text.build())));
    assertCommitted(set(BASE, "new", "A", "192.0.2.9"));
    assertEquals(List.of(), served("mail"));
    assertEquals(List.of("A 192.0.2.9"), served("new"));
    assertCommitted(edit(node, remove(BASE), remove(OVERLAY)));
  }

  @Test
  void anOverlayOfAPrivateZoneIsPrivate() {
    var request = ZonePrivacyRequest.newBuilder().setOrigin(BASE).setPrivate(true);
    var _ = node.admin().setZonePrivacy(request.build());
    assertTrue(zone(node, OVERLAY).getPrivate());
    request.setOrigin(OVERLAY).setPrivate(false);
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "base zone is private",
        () -> node.admin().setZonePrivacy(request.build()));

    assertCommitted(edit(node, remove(OVERLAY)));
    assertCommitted(createOverlay(OVERLAY));
    assertTrue(zone(node, OVERLAY).getPrivate());
  }

  @Test
  @Tag("long")
  void anOverlaySharesTheDnssecStateOfItsBaseZone() {
    assertCommitted(set(OVERLAY, "intranet", "A", "10.0.0.1"));
    assertFails(Status.Code.FAILED_PRECONDITION, "keys of its base zone", () -> sign(OVERLAY));
    sign(BASE);
    awaitValidUnderTheBaseKeys();
    assertCommitted(set(BASE, "mail", "MX", "10 www"));
    assertEquals(signatures(BASE, "MX"), signatures(OVERLAY, "MX"));

    var policy = SigningPolicy.newBuilder().setDenial(SigningPolicy.Denial.NSEC3).setZonemd(true);
    var setting = SigningPolicySetting.newBuilder().setName("default").setPolicy(policy);
    var _ = node.admin().setSigningPolicy(setting.build());
    Poll.until(
        "the overlay has NSEC3 and ZONEMD records",
        () -> !records(OVERLAY, "NSEC3").isEmpty() && !records(OVERLAY, "ZONEMD").isEmpty());

    var oldKeys = keys(BASE);
    var _ =
        node.admin().rollKeys(RollKeysRequest.newBuilder().setOrigin(BASE).setAtOnce(true).build());
    Poll.until("the overlay has the new key", () -> !keys(OVERLAY).equals(oldKeys));
    node.clockAheadMillis.set(Duration.ofDays(60).toMillis());
    awaitValidUnderTheBaseKeys();

    var _ =
        node.admin()
            .endSigning(EndSigningRequest.newBuilder().setOrigin(BASE).setAtOnce(true).build());
    Poll.until("the overlay is unsigned", () -> records(OVERLAY, "RRSIG").isEmpty());
    assertEquals("+intranet.example.org. 300 IN A 10.0.0.1\n", diff());
  }

  @Test
  void anOverlayOfASignedZoneIsSignedFromTheStartAndIsResignedWithIt() {
    assertCommitted(edit(node, remove(OVERLAY)));
    sign(BASE);
    Poll.until("the base zone is signed", () -> isValid(BASE));
    assertCommitted(createOverlay(OVERLAY));
    assertTrue(isValid(OVERLAY));
    var signatures = signatures(OVERLAY, "A");
    assertEquals(signatures(BASE, "A"), signatures);

    var _ = node.admin().resignZone(ZoneRequest.newBuilder().setOrigin(BASE).build());
    assertFalse(signatures(OVERLAY, "A").stream().anyMatch(signatures::contains));
  }

  @Test
  @Tag("long")
  void anOverlayCatchesUpWithChangesThatExceedALogEntry() throws Exception {
    assertCommitted(set(OVERLAY, "h1", "A", "10.0.0.1"));
    var padding = "TXT \"" + "x".repeat(250) + "\"";
    for (var hosts : List.of(hosts(1_000, "").replace("A ", padding), hosts(20_000, "192.0.2.2"))) {
      importText(BASE, hosts);
      Poll.until(
          "only the override differs", () -> diff().lines().allMatch(it -> it.contains("h1.")));
    }
    assertCommitted(edit(node, remove(OVERLAY)));
    assertCommitted(createOverlay(OVERLAY));
    assertEquals("", diff());
    sign(BASE);
    awaitValidUnderTheBaseKeys();
  }

  @Test
  @Tag("long")
  void anOverlayMovesOnlyWithItsBaseZone() throws Exception {
    var _ = node.hold(1);
    var move = MoveZoneRequest.newBuilder().setOrigin(OVERLAY).setGroup(1);
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "group of its base zone",
        () -> node.admin().moveZone(move.build()));

    var _ = node.admin().moveZone(move.setOrigin(BASE).build());
    assertEquals(1, zone(node, OVERLAY).getGroup());
    assertCommitted(set(BASE, "www", "A", "192.0.2.81"));
    assertEquals(List.of("A 192.0.2.81"), served("www"));

    assertCommitted(edit(node, remove(OVERLAY)));
    assertCommitted(createOverlay(OVERLAY));
    assertEquals(1, zone(node, OVERLAY).getGroup());
  }
}
