package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.LimitedAuthor.ACCEPTED;
import static io.swarmdns.admin.model.LimitedAuthor.INCLUDE_PRIVATE;
import static io.swarmdns.admin.model.ModelCluster.parse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.TestNode;
import io.swarmdns.admin.model.ZoneRequests.Creation;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AutoPrimaryChange;
import io.swarmdns.proto.DoctorRequest;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// An author who is limited to the public zone `a.test` cannot take over internal names.
class ZoneTakeoverTest {
  private static final String VPN = "vpn.a.test.";
  private static final String INTERNAL_TEXT = ZoneOperations.apex(1) + "vpn 60 A 10.0.0.4\n";

  private ModelCluster cluster;
  private TestNode node;
  private LimitedAuthor author;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster =
        new ModelCluster(
            directory, ClusterCa.found(InstantSource.system()).authority(), SizeThresholds.DEFAULT);
    node = cluster.node("n1").node;
    putView("name: 'office' clients {network: '10.0.0.0/8'}");
    author = LimitedAuthor.apiKey(node, List.of(Model.BASE));
    assertEquals(ACCEPTED, zone(Model.BASE).create(Creation.CREATE));
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private void putView(String fields) {
    var _ = node.admin().putView(parse(PutViewRequest.class, "view {" + fields + "}"));
  }

  private ZoneRequests zone(String id) {
    return zone(id, 0);
  }

  private ZoneRequests zone(String id, int group) {
    return new ZoneRequests(cluster, node, id, group);
  }

  private void createOfficeZone(int group) throws Exception {
    assertEquals(ACCEPTED, zone(Model.IN_VIEW, group).importText(INTERNAL_TEXT));
  }

  private void createOverlay() throws Exception {
    assertEquals(ACCEPTED, zone(Model.IN_VIEW).edit("overlay: true"));
  }

  private void override(String owner, String type, String data) throws Exception {
    assertEquals(ACCEPTED, zone(Model.IN_VIEW).setRecord(owner, type, data));
  }

  private void grant(String... grants) throws Exception {
    author = LimitedAuthor.administrator(node, List.of(grants));
  }

  private void assertAccepted(Callable<String> request) throws Exception {
    assertEquals(ACCEPTED, author.call(node, request));
  }

  private void assertRefused(String action, Callable<String> request) throws Exception {
    var result = author.call(node, request);
    assertTrue(result.contains("the credential is not permitted to " + action), result);
  }

  private void assertCanCreate(String id) throws Exception {
    assertAccepted(zone(id)::previewImport);
    assertAccepted(() -> zone(id).create(Creation.IMPORT));
  }

  private void assertCannotCreate(String id) throws Exception {
    assertRefused("create this zone", zone(id)::previewImport);
    assertRefused("create this zone", () -> zone(id).create(Creation.IMPORT));
  }

  private List<String> officeAnswer(String name) throws IOException {
    cluster.awaitListeners();
    var response = cluster.holder().query(name, Type.A, Model.Client.GUEST);
    return response.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
  }

  @Test
  void everyCreationAndItsPreviewGetTheSameRefusalUntilTheNameIsGranted() throws Exception {
    createOfficeZone(0);
    assertEquals(ACCEPTED, zone(ZoneRequests.TEMPLATE).create(Creation.CREATE));
    var refusal = author.call(node, zone(VPN)::previewCreation);
    assertEquals(
        "NOT_ALLOWED: the credential is not permitted to create this zone; ask an administrator of all zones",
        refusal);
    for (int group = 0; group <= ModelCluster.LAST_GROUP; group++) {
      var vpn = zone(VPN, group);
      grant(Model.BASE, VPN);
      for (var creation : Creation.values()) {
        assertAccepted(() -> vpn.create(creation));
        assertEquals(List.of(ZoneRequests.ADDRESS), officeAnswer(VPN), creation.name());
        assertAccepted(() -> vpn.edit("remove: true"));
      }
      grant(Model.BASE);
      assertEquals(refusal, author.call(node, vpn::previewImport));
      for (var creation : Creation.values()) {
        assertEquals(refusal, author.call(node, () -> vpn.create(creation)), creation.name());
        assertEquals(List.of("10.0.0.4"), officeAnswer(VPN), creation.name());
      }
    }
  }

  @Test
  void aPrivateZoneKeepsItsNamesAndOtherChildrenCanBeCreated() throws Exception {
    assertEquals(ACCEPTED, zone("corp.a.test.").createPrivate());
    assertCannotCreate("git.corp.a.test.");
    assertCanCreate("shop.a.test.");
    grant(Model.BASE, INCLUDE_PRIVATE);
    assertCanCreate("git.corp.a.test.");
  }

  @Test
  void aViewsZoneOrOverlayCannotReplaceAHiddenZoneThatTheViewInherits() throws Exception {
    assertEquals(ACCEPTED, zone("corp.a.test.").createPrivate());
    grant(Model.IN_VIEW);
    assertCannotCreate("corp.a.test..office");
    assertCannotCreate("git.corp.a.test..office");
    var overlay = author.call(node, () -> zone("corp.a.test..office").edit("overlay: true"));
    assertTrue(overlay.startsWith("PERMISSION_DENIED"), overlay);
    assertAccepted(() -> zone(Model.IN_VIEW).edit("overlay: true"));
  }

  @Test
  void onlyAPublicZoneInBetweenPermitsAChild() throws Exception {
    createOfficeZone(0);
    grant(Model.BASE, INCLUDE_PRIVATE);
    assertEquals(ACCEPTED, zone("shop.a.test.").create(Creation.CREATE));
    assertEquals(ACCEPTED, zone("lab.a.test.").createPrivate());
    assertCanCreate("eu.shop.a.test.");
    assertCannotCreate("eu.lab.a.test.");
    node.set(
        parse(
            Setting.class,
            "key {kind: PLACED_ZONE name: 'new.a.test.'} placed_zone {group: 1 maker: 'request'}"));
    assertCannotCreate("eu.new.a.test.");
  }

  @Test
  void aZoneThatTheViewReplacesCanBeDeletedAndUndeleted() throws Exception {
    createOfficeZone(0);
    assertAccepted(() -> zone(Model.BASE).edit("remove: true"));
    assertAccepted(() -> zone(Model.BASE).create(Creation.UNDELETE));
    assertEquals(List.of("10.0.0.4"), officeAnswer(VPN));
  }

  @Test
  void onlyTheViewsThatServeBothZonesCount() throws Exception {
    createOfficeZone(0);
    putView("name: 'office' clients {network: '10.0.0.0/8'} no_inherit: true");
    assertCanCreate("shop.a.test.");
    putView("name: 'lab' clients {network: '172.16.0.0/16'} references: 'a.test..office'");
    assertCannotCreate(VPN);
  }

  @Test
  void anOverlayKeepsOnlyTheNamesOfItsOverrides() throws Exception {
    createOverlay();
    override("gw.vpn", "A", "10.0.0.4");
    override("old", "DNAME", "new.a.test.");
    override("lab", "NS", "ns.example.");
    assertEquals(
        ACCEPTED,
        zone(Model.IN_VIEW)
            .edit("operations {operations {remove_rrset {owner: 'www' type: 'A'}}}"));
    for (var name : List.of("vpn", "gw.vpn", "www", "x.old", "x.lab")) {
      assertCannotCreate(name + "." + Model.BASE);
    }
    assertCanCreate("x.gw.vpn.a.test.");
    assertCanCreate("shop.a.test.");
  }

  @Test
  void aZoneOnOtherNodesKeepsAllItsNames() throws Exception {
    createOfficeZone(ModelCluster.LAST_GROUP);
    assertCannotCreate(VPN);
  }

  @Test
  void aZoneThatIsAwaitedReservedOrLostKeepsItsNames() throws Exception {
    node.set(
        parse(
            Setting.class,
            "key {kind: PRIMARY_SOURCE name: 'awaited.a.test..office'} primary_source {addresses: '%s'}"
                .formatted(cluster.primary.address())));
    node.set(
        parse(
            Setting.class, "key {kind: RESERVED_ZONE name: 'reserved.a.test.'} reserved_zone {}"));
    node.set(
        parse(Setting.class, "key {kind: LOST_ZONE name: 'lost.a.test..office'} lost_group: 2"));
    for (var name : List.of("x.awaited", "reserved", "x.reserved", "x.lost")) {
      assertCannotCreate(name + "." + Model.BASE);
    }
  }

  @Test
  void aLeaderWithOldSettingsCreatesNoZone() throws Exception {
    var lagging = cluster.holder().node.log;
    lagging.pause();
    createOfficeZone(0);
    var result = author.call(node, () -> zone(VPN, 1).create(Creation.CREATE));
    lagging.resume();
    assertTrue(result.startsWith("MOVING"), result);
    assertEquals(List.of("10.0.0.4"), officeAnswer(VPN));
  }

  @Test
  void aPrivateZoneCannotBePublishedOverAHiddenZone() throws Exception {
    createOfficeZone(0);
    assertEquals(ACCEPTED, zone(VPN).createPrivate());
    grant(Model.BASE, INCLUDE_PRIVATE);
    assertRefused("make this zone public", zone(VPN)::makePublic);
    assertEquals(List.of("10.0.0.4"), officeAnswer(VPN));
    assertAccepted(zone(Model.BASE)::makePrivate);
    assertAccepted(zone(Model.BASE)::makePublic);
    grant(VPN);
    assertAccepted(zone(VPN)::makePublic);
  }

  @Test
  void theOverridesOfAHiddenOverlayCannotBeMadePrivateThroughItsBase() throws Exception {
    createOverlay();
    override("vpn", "A", "10.0.0.4");
    assertEquals(ACCEPTED, zone(ZoneRequests.TEMPLATE).createPrivate());
    assertRefused("make this zone private", zone(Model.BASE)::makePrivate);
    assertRefused("make this zone private", () -> zone(Model.BASE).restore(ZoneRequests.TEMPLATE));
    assertEquals(List.of("10.0.0.4"), officeAnswer(VPN));
    grant(Model.BASE, Model.IN_VIEW);
    assertAccepted(zone(Model.BASE)::makePrivate);
  }

  /// A limited credential never has the level owner, and only an owner chooses a primary server.
  @Test
  void noZoneCanBeCreatedThroughAPrimaryServerOrACatalog() throws Exception {
    var source =
        "origin: '%s' addresses: '%s' must_be_new: true".formatted(VPN, cluster.primary.address());
    List<Callable<Object>> requests =
        List.of(
            () -> node.admin().followPrimaries(parse(FollowPrimariesRequest.class, source)),
            () ->
                node.admin()
                    .followCatalog(parse(FollowCatalogRequest.class, "source {" + source + "}")),
            () -> node.admin().changeAutoPrimary(AutoPrimaryChange.getDefaultInstance()));
    for (var request : requests) {
      var result = author.call(node, () -> request.call().toString());
      assertTrue(result.endsWith("requires the level owner"), result);
    }
    var catalog =
        "source {origin: 'catalog.a.test.' addresses: '%s'}".formatted(cluster.primary.address());
    var _ = node.admin().followCatalog(parse(FollowCatalogRequest.class, catalog));
    var result = author.call(node, () -> zone("catalog.a.test.").create(Creation.CREATE));
    assertTrue(result.startsWith("HAS_PRIMARY"), result);
  }

  @Test
  void theDoctorListsTheZonesThatHideInternalRecords() throws Exception {
    assertEquals(List.of(), doctorFindings());
    createOverlay();
    override("vpn", "A", "10.0.0.4");
    var corp = zone("corp.test.", ModelCluster.LAST_GROUP);
    assertEquals(ACCEPTED, corp.createPrivate());
    assertEquals(ACCEPTED, corp.setRecord("ns.lab", "A", "10.0.0.53"));
    assertEquals(ACCEPTED, corp.setRecord("lab", "NS", "ns.lab.corp.test."));
    for (var id :
        List.of(VPN, "www.a.test.", "www.corp.test.", "lab.corp.test.", "corp.test..office")) {
      assertEquals(ACCEPTED, zone(id).importText(ZoneOperations.apex(1)));
    }
    assertEquals(
        List.of(
            "zone vpn.a.test. hides vpn.a.test. A of the internal zone a.test..office",
            "zone www.corp.test. hides www.corp.test. A of the internal zone corp.test."),
        doctorFindings());
  }

  private List<String> doctorFindings() {
    return node.admin().doctor(DoctorRequest.getDefaultInstance()).getChecksList().stream()
        .filter(check -> check.getCode().equals("hidden-records"))
        .flatMap(check -> check.getFindingsList().stream())
        .map(finding -> finding.getText().replaceFirst(";.*", ""))
        .toList();
  }
}
