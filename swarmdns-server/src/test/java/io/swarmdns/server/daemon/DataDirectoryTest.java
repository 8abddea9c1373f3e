package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  @TempDir private Path directory;

  @Test
  void aSecondNodeOnTheSameDirectoryIsRefused() throws IOException {
    var first = DataDirectory.lock(directory);
    var e = assertThrows(IOException.class, () -> DataDirectory.lock(directory));
    assertTrue(
        FailureText.of(e)
            .startsWith("the data directory " + directory + " is in use by another node"));
    first.close();
    DataDirectory.lock(directory).close();
  }

  @Test
  void aMissingDirectoryIsCreated() throws IOException {
    DataDirectory.lock(directory.resolve("a/b")).close();
    assertTrue(Files.isDirectory(directory.resolve("a/b")));
  }

  @Test
  void onlyTheOwnerHasAccess() throws IOException {
    DataDirectory.lock(directory.resolve("own")).close();
    var mode = Files.getPosixFilePermissions(directory.resolve("own"));
    assertEquals("rwx------", PosixFilePermissions.toString(mode));
  }

  @Test
  void aFileAtTheDirectoryPathIsReported() throws IOException {
    var file = Files.createFile(directory.resolve("file"));
    var e = assertThrows(IOException.class, () -> DataDirectory.lock(file));
    assertTrue(FailureText.of(e).endsWith("file: already exists and is not a directory"));
  }

  @Test
  @Tag("slow")
  void filesCreatedByRootGetTheDirectoryOwner() throws IOException {
    var users = directory.getFileSystem().getUserPrincipalLookupService();
    var node = users.lookupPrincipalByName("nobody");
    assumeTrue("root".equals(System.getProperty("user.name")));
    Files.setOwner(directory, node);
    var data = directory.resolve("data");
    try (var locked = DataDirectory.lock(data)) {
      Files.createFile(Files.createDirectory(locked.path().resolve("identity")).resolve("key"));
    }
    assertEquals(node, Files.getOwner(data));
    assertEquals(node, Files.getOwner(data.resolve("identity/key")));
  }
}
