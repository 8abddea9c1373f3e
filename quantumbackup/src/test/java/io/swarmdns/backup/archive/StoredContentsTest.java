package io.swarmdns.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StoredContentsTest {
  private static final ByteString CLUSTER = ByteString.copyFromUtf8("sixteen bytes...");

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final SecureRandom random = new SecureRandom();
  private final PointSigner signer = new PointSigner(CLUSTER, new byte[] {7});
  private final BackupIdentity alice = BackupIdentity.create(signer.keys(), random);

  private Epoch save(DirectoryVault vault) throws IOException {
    var epoch = Epoch.begin(vault, signer, List.of(alice.recipient()), List.of(), random);
    try (var writer = new ArchiveWriter(vault, epoch, random)) {
      writer.begin("stream");
      writer.write(new byte[10_000]);
      var state = new Points.State(0, 5, ByteString.EMPTY, 77, 1, 1, List.of(0));
      Points.add(
          vault,
          epoch,
          state,
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          writer.finish(),
          signer);
    }
    return epoch;
  }

  @Test
  void everyFlippedByteOfABackupIsNoticed() throws IOException {
    var vault = new DirectoryVault(directory);
    var epoch = save(vault);
    var entry = List.of(JournalEntry.newBuilder().setIndex(78).build());
    TestJournal.add(vault, epoch, new TestJournal.Range(0, 1, 77, 78), entry, signer, random);
    var names = vault.list("");
    assertEquals(5, names.size());
    for (ObjectName name : names) {
      byte[] bytes = vault.read(name, 1 << 20);
      StoredContents.check(name, bytes, signer.keys());
      // Keys and journal segments are signed like restore points, so sampling their bytes is
      // sufficient.
      int step = name.isPoint() || name.hash().isPresent() ? 1 : 11;
      for (int i = 0; i < bytes.length; i += step) {
        bytes[i] ^= 4;
        String at = name + ", byte " + i;
        assertThrows(IOException.class, () -> StoredContents.check(name, bytes, signer.keys()), at);
        bytes[i] ^= 4;
      }
    }
  }

  @Test
  void referencedObjectsAreListedWithoutAKey() throws IOException {
    var vault = new DirectoryVault(directory);
    var epoch = save(vault);
    var name = ObjectName.ofPoint(0, 5);
    var point = StoredContents.point(vault.read(name, 1 << 20));
    assertEquals(77, point.index());
    var all = new HashSet<>(point.objects());
    all.add(name);
    assertEquals(new HashSet<>(vault.list("")), all);

    byte[] large = new byte[100_000];
    random.nextBytes(large);
    var entry = JournalEntry.newBuilder().setIndex(78).setEntry(ByteString.copyFrom(large));
    var range = new TestJournal.Range(0, 1, 77, 78);
    var journal = TestJournal.add(vault, epoch, range, List.of(entry.build()), signer, random);
    byte[] beginning = Arrays.copyOf(vault.read(journal, 1 << 20), StoredContents.BEGINNING_BYTES);
    assertEquals(ObjectName.ofKey(epoch.id()), StoredContents.keyOfJournal(beginning));
    assertThrows(IOException.class, () -> StoredContents.keyOfJournal(new byte[9]));
    assertThrows(IOException.class, () -> StoredContents.point(new byte[] {1, 2, 3}));
  }
}
