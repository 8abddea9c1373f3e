package io.swarmdns.backup.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.archive.TestJournal;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.Lineage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReferenceReaderTest {
  private static final String PASSPHRASE = "correct horse";

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  @Test
  void theFormatsPageIsEnoughToReadABackup() throws Exception {
    var random = new SecureRandom();
    var cluster = ByteString.copyFromUtf8("sixteen bytes...");
    var signer = new PointSigner(cluster, new byte[] {7});
    var alice = BackupIdentity.create(signer.keys(), random);
    var vault = new DirectoryVault(directory);
    byte[] large = new byte[3 << 20];
    new Random(1).nextBytes(large);
    byte[] small = "example.org.".getBytes(StandardCharsets.US_ASCII);

    var epoch = Epoch.begin(vault, signer, List.of(alice.recipient()), List.of(), random);
    try (var writer = new ArchiveWriter(vault, epoch, random)) {
      writer.begin("large");
      writer.write(large);
      writer.begin("small");
      writer.write(small);
      var state = new Points.State(3, 4711, ByteString.EMPTY, 10, 1, 1000, List.of(3));
      Points.add(
          vault,
          epoch,
          state,
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          writer.finish(),
          signer);
    }

    String file = IdentityFile.write(alice, PASSPHRASE.toCharArray(), random);
    var read = new ReferenceReader(directory, file, PASSPHRASE).read(3);
    assertEquals(List.of("large", "small"), new ArrayList<>(read.keySet()));
    assertArrayEquals(large, read.get("large"));
    assertArrayEquals(small, read.get("small"));
  }

  @Test
  void theFormatsPageIsEnoughToReadAJournal() throws Exception {
    var random = new SecureRandom();
    var cluster = ByteString.copyFromUtf8("sixteen bytes...");
    var signer = new PointSigner(cluster, new byte[] {7});
    var alice = BackupIdentity.create(signer.keys(), random);
    var vault = new DirectoryVault(directory);
    var epoch = Epoch.begin(vault, signer, List.of(alice.recipient()), List.of(), random);
    for (var range :
        List.of(
            new TestJournal.Range(3, 1, 10, 12),
            new TestJournal.Range(3, 2, 11, 14), // written by another leader
            new TestJournal.Range(3, 2, 15, 16))) {
      var entries =
          LongStream.rangeClosed(range.after() + 1, range.last())
              .mapToObj(index ->
                  JournalEntry.newBuilder()
                      .setIndex(index)
                      .setEntry(ByteString.copyFromUtf8("entry " + index))
                      .build())
              .toList();
      TestJournal.add(vault, epoch, range, entries, signer, random);
    }

    String file = IdentityFile.write(alice, PASSPHRASE.toCharArray(), random);
    var read = new ReferenceReader(directory, file, PASSPHRASE).readJournal(3, 10);
    assertEquals(List.of(11L, 12L, 13L, 14L), List.copyOf(read.keySet())); // 15 is missing
    assertEquals("entry 14", new String(read.get(14L), StandardCharsets.US_ASCII));
  }
}
