package io.swarmdns.authority.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SnapshotZone;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.canonical.ZonemdCheck;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the ZONEMD records of zones whose serials are raised by a restore or a recovery.
class RestoredZonemdTest {
  private static final int RAISED = 5_000;
  private static final int PIECE_BYTES = 64 << 10;
  private static final String APEX =
      "$TTL 60\n@ SOA a.net. b 1 3600 600 604800 60\n@ NS a.net.\n@ CAA 0 issue \"ca\"\n";
  private static final String SMALL = APEX + "@ ZONEMD 1 1 1 " + "00".repeat(48) + "\n";

  private final NameHash hasher = new NameHash(7);
  private final List<ZoneVersion> versions = new ArrayList<>();

  @AfterEach
  void release() {
    versions.forEach(ZoneVersion::release);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50, PIECE_BYTES})
  void aRestoreRecomputesTheDigest(int pieceBytes) throws IOException {
    var restored = restore(zone("own.", SMALL + "www A 192.0.2.1\n"), pieceBytes);
    assertEquals(RAISED, restored.serial());
    assertEquals(Optional.empty(), ZonemdCheck.problem(restored, List.of()));
  }

  @Test
  void aRestoreRemovesTheDigestOfAZoneWithTooManyRecords() throws IOException {
    assertRemoved("$GENERATE 1-10000 h$ A 192.0.2.1\n");
  }

  @Test
  void aRestoreRemovesTheDigestOfAZoneThatIsTooLargeToLoad() throws IOException {
    int names = SerialRaiser.LOADED_BYTES_MAX / 10_000 + 20;
    assertRemoved("$GENERATE 1-" + names + " h$ OPENPGPKEY " + "AAAA".repeat(3_334) + "\n");
  }

  private void assertRemoved(String records) throws IOException {
    var restored = restore(zone("own.", SMALL + records), PIECE_BYTES);
    assertFalse(UnsignedZonemd.isIn(restored));
    var expected = zone("own.", APEX.replace(" b 1 ", " b " + RAISED + " ") + records);
    assertEquals(VersionStamp.of(expected), VersionStamp.of(restored));
  }

  @Test
  void aRestoreKeepsSecondaryAndPresignedZonesUnchanged() throws IOException {
    var signature = "@ RRSIG SOA 13 1 60 20360101000000 20260101000000 1 @ AAAA\n";
    for (var zone : List.of(zone("secondary.", SMALL), zone("signed.", SMALL + signature))) {
      assertEquals(VersionStamp.of(zone), VersionStamp.of(restore(zone, PIECE_BYTES)));
    }
  }

  @Test
  void aRecoveryRecomputesTheDigest() {
    var zone = zone("own.", SMALL);
    var result = RecoverySerials.raised(zone, RAISED);
    var recovered = SavedZone.editedCopy(zone, result.changes(), hasher);
    versions.add(recovered);
    assertEquals(result.successor(), VersionStamp.of(recovered));
    assertEquals(Optional.empty(), ZonemdCheck.problem(recovered, List.of()));
  }

  private ZoneVersion zone(String origin, String text) {
    var loaded =
        new ZoneTextLoader(hasher, InstantSource.system())
            .load(TextSource.of("text", text), ZoneId.ofOrigin(origin), _ -> {});
    versions.add(loaded.version().orElseThrow(() -> new AssertionError(loaded.problems().list())));
    return versions.getLast();
  }

  /// Also checks that the snapshot's state and history record match the restored content.
  private ZoneVersion restore(ZoneVersion zone, int pieceBytes) throws IOException {
    var parts = new ArrayList<SnapshotPart>();
    var options = new RestoreOptions((_, _) -> RAISED, 0, "restore", "", List.of(), it -> it);
    var raiser =
        new SerialRaiser(parts::add, options, _ -> false, ZoneId.parse("secondary.")::equals);
    var header =
        SnapshotZone.newBuilder()
            .setOrigin(ZoneMessages.zone(zone.id()))
            .setState(ZoneMessages.state(VersionStamp.of(zone)));
    raiser.write(SnapshotPart.newBuilder().setZone(header).build());
    var out = ByteString.newOutput();
    CanonicalZoneWriter.write(zone, out);
    var saved = out.toByteString();
    for (int at = 0; at < saved.size(); at += pieceBytes) {
      var piece = saved.substring(at, Math.min(saved.size(), at + pieceBytes));
      raiser.write(SnapshotPart.newBuilder().setZoneStream(piece).build());
    }
    raiser.end();

    var stream = ByteString.copyFrom(parts.stream().map(SnapshotPart::getZoneStream).toList());
    var restored = CanonicalZoneReader.read(stream.newInput(), hasher, stream.size());
    versions.add(restored);
    var state = ZoneMessages.state(VersionStamp.of(restored));
    var step = parts.getLast().getHistory();
    assertEquals(state, parts.getFirst().getZone().getState());
    assertEquals(state, step.getAfter());
    assertEquals(
        restored.digest(),
        DigestSum.after(zone.digest(), ZoneMessages.changes(step.getChanges().getChangesList())));
    return restored;
  }
}
