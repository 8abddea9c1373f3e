package io.swarmdns.backup.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinedVaultTest {
  private static final ByteString CLUSTER = ByteString.copyFromUtf8("sixteen bytes...");

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  /// Covers each kind of object: an epoch key, a restore point, a journal segment and a data
  /// object.
  @Test
  void anObjectIsReadFromAVaultWithAnIntactCopy() throws IOException {
    var random = new SecureRandom();
    var signer = new PointSigner(CLUSTER, new byte[] {7});
    var alice = BackupIdentity.create(signer.keys(), random);
    var first = new DirectoryVault(directory.resolve("first"));
    var second = new DirectoryVault(directory.resolve("second"));
    var epoch = Epoch.begin(first, signer, List.of(alice.recipient()), List.of(), random);
    try (var archive = new ArchiveWriter(first, epoch, random)) {
      var state = new Points.State(0, 5, ByteString.EMPTY, 10, 1, 99, List.of(0));
      Points.add(
          first,
          epoch,
          state,
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          archive.finish(),
          signer);
    }
    TestJournal.add(first, epoch, new TestJournal.Range(0, 1, 10, 11), List.of(), signer, random);
    var names = first.list("");
    assertEquals(4, names.size());
    for (var name : names) {
      byte[] good = first.read(name, Integer.MAX_VALUE - 8);
      second.put(name, good);
      var damaged = directory.resolve("first").resolve(name.text());
      byte[] bad = good.clone();
      bad[bad.length / 2] ^= 1;
      Files.write(damaged, bad);
      for (var order : List.of(List.of(first, second), List.of(second, first))) {
        var joined = new JoinedVault(List.copyOf(order), new ObjectChecks(signer.keys()));
        assertArrayEquals(good, joined.read(name, Integer.MAX_VALUE - 8), name.text());
      }
      Files.delete(damaged);
    }
    var joined = new JoinedVault(List.of(first, second), new ObjectChecks(signer.keys()));
    assertEquals(names, joined.list(""));
    assertThrows(NoSuchFileException.class, () -> joined.read(ObjectName.ofPoint(0, 6), 1_000_000));
  }
}
