package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertRefused;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.remove;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the restore of single zones from zone streams.
class ZoneRestoreTest {
  private static final String BASE = "10.in-addr.arpa.";
  private static final String OVERLAY = BASE + ".office";
  private static final DomainName WWW = DomainName.parse("www." + BASE);

  @TempDir Path directory;
  private PrivacyCluster cluster;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    cluster = new PrivacyCluster(directory);
    node = cluster.node;
    assertCommitted(edit(node, createZone(BASE, 0)));
    assertCommitted(edit(node, setAddress(BASE, "192.0.2.1")));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void apply(String zone, String... operations) throws IOException {
    var edit = ZoneEdit.newBuilder().setOrigin(zone);
    for (var text : operations) {
      edit.getOperationsBuilder().addOperations(TextFormat.parse(text, Operation.class));
    }
    assertCommitted(edit(node, edit));
  }

  private ZoneVersion zone(String id) {
    return Objects.requireNonNull(node.store.current().get(ZoneId.parse(id))).current();
  }

  private ByteString save(String id, String as, Consumer<ZoneVersion> change) throws IOException {
    var saved = new SavedZone(zone(id), ZoneId.parse(as)).build((_, _) -> false, new NameHash(101));
    try (var out = ByteString.newOutput()) {
      change.accept(saved);
      CanonicalZoneWriter.write(saved, out);
      return out.toByteString();
    } finally {
      saved.release();
    }
  }

  private ByteString save(String id) throws IOException {
    return save(id, id, _ -> {});
  }

  private EditProgress restore(String id, ByteString stream) throws Exception {
    return node.importStream(node.header(id).setRestoreKeys(true).setGroup(0), stream);
  }

  private static void markUpdated(ZoneVersion zone) {
    zone.rememberUpdated(zone.updated().with(WWW, RrType.A));
  }

  private void addNotes() throws Exception {
    var _ =
        node.admin()
            .applySteering(
                TextFormat.parse(
                    "pools {name: 'web' targets {address: '192.0.2.8'}}",
                    ApplySteeringRequest.class));
    cluster.importText(
        node.header(BASE),
        AdminRequests.ZONE + "www 300 A 192.0.2.1\n$PUBLIC-ONLY shop\nshop 60 POOL web\n");
    apply(
        BASE,
        "ptr_sources {zones: 'forward.'}",
        "patch {records: REPLACE rrset {owner: 'ca' type: 'CAA' ttl_seconds: 60 records: '0 issue ca.example'}}",
        """
        patch {records: REPLACE replace_comments: true rrset {owner: 'mail' type: 'MX' ttl_seconds: 60
          records: '10 mx.example.' disabled: '20 old.10.in-addr.arpa.' comments {content: 'why'}}}
        """);
    cluster.makePrivate(BASE);
    assertCommitted(
        edit(node, ZoneEdit.newBuilder().setOrigin(OVERLAY).setOverlay(true).setPrivate(true)));
    // The first override equals the base, and the last hides the inherited addresses of "shop".
    apply(
        OVERLAY,
        "set {owner: 'www' type: 'A' ttl_seconds: 300 records: '192.0.2.1'}",
        "remove_rrset {owner: 'mail' type: 'MX'}",
        "set {owner: 'shop' type: 'CNAME' records: 'a.example.'}");
  }

  enum Way {
    DIFFERENCE,
    REPLACEMENT,
    CREATION
  }

  @ParameterizedTest
  @EnumSource
  void everyKindOfNoteReturns(Way way) throws Exception {
    addNotes();
    var notes = List.of(zone(BASE).notes(), zone(OVERLAY).notes());
    for (var kind : NoteKind.values()) {
      boolean isExpected =
          switch (kind) {
            case DISABLED,
                COMMENTS,
                SPELLING,
                SOURCE,
                RESTRICTED,
                PLAN,
                PRIVATE,
                OVERLAY,
                OVERRIDE,
                AUTOMATIC_PTR ->
                true;
            // These need jobs or a large policy, and LifeCycleModelTest restores them.
            case HEALTHY,
                VARIANT_SIGNATURES,
                PLAN_PARTS,
                NO_ADDRESSES,
                FIXED_FAMILY,
                TIMED,
                DYNAMIC ->
                false;
          };
      assertEquals(
          isExpected,
          notes.stream()
              .flatMap(it -> it.byOwner().values().stream())
              .anyMatch(it -> it.keySet().stream().anyMatch(kind::has)),
          kind.name());
    }
    Consumer<ZoneVersion> marks = way == Way.DIFFERENCE ? _ -> {} : ZoneRestoreTest::markUpdated;
    var base = save(BASE, BASE, marks);
    var overlay = save(OVERLAY, OVERLAY, marks);
    apply(
        OVERLAY,
        "reset {owner: 'www'}",
        "reset {owner: 'mail'}",
        "reset {owner: 'shop'}",
        "set {owner: 'later' type: 'TXT' records: 'x'}");
    apply(
        BASE,
        "remove_name: 'shop'",
        "patch {records: REPLACE rrset {owner: 'ca' type: 'CAA'}}",
        "ptr_sources {zones: 'other.'}",
        "patch {records: REPLACE replace_comments: true rrset {owner: 'mail' type: 'MX'}}",
        "patch {replace_comments: true rrset {owner: 'www' type: 'A' comments {content: 'later'}}}");
    cluster.makePublic(BASE);
    cluster.makePublic(OVERLAY);
    int serial = zone(BASE).serial();
    if (way == Way.CREATION) {
      assertCommitted(edit(node, remove(OVERLAY)));
      assertCommitted(edit(node, remove(BASE)));
      assertRefused(Refused.Kind.INVALID, restore(OVERLAY, overlay));
    }

    assertCommitted(restore(BASE, base));
    assertCommitted(restore(OVERLAY, overlay));

    assertEquals(notes, List.of(zone(BASE).notes(), zone(OVERLAY).notes()));
    assertTrue(cluster.isPrivate(BASE));
    assertTrue(zone(BASE).serial() > serial);
    for (var id : List.of(BASE, OVERLAY)) {
      assertEquals(way != Way.DIFFERENCE, zone(id).updated().contains(WWW, RrType.A));
      assertEquals(
          way == Way.DIFFERENCE,
          node.state.lastChange(ZoneId.parse(id)).orElseThrow().hasChanges());
      var again =
          node.planStream(node.header(id), id.equals(BASE) ? base : overlay)
              .getFirst()
              .getSummary();
      assertEquals(zone(id).serial(), again.getToSerial());
    }
  }

  @Test
  void aCopyHasItsNotesUnderTheNewName() throws Exception {
    addNotes();
    assertCommitted(restore("copy.", save(BASE, "copy.", _ -> {})));
    var notes = zone("copy.").notes().at(DomainName.parse("mail.copy."));
    assertEquals(
        Set.of(NoteKind.DISABLED.on(RrType.MX), NoteKind.COMMENTS.on(RrType.MX)), notes.keySet());
    byte[] disabled =
        Objects.requireNonNull(notes.get(NoteKind.DISABLED.on(RrType.MX))).records().getFirst();
    assertEquals(
        DomainName.parse("old.copy."), DomainName.ofWire(disabled, 2, disabled.length - 2));
    assertTrue(cluster.isPrivate("copy."));
    assertCommitted(restore("copy..office", save(OVERLAY, "copy..office", _ -> {})));
    assertFalse(zone("copy..office").isOverlay());
  }

  @Test
  void aZoneThatBecamePrivateLaterStaysPrivate() throws Exception {
    var saved = save(BASE, BASE, ZoneRestoreTest::markUpdated);
    cluster.makePrivate(BASE);
    assertCommitted(restore(BASE, saved));
    assertTrue(cluster.isPrivate(BASE));
    assertTrue(zone(BASE).updated().contains(WWW, RrType.A));
  }

  @Test
  void damagedStreamsAndDerivedDataAreRejected() throws Exception {
    assertRefused(Refused.Kind.INVALID, restore(BASE, save(BASE).substring(0, 60)));
    assertRefused(Refused.Kind.INVALID, restore("other.", save(BASE)));
    for (var kind :
        List.of(
            NoteKind.PLAN,
            NoteKind.HEALTHY,
            NoteKind.VARIANT_SIGNATURES,
            NoteKind.AUTOMATIC_PTR,
            NoteKind.COMMENTS,
            NoteKind.DISABLED)) {
      var stream =
          save(
              BASE,
              BASE,
              zone ->
                  zone.rememberNotes(
                      zone.notes().with(WWW, kind.on(RrType.A), SourceRecord.RESTRICTED)));
      assertRefused(Refused.Kind.INVALID, restore(BASE, stream));
    }
  }

  @Test
  void aLostSecondaryZoneReturnsWithoutItsPrimaryServer() throws Exception {
    var saved = save(BASE, "secondary.", _ -> {});
    node.set(
        PrivacyCluster.setting(Kind.PRIMARY_SOURCE, "secondary.")
            .setPrimarySource(PrimarySource.newBuilder().addAddresses("127.0.0.1:1"))
            .build());
    assertRefused(Refused.Kind.HAS_PRIMARY, restore("secondary.", saved));
    for (int attempt = 0; attempt < 2; attempt++) {
      assertCommitted(
          node.importStream(node.header("secondary.").setLost(true).setGroup(0), saved));
      assertEquals(zone(BASE).serial(), zone("secondary.").serial());
    }
  }

  @Test
  void aLostZoneKeepsItsMetadata() throws Exception {
    node.set(MetadataEntries.setting(ZoneId.parse("lost."), Map.of("X-A", List.of("a"))));
    assertCommitted(
        node.importStream(
            node.header("lost.").setLost(true).setGroup(1), save(BASE, "lost.", _ -> {})));
    assertEquals(List.of("a"), MetadataEntries.of(node.state.settings(), "lost.").values("X-A"));
  }

  @Test
  void aRestrictedPoolStaysRestricted() throws Exception {
    var request =
        "restricted {pools {name: 'own' zone: '%s' targets {address: '192.0.2.8'}}}"
            .formatted(BASE);
    var reply = node.admin().applySteering(TextFormat.parse(request, ApplySteeringRequest.class));
    assertTrue(reply.getChanges(0).getAfter().getRestricted());
  }

  @Test
  void savedHealthAndVariantSignaturesAreLeftOut() throws Exception {
    var plain = save(BASE);
    for (var kind : List.of(NoteKind.HEALTHY, NoteKind.VARIANT_SIGNATURES)) {
      zone(BASE)
          .rememberNotes(ZoneNotes.NONE.with(WWW, kind.on(RrType.A), SourceRecord.RESTRICTED));
      assertEquals(plain, save(BASE));
    }
  }

  @Test
  void aZoneScopedCredentialKeepsItsLimits() throws Exception {
    addNotes();
    var shop = DomainName.parse("shop." + BASE);
    int mark = NoteKind.RESTRICTED.on(RrType.POOL);
    var saved = save(BASE, BASE, zone -> zone.rememberNotes(zone.notes().with(shop, mark, null)));
    apply(BASE, "ptr_sources {}");
    var _ =
        node.admin()
            .createApiKey(
                ApiKey.newBuilder()
                    .setName("scoped")
                    .setLevel(Level.EDITOR)
                    .addZones(BASE)
                    .build());
    node.caller = new Caller.KeyHolder("scoped");

    assertCommitted(restore(BASE, saved));

    assertTrue(zone(BASE).notes().at(shop).containsKey(mark));
    assertFalse(
        AutomaticPtrs.accepts(zone(BASE), ZoneId.parse("forward."), /* isSourcePrivate= */ true));
  }

  @Test
  void anOverlayThatDiffersOnlyInItsPrivacyIsRestored() throws Exception {
    assertCommitted(
        edit(node, ZoneEdit.newBuilder().setOrigin(OVERLAY).setOverlay(true).setPrivate(true)));
    var saved = save(OVERLAY);
    cluster.makePublic(OVERLAY);
    assertCommitted(restore(OVERLAY, saved));
    assertTrue(cluster.isPrivate(OVERLAY));
  }

  @Test
  void aResumedRecoveryDoesNotOverwriteLaterChanges() throws Exception {
    var saved = save(BASE);
    assertCommitted(node.importStream(node.header(BASE).setLost(true), saved));
    assertCommitted(edit(node, setAddress(BASE, "192.0.2.2")));
    assertRefused(Refused.Kind.INVALID, node.importStream(node.header(BASE).setLost(true), saved));
  }
}
