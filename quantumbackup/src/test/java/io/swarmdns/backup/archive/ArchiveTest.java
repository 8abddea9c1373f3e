package io.swarmdns.backup.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.Points.State;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveTest {
  private static final ByteString CLUSTER = ByteString.copyFromUtf8("sixteen bytes...");
  private static final byte[] CANARY =
      "a-planted-name.example.".getBytes(StandardCharsets.US_ASCII);

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final SecureRandom random = new SecureRandom();
  private final PointSigner signer = new PointSigner(CLUSTER, new byte[] {7});
  private final BackupIdentity alice = BackupIdentity.create(signer.keys(), random);
  private final Map<String, byte[]> streams = new LinkedHashMap<>();

  @SuppressWarnings("NullAway.Init") // set by setUp
  private DirectoryVault vault;

  @BeforeEach
  void setUp() {
    vault = new DirectoryVault(directory);
    streams.put("settings", CANARY);
    streams.put("empty", new byte[0]);
    streams.put("large", some(5 << 20));
    streams.put("small", some(10));
  }

  private static byte[] some(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  /// Saves a backup and returns its signed restore point.
  private ByteString save(long sequence, ByteString previous) throws IOException {
    var epoch = Epoch.begin(vault, signer, List.of(alice.recipient()), List.of(), random);
    try (var writer = new ArchiveWriter(vault, epoch, random)) {
      for (var stream : streams.entrySet()) {
        writer.begin(stream.getKey());
        writer.write(stream.getValue());
      }
      var state = new State(0, sequence, previous, 10 * sequence, 1, 1000 * sequence, List.of(0));
      return Points.add(
          vault,
          epoch,
          state,
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          writer.finish(),
          signer);
    }
  }

  private EpochKeys keys(BackupIdentity identity) {
    return EpochKeys.of(vault, identity);
  }

  private List<BackupPoint> points() throws IOException {
    var refused = new ArrayList<String>();
    var points = Points.signedBy(signer.keys(), vault, refused);
    assertEquals(List.of(), refused);
    return points;
  }

  @Test
  void anArchiveIsReadBackWholeOrByStream() throws IOException {
    save(1, ByteString.EMPTY);
    try (var archive = Points.open(vault, points().getFirst(), keys(alice))) {
      assertArrayEquals(streams.get("small"), archive.open("small").readAllBytes());
      for (var stream : streams.entrySet()) {
        assertArrayEquals(stream.getValue(), archive.open(stream.getKey()).readAllBytes());
      }
      byte[] all = archive.openAll().readAllBytes();
      assertEquals(archive.size(), all.length);
      assertArrayEquals(CANARY, Arrays.copyOf(all, CANARY.length));
      assertThrows(IOException.class, () -> archive.open("nothing"));
    }
  }

  @Test
  void pointsAreInOrderAndNameTheOneBefore() throws IOException {
    save(2, save(1, ByteString.EMPTY));
    var points = points();
    assertEquals(List.of(1L, 2L), points.stream().map(BackupPoint::getSequence).toList());
    assertTrue(points.getFirst().getPrevious().isEmpty());
    assertEquals(32, points.getLast().getPrevious().size());
  }

  @Test
  void noFileContainsPlaintext() throws IOException {
    save(1, ByteString.EMPTY);
    try (var files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        assertFalse(text.contains("planted"), file.toString());
        assertFalse(text.contains("settings"), file.toString());
      }
    }
  }

  @Test
  void anotherIdentityOpensNothing() throws IOException {
    save(1, ByteString.EMPTY);
    var bob = BackupIdentity.create(signer.keys(), random);
    assertThrows(IOException.class, () -> Points.open(vault, points().getFirst(), keys(bob)));
  }

  @Test
  void aForgedPointIsRejected() throws IOException {
    save(1, ByteString.EMPTY);
    var stranger = new PointSigner(CLUSTER, new byte[] {8});
    var refused = new ArrayList<String>();
    assertEquals(List.of(), Points.signedBy(stranger.keys(), vault, refused));
    assertEquals(1, refused.size());
  }

  @Test
  void aRenamedPointIsRejected() throws IOException {
    save(1, ByteString.EMPTY);
    byte[] old = vault.read(ObjectName.ofPoint(0, 1), 1 << 20);
    vault.put(ObjectName.ofPoint(0, 2), old); // passes off an old point as the newest
    var refused = new ArrayList<String>();
    assertEquals(1, Points.signedBy(signer.keys(), vault, refused).size());
    assertEquals(1, refused.size());
  }

  /// Damaged data must never be returned. This test samples the bytes; [StoredContentsTest] covers
  /// more of them.
  @Test
  void aFlippedByteAnywhereIsNoticed() throws IOException {
    streams.remove("large");
    save(1, ByteString.EMPTY);
    var names = vault.list("");
    assertEquals(4, names.size());
    for (ObjectName name : names) {
      Path file = directory.resolve(name.text());
      byte[] bytes = Files.readAllBytes(file);
      for (int i = 0; i < bytes.length; i += 1 + bytes.length / 60) {
        byte[] damaged = bytes.clone();
        damaged[i] ^= 4;
        Files.write(file, damaged);
        String at = name + ", byte " + i;
        assertThrows(IOException.class, this::readAll, at);
      }
      Files.write(file, bytes);
    }
    readAll();
  }

  private void readAll() throws IOException {
    var points = Points.signedBy(signer.keys(), vault, new ArrayList<>());
    if (points.isEmpty()) {
      throw new IOException("no valid restore point remains");
    }
    try (var archive = Points.open(vault, points.getLast(), keys(alice))) {
      archive.openAll().readAllBytes();
    }
  }
}
