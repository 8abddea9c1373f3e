package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.remove;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.zone.MetadataHandler;
import io.swarmdns.authority.catalog.CatalogScheduler;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.tsig.TsigAlgorithm;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.OfferCatalogRequest;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondaryStatus;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.DomainName;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the effects of zone metadata on NOTIFY and catalogs, and the permissions to change it.
@Tag("slow")
class ZoneMetadataTest {
  private static final String CATALOG = "catalog.example.";
  private static final TsigSharedKey KEY =
      new TsigSharedKey(
          DomainName.parse(PrimaryServer.KEY),
          TsigAlgorithm.HMAC_SHA256,
          Base64.getDecoder().decode(PrimaryServer.SECRET));

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = SecondaryTestNodes.start(directory);
    assertCommitted(edit(node, createZone("a."), createZone("b.")));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static MetadataChange change(String zone, String kind, String... values) {
    return MetadataChange.newBuilder()
        .setOrigin(zone)
        .addEntries(MetadataEntries.entry(kind, List.of(values)))
        .build();
  }

  private void set(String zone, String kind, String... values) {
    var _ = node.admin().changeMetadata(change(zone, kind, values));
  }

  private List<SecondaryStatus> secondaries() {
    return node.admin()
        .listSecondaries(ListSecondariesRequest.getDefaultInstance())
        .getSecondariesList();
  }

  private void changeAndAwait(LoopbackSecondary secondary, String zone) {
    assertCommitted(edit(node, setAddress(zone, "192.0.2.7")));
    long serial = AdminRequests.zone(node, zone).getSerial();
    Poll.until(() ->
        secondary.notifies.stream()
            .anyMatch(it -> it.zone().equals(zone) && it.serial() == serial));
  }

  @Test
  void anAlsoNotifyServerIsNotifiedUntilTheZoneIsDeleted() throws Exception {
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      set("a.", "ALSO-NOTIFY", secondary.address());
      assertCommitted(edit(node, setAddress("b.", "192.0.2.7")));
      changeAndAwait(secondary, "a.");
      assertTrue(secondary.notifies.stream().allMatch(it -> it.zone().equals("a.")));
      assertEquals(List.of("a."), secondaries().getFirst().getSetting().getZonesList());
      assertTrue(secondaries().getFirst().getOfMetadata());

      assertCommitted(edit(node, remove("a.")));
      Poll.until(() -> secondaries().isEmpty());
    }
  }

  @Test
  void alsoNotifyUsesTheZonesKeyAtAServerThatWasAddedForOtherZones() throws Exception {
    try (var secondary = new LoopbackSecondary(0, Optional.of(KEY))) {
      var _ =
          node.admin()
              .addSecondary(
                  SecondarySetting.newBuilder()
                      .setAddress(secondary.address())
                      .addZones("other.")
                      .build());
      set("a.", "TSIG-ALLOW-AXFR", PrimaryServer.KEY);
      set("a.", "ALSO-NOTIFY", secondary.address());
      changeAndAwait(secondary, "a.");
      assertEquals(1, secondaries().getFirst().getAlsoNotifyZones());
      assertFalse(secondaries().getFirst().getOfMetadata());
    }
  }

  private void awaitMembers(String... members) {
    var member = Pattern.compile("\\sPTR\\s(\\S+)");
    Poll.until(() ->
        member
            .matcher(AdminRequests.exportText(node, CATALOG))
            .results()
            .map(match -> match.group(1))
            .sorted()
            .toList()
            .equals(List.of(members)));
  }

  @Test
  void aCatalogListsTheZonesThatNameIt() {
    set("a.", "catalog", CATALOG);
    assertCommitted(edit(node, createZone(CATALOG)));
    assertCommitted(edit(node, setAddress(CATALOG, "192.0.2.7")));
    var _ =
        node.admin()
            .offerCatalog(
                OfferCatalogRequest.newBuilder().setOrigin(CATALOG).setByMetadata(true).build());
    new CatalogScheduler(SecondaryTestNodes.jobContext(node)).start();
    awaitMembers("a.");
    assertTrue(AdminRequests.exportText(node, CATALOG).contains("192.0.2.7"));

    set("b.", "catalog", CATALOG);
    set("a.", "catalog", "other.example");
    awaitMembers("b.");
    assertCommitted(edit(node, remove("b.")));
    awaitMembers();
  }

  private void assertDeniedToEditor(MetadataChange change) {
    var editor = new Actor("editor", Level.EDITOR, ZoneScope.of(List.of("a."), false), "");
    var failure =
        assertThrows(
            StatusRuntimeException.class,
            () -> new MetadataHandler(node.context).change(editor, change));
    assertEquals(Status.Code.PERMISSION_DENIED, failure.getStatus().getCode());
  }

  @Test
  void anEditorCannotWidenAccessOrAddNotifyTargets() {
    assertDeniedToEditor(change("a.", "ALSO-NOTIFY", "127.0.0.1:9"));
    assertDeniedToEditor(change("a.", "ALLOW-AXFR-FROM", "AUTO-NS"));
    assertDeniedToEditor(change("a.", "ALLOW-DNSUPDATE-FROM", "::/0"));
    assertDeniedToEditor(change("a.", "catalog", CATALOG));
    assertDeniedToEditor(change("a.", "masters", "127.0.0.1:9"));
    assertDeniedToEditor(change("a.", "slave_tsig_key_ids", PrimaryServer.KEY));
    assertDeniedToEditor(change("a.", "kind", "Slave"));
    set("a.", "TSIG-ALLOW-DNSUPDATE", PrimaryServer.KEY);
    set("a.", "ALLOW-DNSUPDATE-FROM", "::/0");
    assertDeniedToEditor(change("a.", "TSIG-ALLOW-DNSUPDATE"));
    assertDeniedToEditor(MetadataChange.newBuilder().setOrigin("a.").setWhole(true).build());
  }
}
