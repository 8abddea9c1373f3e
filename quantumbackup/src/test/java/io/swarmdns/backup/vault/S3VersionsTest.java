package io.swarmdns.backup.vault;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.VersionedStore.Permission;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.core.sync.RequestBody;

/// Tests versioned buckets, in which deleting or replacing an object only hides the previous
/// version. Every bucket with Object Lock is versioned.
@Tag("slow")
class S3VersionsTest {
  private static final ObjectName POINT = ObjectName.ofPoint(3, 1);
  private static final byte[] BYTES = {1, 2, 3};
  private static final Keeping KEEPING =
      new Keeping(Duration.ofDays(1), Duration.ZERO, Duration.ZERO, Duration.ZERO);

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  /// Deletes the object without specifying a version, as an attacker or a cleanup tool would.
  private static void deleteByHand(S3Vault vault, ObjectName name) {
    var _ = vault.client().deleteObject(request -> request.bucket("b").key("dns/" + name));
  }

  @Test
  void aDeletedObjectIsReadFromItsVersion() throws IOException {
    try (var store = new VersionedStore(directory)) {
      var vault = store.place().open();
      vault.put(POINT, BYTES);
      deleteByHand(vault, POINT);
      for (var opened : List.of(vault, store.place().open())) {
        assertEquals(List.of(POINT), opened.list("points/"));
        assertTrue(opened.has(POINT));
        assertArrayEquals(BYTES, opened.read(POINT, 3));
        assertEquals(store.nowSeconds(), opened.modifiedSeconds(POINT));
      }
      assertThrows(NoSuchFileException.class, () -> vault.read(ObjectName.ofPoint(3, 2), 3));
    }
  }

  @Test
  void aDeletedObjectIsUploadedAgain() throws IOException {
    try (var store = new VersionedStore(directory)) {
      var vault = store.place().open();
      vault.put(POINT, BYTES);
      deleteByHand(vault, POINT);
      assertEquals(List.of(POINT), vault.lacking(List.of(POINT)));
      assertTrue(vault.put(POINT, BYTES));
      assertEquals(List.of(), vault.lacking(List.of(POINT)));
      assertFalse(vault.put(POINT, BYTES));
    }
  }

  @Test
  void aReplacedObjectIsReadFromItsEarlierVersion() throws IOException {
    try (var store = new VersionedStore(directory)) {
      var vault = store.place().open();
      vault.put(POINT, BYTES);
      var _ =
          vault
              .client()
              .putObject(
                  request -> request.bucket("b").key("dns/" + POINT),
                  RequestBody.fromBytes(new byte[] {6, 6, 6, 6}));
      var joined = new JoinedVault(List.of(vault), (_, bytes) -> bytes[0] == 1);
      assertArrayEquals(BYTES, joined.read(POINT, 3));
      deleteByHand(vault, POINT);
      assertArrayEquals(BYTES, joined.read(POINT, 4));
    }
  }

  /// The attacker has a node's credentials, but cannot delete versions because the permission is
  /// missing or the versions are locked.
  @Test
  void aBackupSurvivesDeletionAndReplacementOfAllObjects() throws IOException {
    var random = new SecureRandom();
    var signer = new PointSigner(ByteString.copyFromUtf8("sixteen bytes..."), new byte[] {7});
    var alice = BackupIdentity.create(signer.keys(), random);
    var local = new DirectoryVault(directory.resolve("local"));
    var epoch = Epoch.begin(local, signer, List.of(alice.recipient()), List.of(), random);
    try (var archive = new ArchiveWriter(local, epoch, random)) {
      archive.begin("zones");
      archive.write(BYTES);
      var state = new Points.State(0, 5, ByteString.EMPTY, 10, 1, 99, List.of(0));
      Points.add(
          local,
          epoch,
          state,
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          archive.finish(),
          signer);
    }
    try (var store = new VersionedStore(directory)) {
      var vault = store.place().open();
      for (var name : local.list("")) {
        vault.put(name, local.read(name, 1 << 20));
        var _ =
            vault
                .client()
                .putObject(
                    request -> request.bucket("b").key("dns/" + name),
                    RequestBody.fromString("pay, and you get it back"));
        deleteByHand(vault, name);
      }
      var joined = new JoinedVault(List.of(store.place().open()), new ObjectChecks(signer.keys()));
      var points = Points.signedBy(signer.keys(), joined, new ArrayList<>());
      try (var archive = Points.open(joined, points.getFirst(), EpochKeys.of(joined, alice));
          var zones = archive.open("zones")) {
        assertArrayEquals(BYTES, zones.readAllBytes());
      }
    }
  }

  /// Nodes write continuously, and S3 providers charge per request.
  @Test
  void versionsCostNothingWhereNothingIsDeleted() throws IOException {
    try (var store = new VersionedStore(directory)) {
      var vault = store.place().open();
      vault.put(POINT, BYTES);
      assertEquals(List.of("HEAD", "PUT"), store.requests());
      vault.lacking(List.of(POINT, ObjectName.ofPoint(3, 2)));
      assertEquals(List.of("HEAD", "HEAD"), store.requests());
      vault.read(POINT, 3);
      assertEquals(List.of("GET"), store.requests());
      vault.list("");
      assertEquals(2, store.requests().size());
      vault.list("");
      assertEquals(1, store.requests().size());
    }
  }

  @Test
  void aStoreThatDoesNotAnswerIsAFailure() throws IOException {
    S3Vault vault;
    try (var store = new VersionedStore(directory)) {
      vault = store.place().open();
    }
    assertThrows(IOException.class, () -> vault.list(""));
    assertThrows(IOException.class, () -> vault.has(POINT));
    assertThrows(IOException.class, () -> vault.read(POINT, 3));
    assertThrows(IOException.class, () -> vault.put(POINT, BYTES));
    assertThrows(IOException.class, () -> vault.tryDelete(POINT));
    assertThrows(IOException.class, vault::lockSeconds);
  }

  /// Saves a restore point and the key that it references.
  private static ObjectName save(S3Vault vault, long seconds) throws IOException {
    var key = new ObjectName(String.format("keys/%032d", seconds));
    vault.put(key, BYTES);
    var point = ObjectName.ofPoint(0, seconds);
    vault.put(point, ("7\n" + key).getBytes(StandardCharsets.UTF_8));
    return point;
  }

  /// The store cannot send its simulated time in the Date header.
  private static void retain(S3Vault vault, VersionedStore store) throws IOException {
    long now = store.nowSeconds();
    var _ =
        new Retention(vault, new PlainInventory(vault), TestRetention.at(now, KEEPING), now)
            .apply();
  }

  @Test
  void expiredObjectsAreDeletedPermanently() throws IOException {
    try (var store = new VersionedStore(directory)) {
      var vault = store.place().open();
      var old = save(vault, store.nowSeconds());
      deleteByHand(vault, old); // as earlier releases did
      store.pass(Duration.ofDays(3));
      var newest = save(vault, store.nowSeconds());
      store.pass(Duration.ofDays(3));
      retain(vault, store);
      assertEquals(List.of(newest), vault.list("points/"));
      assertEquals(2, store.size());
      retain(vault, store);
      assertEquals(2, store.size());
    }
  }

  @Test
  void aListingMarksTheObjectsBehindDeleteMarkers() throws IOException {
    try (var store = new VersionedStore(directory)) {
      var vault = store.place().open();
      vault.put(POINT, BYTES);
      deleteByHand(vault, POINT);
      assertTrue(vault.listAll().firstEntry().getValue().isHidden());

      vault.put(POINT, BYTES);
      assertFalse(vault.listAll().firstEntry().getValue().isHidden());
    }
  }

  /// An attacker who can only hide restore points must not cause retention to delete the objects
  /// that they reference.
  @Test
  void objectsReferencedByHiddenPointsAreKept() throws IOException {
    try (var store = new VersionedStore(directory)) {
      var vault = store.place().open();
      var point = save(vault, store.nowSeconds());
      deleteByHand(vault, point);
      store.pass(Duration.ofDays(3));
      retain(vault, store);
      assertEquals(2, store.place().open().list("").size());
    }
  }

  @Test
  void aLockedBackupIsKeptWholeAndDeletedLater() throws IOException {
    try (var store = new VersionedStore(directory, 10)) {
      var vault = store.place().open();
      save(vault, store.nowSeconds());
      store.pass(Duration.ofDays(5));
      save(vault, store.nowSeconds());
      store.pass(Duration.ofDays(6)); // the first backup's lock has expired
      save(vault, store.nowSeconds());
      retain(vault, store);
      assertEquals(6, store.size());
      assertEquals(3, vault.list("points/").size());
      store.pass(Duration.ofDays(6)); // the second backup's lock has expired too
      retain(vault, store);
      assertEquals(4, store.size());
      store.pass(Duration.ofDays(6));
      retain(vault, store);
      assertEquals(2, store.size());
    }
  }

  /// An object can be undeletable because of a legal hold, or because of a lock rule that the
  /// credentials may not read.
  @Test
  void anUndeletableObjectGetsNoDeleteMarker() throws IOException {
    try (var store = new VersionedStore(directory, 10)) {
      var vault = store.place().open();
      vault.put(POINT, BYTES);
      vault.tryDelete(POINT);
      assertEquals(1, store.size());
      store.pass(Duration.ofDays(11));
      vault.tryDelete(POINT);
      assertEquals(0, store.size());
      assertEquals(List.of(), vault.list(""));
    }
  }

  @ParameterizedTest
  @EnumSource
  void withFewerPermissionsDeletionAddsADeleteMarker(Permission missing) throws IOException {
    try (var store = new VersionedStore(directory)) {
      store.deny(missing);
      var vault = store.place().open();
      var old = save(vault, store.nowSeconds());
      store.pass(Duration.ofDays(3));
      var newest = save(vault, store.nowSeconds());
      store.pass(Duration.ofDays(3));
      if (missing == Permission.GET_VERSION) {
        deleteByHand(vault, old);
      }
      retain(vault, store);
      assertEquals(List.of(newest), vault.list("points/"));
      assertEquals(2, vault.list("").size());
      int size = store.size();
      retain(vault, store);
      assertEquals(size, store.size());
    }
  }
}
