package io.swarmdns.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The tests of the callers check the effect of a power cut, with the test kit's `CrashingDisk`.
class DurableFilesTest {
  @Test
  void anUnfinishedFileIsDeletedAndTheTargetIsKept(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("file"), "old");
    try (var staged = StagedFile.in(directory)) {
      Files.writeString(staged.path(), "new");
      assertThrows(FileAlreadyExistsException.class, () -> staged.create(file));
    }
    assertEquals(List.of(file, directory), FileTrees.bottomUp(directory));
    assertEquals("old", Files.readString(file));
  }

  @Test
  void aLeftoverDoesNotPassOnItsPermissions(@TempDir Path directory) throws IOException {
    var leftover = Files.writeString(directory.resolve("key.new"), "old");
    Files.setPosixFilePermissions(leftover, PosixFilePermissions.fromString("rw-rw-rw-"));
    try (var staged = new StagedFile(leftover, DurableFiles.OWNER_ONLY_FILE)) {
      assertEquals(0, Files.size(staged.path()));
      assertEquals(
          PosixFilePermissions.fromString("rw-------"),
          Files.getPosixFilePermissions(staged.path()));
    }
  }

  @Test
  void anInterruptedThreadCompletesTheWrite(@TempDir Path directory) throws IOException {
    var file = directory.resolve("file");
    Thread.currentThread().interrupt();
    try {
      DurableFiles.write(file, new byte[3]);
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals(3, Files.size(file));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aMountThatCannotSyncDirectoriesIsAccepted() throws IOException {
    var directory = Path.of("/proc");
    assertThrows(IOException.class, () -> DurableFiles.sync(directory));
    DurableFiles.syncDirectory(directory);
  }

  @Test
  void oneFailureAmongManySyncsIsReported(@TempDir Path directory) {
    var paths = List.of(directory, directory.resolve("missing"), directory);
    assertThrows(NoSuchFileException.class, () -> DurableFiles.syncAll(paths));
  }
}
