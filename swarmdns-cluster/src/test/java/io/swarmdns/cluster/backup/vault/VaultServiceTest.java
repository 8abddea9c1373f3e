package io.swarmdns.cluster.backup.vault;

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
import io.swarmdns.cluster.backup.TestBackups;
import io.swarmdns.peer.channel.Caller;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a node's vault service, including its defences against an untrusted uploading node.
@Tag("slow")
class VaultServiceTest {
  private static final long NOW = 1_000_000;
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(NOW));

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  @SuppressWarnings("NullAway.Init") // set by setUp
  private DirectoryVault local;

  @SuppressWarnings("NullAway.Init")
  private TestVaultServer other;

  @BeforeEach
  void setUp() throws IOException {
    local = new DirectoryVault(directory.resolve("own"));
    other = serve("other", Room.ALL);
  }

  private TestVaultServer serve(String name, Room room) throws IOException {
    var vault = new DirectoryVault(directory.resolve(name), room);
    return new TestVaultServer(vault, Optional.of(TestBackups.SIGNER.keys()), CLOCK);
  }

  @AfterEach
  void close() {
    other.close();
  }

  private void uploadAll() throws IOException {
    var names = local.list("");
    for (ObjectName name : other.remote.lacking(names)) {
      other.remote.put(name, local.read(name, 1 << 24));
    }
    assertEquals(List.of(), other.remote.lacking(names));
  }

  private void assertRefused(String why, ObjectName name, byte[] bytes) {
    var failure = assertThrows(IOException.class, () -> other.remote.put(name, bytes));
    assertTrue(String.valueOf(failure.getMessage()).contains(why), failure.toString());
  }

  @Test
  void uploadedObjectsCanBeReadBack() throws IOException {
    var point = TestBackups.save(local, TestBackups.SIGNER, 0, NOW);
    uploadAll();
    assertEquals(local.list(""), other.remote.list(""));
    assertEquals(List.of(point), other.remote.list("points/0/"));
    for (ObjectName name : local.list("")) {
      assertArrayEquals(local.read(name, 1 << 20), other.remote.read(name, 1 << 20));
    }
    assertTrue(TestBackups.canBeRestored(other.vault, 0));
    assertThrows(
        NoSuchFileException.class, () -> other.remote.read(ObjectName.ofPoint(0, 1), 1 << 20));
    assertThrows(IOException.class, () -> other.remote.read(point, 10));
  }

  @Test
  void anObjectIsNotReportedAsMissingIfItsStatusCannotBeRead() throws IOException {
    var point = TestBackups.save(local, TestBackups.SIGNER, 0, NOW);
    uploadAll();
    var file = other.vault.directory().resolve(point.text());
    Files.delete(file);
    Files.createSymbolicLink(file, file); // The loop makes stat(2) fail, also for root.

    var failure = assertThrows(IOException.class, () -> other.remote.has(point));

    assertTrue(String.valueOf(failure.getMessage()).contains("cannot check"), failure.toString());
  }

  @Test
  void aLargeObjectIsSentInChunks() throws IOException {
    byte[] large = new byte[3 * VaultObjectSender.CHUNK_BYTES];
    new Random(1).nextBytes(large);
    ObjectName name;
    try (var draft = local.draft()) {
      draft.write(large);
      var hash = ByteString.copyFrom(draft.keep());
      name = ObjectName.of(StoredObject.newBuilder().setHash(hash).build());
    }
    uploadAll();
    assertArrayEquals(large, other.remote.read(name, large.length));
  }

  @Test
  void nothingCanBeOverwrittenOrDeleted() throws IOException {
    var point = TestBackups.save(local, TestBackups.SIGNER, 0, NOW);
    uploadAll();
    var elsewhere = new DirectoryVault(directory.resolve("elsewhere"));
    TestBackups.save(elsewhere, TestBackups.SIGNER, 0, NOW);
    assertRefused("ALREADY_EXISTS", point, elsewhere.read(point, 1 << 20));
    assertArrayEquals(local.read(point, 1 << 20), other.remote.read(point, 1 << 20));
    assertEquals(
        Set.of("Lack", "Keep", "List", "Give"),
        VaultGrpc.getServiceDescriptor().getMethods().stream()
            .map(MethodDescriptor::getBareMethodName)
            .collect(Collectors.toSet()));
  }

  @Test
  void anOlderPointIsRejected() throws IOException {
    var old = TestBackups.save(local, TestBackups.SIGNER, 0, NOW - 100);
    TestBackups.save(local, TestBackups.SIGNER, 0, NOW);
    byte[] replayed = local.read(old, 1 << 20);
    Files.delete(local.directory().resolve(old.text()));
    uploadAll();
    assertRefused("FAILED_PRECONDITION", old, replayed);
    var ofAnotherGroup = TestBackups.save(local, TestBackups.SIGNER, 1, NOW - 100);
    assertTrue(other.remote.put(ofAnotherGroup, local.read(ofAnotherGroup, 1 << 20)));
  }

  @Test
  void aPointFromTheFutureIsRefused() throws IOException {
    var late = TestBackups.save(local, TestBackups.SIGNER, 0, NOW + 7200);
    assertRefused("future", late, local.read(late, 1 << 20));
  }

  @Test
  void objectsNotSignedByTheClusterAreRejected() throws IOException {
    var mallory = new PointSigner(TestBackups.SIGNER.keys().getSwarm(), new byte[] {8});
    TestBackups.save(local, mallory, 0, NOW);
    for (ObjectName name : local.list("")) {
      if (name.hash().isEmpty()) {
        assertRefused("not signed", name, local.read(name, 1 << 20));
      }
    }
  }

  @Test
  void anObjectWithAnotherHashIsRefused() throws IOException {
    TestBackups.save(local, TestBackups.SIGNER, 0, NOW);
    var name = local.list("objects/").getFirst();
    assertRefused("its hash is", name, new byte[10]);
    assertFalse(other.vault.has(name));
  }

  @Test
  void aDamagedRemoteObjectIsRejected() throws IOException {
    TestBackups.save(local, TestBackups.SIGNER, 0, NOW);
    uploadAll();
    var name = local.list("objects/").getFirst();
    Files.write(other.vault.directory().resolve(name.text()), new byte[10]);
    assertThrows(IOException.class, () -> other.remote.read(name, 1 << 20));
  }

  @Test
  void aFullVaultRejectsUploadsAndKeepsItsObjects() throws IOException {
    var point = TestBackups.save(local, TestBackups.SIGNER, 0, NOW - 1);
    uploadAll();
    long size = 0;
    for (ObjectName name : local.list("")) {
      size += local.size(name);
    }
    try (var full = serve("other", new Room(0, size + 1000))) {
      var next = TestBackups.save(local, TestBackups.SIGNER, 0, NOW);
      var failure =
          assertThrows(IOException.class, () -> full.remote.put(next, local.read(next, 1 << 20)));
      assertTrue(failure.toString().contains("RESOURCE_EXHAUSTED"), failure.toString());
      assertEquals(List.of(point), full.remote.list("points/"));
      assertTrue(TestBackups.canBeRestored(full.vault, 0));
    }
  }

  @Test
  void aNonPrimaryNodeMayUploadOnlyItsOwnFiles() throws IOException {
    var point = TestBackups.save(local, TestBackups.SIGNER, 0, NOW);
    other.restricted = true;
    var pack = local.list("objects/").getFirst();
    assertTrue(other.remote.put(pack, local.read(pack, 1 << 20)));
    assertRefused("node n1 may not store", point, local.read(point, 1 << 20));
    assertRefused("node n1 may not store", ObjectName.ofJournal(0, 1, 2, 3), new byte[1]);
    assertRefused("node n1 may not store", ObjectName.ofFiles("n2", NOW), new byte[1]);
    assertRefused("failed verification", ObjectName.ofFiles("n1", NOW), new byte[1]); // unsigned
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
  void pathTraversalIsRejected() {
    assertThrows(IOException.class, () -> other.remote.list("../"));
    assertThrows(IOException.class, () -> other.remote.list("/etc/"));
    assertThrows(IOException.class, () -> other.remote.list("objects/../../"));
  }
}
