package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.SnapshotHeader;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneDigest;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotImagesTest {
  private static final ZoneId ZONE = ZoneId.parse("large.test..lab");
  private static final DomainName ALIAS = DomainName.parse("alias.large.test.");
  private static final SnapshotHeader HEADER =
      SnapshotHeader.newBuilder().setFormat(FeatureLevel.CURRENT).setTerm(1).setIndex(7).build();

  private final NameHash hasher = new NameHash(107);
  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);
  private final ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
  @TempDir Path directory;

  /// Saves a private zone whose edits include an UPDATE that changes only the letter case.
  @BeforeEach
  void save() throws IOException {
    byte[] text =
        "$PRIVATE\n$TTL 60\n@ SOA ns h 1 1 1 1 1\n@ NS ns\nalias CNAME a.example.\n$GENERATE 1-20000 h$ A 192.0.2.1\n"
            .getBytes(StandardCharsets.UTF_8);
    var loaded =
        new ZoneTextLoader(hasher, InstantSource.system())
            .load(
                new TextSource("text", text.length, () -> new ByteArrayInputStream(text)),
                ZONE,
                _ -> {})
            .version()
            .orElseThrow();
    var version =
        SavedZone.edited(
            loaded,
            List.of(
                new RRsetChange(ALIAS, RrType.CNAME, target("a"), target("A"), true),
                new RRsetChange(
                    DomainName.parse("new.deep.large.test."), RrType.CNAME, null, target("b"))),
            hasher);
    var ledger = new ZoneLedger(_ -> 0);
    ledger.recordChange(
        ZONE,
        List.of(),
        HistoryRecord.newBuilder().setAfter(ZoneMessages.state(VersionStamp.of(version))).build());
    store.commit(List.of(new ZoneChange.Restore(version)));
    try (var frozen =
        new SnapshotImages(directory, hasher)
            .savingAfter(
                SnapshotWriter.freeze(
                    HEADER, Settings.EMPTY, new RequestLedger(), ledger, store))) {
      frozen.writeTo(snapshot);
    }
    ledger.clear();
  }

  private static RRsetData target(String label) {
    return new RRsetData(
        60, List.of(("\1" + label + "\7example\0").getBytes(StandardCharsets.US_ASCII)));
  }

  private static byte[] stream(ZoneVersion version) throws IOException {
    var out = new ByteArrayOutputStream();
    CanonicalZoneWriter.write(version, out);
    return out.toByteArray();
  }

  /// Restores the snapshot, checks the zone, and returns whether it came from the cache.
  private boolean restoresFromCache(NameHash seed) throws IOException {
    var images = new SnapshotImages(directory, seed);
    try (var reader =
        SnapshotReader.read(
            new SnapshotFrames.Reader(new ByteArrayInputStream(snapshot.toByteArray())),
            seed,
            Optional.empty(),
            Optional.of(images))) {
      var version = reader.takeVersions().getFirst();
      assertArrayEquals(
          stream(Objects.requireNonNull(store.current().get(ZONE)).current()), stream(version));
      assertTrue(version.isPrivate());
      assertTrue(version.updated().contains(ALIAS, RrType.CNAME));
      boolean isCached = !images.lacks(version);
      version.release();
      return isCached;
    }
  }

  @Test
  void theCacheGivesExactlyTheZoneOfItsSnapshot() throws IOException {
    assertTrue(restoresFromCache(hasher));
    assertFalse(restoresFromCache(new NameHash(108)));
    var images = new SnapshotImages(directory, hasher);
    var stamp = VersionStamp.of(Objects.requireNonNull(store.current().get(ZONE)).current());
    assertEquals(
        Optional.empty(), images.load(HEADER.toBuilder().setIndex(6).build(), ZONE, stamp));
    assertEquals(
        Optional.empty(),
        images.load(HEADER, ZONE, new VersionStamp(1, new ZoneDigest(1, 2, 3, 4))));
  }

  @Test
  void aDamagedFileIsACacheMiss() throws IOException {
    assertEquals(2, directory.toFile().list().length);
    for (var name : directory.toFile().list()) {
      var file = directory.resolve(name);
      byte[] intact = Files.readAllBytes(file);
      byte[] flipped = intact.clone();
      flipped[intact.length / 2] ^= 1;
      for (byte[] damaged :
          List.of(flipped, Arrays.copyOf(intact, intact.length - 1), new byte[0])) {
        Files.write(file, damaged);
        assertFalse(restoresFromCache(hasher));
      }
      Files.delete(file);
      assertFalse(restoresFromCache(hasher));
      Files.write(file, intact);
    }
  }

  @Test
  void theFilesOfADeletedZoneAreRemoved() {
    new SnapshotImages(directory, hasher)
        .save(
            SnapshotWriter.freeze(
                HEADER, Settings.EMPTY, new RequestLedger(), new ZoneLedger(_ -> 0), store));
    assertEquals(0, directory.toFile().list().length);
  }
}
