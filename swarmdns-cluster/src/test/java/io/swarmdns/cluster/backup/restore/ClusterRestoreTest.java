package io.swarmdns.cluster.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.cluster.backup.drill.DrillRestore;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.DrillOrder;
import io.swarmdns.proto.OfferedCatalog;
import io.swarmdns.proto.OpenedKey;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests restoring from a vault: the restore point, the journal after that point, and the raised
/// serials that secondary servers need.
class ClusterRestoreTest {
  private static final ByteString CLUSTER_ID = ByteString.copyFromUtf8("sixteen bytes...");
  private static final long END = Long.MAX_VALUE;
  private static final long LATER_MILLIS = 2_000_000;

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final long memoryBefore = Region.bytesInUse();
  private final SecureRandom random = new SecureRandom();
  private final PointSigner signer = new PointSigner(CLUSTER_ID, new byte[] {7});
  private final BackupIdentity alice = BackupIdentity.create(signer.keys(), random);
  private final List<String> refused = new ArrayList<>();
  private final JournalledGroup rootGroup = new JournalledGroup(0);
  private final JournalledGroup other = new JournalledGroup(1);

  @SuppressWarnings("NullAway.Init") // set by setUp
  private DirectoryVault vault;

  @SuppressWarnings("NullAway.Init")
  private Epoch epoch;

  @BeforeEach
  void setUp() throws IOException {
    vault = new DirectoryVault(directory);
    epoch = Epoch.begin(vault, signer, List.of(alice.recipient()), List.of(), random);
  }

  @AfterEach
  void assertMemoryReleased() {
    rootGroup.close();
    other.close();
    assertEquals(memoryBefore, Region.bytesInUse());
  }

  private void savePoint(JournalledGroup group) throws IOException {
    group.savePoint(vault, epoch, signer);
  }

  private void saveJournal(JournalledGroup group, long after) throws IOException {
    group.saveJournal(vault, epoch, signer, after, group.last());
  }

  /// A restored zone.
  ///
  /// @param address the last byte of the address of `www`, or -1 if the zone has no such name
  private record Zone(int address, int serial, int steps) {}

  private byte[] snapshot(long untilMillis) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var backup = ClusterRestore.open(vault, alice, untilMillis, LATER_MILLIS, refused)) {
      backup.writeTo(bytes);
      assertEquals(List.of(), backup.signedZones());
    }
    return bytes.toByteArray();
  }

  private Map<String, Zone> restore(long untilMillis) throws IOException {
    var store = new ZoneStore(new NameHash(112), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    state.restore(new ByteArrayInputStream(snapshot(untilMillis)), 1, 1);
    assertEquals(1, state.settings().all(Kind.TSIG_KEY).size());
    assertTrue(state.settings().isGuarded());
    assertEquals(0, state.settings().placedGroups(), "all zones must be restored into group 0");
    var zones = new TreeMap<String, Zone>();
    for (var zone : store.current().zones()) {
      int steps = state.history(zone.id()).orElseThrow().size();
      zones.put(
          zone.id().toString(), new Zone(address(zone.current()), zone.current().serial(), steps));
    }
    state.clear();
    store.epochs().collect();
    return zones;
  }

  private static Zone zone(Map<String, Zone> zones, String name) {
    return Objects.requireNonNull(zones.get(name), name);
  }

  static int address(ZoneVersion zone) {
    var www = DomainName.parse("www." + zone.origin());
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      rrsets.read(node);
      if (DomainName.ofWire(rrsets.owner(), 0, rrsets.ownerLength()).equals(www)) {
        assertEquals(RrType.A, rrsets.type(0));
        return rrsets.data(0).records().getFirst()[3];
      }
    }
    return -1;
  }

  private static Setting tsigKey() {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.TSIG_KEY, "key."))
        .setTsigKey(TsigKey.newBuilder().setAlgorithm("hmac-sha256."))
        .build();
  }

  private static Setting policy() {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
        .setSwarm(SwarmPolicy.newBuilder().setGuarded(true).setPlacedGroups(2))
        .build();
  }

  /// Saves a restore point and a journal. The journal edits `busy.`, deletes `going.`, creates
  /// `coming.` and does not change `quiet.`
  private void applySampleEdits() throws IOException {
    for (String zone : List.of("quiet.", "busy.", "going.")) {
      rootGroup.create(zone, 5);
    }
    rootGroup.edit(1, "quiet.", "busy.");
    savePoint(rootGroup);
    long saved = rootGroup.last();
    rootGroup.nowMillis += 1_000;
    rootGroup.set(tsigKey());
    rootGroup.set(policy());
    rootGroup.edit(2, "busy.");
    rootGroup.remove("going.");
    rootGroup.nowMillis += 1_000;
    rootGroup.create("coming.", -20);
    rootGroup.edit(3, "busy.", "coming.");
    saveJournal(rootGroup, saved);
  }

  @Test
  void theJournalIsAppliedAfterThePoint() throws IOException {
    applySampleEdits();
    var zones = restore(END);
    assertEquals(List.of("busy.", "coming.", "quiet."), List.copyOf(zones.keySet()));
    assertEquals(3, zone(zones, "busy.").address());
    assertEquals(3, zone(zones, "coming.").address());
    assertEquals(1, zone(zones, "quiet.").address());
    assertEquals(List.of(), refused);
  }

  /// Returns the zone states that queries see during and after the restore of a snapshot. Each
  /// string has one character per zone: `+` if the zone is served, `?` if the zone is not yet
  /// restored, and `-` if the zone is unknown.
  private static List<String> statesDuringRestore(byte[] snapshot) {
    var store = new ZoneStore(new NameHash(113), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    var served = new ServedZones(store);
    var seen = new ArrayList<String>();
    Runnable look =
        () -> {
          var shown = new StringBuilder();
          for (String name : List.of("busy.", "coming.", "quiet.")) {
            var zone = served.current().get(ZoneId.ofOrigin(name));
            shown.append(zone == null ? '-' : zone.held() == null ? '?' : '+');
          }
          seen.add(shown.toString());
        };
    state.serveDuringRestore(served);
    try {
      state.restore(
          new ByteArrayInputStream(snapshot) {
            @Override
            public synchronized int read(byte[] to, int offset, int length) {
              look.run();
              return super.read(to, offset, length);
            }
          },
          1,
          1);
    } catch (IOException e) {
      seen.add("damaged");
    }
    look.run();
    state.clear();
    store.epochs().collect();
    return seen;
  }

  /// All zone names must be known before any zone is served, so that a parent zone never answers
  /// for a child zone that is not yet restored.
  @Test
  void aZoneIsServedWhileOthersAreStillRestored() throws IOException {
    applySampleEdits();
    byte[] snapshot = snapshot(END);
    var seen = statesDuringRestore(snapshot);
    assertTrue(seen.stream().allMatch(shown -> shown.matches("---|[?+]{3}")), seen.toString());
    assertTrue(seen.stream().anyMatch(shown -> shown.matches(".*\\+.*\\?.*|.*\\?.*\\+.*")));
    assertEquals("+++", seen.getLast());
    var damaged = statesDuringRestore(Arrays.copyOf(snapshot, snapshot.length - 1));
    assertEquals(List.of("damaged", "---"), damaged.subList(damaged.size() - 2, damaged.size()));
  }

  @Test
  void aCatalogZoneIsRestrictedBeforeItIsServed() throws IOException {
    rootGroup.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.OFFERED_CATALOG, "quiet."))
            .setOfferedCatalog(OfferedCatalog.getDefaultInstance())
            .build());
    applySampleEdits();
    var store = new ZoneStore(new NameHash(114), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    var served = new ServedZones(store);
    var restricted = new HashSet<Set<ZoneId>>();
    store.addListener((_, _, _) -> restricted.add(served.restrictedZones()));
    state.serveDuringRestore(served);
    state.restore(new ByteArrayInputStream(snapshot(END)), 1, 1);
    assertEquals(Set.of(Set.of(ZoneId.parse("quiet."))), restricted);
    state.clear();
    store.epochs().collect();
  }

  /// A zone's history has one step for each edit, and one step for the restore.
  @Test
  void zoneHistoriesArePreserved() throws IOException {
    applySampleEdits();
    var zones = restore(END);
    assertEquals(5, zone(zones, "busy.").steps());
    assertEquals(3, zone(zones, "coming.").steps());
    assertEquals(3, zone(zones, "quiet.").steps());
  }

  @Test
  void everySerialIsAboveTheOnePublished() throws IOException {
    applySampleEdits();
    var zones = restore(END);
    assertTrue(zone(zones, "busy.").serial() - 8 > 0);
    assertTrue(zone(zones, "coming.").serial() - -19 > 0); // wraps around (RFC 1982)
    assertTrue(zone(zones, "quiet.").serial() - 6 > 0);
  }

  @Test
  void aPointInTimeRestoreGetsAHigherSerial() throws IOException {
    applySampleEdits();
    for (int i = 0; i < 5; i++) {
      rootGroup.edit(50 + i, "quiet.");
    }
    savePoint(rootGroup); // the journal up to this point is lost
    rootGroup.edit(60, "busy.");
    saveJournal(rootGroup, rootGroup.last() - 1);
    var zones = restore(rootGroup.nowMillis - 1);
    assertEquals(List.of("busy.", "quiet."), List.copyOf(zones.keySet()));
    assertEquals(2, zone(zones, "busy.").address());
    assertEquals(1, zone(zones, "quiet.").address());
    assertTrue(zone(zones, "busy.").serial() - 9 > 0);
    assertTrue(zone(zones, "quiet.").serial() - 11 > 0);
  }

  private List<String> missing(long untilMillis) throws IOException {
    try (var backup = ClusterRestore.open(vault, alice, untilMillis, LATER_MILLIS, refused)) {
      return backup.missing().stream().map(MissingBackupData::toString).toList();
    }
  }

  @Test
  void aReplacedSecretIsListedAndReturnsUnlessRevocationsAreKept() throws IOException {
    rootGroup.set(tsigKey());
    savePoint(rootGroup);
    long saved = rootGroup.last();
    long untilMillis = rootGroup.nowMillis;
    rootGroup.nowMillis += 1_000;
    var replaced = tsigKey().toBuilder();
    replaced.getTsigKeyBuilder().setSecret(ByteString.copyFromUtf8("new"));
    rootGroup.set(replaced.build());
    saveJournal(rootGroup, saved);

    try (var backup = ClusterRestore.open(vault, alice, untilMillis, LATER_MILLIS, refused)) {
      assertEquals(1, backup.revocations().list().size());
      assertTrue(backup.knowsAllRevocations());
      assertEquals(List.of(tsigKey()), restoredKeys(backup));
      backup.keepRevocations();
      assertEquals(List.of(replaced.build()), restoredKeys(backup));
    }
  }

  private static List<Setting> restoredKeys(ClusterRestore backup) throws IOException {
    var bytes = new ByteArrayOutputStream();
    backup.writeTo(bytes);
    var store = new ZoneStore(new NameHash(115), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    state.restore(new ByteArrayInputStream(bytes.toByteArray()), 1, 1);
    return state.settings().all(Kind.TSIG_KEY);
  }

  @Test
  void journalGapsAreReported() throws IOException {
    applySampleEdits();
    assertEquals(List.of(), missing(END));
    rootGroup.edit(4, "busy.");
    rootGroup.edit(5, "busy.");
    saveJournal(rootGroup, rootGroup.last() - 1);
    assertEquals(3, zone(restore(END), "busy.").address());
    assertEquals(List.of("group 0: any data changed after 1970-01-01T00:16:42Z"), missing(END));
    assertEquals(List.of(), missing(rootGroup.nowMillis - 1));
  }

  private static Setting placed(String zone, int group) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.PLACED_ZONE, zone))
        .setPlacedZone(PlacedZone.newBuilder().setGroup(group))
        .build();
  }

  private static Setting saved(int group, long index) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.SAVED_GROUP, "" + group))
        .setSavedGroup(SavedGroup.newBuilder().setIndex(index).addNodes("n2").addNodes("n3"))
        .build();
  }

  /// The settings in group 0 list the other groups, their zones and the holders of their backups.
  @Test
  void missingDataIsReportedWithItsHolders() throws IOException {
    other.create("apart.", 5);
    other.create("below.apart.", 5);
    rootGroup.create("here.", 5);
    rootGroup.set(placed("apart.", 1));
    rootGroup.set(placed("below.apart.", 1));
    rootGroup.set(saved(1, 2));
    savePoint(rootGroup);
    assertEquals(
        List.of("group 1: all 2 zones: apart., below.apart.; a copy was stored on each of: n2, n3"),
        missing(END));
    savePoint(other);
    assertEquals(List.of(), missing(END));
    long then = rootGroup.last();
    rootGroup.set(placed("new.", 1));
    rootGroup.set(saved(1, 3));
    saveJournal(rootGroup, then);
    assertEquals(
        List.of(
            "group 1: any data changed after 1970-01-01T00:16:40Z, and 1"
                + " zones: new.; a copy was stored on each of: n2, n3"),
        missing(END));
  }

  @Test
  void anIncompleteRestoreMarksTheMissingZoneOfAView() throws IOException {
    rootGroup.create("here.", 5);
    rootGroup.set(placed("here..lab", 1));
    savePoint(rootGroup);
    var snapshot = new ByteArrayOutputStream();
    try (var backup = ClusterRestore.open(vault, alice, END, LATER_MILLIS, refused);
        var restored = new JournalledGroup(0)) {
      backup.writeTo(snapshot);
      restored.state().restore(new ByteArrayInputStream(snapshot.toByteArray()), 1, 1);

      assertEquals(
          1,
          restored
              .state()
              .settings()
              .get(Kind.LOST_ZONE, "here..lab")
              .orElseThrow()
              .getLostGroup());
    }
  }

  @Test
  void aDamagedGroupDoesNotBlockOtherGroups() throws IOException {
    other.create("apart.", 5);
    rootGroup.create("here.", 5);
    rootGroup.set(placed("apart.", 1));
    savePoint(rootGroup);
    var whole = vault.list("objects/");
    savePoint(other);
    for (var object : vault.list("objects/")) {
      if (!whole.contains(object)) {
        Files.write(directory.resolve(object.text()), new byte[] {1});
      }
    }
    assertEquals(List.of("group 1: all 1 zones: apart."), missing(END));
    try (var backup = ClusterRestore.open(vault, alice, END, LATER_MILLIS, refused)) {
      backup.writeTo(OutputStream.nullOutputStream());
      assertEquals(1, backup.zones());
    }
  }

  /// The vault comes from a node that had no backup of group 0.
  @Test
  void otherGroupsAreRestoredWithoutTheRootGroup() throws IOException {
    other.create("apart.", 5);
    savePoint(other);
    assertEquals(
        List.of(
            "group 0: its zones, and the cluster's settings,"
                + " which list the other groups and their zones"),
        missing(END));
    try (var backup = ClusterRestore.open(vault, alice, END, LATER_MILLIS, refused)) {
      backup.writeTo(OutputStream.nullOutputStream());
      assertEquals(1, backup.zones());
    }
  }

  /// The previous restore point gives the same result, because more of the journal is replayed.
  @Test
  void aDamagedPointFallsBackToThePreviousOne() throws IOException {
    applySampleEdits();
    savePoint(rootGroup);
    Files.delete(directory.resolve(vault.list(ObjectName.POINTS).getLast().text()));
    var before = restore(END);
    savePoint(rootGroup);
    var newest = directory.resolve(vault.list(ObjectName.POINTS).getLast().text());
    byte[] bytes = Files.readAllBytes(newest);
    bytes[bytes.length / 2] ^= 1;
    Files.write(newest, bytes);
    assertEquals(before, restore(END));
    assertEquals(1, refused.size(), refused.toString());
  }

  /// A zone move can leave an older copy of the zone in the source group.
  @Test
  void theNewerCopyOfAZoneInTwoGroupsWins() throws IOException {
    rootGroup.set(tsigKey());
    rootGroup.set(policy());
    rootGroup.create("moved.", 5);
    other.create("moved.", 5);
    other.create("apart.", 5);
    savePoint(rootGroup);
    savePoint(other);
    other.edit(7, "moved.");
    saveJournal(other, 2);
    assertEquals(7, zone(restore(END), "moved.").address());
    rootGroup.edit(8, "moved.");
    rootGroup.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PLACED_ZONE, "moved."))
            .setPlacedZone(PlacedZone.newBuilder().setGroup(1))
            .build());
    saveJournal(rootGroup, 2);
    assertEquals(7, zone(restore(END), "moved.").address()); // tie: the settings decide
    rootGroup.edit(9, "moved.");
    saveJournal(rootGroup, 4);
    assertEquals(9, zone(restore(END), "moved.").address());
    assertEquals(List.of("apart.", "moved."), List.copyOf(restore(END).keySet()));
  }

  /// Only the requested zone, and the zones that share an edit with it, are loaded into memory.
  @Test
  void aSingleZoneCanBeRead() throws Exception {
    applySampleEdits();
    long thenMillis = rootGroup.nowMillis - 1;
    rootGroup.nowMillis += 1_000;
    rootGroup.edit(9, "busy.");
    saveJournal(rootGroup, rootGroup.last() - 1);
    var saved = new ZoneBackupReader(vault, signer.keys(), List.of(), refused::add);
    assertEquals(Set.of(epoch.id()), saved.epochs(thenMillis));
    var keys = Map.of(epoch.id(), epoch.key());
    var read = new ArrayList<Zone>();
    ZoneBackupReader.Reader reader =
        (zone, serial, _) -> read.add(new Zone(address(zone), serial, 0));
    assertTrue(saved.read(ZoneId.ofOrigin("busy."), END, keys, reader));
    assertTrue(saved.read(ZoneId.ofOrigin("busy."), thenMillis, keys, reader));
    assertTrue(saved.read(ZoneId.ofOrigin("going."), thenMillis - 1_000, keys, reader));
    assertFalse(saved.read(ZoneId.ofOrigin("going."), END, keys, reader));
    assertEquals(List.of(new Zone(9, 9, 0), new Zone(2, 9, 0), new Zone(-1, 5, 0)), read);
    assertThrows(
        IOException.class, () -> saved.read(ZoneId.ofOrigin("busy."), END, Map.of(), reader));
  }

  /// The digest covers every record of every zone.
  @Test
  void aDrillReplaysTheWholeJournal() throws IOException {
    applySampleEdits();
    var then = rootGroup.state().position();
    rootGroup.edit(9, "busy.");
    saveJournal(rootGroup, then.index());
    var now = rootGroup.state().position();
    var order =
        DrillOrder.newBuilder()
            .setSigner(signer.keys())
            .addKeys(OpenedKey.newBuilder().setEpoch(epoch.id()).setKey(epoch.key()))
            .build();
    var restored = DrillRestore.run(vault, order).getFirst();
    assertEquals(now.digest(), restored.getDigest());
    assertEquals(3, restored.getZones());
  }

  /// Returns the name and last serial of each deleted zone after a restore, most recently deleted
  /// first.
  private List<String> deleted(long untilMillis) throws IOException {
    var store = new ZoneStore(new NameHash(116), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    state.restore(new ByteArrayInputStream(snapshot(untilMillis)), 1, 1);
    var deleted = new ArrayList<String>();
    for (var zone : state.deletedZones()) {
      try (var content = state.leaseDeleted(zone.zone()).orElseThrow()) {
        deleted.add(zone.zone() + " " + content.get().serial());
      }
    }
    state.clear();
    store.epochs().collect();
    return deleted;
  }

  private static void createAndDelete(JournalledGroup group, String zone, int serial, long millis)
      throws IOException {
    group.format = 2;
    group.nowMillis = millis;
    group.create(zone, serial);
    group.remove(zone);
  }

  @Test
  void deletedZonesOfAllGroupsComeFromPointsAndJournals() throws IOException {
    createAndDelete(rootGroup, "twice.", 1, 1_000_001);
    createAndDelete(other, "saved.", 2, 1_000_002);
    createAndDelete(rootGroup, "back.", 3, 1_000_003);
    savePoint(rootGroup);
    savePoint(other);
    createAndDelete(other, "twice.", 4, 1_000_004);
    createAndDelete(rootGroup, "journal.", 5, 1_000_005);
    other.create("back.", 6);
    saveJournal(rootGroup, 4);
    saveJournal(other, 2);

    assertEquals(List.of("journal. 5", "twice. 4", "saved. 2"), deleted(END));
    assertEquals(List.of("back. 3", "saved. 2", "twice. 1"), deleted(1_000_003));
  }

  @Test
  void deletedZonesThatCannotBeKeptAndAdministratorsAreReported() throws IOException {
    createAndDelete(rootGroup, "old.", 1, 1_000_000);
    rootGroup.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.ADMIN, "bob"))
            .setAdmin(AdminPolicy.getDefaultInstance())
            .build());
    savePoint(rootGroup);
    long monthsLater = Duration.ofDays(60).toMillis();

    try (var backup = ClusterRestore.open(vault, alice, END, monthsLater, refused)) {
      assertEquals(
          List.of(
              "deleted zones that are too old or too many to keep"
                  + " (old.): restore with --until to recover them",
              "administrators (bob): create them again with swarmctl admin create NAME"),
          backup.omissions());
    }
  }

  private List<AuditEntry> restoreAudit(long untilMillis, Path into, List<String> omissions)
      throws IOException {
    try (var backup = ClusterRestore.open(vault, alice, untilMillis, LATER_MILLIS, refused)) {
      long count = backup.restoreAudit(into, omissions::add);
      var entries = audit(into);
      assertEquals(entries.size(), count, "no entry may be written twice");
      return entries;
    }
  }

  private static List<AuditEntry> audit(Path dataDirectory) throws IOException {
    return AuditReader.of(dataDirectory).newest(100, System.currentTimeMillis(), _ -> true);
  }

  @Test
  void theAuditLogComesFromPointsAndJournalsAndSurvivesASecondRestore(@TempDir Path nodes)
      throws IOException {
    rootGroup.auditIn(nodes.resolve("lost"));
    other.auditIn(nodes.resolve("lost"));
    other.create("apart.", 5);
    savePoint(other);
    other.edit(1, "apart.");
    saveJournal(other, 1);
    applySampleEdits();
    var original = audit(nodes.resolve("lost"));
    var omissions = new ArrayList<String>();

    assertEquals(12, original.size());
    assertEquals(original, restoreAudit(END, nodes.resolve("first"), omissions));
    assertEquals(
        original.subList(2, 12),
        restoreAudit(rootGroup.nowMillis - 1, nodes.resolve("earlier"), omissions));

    rootGroup.auditIn(nodes.resolve("first"));
    rootGroup.nowMillis += 1_000;
    rootGroup.edit(4, "busy.");
    savePoint(rootGroup);
    try (var backup = ClusterRestore.open(vault, alice, END, LATER_MILLIS, refused)) {
      var _ = backup.restoreAudit(nodes.resolve("second"), omissions::add);
    }
    assertEquals(audit(nodes.resolve("first")), audit(nodes.resolve("second")));
    assertEquals(List.of(), omissions);
  }

  @Test
  void anEarlierLeaderSuppliesTheAuditEntriesThatALaterOneLacks(@TempDir Path nodes)
      throws IOException {
    rootGroup.auditIn(nodes.resolve("n1"));
    rootGroup.create("busy.", 5);
    savePoint(rootGroup);
    rootGroup.term = 2;
    rootGroup.edit(1, "busy.");
    savePoint(rootGroup);
    rootGroup.term = 3;
    rootGroup.auditIn(nodes.resolve("joined-later"));
    rootGroup.edit(2, "busy.");
    savePoint(rootGroup);

    var restored = restoreAudit(END, nodes.resolve("restored"), refused);

    assertEquals(List.of(3L, 2L, 1L), restored.stream().map(AuditEntry::getIndex).toList());
    assertEquals(List.of(), refused);
  }

  @Test
  void aBackupWithoutAnAuditLogIsReportedAndItsJournalIsUsed(@TempDir Path node)
      throws IOException {
    applySampleEdits();
    var omissions = new ArrayList<String>();

    assertEquals(6, restoreAudit(END, node, omissions).size());
    assertEquals(
        List.of(
            "deleted zones and audit entries of group 0 from before the group's last backup:"
                + " the backup was made by an earlier SwarmDNS version, which did not save them"),
        omissions);
  }

  @Test
  void theBackupsOfAnotherClusterAreNotRestored() throws IOException {
    applySampleEdits();
    var stranger =
        BackupIdentity.create(new PointSigner(CLUSTER_ID, new byte[] {8}).keys(), random);
    assertThrows(
        IOException.class, () -> ClusterRestore.open(vault, stranger, END, LATER_MILLIS, refused));
  }
}
