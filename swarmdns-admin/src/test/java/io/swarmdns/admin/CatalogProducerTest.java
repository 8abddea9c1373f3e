package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.remove;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.catalog.CatalogScheduler;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneFileInventory;
import io.swarmdns.authority.state.ZoneFileInventory.Status;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.OfferCatalogRequest;
import io.swarmdns.proto.OfferedCatalog;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a catalog that the cluster produces drops a member only if the zone was deleted.
@Tag("slow")
class CatalogProducerTest {
  private static final String CATALOG = "catalog.example.";
  private static final Pattern MEMBER = Pattern.compile("\\sPTR\\s(\\S+)");

  @TempDir Path directory;

  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = SecondaryTestNodes.start(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void startProducer() {
    new CatalogScheduler(SecondaryTestNodes.jobContext(node)).start();
  }

  /// Creates the catalog as a restart or a restore finds it.
  private void inheritCatalog(String... members) throws Exception {
    var text = new StringBuilder("@ 0 SOA invalid. invalid. 1 3600 600 86400 0\n");
    text.append("@ 0 NS invalid.\nversion 0 TXT 2\n");
    for (var member : members) {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(DomainName.parse(member).wire());
      text.append(HexFormat.of().formatHex(hash, 0, 16) + ".zones 0 PTR " + member + "\n");
    }
    var content = ZoneText.newBuilder().setText(text.toString());
    assertCommitted(edit(node, ZoneEdit.newBuilder().setOrigin(CATALOG).setCreate(content)));
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.OFFERED_CATALOG, CATALOG))
            .setOfferedCatalog(OfferedCatalog.getDefaultInstance())
            .build());
  }

  private Set<String> members() {
    return MEMBER
        .matcher(AdminRequests.exportText(node, CATALOG))
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toSet());
  }

  /// Creates a zone and waits until it is listed, so that all earlier events have been processed.
  private void createAndAwait(String zone) {
    assertCommitted(edit(node, createZone(zone)));
    Poll.until(() -> members().contains(zone));
  }

  @Test
  void aMissingMemberStaysListedUntilItIsDeleted() throws Exception {
    var _ = node.hold(1);
    inheritCatalog("lost.", "other.");
    startProducer();
    var invalid = createZone("lost.", 1).setCreate(ZoneText.newBuilder().setText("invalid"));
    assertTrue(edit(node, invalid).hasRefused());
    createAndAwait("new.");
    assertEquals(Set.of("lost.", "other.", "new."), members());

    assertCommitted(edit(node, createZone("lost.", 1)));
    assertCommitted(edit(node, remove("lost.")));
    Poll.until(() -> members().equals(Set.of("other.", "new.")));
  }

  @Test
  void onlyADeletionAfterTheLastChangeOfTheCatalogCountsAfterARestart() throws Exception {
    assertCommitted(edit(node, createZone("earlier."), createZone("later.")));
    assertCommitted(edit(node, remove("earlier.")));
    node.clockAheadMillis.addAndGet(1_000);
    inheritCatalog("earlier.", "later.");
    assertCommitted(edit(node, remove("later.")));
    startProducer();
    Poll.until(() -> members().equals(Set.of("earlier.")));
  }

  @Test
  void aMemberIsDroppedOnlyIfItsZoneFileIsKnownToBeGone() throws Exception {
    inheritCatalog("invalid.", "gone.");
    startProducer();
    createAndAwait("new.");
    assertEquals(Set.of("invalid.", "gone.", "new."), members());

    var loaded = new ZoneFileInventory(Status.COMPLETE, Set.of(ZoneId.ofOrigin("invalid.")));
    node.state.setZoneFileInventory(() -> loaded);
    Poll.until(() -> members().equals(Set.of("invalid.", "new.")));
    node.state.setZoneFileInventory(() -> new ZoneFileInventory(Status.COMPLETE, Set.of()));
    Poll.until(() -> members().equals(Set.of("new.")));
  }

  @Test
  void aMoveDoesNotChangeTheCatalog() throws Exception {
    var _ = node.hold(1);
    assertCommitted(edit(node, createZone("moved.")));
    inheritCatalog("moved.");
    startProducer();
    for (int group : new int[] {1, 0}) {
      var _ =
          node.admin()
              .moveZone(MoveZoneRequest.newBuilder().setOrigin("moved.").setGroup(group).build());
      createAndAwait("after" + group + ".");
    }
    assertEquals(3, AdminRequests.zone(node, CATALOG).getSerial());
    assertEquals(Set.of("moved.", "after1.", "after0."), members());
  }

  @Test
  void aNewCatalogGetsItsSchemaVersionWithItsLastMembers() {
    assertCommitted(edit(node, createZone("one.")));
    var _ = node.admin().offerCatalog(OfferCatalogRequest.newBuilder().setOrigin(CATALOG).build());
    startProducer();
    var zone = ZoneId.ofOrigin(CATALOG);
    Poll.until(() -> node.state.history(zone).filter(steps -> steps.size() == 2).isPresent());
    assertEquals(Set.of("one."), members());
    var added = node.state.lastChange(zone).orElseThrow().getChanges().getChangesList();
    assertTrue(added.stream().anyMatch(change -> change.getType() == RrType.TXT));
  }
}
