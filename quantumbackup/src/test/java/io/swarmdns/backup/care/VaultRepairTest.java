package io.swarmdns.backup.care;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.archive.TestJournal;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.TestRetention;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    var epoch = Epoch.begin(vault, signer, List.of(alice.recipient()), List.of(), random);
    try (var writer = new ArchiveWriter(vault, epoch, random)) {
      writer.begin("stream");
      writer.write(new byte[1000]);
      var state =
          new Points.State(0, sequence, ByteString.EMPTY, index, 1, sequence * 1000, List.of(0));
      Points.add(
          vault, epoch, state, Lineage.getDefaultInstance(), PointDates.NONE, writer.finish(), by);
    }
    var entry = JournalEntry.newBuilder().setIndex(index + 1).build();
    var range = new TestJournal.Range(0, 1, index, index + 1);
    TestJournal.add(vault, epoch, range, List.of(entry), by, random);
  }

  private static VaultVerifier.Report verify(
      DirectoryVault vault, PointSigner by, DirectoryVault... others) throws Exception {
    var sources = new LinkedHashMap<String, DirectoryVault>();
    for (var other : others) {
      sources.put(other.directory().toString(), other);
    }
    var policy = Optional.of(TestRetention.at(NOW, KEEPING));
    var task =
        new VaultVerifier.Task(
            Map.of(), _ -> true, policy, sources, Set.of(VaultVerifier.Step.READ_ALL));
    return new VaultVerifier(vault, by.keys(), Pace.NONE).run(task);
  }

  /// Returns the number of restore points that the vault has fetched from the other vaults.
  private long inherit(DirectoryVault vault, DirectoryVault... others) throws Exception {
    return verify(vault, signer, others).stored().stream().filter(ObjectName::isPoint).count();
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
      assertEquals(index + 1, TestJournal.read(vault, index, alice, refused));
      assertEquals(List.of(), refused);
    }
  }

  @Test
  void damagedObjectsAreDetectedAndRefetched() throws Exception {
    save(first, NOW, 10, signer);
    var second = vault("second");
    assertEquals(1, inherit(second, first));
    var names = first.list("");
    assertEquals(5, names.size());
    assertEquals(List.of(), verify(first, signer).damaged());
    for (ObjectName name : names) {
      flip(first, name);
      var outcome = verify(first, signer, second);
      assertEquals(List.of(name), outcome.damaged());
      assertEquals(5, outcome.objects());
      assertEquals(List.of(name), outcome.stored());
      assertEquals(List.of(), outcome.losses(), name.text());
      assertCanBeRestored(first, 1);
    }
  }

  @Test
  void nothingIsLostWithTheWrongSigner() throws Exception {
    save(first, NOW, 10, signer);
    var wrong = new PointSigner(CLUSTER, new byte[] {8});
    assertEquals(List.of(), verify(first, wrong).stored());
    assertCanBeRestored(first, 1);
  }

  @Test
  void damagedDataIsDetectedBeforeAnySignedObjectHasArrived() throws Exception {
    save(first, NOW, 10, signer);
    var data = first.list("objects/").getFirst();
    for (var name : first.list("")) {
      if (!name.equals(data)) {
        first.delete(name);
      }
    }
    flip(first, data);
    assertEquals(List.of(data), verify(first, signer).damaged());
  }

  @Test
  void anObjectWithoutAnIntactCopyIsReported() throws Exception {
    save(first, NOW, 10, signer);
    var key = first.list("keys/").getFirst();
    flip(first, key);
    var report = verify(first, signer, vault("empty"));
    assertEquals(List.of(key), report.damaged());
    assertEquals(first.list("points/"), report.losses().stream().map(Loss::point).toList());
  }

  @Test
  void aNewVaultCopiesPointsWithinItsRetention() throws Exception {
    save(first, NOW - 50 * DAY, 5, signer); // too old
    save(first, NOW - 40 * DAY, 10, signer); // current until three days ago
    save(first, NOW - 3 * DAY, 20, signer);
    save(first, NOW - 3 * DAY + 60, 30, signer); // the last point of that day
    save(first, NOW - 2 * DAY, 40, signer);
    var second = vault("second");
    assertEquals(3, inherit(second, first));
    assertCanBeRestored(second, 3);
    assertEquals(0, inherit(second, first));
  }

  /// A copied forgery would be the last point of its day, so retention would delete the genuine
  /// point.
  @Test
  void aForgedPointIsNotCopied() throws Exception {
    save(first, NOW - 2 * DAY, 10, signer);
    var evil = vault("evil");
    save(evil, NOW - 2 * DAY + 60, 20, new PointSigner(CLUSTER, new byte[] {8}));
    var second = vault("second");
    assertEquals(1, inherit(second, evil, first));
    assertCanBeRestored(second, 1);
  }

  /// Two vaults are missing different objects, and an empty third vault is filled from both.
  @Test
  void twoDamagedVaultsYieldOneIntactVault() throws Exception {
    save(first, NOW, 10, signer);
    var second = vault("second");
    inherit(second, first);
    var names = new ArrayList<>(first.list(""));
    for (int i = 0; i < names.size(); i++) {
      var damaged = i % 2 == 0 ? first : second;
      Files.delete(damaged.directory().resolve(names.get(i).text()));
    }
    var third = vault("third");
    inherit(third, first, second);
    assertCanBeRestored(third, 1);
    assertEquals(new HashSet<>(names), new HashSet<>(third.list("")));
  }
}
