package io.swarmdns.cluster.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Room;
import io.swarmdns.gossip.channel.Caller;
import io.swarmdns.proto.StoredObject;
import io.swarmdns.proto.VaultGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that keeps backups, and another one that is not to be trusted.
class VaultServiceTest {
  private static final long NOW = 1_000_000;
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(NOW));

  @TempDir
  @SuppressWarnings("NullAway.Init") // JUnit sets it
  Path directory;

  @SuppressWarnings("NullAway.Init") // setUp makes them
  private DirectoryVault own;

  @SuppressWarnings("NullAway.Init")
  private ServedVault other;

  @BeforeEach
  void setUp() throws IOException {
    own = new DirectoryVault(directory.resolve("own"));
    other = serve("other", Room.ALL);
  }

  private ServedVault serve(String name, Room room) throws IOException {
    var vault = new DirectoryVault(directory.resolve(name), room);
    return new ServedVault(vault, Optional.of(SavedPoint.SIGNER.keys()), CLOCK);
  }

  @AfterEach
  void close() {
    other.close();
  }

  private void giveAll() throws IOException {
    var names = own.list("");
    for (ObjectName name : other.remote.lacking(names)) {
      other.remote.put(name, own.read(name, 1 << 24));
    }
    assertEquals(List.of(), other.remote.lacking(names));
  }

  private void assertRefused(String why, ObjectName name, byte[] bytes) {
    var failure = assertThrows(IOException.class, () -> other.remote.put(name, bytes));
    assertTrue(String.valueOf(failure.getMessage()).contains(why), failure.toString());
  }

  @Test
  void whatIsGivenIsThereAndComesBack() throws IOException {
    var point = SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW);
    giveAll();
    assertEquals(own.list(""), other.remote.list(""));
    assertEquals(List.of(point), other.remote.list("points/0/"));
    for (ObjectName name : own.list("")) {
      assertArrayEquals(own.read(name, 1 << 20), other.remote.read(name, 1 << 20));
    }
    assertTrue(SavedPoint.canBeRestored(other.vault, 0));
    assertThrows(
        NoSuchFileException.class, () -> other.remote.read(ObjectName.ofPoint(0, 1), 1 << 20));
    assertThrows(IOException.class, () -> other.remote.read(point, 10));
  }

  @Test
  void aLargeObjectGoesInPieces() throws IOException {
    byte[] large = new byte[3 * Outgoing.PIECE_BYTES];
    new Random(1).nextBytes(large);
    ObjectName name;
    try (var draft = own.draft()) {
      draft.write(large);
      var hash = ByteString.copyFrom(draft.keep());
      name = ObjectName.of(StoredObject.newBuilder().setHash(hash).build());
    }
    giveAll();
    assertArrayEquals(large, other.remote.read(name, large.length));
  }

  @Test
  void nothingCanBeOverwrittenOrDeleted() throws IOException {
    var point = SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW);
    giveAll();
    var elsewhere = new DirectoryVault(directory.resolve("elsewhere"));
    SavedPoint.save(elsewhere, SavedPoint.SIGNER, 0, NOW);
    assertRefused("ALREADY_EXISTS", point, elsewhere.read(point, 1 << 20));
    assertArrayEquals(own.read(point, 1 << 20), other.remote.read(point, 1 << 20));
    assertEquals(
        Set.of("Lack", "Keep", "List", "Give"),
        VaultGrpc.getServiceDescriptor().getMethods().stream()
            .map(MethodDescriptor::getBareMethodName)
            .collect(Collectors.toSet()));
  }

  @Test
  void anOlderPointIsNotTakenForTheNewest() throws IOException {
    var old = SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW - 100);
    SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW);
    byte[] replayed = own.read(old, 1 << 20);
    Files.delete(own.directory().resolve(old.text()));
    giveAll();
    assertRefused("FAILED_PRECONDITION", old, replayed);
    var ofAnotherGroup = SavedPoint.save(own, SavedPoint.SIGNER, 1, NOW - 100);
    assertTrue(other.remote.put(ofAnotherGroup, own.read(ofAnotherGroup, 1 << 20)));
  }

  @Test
  void aPointFromTheFutureIsRefused() throws IOException {
    var late = SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW + 7200);
    assertRefused("future", late, own.read(late, 1 << 20));
  }

  @Test
  void whatTheSwarmHasNotSignedIsRefused() throws IOException {
    var mallory = new PointSigner(SavedPoint.SIGNER.keys().getSwarm(), new byte[] {8});
    SavedPoint.save(own, mallory, 0, NOW);
    for (ObjectName name : own.list("")) {
      if (name.hash().isEmpty()) {
        assertRefused("not signed", name, own.read(name, 1 << 20));
      }
    }
  }

  @Test
  void anObjectWithAnotherHashIsRefused() throws IOException {
    SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW);
    var name = own.list("objects/").getFirst();
    assertRefused("has the hash", name, new byte[10]);
    assertFalse(other.vault.has(name));
  }

  @Test
  void whatIsDamagedOnTheOthersDiskIsNotTaken() throws IOException {
    SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW);
    giveAll();
    var name = own.list("objects/").getFirst();
    Files.write(other.vault.directory().resolve(name.text()), new byte[10]);
    assertThrows(IOException.class, () -> other.remote.read(name, 1 << 20));
  }

  @Test
  void aFullVaultSaysSoAndKeepsWhatItHas() throws IOException {
    var point = SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW - 1);
    giveAll();
    long size = 0;
    for (ObjectName name : own.list("")) {
      size += own.size(name);
    }
    try (var full = serve("other", new Room(0, size + 1000))) {
      var next = SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW);
      var failure =
          assertThrows(IOException.class, () -> full.remote.put(next, own.read(next, 1 << 20)));
      assertTrue(failure.toString().contains("RESOURCE_EXHAUSTED"), failure.toString());
      assertEquals(List.of(point), full.remote.list("points/"));
      assertTrue(SavedPoint.canBeRestored(full.vault, 0));
    }
  }

  @Test
  void aNodeThatIsNoPrimaryBringsItsOwnFiles() throws IOException {
    var point = SavedPoint.save(own, SavedPoint.SIGNER, 0, NOW);
    other.bound = true;
    var pack = own.list("objects/").getFirst();
    assertTrue(other.remote.put(pack, own.read(pack, 1 << 20)));
    assertRefused("n1 is no primary", point, own.read(point, 1 << 20));
    assertRefused("n1 is no primary", ObjectName.ofJournal(0, 1, 2, 3), new byte[1]);
    assertRefused("n1 is no primary", ObjectName.ofFiles("n2", NOW), new byte[1]);
    assertRefused("is not kept", ObjectName.ofFiles("n1", NOW), new byte[1]); // not signed
  }

  @Test
  void onlyNodesAreServed() {
    other.caller = new Caller.LocalOwner();
    assertThrows(IOException.class, () -> other.remote.list(""));
    assertThrows(IOException.class, () -> other.remote.has(ObjectName.ofPoint(0, 1)));
    assertThrows(IOException.class, () -> other.remote.read(ObjectName.ofPoint(0, 1), 10));
    assertThrows(IOException.class, () -> other.remote.put(ObjectName.ofPoint(0, 1), new byte[1]));
  }

  @Test
  void namesThatLeadElsewhereAreRefused() {
    assertThrows(IOException.class, () -> other.remote.list("../"));
    assertThrows(IOException.class, () -> other.remote.list("/etc/"));
    assertThrows(IOException.class, () -> other.remote.list("objects/../../"));
  }
}
