package io.swarmdns.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.Succession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests several clusters that store their backups in one vault, including clusters that were
/// restored from another cluster's backups.
class SavedClustersTest {
  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final SecureRandom random = new SecureRandom();
  private final PointSigner first = signer(1);
  private final BackupIdentity alice = BackupIdentity.create(first.keys(), random);
  private final BackupIdentity bob = BackupIdentity.create(first.keys(), random);

  private static PointSigner signer(int number) {
    var cluster = ByteString.copyFromUtf8(Integer.toString(number).repeat(16));
    return new PointSigner(cluster, new byte[] {(byte) number});
  }

  private OwnVault partOf(PointSigner signer) throws IOException {
    return SwarmPart.of(new DirectoryVault(directory), signer.keys().getSwarm());
  }

  /// Saves an empty backup and a journal segment for the signer's cluster.
  private Epoch save(PointSigner signer, int sequence, List<Succession> successions)
      throws IOException {
    var vault = (DirectoryVault) partOf(signer);
    var recipients = List.of(alice.recipient(), bob.recipient());
    var epoch = Epoch.begin(vault, signer, recipients, successions, random);
    try (var archive = new ArchiveWriter(vault, epoch, random)) {
      var state =
          new Points.State(0, sequence, ByteString.EMPTY, 10, 1, 1000L * sequence, List.of(0));
      Points.add(
          vault,
          epoch,
          state,
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          archive.finish(),
          signer);
    }
    TestJournal.add(vault, epoch, new TestJournal.Range(0, 1, 10, 11), List.of(), signer, random);
    return epoch;
  }

  private static List<SavedClusters.Cluster> trusted(Path place, BackupIdentity identity)
      throws IOException {
    return SavedClusters.in(List.of(VaultPlace.parse(place.toString())), identity).trusted();
  }

  private List<String> found(BackupIdentity identity) throws IOException {
    var found = new ArrayList<String>();
    for (var saved : trusted(directory, identity)) {
      long seconds = saved.lastChange().orElseThrow().getEpochSecond();
      found.add(seconds + " " + saved.identity().signer().hashCode());
    }
    return found;
  }

  private static String shown(int sequence, PointSigner signer) {
    return sequence + " " + signer.keys().hashCode();
  }

  @Test
  void aRecipientOpensBackupsOfEveryRestoredCluster() throws IOException {
    var second = signer(2);
    var third = signer(3);
    var successions = new ArrayList<Succession>();
    var epoch = save(first, 5, successions);
    successions.add(Heirs.prove(partOf(first), epoch, second.keys()));
    epoch = save(second, 6, successions);
    successions.add(Heirs.prove(partOf(second), epoch, third.keys()));
    save(third, 7, successions);
    for (var recipient : List.of(alice, bob)) {
      assertEquals(List.of(shown(5, first), shown(6, second), shown(7, third)), found(recipient));
    }
    for (var saved : trusted(directory, alice)) {
      var refused = new ArrayList<String>();
      assertEquals(1, Points.signedBy(saved.identity().signer(), saved.vault(), refused).size());
      assertEquals(11, TestJournal.read(saved.vault(), 10, saved.identity(), refused));
      assertEquals(List.of(), refused);
    }
  }

  /// Access to the vault is not sufficient to forge a successor cluster.
  @Test
  void aSuccessorWithoutProofIsRejected() throws IOException {
    var thief = signer(2);
    var epoch = save(first, 5, List.of());
    var guessed = new Epoch(epoch.swarm(), epoch.id(), ByteString.copyFrom(new byte[32]));
    save(thief, 6, List.of(Heirs.prove(partOf(first), guessed, thief.keys())));
    assertEquals(List.of(shown(5, first)), found(alice));
    var other = BackupIdentity.create(signer(4).keys(), random);
    assertThrows(IOException.class, () -> found(other));
  }

  @Test
  void eachClusterHasItsOwnPart() throws IOException {
    save(first, 5, List.of());
    var second = signer(2);
    save(second, 6, List.of());
    assertEquals(directory, ((DirectoryVault) partOf(first)).directory());
    assertNotEquals(directory, ((DirectoryVault) partOf(second)).directory());
    assertEquals(4, partOf(first).list("").size());
    assertEquals(4, partOf(second).list("").size());
  }

  /// At startup, a node reads the vault to determine the directory for its backups.
  @Test
  void aDamagedPointDoesNotBlockTheVault() throws IOException {
    save(first, 5, List.of());
    var point = directory.resolve(partOf(first).list("points/").getFirst().text());
    for (byte[] damaged : List.of(new byte[0], new byte[] {1, 2, 3})) {
      Files.write(point, damaged);
      assertEquals(directory, ((DirectoryVault) partOf(first)).directory());
    }
  }

  /// Operators often specify the mount point instead of the backup directory.
  @Test
  void backupsAreFoundBelowAMountPoint() throws IOException {
    save(first, 5, List.of());
    var disk = Files.createTempDirectory("disk");
    var data = Files.createDirectories(disk.resolve("var/lib/swarmdns"));
    Files.move(directory, data.resolve("backup"));
    Files.createDirectory(data.resolve("keys")); // does not make the data directory a vault
    try {
      for (String named : List.of("", "var/lib/swarmdns", "var/lib/swarmdns/backup")) {
        assertEquals(1, trusted(disk.resolve(named), alice).size(), named);
      }
      var nothing = disk.resolve("nothing");
      var missing = assertThrows(IOException.class, () -> trusted(nothing, alice));
      assertTrue(missing.toString().contains("no such directory"), missing.toString());
    } finally {
      Files.move(data.resolve("backup"), directory);
    }
  }
}
