package io.swarmdns.backup.care;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.JournalEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how vaults detect damage and repair it from other vaults, without a decryption key.
class VaultRepairTest {
  private static final ByteString CLUSTER = ByteString.copyFromUtf8("sixteen bytes...");
  private static final long NOW = Instant.parse("2026-06-30T12:00:00Z").getEpochSecond();
  private static final long DAY = 86_400;
  private static final Keeping KEEPING =
      new Keeping(Duration.ofDays(1), Duration.ofDays(30), Duration.ZERO, Duration.ZERO);

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final SecureRandom random = new SecureRandom();
  private final PointSigner signer = new PointSigner(CLUSTER, new byte[] {7});
  private final BackupIdentity alice = BackupIdentity.create(signer.keys(), random);

  @SuppressWarnings("NullAway.Init") // set by setUp
  private DirectoryVault first;

  @BeforeEach
  void setUp() {
    first = vault("first");
  }

  private DirectoryVault vault(String name) {
    return new DirectoryVault(directory.resolve(name));
  }

  /// Saves a restore point and the journal entry that follows it.
  private void save(DirectoryVault vault, long sequence, long index, PointSigner by)
      throws IOException {
    var epoch = Epoch.begin(vault, signer, List.of(alice.recipient()), random);
    try (var writer = new ArchiveWriter(vault, epoch, random)) {
      writer.begin("stream");
      writer.write(new byte[1000]);
      var state = new Points.State(0, sequence, ByteString.EMPTY, index, 1, sequence * 1000);
      Points.add(vault, epoch, state, writer.finish(), by);
    }
    var entry = JournalEntry.newBuilder().setIndex(index + 1).build();
    var range = new Journal.Range(0, 1, index, index + 1);
    Journal.add(vault, epoch, range, List.of(entry), by, random);
  }

  private Completion completion(DirectoryVault vault, DirectoryVault... others) {
    return new Completion(vault, List.of(others), signer.keys(), Pace.NONE);
  }

  private void flip(DirectoryVault vault, ObjectName name) throws IOException {
    Path file = vault.directory().resolve(name.text());
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  private void assertCanBeRestored(DirectoryVault vault, int points) throws IOException {
    var refused = new ArrayList<String>();
    var signed = Points.signedBy(signer.keys(), vault, refused);
    assertEquals(List.of(), refused);
    assertEquals(points, signed.size());
    for (var point : signed) {
      var keys = EpochKeys.of(vault, alice);
      try (var archive = Points.open(vault, point, keys)) {
        assertEquals(1000, archive.openAll().readAllBytes().length);
      }
      long index = point.getIndex();
      assertEquals(index + 1, Journal.read(vault, 0, index, signer.keys(), keys, _ -> {}, refused));
      assertEquals(List.of(), refused);
    }
  }

  @Test
  void damagedObjectsAreDetectedAndRefetched() throws Exception {
    save(first, NOW, 10, signer);
    var second = vault("second");
    assertEquals(1, completion(second, first).inherit(0, KEEPING, NOW));
    var names = first.list("");
    assertEquals(5, names.size());
    assertEquals(List.of(), Scrub.run(first, signer.keys(), Pace.NONE).damaged());
    for (ObjectName name : names) {
      flip(first, name);
      var outcome = Scrub.run(first, signer.keys(), Pace.NONE);
      assertEquals(List.of(name), outcome.damaged());
      assertEquals(5, outcome.objects());
      assertFalse(first.has(name));
      assertEquals(List.of(), completion(first, second).mend(), name.text());
      assertCanBeRestored(first, 1);
    }
  }

  @Test
  void nothingIsQuarantinedWithTheWrongSigner() throws Exception {
    save(first, NOW, 10, signer);
    var wrong = new PointSigner(CLUSTER, new byte[] {8}).keys();
    assertThrows(IOException.class, () -> Scrub.run(first, wrong, Pace.NONE));
    assertCanBeRestored(first, 1);
  }

  @Test
  void theTimeOfAScrubIsRecordedOnlyIfItHasVerifiedAnObject() throws Exception {
    assertEquals(0, Scrub.run(first, signer.keys(), Pace.NONE).objects());
    assertEquals(Instant.EPOCH, Scrub.last(first));

    save(first, NOW, 10, signer);
    var _ = Scrub.run(first, signer.keys(), Pace.NONE);
    assertNotEquals(Instant.EPOCH, Scrub.last(first));
  }

  @Test
  void damagedDataIsQuarantinedBeforeAnySignedObjectHasArrived() throws Exception {
    save(first, NOW, 10, signer);
    var data = first.list("objects/").getFirst();
    for (var name : first.list("")) {
      if (!name.equals(data)) {
        first.putAside(name);
      }
    }
    flip(first, data);
    assertEquals(List.of(data), Scrub.run(first, signer.keys(), Pace.NONE).damaged());
  }

  @Test
  void objectsMissingEverywhereAreReported() throws Exception {
    save(first, NOW, 10, signer);
    var key = first.list("keys/").getFirst();
    flip(first, key);
    first.putAside(key);
    assertEquals(List.of(key), completion(first, vault("empty")).mend());
  }

  @Test
  void aNewVaultCopiesPointsWithinItsRetention() throws Exception {
    save(first, NOW - 50 * DAY, 5, signer); // too old
    save(first, NOW - 40 * DAY, 10, signer); // current until three days ago
    save(first, NOW - 3 * DAY, 20, signer);
    save(first, NOW - 3 * DAY + 60, 30, signer); // the last point of that day
    save(first, NOW - 2 * DAY, 40, signer);
    var second = vault("second");
    assertEquals(3, completion(second, first).inherit(0, KEEPING, NOW));
    assertCanBeRestored(second, 3);
    assertEquals(0, completion(second, first).inherit(0, KEEPING, NOW));
  }

  /// A copied forgery would be the last point of its day, so retention would delete the genuine
  /// point.
  @Test
  void aForgedPointIsNotCopied() throws Exception {
    save(first, NOW - 2 * DAY, 10, signer);
    var evil = vault("evil");
    save(evil, NOW - 2 * DAY + 60, 20, new PointSigner(CLUSTER, new byte[] {8}));
    var second = vault("second");
    assertEquals(1, completion(second, evil, first).inherit(0, KEEPING, NOW));
    assertCanBeRestored(second, 1);
  }

  /// Two vaults are missing different objects, and an empty third vault is filled from both.
  @Test
  void twoDamagedVaultsYieldOneIntactVault() throws Exception {
    save(first, NOW, 10, signer);
    var second = vault("second");
    completion(second, first).inherit(0, KEEPING, NOW);
    var names = new ArrayList<>(first.list(""));
    for (int i = 0; i < names.size(); i++) {
      var damaged = i % 2 == 0 ? first : second;
      Files.delete(damaged.directory().resolve(names.get(i).text()));
    }
    var third = vault("third");
    completion(third, first, second).inherit(0, KEEPING, NOW);
    assertCanBeRestored(third, 1);
    assertEquals(new HashSet<>(names), new HashSet<>(third.list("")));
  }
}
