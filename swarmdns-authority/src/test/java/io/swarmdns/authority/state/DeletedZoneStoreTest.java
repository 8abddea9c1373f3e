package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.restore.SnapshotStreams;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.ReplacedTtl;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.ZoneResult;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the data that is retained for deleted zones: its dependence on the feature level of the
/// deleting entry, its limits, and its restoration from a snapshot.
@Tag("slow")
final class DeletedZoneStoreTest {
  private static final ZoneId ZONE = ZoneId.parse("a.example.");
  private static final int OLD = 1;
  private static final int NOW = 2;

  private final NameHash hasher = new NameHash(5);
  private final ZoneTextLoader loader = new ZoneTextLoader(hasher, InstantSource.system());
  private GroupState state = state();
  private long index;
  private long millis = 1_000;
  private List<ZoneSerial> serials = List.of();

  private GroupState state() {
    var store = new ZoneStore(hasher, ZoneValidator.NONE);
    var made = new GroupState(store, new ProposedVersions(store));
    made.subscribe(
        (_, results) -> results.values().forEach(result -> serials = assertDone(result).zones()));
    return made;
  }

  private static ApplyResult.Done assertDone(ApplyResult result) {
    assertTrue(result instanceof ApplyResult.Done, result.toString());
    return (ApplyResult.Done) result;
  }

  private ByteString request() {
    return ByteString.copyFromUtf8("request " + index);
  }

  private void apply(int format, List<ZoneResult> zones) {
    index++;
    var changeset =
        FinishedChangeset.newBuilder()
            .setRequestId(request())
            .setAuthor("alice")
            .setComment("step " + index)
            .addAllZones(zones);
    state.apply(
        1,
        index,
        LogEntry.newBuilder()
            .setFormat(format)
            .setTimeMillis(millis)
            .setChangesets(ChangesetBatch.newBuilder().addChangesets(changeset))
            .build());
  }

  /// Returns the creation of a zone with an SOA record, an NS record and the given number of A
  /// records.
  private ZoneResult creation(ZoneId zone, int serial, int addresses) {
    var text = new StringBuilder("@ 300 SOA ns host " + serial + " 7200 3600 1209600 300\n");
    text.append("@ 300 NS ns.example.\n");
    for (int i = 0; i < addresses; i++) {
      text.append('h').append(i).append(" 60 A 192.0.2.1\n");
    }
    byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
    var source = new TextSource("text", bytes.length, () -> new ByteArrayInputStream(bytes));
    var version = loader.load(source, zone, _ -> {}).version().orElseThrow();
    var stream = new ByteArrayOutputStream();
    try {
      CanonicalZoneWriter.write(version, stream);
      return ZoneResult.newBuilder()
          .setOrigin(ZoneMessages.zone(zone))
          .setAfter(ZoneMessages.state(VersionStamp.of(version)))
          .setStream(ByteString.copyFrom(stream.toByteArray()))
          .build();
    } catch (IOException e) {
      throw new AssertionError(e);
    } finally {
      version.release();
    }
  }

  private static ZoneResult removal(ZoneResult creation) {
    return ZoneResult.newBuilder()
        .setOrigin(creation.getOrigin())
        .setBefore(creation.getAfter())
        .build();
  }

  private void createAndDelete(int format, ZoneId zone, int serial, int addresses) {
    var creation = creation(zone, serial, addresses);
    apply(format, List.of(creation));
    apply(format, List.of(removal(creation)));
  }

  private List<String> comments() {
    return state.history(ZONE).orElse(List.of()).stream().map(HistoryRecord::getComment).toList();
  }

  private static byte[] snapshot(GroupState of) throws IOException {
    var out = new ByteArrayOutputStream();
    try (var frozen = of.snapshot().orElseThrow()) {
      frozen.writeTo(out);
    }
    return out.toByteArray();
  }

  @Test
  void entriesOfTheFirstReleaseForgetTheHistory() {
    createAndDelete(OLD, ZONE, 5, 1);
    assertTrue(state.history(ZONE).isEmpty());
    assertTrue(state.deletedZones().isEmpty());
    assertFalse(serials.getFirst().getRecoverable());

    createAndDelete(NOW, ZONE, 5, 1);
    apply(OLD, List.of(creation(ZONE, 9, 1)));
    assertEquals(List.of("step 5"), comments());
  }

  @Test
  void aRecreatedZoneContinuesTheHistory() {
    createAndDelete(NOW, ZONE, 5, 1);

    assertTrue(serials.getFirst().getRecoverable());
    assertEquals(List.of("step 2", "step 1"), comments());
    assertTrue(state.lastChange(ZONE).isEmpty());
    var deleted = state.deletedZones().getFirst();
    assertEquals(ZONE, deleted.zone());
    assertEquals(5, deleted.serial());
    assertEquals(3, deleted.records().orElseThrow());
    assertEquals("alice", deleted.deletion().getAuthor());
    assertTrue(deleted.deletion().getDeleted());

    apply(NOW, List.of(creation(ZONE, 6, 2)));
    assertEquals(List.of("step 3", "step 2", "step 1"), comments());
    assertTrue(state.deletedZones().isEmpty());
    assertTrue(state.changesBackTo(ZONE, 5).isEmpty());
  }

  @Test
  void anUndeletedZoneCanRollBackPastItsDeletion() {
    createAndDelete(NOW, ZONE, 5, 1);
    apply(NOW, List.of(creation(ZONE, 6, 1)));
    var back = state.changesBackTo(ZONE, 5).orElseThrow();
    assertEquals(1, back.size());
    assertEquals(5, state.history(ZONE).orElseThrow().getFirst().getBefore().getSerial());
  }

  @Test
  void aMoveBetweenGroupsDeletesNothing() {
    var creation = creation(ZONE, 5, 1);
    apply(NOW, List.of(creation));
    var key = Settings.key(Kind.PLACED_ZONE, ZONE.toString());
    var moving = PlacedZone.newBuilder().setMove(ByteString.copyFromUtf8("move"));
    index++;
    var change =
        SettingsChange.newBuilder()
            .setRequestId(request())
            .addSet(Setting.newBuilder().setKey(key).setPlacedZone(moving));
    state.apply(1, index, LogEntry.newBuilder().setFormat(NOW).setSettings(change).build());

    apply(NOW, List.of(removal(creation)));
    assertTrue(state.history(ZONE).isEmpty());
  }

  @Test
  void aSnapshotContainsTombstones() throws IOException {
    createAndDelete(NOW, ZONE, 5, 1);
    createAndDelete(NOW, ZoneId.parse("b.example."), 7, 2);
    apply(NOW, List.of(creation(ZoneId.parse("c.example."), 1, 1)));

    var written = snapshot(state);
    var another = state();
    another.restore(new ByteArrayInputStream(written), index, 1);

    assertEquals(state.deletedZones(), another.deletedZones());
    assertEquals(2, another.deletedZones().size());
    assertEquals(state.history(ZONE), another.history(ZONE));
    assertEquals(state.position().digest(), another.position().digest());
    assertEquals(ByteString.copyFrom(written), ByteString.copyFrom(snapshot(another)));
    try (var content = another.leaseDeleted(ZONE).orElseThrow()) {
      assertEquals(5, content.get().serial());
    }
  }

  @Test
  void theTtlOfADeletedZoneIsRememberedInSnapshotsAndByItsSuccessor() throws IOException {
    createAndDelete(10, ZONE, 5, 1);
    var expected = List.of(ReplacedTtl.newBuilder().setSeconds(300).setTimeMillis(millis).build());
    var written = snapshot(state);
    state = state();
    state.restore(new ByteArrayInputStream(written), index, 1);
    apply(10, List.of(creation(ZONE, 6, 1)));
    assertEquals(expected, state.replacedTtls(ZONE));
  }

  /// Earlier versions stop reading a backup after its `tail` stream.
  @Test
  void aBackupHasDeletedZonesAfterItsTail() throws IOException {
    createAndDelete(NOW, ZONE, 5, 1);
    apply(NOW, List.of(creation(ZoneId.parse("c.example."), 1, 1)));
    var names = new ArrayList<String>();
    var streams = new ByteArrayOutputStream();
    SnapshotStreams.split(
        new ByteArrayInputStream(snapshot(state)),
        new SnapshotStreams.Sink() {
          @Override
          public void begin(String name) {
            names.add(name);
          }

          @Override
          public ByteArrayOutputStream out() {
            return streams;
          }
        });
    assertEquals(List.of("head", "zone c.example.", "tail", "deleted " + ZONE), names);

    var another = state();
    another.restore(new ByteArrayInputStream(streams.toByteArray()), index, 1);
    assertTrue(another.deletedZones().isEmpty());
    assertEquals(state.position().digest(), another.position().digest());
    var frames = new SnapshotFrames.Reader(new ByteArrayInputStream(streams.toByteArray()));
    SnapshotPart part = frames.read();
    while (!part.hasTrailer()) {
      part = frames.read();
    }
    assertEquals(1, part.getTrailer().getZones());
  }

  @Test
  void theOldestTombstonesAreEvictedFirst() {
    var zones = new ArrayList<ZoneResult>();
    for (int i = 0; i < DeletedZoneStore.ZONES_MAX + 2; i++) {
      zones.add(creation(ZoneId.parse("z" + i + ".example."), 1, 0));
    }
    apply(NOW, zones);
    apply(NOW, zones.stream().map(DeletedZoneStoreTest::removal).toList());
    var left = state.deletedZones();
    assertEquals(DeletedZoneStore.ZONES_MAX, left.size());
    assertEquals("z2.example.", left.getLast().zone().toString());

    millis += DeletedZoneStore.RETENTION_MILLIS;
    createAndDelete(NOW, ZONE, 1, 1);
    assertEquals(DeletedZoneStore.ZONES_MAX, state.deletedZones().size());
    millis++;
    apply(NOW, List.of());
    assertEquals(List.of(ZONE), state.deletedZones().stream().map(DeletedZone::zone).toList());
  }

  @Test
  void anOversizedZoneKeepsOnlyHistoryAndSerial() {
    int half = (int) DeletedZoneStore.RECORDS_MAX / 2;
    createAndDelete(NOW, ZONE, 5, half);
    createAndDelete(NOW, ZoneId.parse("b.example."), 6, half);
    var left = state.deletedZones();
    assertTrue(left.getFirst().records().isPresent());
    assertTrue(left.getLast().records().isEmpty());
    assertEquals(5, left.getLast().serial());
    assertTrue(state.leaseDeleted(ZONE).isEmpty());

    createAndDelete(NOW, ZoneId.parse("c.example."), 7, 2 * half);
    assertFalse(serials.getFirst().getRecoverable());
    assertEquals(7, state.deletedZones().getFirst().serial());
    assertTrue(state.deletedZones().get(1).records().isPresent());
  }
}
