package io.swarmdns.backup.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.ArchiveReader;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.proto.FileHead;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FileArchiveTest {
  private static final ByteString CLUSTER = ByteString.copyFromUtf8("sixteen bytes...");

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private static final int BIG_BYTES = 64 << 20;

  private final SecureRandom random = new SecureRandom();
  private final PointSigner signer = new PointSigner(CLUSTER, new byte[] {7});
  private final BackupIdentity alice = BackupIdentity.create(signer.keys(), random);

  @SuppressWarnings("NullAway.Init") // set by setUp
  private Path source;

  @SuppressWarnings("NullAway.Init")
  private Path restored;

  @BeforeEach
  void setUp() throws IOException {
    source = Files.createDirectories(directory.resolve("source"));
    restored = directory.resolve("restored");
  }

  /// Writes an archive.
  @FunctionalInterface
  private interface Writing {
    void to(ArchiveWriter writer) throws IOException, InterruptedException;
  }

  private int restore(Writing writing) throws Exception {
    var vault = new DirectoryVault(directory.resolve("vault"));
    var epoch = Epoch.begin(vault, signer, List.of(alice.recipient()), List.of(), random);
    try (var writer = new ArchiveWriter(vault, epoch, random)) {
      writing.to(writer);
      Points.add(
          vault,
          epoch,
          new Points.State(0, 1, CLUSTER, 1, 1, 1, List.of(0)),
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          writer.finish(),
          signer);
    }
    var point = Points.signedBy(signer.keys(), vault, new ArrayList<>()).getLast();
    try (ArchiveReader reader = Points.open(vault, point, EpochKeys.of(vault, alice))) {
      return FileRestorer.restore(reader, restored);
    }
  }

  private int saveAndRestore(String... included) throws Exception {
    var all = List.of(included).stream().map(Included::parse).toList();
    return restore(writer -> new FileSaver(writer).save(all));
  }

  private Path at(Path saved) {
    return restored.resolve(saved.toString().substring(1));
  }

  @Test
  void filesComeBackAsTheyWere() throws Exception {
    var closed = Files.createDirectory(source.resolve("closed"));
    var secret = Files.writeString(closed.resolve("secret"), "of mine");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("r--r-----"));
    Files.setLastModifiedTime(secret, FileTime.fromMillis(1_000_000_000_000L));
    Files.createFile(source.resolve("empty"));
    Files.createSymbolicLink(source.resolve("link"), Path.of("closed/secret"));
    Files.setLastModifiedTime(closed, FileTime.fromMillis(1_100_000_000_000L));
    Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("r-x------"));
    assertEquals(3, saveAndRestore(source.toString()));
    assertEquals("of mine", Files.readString(at(source.resolve("link"))));
    assertEquals(0, Files.size(at(source.resolve("empty"))));
    for (Path path : List.of(secret, closed)) {
      assertEquals(
          Files.getPosixFilePermissions(path), Files.getPosixFilePermissions(at(path)), "" + path);
      assertEquals(Files.getLastModifiedTime(path), Files.getLastModifiedTime(at(path)), "" + path);
    }
  }

  @Test
  void commandOutputIsSavedAsAFile() throws Exception {
    saveAndRestore("echo a > /dev/null; echo dumped > dump.sql");
    assertEquals("dumped\n", Files.readString(restored.resolve("dump.sql")));
  }

  private String omissionReport() throws IOException {
    return Files.readString(restored.resolve(OmissionReport.NAME));
  }

  @Test
  void omissionsAreListedInAReportFile() throws Exception {
    var there = Files.writeString(source.resolve("there"), "saved");
    saveAndRestore(source + "/none", "echo half; exit 3 > dump.sql", "exit 4 > b", "" + source);
    assertEquals("saved", Files.readString(at(there)));
    assertFalse(
        Files.exists(restored.resolve("dump.sql")),
        "partial output must not be restored under the regular name");
    assertEquals("half\n", Files.readString(restored.resolve("dump.sql (incomplete)")));
    String told = omissionReport();
    assertTrue(told.contains(source + "/none: no such file or directory"), told);
    assertTrue(
        told.contains("echo half; exit 3 > dump.sql: the command failed with exit code 3"), told);
    assertTrue(told.contains("exit 4 > b"), told);
  }

  @Test
  void aCompleteBackupHasNoOmissionReport() throws Exception {
    saveAndRestore(source.toString());
    assertFalse(Files.exists(restored.resolve(OmissionReport.NAME)));
  }

  @Test
  void aFileThatIsNamedTwiceIsSavedOnce() throws Exception {
    var file = Files.writeString(source.resolve("file"), "once");
    assertEquals(1, saveAndRestore(file.toString(), source.toString()));
    assertEquals("once", Files.readString(at(file)));
  }

  @Test
  void twoOutputsOfOneNameAreNotMixed() throws Exception {
    saveAndRestore("echo first > dump.sql", "echo second > dump.sql");
    assertEquals("first\n", Files.readString(restored.resolve("dump.sql")));
    assertTrue(omissionReport().contains("echo second > dump.sql"), omissionReport());
  }

  @Test
  void aFileThatIsSavedTwiceInAnOldArchiveComesBack() throws Exception {
    restore(writer -> {
      for (int i = 0; i < 2; i++) {
        writer.begin("twice");
        FileHead.newBuilder().setMode("rw-------").build().writeDelimitedTo(writer);
        writer.write('a');
      }
    });
    assertEquals("a", Files.readString(restored.resolve("twice")));
  }

  /// Saves and restores the source directory while another thread runs `meanwhile` repeatedly.
  /// `file` is made large so that the thread gets to run during the backup, even on a busy machine.
  private void restoreWhile(Path file, Runnable meanwhile) throws Exception {
    byte[] slow = new byte[BIG_BYTES];
    new SplittableRandom(1).nextBytes(slow);
    Files.write(file, slow);
    var busy =
        new Thread(() -> {
          while (!Thread.currentThread().isInterrupted()) {
            meanwhile.run();
          }
        });
    busy.start();
    try {
      saveAndRestore(source.toString());
    } finally {
      busy.interrupt();
      busy.join();
    }
  }

  @Test
  void aFileThatIsWrittenToMeanwhileIsSavedAndNamed() throws Exception {
    var file = source.resolve("busy");
    var time = new AtomicLong(1_000_000_000_000L);
    restoreWhile(
        file,
        () -> {
          try {
            Files.setLastModifiedTime(file, FileTime.fromMillis(time.addAndGet(1000)));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    assertEquals(BIG_BYTES, Files.size(at(file)));
    assertTrue(omissionReport().contains(file.toString()), omissionReport());
  }

  @Test
  void concurrentCreationAndDeletionDoNotFailTheBackup() throws Exception {
    var file = Files.writeString(source.resolve("stays"), "saved");
    restoreWhile(
        source.resolve("big"),
        () -> {
          try {
            for (int i = 0; i < 20; i++) {
              Files.createDirectories(source.resolve("went" + i + "/below"));
              Files.writeString(source.resolve("went" + i + "/file"), "a");
            }
            for (int i = 0; i < 20; i++) {
              Files.deleteIfExists(source.resolve("went" + i + "/below"));
              Files.deleteIfExists(source.resolve("went" + i + "/file"));
              Files.deleteIfExists(source.resolve("went" + i));
            }
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    assertEquals("saved", Files.readString(at(file)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"../outside", "/a/../../outside", "/", "", "a/./b", "a\0b"})
  void noNameEscapesTheTargetDirectory(String name) {
    assertThrows(
        IOException.class,
        () ->
            restore(writer -> {
              writer.begin(name);
              FileHead.newBuilder().setMode("rw-------").build().writeDelimitedTo(writer);
            }));
    assertFalse(Files.exists(directory.resolve("outside")));
  }

  @Test
  void nothingIsWrittenThroughALink() {
    assertThrows(
        IOException.class,
        () ->
            restore(writer -> {
              writer.begin("link");
              FileHead.newBuilder().setLink("..").build().writeDelimitedTo(writer);
              writer.begin("link/outside");
              FileHead.newBuilder().setMode("rw-------").build().writeDelimitedTo(writer);
            }));
    assertTrue(Files.isDirectory(restored));
    assertFalse(Files.exists(directory.resolve("outside")));
  }

  @Test
  void existingFilesAreNotOverwritten() throws Exception {
    Files.createDirectory(restored);
    Files.createFile(restored.resolve("mine"));
    assertThrows(IOException.class, () -> saveAndRestore(source.toString()));
  }

  @Test
  void aFileCountsAsChangedIfItsStatusCannotBeRead(@TempDir Path files) throws IOException {
    var loop = Files.createSymbolicLink(files.resolve("loop"), Path.of("loop"));
    assertTrue(FileSaver.mayHaveChanged(loop.resolve("file"), 0));
    assertFalse(FileSaver.mayHaveChanged(files.resolve("deleted"), 0));
  }
}
