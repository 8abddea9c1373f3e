package io.swarmdns.backup.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.seal.SealBrokenException;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.SignedPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Verifies that an attacker with write access to a vault, but without keys, can only destroy
/// backups and cannot forge or alter them unnoticed.
class AttackTest {
  private static final ByteString CLUSTER = ByteString.copyFromUtf8("sixteen bytes...");
  private static final int HEADER_BYTES = 74;
  private static final int SEGMENT_BYTES = 16_384;

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final SecureRandom random = new SecureRandom();
  private final PointSigner signer = new PointSigner(CLUSTER, new byte[] {7});
  private final PointSigner mallory = new PointSigner(CLUSTER, new byte[] {8});
  private final BackupIdentity alice = BackupIdentity.create(signer.keys(), random);
  private final BackupIdentity bob = BackupIdentity.create(signer.keys(), random);

  @SuppressWarnings("NullAway.Init") // set by setUp
  private DirectoryVault vault;

  @BeforeEach
  void setUp() {
    vault = new DirectoryVault(directory);
  }

  private static byte[] some(int seed) {
    byte[] bytes = new byte[100_000];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private Epoch epoch(BackupIdentity... recipients) throws IOException {
    return Epoch.begin(
        vault,
        signer,
        Arrays.stream(recipients).map(BackupIdentity::recipient).toList(),
        List.of(),
        random);
  }

  private BackupPoint save(Epoch epoch, int sequence, PointSigner by) throws IOException {
    try (var writer = new ArchiveWriter(vault, epoch, random)) {
      writer.begin("stream");
      writer.write(some(sequence));
      var state =
          new Points.State(
              0, sequence, ByteString.EMPTY, sequence, 1, 1000L * sequence, List.of(0));
      Points.add(
          vault, epoch, state, Lineage.getDefaultInstance(), PointDates.NONE, writer.finish(), by);
    }
    var signed = SignedPoint.parseFrom(vault.read(ObjectName.ofPoint(0, sequence), 1 << 20));
    return BackupPoint.parseFrom(signed.getPoint());
  }

  private byte[] read(Vault from, BackupPoint point, BackupIdentity identity) throws IOException {
    try (var archive = Points.open(from, point, EpochKeys.of(from, identity))) {
      return archive.openAll().readAllBytes();
    }
  }

  /// Returns substitute content for some objects without checking hashes, so only the authenticated
  /// encryption can detect the tampering.
  private record LyingVault(Vault honest, Map<ObjectName, byte[]> lies) implements Vault {
    @Override
    public List<ObjectName> list(String start) throws IOException {
      return honest.list(start);
    }

    @Override
    public boolean has(ObjectName name) throws IOException {
      return honest.has(name);
    }

    @Override
    public byte[] read(ObjectName name, int bytesMax) throws IOException {
      var lie = lies.get(name);
      return lie == null ? honest.read(name, bytesMax) : lie;
    }

    @Override
    public boolean put(ObjectName name, byte[] bytes) throws IOException {
      return honest.put(name, bytes);
    }
  }

  @Test
  void aPackThatEndsAtTheEdgeOfASegmentIsNoticed() throws IOException {
    var point = save(epoch(alice), 1, signer);
    for (var object : List.of(point.getPacks(0), point.getContents())) {
      var name = ObjectName.of(object);
      byte[] whole = vault.read(name, 1 << 20);
      for (int length = HEADER_BYTES; length < whole.length; length += SEGMENT_BYTES) {
        var cut = new LyingVault(vault, Map.of(name, Arrays.copyOf(whole, length)));
        assertThrows(
            SealBrokenException.class,
            () -> read(cut, point, alice),
            name + " truncated to " + length + " bytes");
      }
    }
  }

  /// Both backups are encrypted with the same epoch key, and both segments have the same offset.
  @Test
  void aSegmentOfAnotherBackupIsNoticed() throws IOException {
    var epoch = epoch(alice);
    var first = save(epoch, 1, signer);
    byte[] other = vault.read(ObjectName.of(save(epoch, 2, signer).getPacks(0)), 1 << 20);
    var name = ObjectName.of(first.getPacks(0));
    byte[] spliced = vault.read(name, 1 << 20);
    System.arraycopy(
        other, HEADER_BYTES + SEGMENT_BYTES, spliced, HEADER_BYTES + SEGMENT_BYTES, SEGMENT_BYTES);
    var lying = new LyingVault(vault, Map.of(name, spliced));
    assertThrows(SealBrokenException.class, () -> read(lying, first, alice));
  }

  @Test
  void aPackOfAnotherBackupIsNoticed() throws IOException {
    var epoch = epoch(alice);
    var first = save(epoch, 1, signer);
    var second = save(epoch, 2, signer);
    Files.write(
        directory.resolve(ObjectName.of(first.getPacks(0)).text()),
        vault.read(ObjectName.of(second.getPacks(0)), 1 << 20));
    assertThrows(IOException.class, () -> read(vault, first, alice));
    assertArrayEquals(some(2), read(vault, second, alice));
  }

  /// Recipients' keys are public, so an attacker can encrypt a backup for Alice.
  @Test
  void aForgedBackupIsRejected() throws IOException {
    var real = save(epoch(alice), 1, signer);
    save(epoch(alice), 2, mallory);
    var refused = new ArrayList<String>();
    assertEquals(List.of(real), Points.signedBy(alice.signer(), vault, refused));
    assertEquals(1, refused.size());
  }

  @Test
  void aPointMissingOneSignatureIsRejected() throws IOException {
    save(epoch(alice), 1, signer);
    Path file = directory.resolve(ObjectName.ofPoint(0, 1).text());
    var signed = SignedPoint.parseFrom(Files.readAllBytes(file));
    for (var stripped :
        List.of(
            signed.toBuilder().clearEd25519(),
            signed.toBuilder().clearMlDsa65(),
            signed.toBuilder().clearEd25519().clearMlDsa65())) {
      Files.write(file, stripped.build().toByteArray());
      assertEquals(List.of(), Points.signedBy(alice.signer(), vault, new ArrayList<>()));
    }
  }

  @Test
  void aRemovedRecipientOpensOnlyOlderBackups() throws IOException {
    var before = save(epoch(alice, bob), 1, signer);
    var after = save(epoch(alice), 2, signer);
    assertArrayEquals(some(1), read(vault, before, bob));
    assertThrows(IOException.class, () -> read(vault, after, bob));
    assertArrayEquals(some(2), read(vault, after, alice));
  }

  /// An attacker can wrap a key with Alice's public key and, with write access to the vault,
  /// substitute it for the key of an epoch.
  @Test
  void aForgedKeyIsRejected() throws IOException {
    var point = save(epoch(alice), 1, signer);
    var key =
        EpochKey.newBuilder()
            .setSwarm(CLUSTER)
            .setEpoch(point.getEpoch())
            .addKeys(
                alice
                    .recipient()
                    .wrap(new byte[32], CLUSTER.concat(point.getEpoch()).toByteArray()))
            .build();
    Path file = directory.resolve(ObjectName.ofKey(point.getEpoch()).text());
    var signed = mallory.sign(PointSigner.Kind.KEY, key.toByteArray());
    Files.write(file, signed.toByteArray());
    var failure = assertThrows(IOException.class, () -> read(vault, point, alice));
    assertTrue(failure.toString().contains("not signed"), failure.toString());
  }

  @Test
  void theKeyOfAnotherEpochIsRejected() throws IOException {
    var first = save(epoch(alice), 1, signer);
    var second = save(epoch(alice), 2, signer);
    Files.write(
        directory.resolve(ObjectName.ofKey(first.getEpoch()).text()),
        vault.read(ObjectName.ofKey(second.getEpoch()), 1 << 20));
    var failure = assertThrows(IOException.class, () -> read(vault, first, alice));
    assertTrue(failure.toString().contains("different epoch"), failure.toString());
  }

  /// Simulates a disk that loses acknowledged writes in a power failure, leaving files empty,
  /// truncated or missing. Reading must fail instead of returning wrong data, and must succeed once
  /// the files are restored, as from another vault.
  @Test
  void lostWritesNeverYieldWrongData() throws IOException {
    var point = save(epoch(alice), 1, signer);
    for (ObjectName name : vault.list("")) {
      Path file = directory.resolve(name.text());
      byte[] whole = Files.readAllBytes(file);
      for (int left : new int[] {0, 1, whole.length / 2, whole.length - 1}) {
        Files.write(file, Arrays.copyOf(whole, left));
        assertThrows(
            IOException.class, this::readNewest, name + " truncated to " + left + " bytes");
      }
      Files.delete(file);
      assertThrows(IOException.class, this::readNewest, name + " deleted");
      Files.write(file, whole);
    }
    assertArrayEquals(some(1), read(vault, point, alice));
  }

  private byte[] readNewest() throws IOException {
    var points = Points.signedBy(signer.keys(), vault, new ArrayList<>());
    if (points.isEmpty()) {
      throw new IOException("no valid restore point remains");
    }
    return read(vault, points.getLast(), alice);
  }
}
