package io.swarmdns.backup.care;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.archive.TestJournal;
import io.swarmdns.backup.care.VaultVerifier.Step;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.Room;
import io.swarmdns.backup.vault.TestRetention;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VersionedStore;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.Lineage;
import io.swarmdns.testkit.fault.Faults;
import io.swarmdns.testkit.fault.Faults.Operation;
import io.swarmdns.testkit.fault.FaultyFileSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The vault has three daily backups, each with two journal segments. Only the last two are
/// retained.
class VaultVerifierTest {
  private static final long DAY = 86_400;
  private static final long NOW = Instant.parse("2025-01-01T12:00:00Z").getEpochSecond();
  private static final Duration KEPT = Duration.ofHours(36);
  private static final PointSigner SIGNER =
      new PointSigner(ByteString.copyFromUtf8("sixteen bytes..."), new byte[] {7});
  private static final PointSigner OTHER =
      new PointSigner(ByteString.copyFromUtf8("another cluster."), new byte[] {8});
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Recipient ALICE = BackupIdentity.create(SIGNER.keys(), RANDOM).recipient();
  private static final ObjectName EXPIRED = ObjectName.ofPoint(0, NOW - 3 * DAY);
  private static final ObjectName OLDER = ObjectName.ofPoint(0, NOW - 2 * DAY);
  private static final ObjectName NEWEST = ObjectName.ofPoint(0, NOW - DAY);

  @TempDir Path home;

  private DirectoryVault vault;
  private DirectoryVault copy;
  private VaultVerifier verifier;

  @BeforeEach
  void saveBackups() throws IOException {
    vault = new DirectoryVault(home.resolve("vault"));
    copy = new DirectoryVault(home.resolve("copy"));
    verifier = new VaultVerifier(vault, SIGNER.keys(), Pace.NONE);
    var previous = save(SIGNER, EXPIRED, 10, ByteString.EMPTY);
    save(SIGNER, NEWEST, 14, save(SIGNER, OLDER, 12, previous));
    for (var name : vault.list("")) {
      copy.put(name, vault.read(name, ObjectName.POINT_BYTES_MAX));
    }
  }

  private ByteString save(PointSigner signer, ObjectName point, long index, ByteString previous)
      throws IOException {
    var epoch = Epoch.begin(vault, signer, List.of(ALICE), List.of(), RANDOM);
    for (long after = index; after < index + 2; after++) {
      var entry = JournalEntry.newBuilder().setIndex(after + 1).build();
      TestJournal.add(
          vault,
          epoch,
          new TestJournal.Range(0, 1, after, after + 1),
          List.of(entry),
          signer,
          RANDOM);
    }
    try (var writer = new ArchiveWriter(vault, epoch, RANDOM)) {
      writer.begin("stream");
      writer.write(new byte[1000]);
      var state =
          new Points.State(
              0, point.sequence(), previous, index, 1, point.sequence() * 1000, List.of(0));
      return Points.add(
          vault,
          epoch,
          state,
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          writer.finish(),
          signer);
    } finally {
      for (var name : vault.list("")) {
        Files.setLastModifiedTime(file(name), FileTime.from(Instant.ofEpochSecond(NOW - 3 * DAY)));
      }
    }
  }

  private Path file(ObjectName name) {
    return vault.directory().resolve(name.text());
  }

  private static ObjectName segment(long after) {
    return ObjectName.ofJournal(0, 1, after, after + 1);
  }

  private List<ObjectName> objectsOf(ObjectName point) throws IOException {
    return StoredContents.point(copy.read(point, ObjectName.POINT_BYTES_MAX)).objects();
  }

  private VaultVerifier.Report run(Map<String, Vault> sources, Step... steps) throws Exception {
    var policy = TestRetention.at(NOW, new Keeping(KEPT, KEPT, KEPT, KEPT));
    return verifier.run(
        new VaultVerifier.Task(
            Map.of(NEWEST, 16L), _ -> true, Optional.of(policy), sources, Set.of(steps)));
  }

  private List<ObjectName> lost(Step... steps) throws Exception {
    return run(Map.of(), steps).losses().stream().map(Loss::point).toList();
  }

  private void flip(ObjectName name, int offset) throws IOException {
    var modified = Files.getLastModifiedTime(file(name));
    byte[] bytes = Files.readAllBytes(file(name));
    bytes[offset] ^= 1;
    Files.setLastModifiedTime(Files.write(file(name), bytes), modified);
  }

  private void assertSameAsCopy() throws IOException {
    assertEquals(copy.list(""), vault.list(""));
    for (var name : copy.list("")) {
      assertEquals(
          -1, Files.mismatch(file(name), copy.directory().resolve(name.text())), name.text());
    }
  }

  @Test
  void anHourlyRunFindsAndRepairsEveryTruncatedObject() throws Exception {
    for (var name : vault.list("")) {
      verifier = new VaultVerifier(vault, SIGNER.keys(), Pace.NONE);
      Files.write(file(name), new byte[0]);

      assertEquals(1, lost().size(), name.text());
      assertEquals(List.of(), run(Map.of("copy", copy)).losses(), name.text());
      assertSameAsCopy();
    }
  }

  /// The byte at offset 10 is part of the cluster ID of a signed object.
  @Test
  void onlyACompleteReadFindsAFlippedBit() throws Exception {
    assertEquals(List.of(), lost());
    for (var name : vault.list("")) {
      flip(name, 10);

      assertEquals(List.of(), lost(), name.text());
      assertEquals(List.of(name), run(Map.of("copy", copy), Step.READ_ALL).damaged());
      assertSameAsCopy();
    }
  }

  @Test
  void anEmptiedVaultIsRefilledWithTheRetainedBackups() throws Exception {
    run(Map.of(), Step.PRUNE);
    var retained = vault.list("");
    for (var name : retained) {
      vault.delete(name);
    }
    assertEquals(List.of(NEWEST), lost());

    assertEquals(List.of(), run(Map.of("copy", copy)).losses());
    assertEquals(retained, vault.list(""));
  }

  @Test
  void aMissingSegmentIsALossUnlessItEndsAnOlderJournal() throws Exception {
    vault.delete(segment(13));
    assertEquals(List.of(), lost());
    assertEquals(List.of(OLDER), run(Map.of()).gaps());

    vault.delete(segment(10));
    vault.delete(segment(15));
    assertEquals(List.of(NEWEST, EXPIRED), lost());
  }

  /// Verifies the vault through a file system in which the selected calls fail.
  private void injectFaults(Faults faults) {
    var files = new FaultyFileSystem(faults, InstantSource.system());
    verifier =
        new VaultVerifier(
            new DirectoryVault(files.wrap(vault.directory())), SIGNER.keys(), Pace.NONE);
  }

  /// Makes an object unreadable until its file is replaced.
  private void addBadSector(ObjectName name) {
    var bad = fileKey(name);
    injectFaults((operation, path) ->
        operation == Operation.READ && path.endsWith(name.text()) && fileKey(name).equals(bad));
  }

  private Object fileKey(ObjectName name) {
    try {
      return Files.readAttributes(file(name), BasicFileAttributes.class).fileKey();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Reads everything once, and then verifies the changes.
  private VaultVerifier.Report runRepeatedly(int runs, Map<String, Vault> sources)
      throws Exception {
    var report = run(sources, Step.READ_ALL);
    for (int i = 1; i < runs; i++) {
      assertEquals(List.of(), report.stored());
      report = run(sources);
    }
    return report;
  }

  @Test
  void everyObjectWithALastingIoErrorIsReplaced() throws Exception {
    for (var name : vault.list("")) {
      addBadSector(name);

      var report = runRepeatedly(ReadFailures.RUNS_MIN, Map.of("copy", copy));

      assertEquals(List.of(name), report.stored());
      assertEquals(List.of(), report.losses());
      assertSameAsCopy();
    }
  }

  @Test
  void aLastingIoErrorWithoutACopyKeepsTheObjectAndRequestsABackup() throws Exception {
    addBadSector(objectsOf(NEWEST).getLast());

    var report = runRepeatedly(ReadFailures.RUNS_MIN, Map.of());

    assertTrue(report.losses().getFirst().needsNewBackup());
    assertSameAsCopy();
  }

  @Test
  void transientErrorsDoNotAddUp() throws Exception {
    var isFailing = new AtomicBoolean();
    injectFaults((operation, path) ->
        isFailing.get() && operation == Operation.READ && path.endsWith(NEWEST.text()));

    for (int i = 0; i < ReadFailures.RUNS_MIN; i++) {
      isFailing.set(true);
      assertEquals(
          List.of(), runRepeatedly(ReadFailures.RUNS_MIN - 1, Map.of("copy", copy)).stored());
      isFailing.set(false);
      assertEquals(List.of(), lost());
    }
  }

  /// After a restart, the packs count as intact without being read.
  @Test
  void anOutageOfAllReadsReplacesNothing() throws Exception {
    injectFaults((operation, _) -> operation == Operation.READ);

    for (int i = 0; i <= ReadFailures.RUNS_MIN; i++) {
      assertEquals(List.of(), run(Map.of("copy", copy)).stored());
    }
  }

  @ParameterizedTest
  @CsvSource({"shared", "other size"})
  void anUnreadableObjectThatMayHaveAnotherWriterIsNotReplaced(String sign) throws Exception {
    if (sign.equals("shared")) {
      save(OTHER, ObjectName.ofPoint(0, NOW - 9 * DAY), 1, ByteString.EMPTY);
    } else {
      Files.write(file(segment(15)), new byte[100]);
    }
    addBadSector(segment(15));

    var report = runRepeatedly(ReadFailures.RUNS_MIN, Map.of("copy", copy));

    assertEquals(List.of(), report.stored());
    assertEquals(NEWEST, report.losses().getFirst().point());
  }

  /// Copies all objects to a bucket, and overwrites each one twice.
  private OwnVault overwrittenBucket(VersionedStore store) throws IOException {
    var bucket = store.place().open();
    for (var name : copy.list("")) {
      bucket.put(name, copy.read(name, ObjectName.POINT_BYTES_MAX));
      store.overwrite(name, new byte[1]);
      store.overwrite(name, new byte[2]);
    }
    return bucket;
  }

  @Test
  void aBucketIsRepairedFromItsOwnEarlierVersions() throws Exception {
    try (var store = new VersionedStore(home)) {
      var bucket = overwrittenBucket(store);
      verifier = new VaultVerifier(bucket, SIGNER.keys(), Pace.NONE);

      assertEquals(List.of(), lost(Step.READ_ALL));

      for (var name : copy.list("")) {
        assertArrayEquals(
            Files.readAllBytes(file(name)), bucket.read(name, ObjectName.POINT_BYTES_MAX));
      }
    }
  }

  @Test
  void aVaultIsRepairedFromTheEarlierVersionsOfAnotherVault() throws Exception {
    try (var store = new VersionedStore(home)) {
      for (var name : vault.list("")) {
        flip(name, 10);
      }

      var report = run(Map.of("bucket", overwrittenBucket(store)), Step.READ_ALL);

      assertEquals(List.of(), report.losses());
      assertSameAsCopy();
    }
  }

  @Test
  void anObjectThatTheStoreWithholdsIsNeverReplaced() throws Exception {
    try (var store = new VersionedStore(home)) {
      verifier = new VaultVerifier(store.place().open(), SIGNER.keys(), Pace.NONE);
      run(Map.of("copy", copy));
      var pack = objectsOf(OLDER).getLast();
      store.archive(pack);

      for (int i = 0; i < ReadFailures.RUNS_MIN; i++) {
        assertFalse(run(Map.of("copy", copy)).stored().contains(pack));
      }
    }
  }

  @Test
  void anUnreadableObjectIsAtFirstOnlyReported() throws Exception {
    var pack = objectsOf(NEWEST).getLast();
    Files.delete(file(pack));
    Files.createDirectory(file(pack));

    var loss = run(Map.of("copy", copy), Step.READ_ALL).losses().getFirst();

    assertTrue(loss.causes().getFirst().startsWith(pack + " cannot be read"), loss.toString());
    assertFalse(loss.needsNewBackup());
    assertTrue(Files.isDirectory(file(pack)));
  }

  @Test
  void theNewestIntactBackupIsKeptWithAllLaterJournals() throws Exception {
    vault.delete(objectsOf(NEWEST).getLast());
    vault.delete(objectsOf(OLDER).getLast());

    assertEquals(0, run(Map.of(), Step.PRUNE).pruning().deleted());
  }

  @Test
  void aDamagedPointKeepsWhatItCouldNeedWhileOtherBackupsExpire() throws Exception {
    Files.write(file(NEWEST), new byte[0]);

    assertEquals(List.of(EXPIRED), run(Map.of(), Step.PRUNE).pruning().expired());

    assertEquals(List.of(OLDER, NEWEST), vault.list(ObjectName.POINTS));
    assertEquals(List.of(), vault.lacking(objectsOf(NEWEST)));
    assertTrue(vault.has(segment(15)));
  }

  @Test
  void aDamagedPointExpiresOnceALaterCompleteBackupHasOutlivedTheRetention() throws Exception {
    Files.write(file(OLDER), new byte[0]);
    Files.write(file(EXPIRED), new byte[0]);
    assertEquals(List.of(OLDER, EXPIRED), lost(Step.PRUNE));

    vault.replace(OLDER, copy.read(OLDER, ObjectName.POINT_BYTES_MAX));
    var pack = objectsOf(OLDER).getLast();
    vault.delete(pack);
    assertEquals(List.of(OLDER, EXPIRED), lost(Step.PRUNE));

    vault.put(pack, copy.read(pack, ObjectName.POINT_BYTES_MAX));
    assertEquals(List.of(), lost(Step.PRUNE));
    assertEquals(List.of(OLDER, NEWEST), vault.list(ObjectName.POINTS));
  }

  @Test
  void anOlderBackupThatOnlyAnotherVaultListsIsALossOnlyIfThisVaultRefusesIt() throws Exception {
    var pack = objectsOf(OLDER).getLast();
    vault.delete(OLDER);
    vault.delete(pack);
    verifier =
        new VaultVerifier(
            new DirectoryVault(vault.directory(), new Room(0, 1)), SIGNER.keys(), Pace.NONE);
    assertEquals(OLDER, run(Map.of("copy", copy)).losses().getFirst().point());

    Files.write(copy.directory().resolve(pack.text()), new byte[0]);

    assertEquals(List.of(), run(Map.of("copy", copy)).losses());
  }

  @Test
  void theKeyOfADamagedSegmentIsKeptForItsRepair() throws Exception {
    var epoch = Epoch.begin(vault, SIGNER, List.of(ALICE), List.of(), RANDOM);
    var entry = JournalEntry.newBuilder().setIndex(17).build();
    TestJournal.add(
        vault, epoch, new TestJournal.Range(0, 1, 16, 17), List.of(entry), SIGNER, RANDOM);
    var key = ObjectName.ofKey(epoch.id());
    Files.setLastModifiedTime(file(key), FileTime.from(Instant.ofEpochSecond(NOW - 3 * DAY)));
    Files.write(file(segment(16)), new byte[0]);

    assertEquals(List.of(EXPIRED), run(Map.of(), Step.PRUNE).pruning().expired());

    assertTrue(vault.has(key));
  }

  @Test
  void theObjectsOfAnotherClusterAreNeitherChangedNorReported() throws Exception {
    var foreignPoint = ObjectName.ofPoint(0, NOW - 9 * DAY);
    save(OTHER, foreignPoint, 1, ByteString.EMPTY);
    var foreign = copy.lacking(vault.list(""));

    assertEquals(List.of(), lost(Step.READ_ALL, Step.PRUNE));

    assertEquals(List.of(), vault.lacking(foreign));
    assertFalse(vault.has(EXPIRED));
  }

  @Test
  void aTruncatedObjectOfAnotherClusterIsReportedButNeitherReplacedNorDeleted() throws Exception {
    var scratch = new DirectoryVault(home.resolve("other"));
    var epoch = Epoch.begin(scratch, OTHER, List.of(ALICE), List.of(), RANDOM);
    for (long after : List.of(10L, 15L)) {
      var entries = List.of(JournalEntry.newBuilder().setIndex(after + 1).build());
      var name =
          TestJournal.add(
              scratch,
              epoch,
              new TestJournal.Range(0, 1, after, after + 1),
              entries,
              OTHER,
              RANDOM);
      Files.write(file(name), Arrays.copyOf(scratch.read(name, ObjectName.POINT_BYTES_MAX), 100));
      Files.setLastModifiedTime(file(name), FileTime.from(Instant.ofEpochSecond(NOW - 3 * DAY)));
    }

    var report = run(Map.of("copy", copy), Step.READ_ALL, Step.PRUNE);

    assertEquals(List.of(NEWEST), report.losses().stream().map(Loss::point).toList());
    assertFalse(vault.has(EXPIRED));
    assertEquals(100, Files.size(file(segment(10))));
    assertEquals(100, Files.size(file(segment(15))));
  }

  /// The cluster ID of a restore point starts at offset 7.
  @ParameterizedTest
  @CsvSource({"1, false, true", "1, true, true", "16, true, false"})
  void anOwnPointWithDamageInAndAfterItsClusterIdIsNeverSkipped(
      int flippedIdBytes, boolean isTruncated, boolean isRepaired) throws Exception {
    for (int i = 0; i < flippedIdBytes; i++) {
      flip(NEWEST, 7 + i);
    }
    flip(NEWEST, (int) Files.size(file(NEWEST)) - 1);
    if (isTruncated) {
      Files.write(file(NEWEST), Arrays.copyOf(Files.readAllBytes(file(NEWEST)), 100));
    }

    var refused = new ArrayList<String>();
    Points.signedBy(SIGNER.keys(), vault, refused);

    assertEquals(1, refused.size());
    assertEquals(List.of(NEWEST), lost());
    assertEquals(isRepaired, run(Map.of("copy", copy)).losses().isEmpty());
  }

  @Test
  void aFullVaultIsPrunedAndThenRepaired() throws Exception {
    var pack = objectsOf(NEWEST).getLast();
    vault.delete(pack);
    long bytes = run(Map.of()).bytes();
    verifier =
        new VaultVerifier(
            new DirectoryVault(vault.directory(), new Room(0, bytes)), SIGNER.keys(), Pace.NONE);

    assertEquals(1, run(Map.of("copy", copy), Step.PRUNE).losses().size());
    assertEquals(List.of(), run(Map.of("copy", copy)).losses());
  }

  @Test
  void anArchivedObjectIsReportedByAnHourlyRun() throws Exception {
    try (var store = new VersionedStore(home)) {
      verifier = new VaultVerifier(store.place().open(), SIGNER.keys(), Pace.NONE);
      assertEquals(List.of(), run(Map.of("copy", copy)).losses());

      store.archive(objectsOf(OLDER).getLast());

      assertEquals(List.of(OLDER), lost());
      verifier = new VaultVerifier(store.place().open(), SIGNER.keys(), Pace.NONE);
      String cause = run(Map.of()).losses().getFirst().causes().getFirst();
      assertTrue(cause.contains("storage class GLACIER"), cause);
    }
  }

  @Test
  void theRetainedObjectsBehindDeleteMarkersAreStoredAgain() throws Exception {
    try (var store = new VersionedStore(home)) {
      var bucket = store.place().open();
      for (var name : copy.list("")) {
        bucket.put(name, copy.read(name, ObjectName.POINT_BYTES_MAX));
      }
      run(Map.of(), Step.PRUNE);
      var expired = vault.lacking(copy.list(""));
      verifier = new VaultVerifier(bucket, SIGNER.keys(), Pace.NONE);
      store.deleteAll();

      assertEquals(List.of(), lost());

      assertEquals(expired, bucket.lacking(copy.list("")));
    }
  }

  @Test
  void aListingThatFailsDeletesNothing() throws Exception {
    var points = vault.directory().resolve("points");
    var elsewhere = Files.move(points, home.resolve("points"));
    Files.createSymbolicLink(points, points); // every access now fails with ELOOP

    assertThrows(IOException.class, () -> run(Map.of(), Step.PRUNE));

    Files.delete(points);
    Files.move(elsewhere, points);
    assertSameAsCopy();
  }
}
