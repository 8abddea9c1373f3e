package io.swarmdns.backup.vault;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryVaultTest {
  private static final ObjectName POINT = ObjectName.ofPoint(3, 1);

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private DirectoryVault vault() {
    return new DirectoryVault(directory);
  }

  @Test
  void existingObjectsAreNeverOverwritten() throws IOException {
    assertTrue(vault().put(POINT, new byte[] {1}));
    assertFalse(vault().put(POINT, new byte[] {1}));
    assertThrows(IOException.class, () -> vault().put(POINT, new byte[] {2}));
    assertArrayEquals(new byte[] {1}, vault().read(POINT, 10));
  }

  @Test
  void aDirectoryThatDisappearsDuringAWriteIsNotCreatedAgain() throws IOException {
    Path mounted = Files.createDirectory(directory.resolve("mounted"));
    var vault = new VaultPlace.Directory(mounted).openExisting();
    assertTrue(vault.part("a").put(POINT, new byte[] {1}));
    try (var draft = vault.draft()) {
      Files.move(mounted, directory.resolve("unmounted"));
      assertThrows(IOException.class, () -> draft.keepAs(POINT));
    }
    assertThrows(IOException.class, () -> vault.put(POINT, new byte[] {1}));
    assertThrows(IOException.class, () -> vault.part("a").put(POINT, new byte[] {1}));
    assertFalse(Files.exists(mounted));
  }

  /// Simulates a file system such as exFAT, where link(2) is not permitted.
  private DirectoryVault vaultWithoutLinks() {
    return new DirectoryVault(
        directory,
        Room.ALL,
        (link, existing) -> {
          throw new FileSystemException(
              link.toString(), existing.toString(), "Operation not permitted");
        });
  }

  @Test
  void noLinksAreNeeded() throws IOException {
    assertTrue(vaultWithoutLinks().put(POINT, new byte[] {1}));
    assertFalse(vaultWithoutLinks().put(POINT, new byte[] {1}));
    assertThrows(NotTheSameException.class, () -> vaultWithoutLinks().put(POINT, new byte[] {2}));
    assertArrayEquals(new byte[] {1}, vaultWithoutLinks().read(POINT, 10));
    assertEquals(List.of(POINT), vaultWithoutLinks().list(""));
    try (var drafts = Files.list(directory.resolve("drafts"))) {
      assertEquals(List.of(directory.resolve("drafts/lock")), drafts.toList());
    }
  }

  @Test
  void withoutLinksTheFirstOfManyWins() throws Exception {
    var puts = new ArrayList<Callable<Boolean>>();
    for (byte i = 0; i < 16; i++) {
      byte[] bytes = {i};
      puts.add(() -> {
        try {
          return vaultWithoutLinks().put(POINT, bytes);
        } catch (NotTheSameException e) {
          return false;
        }
      });
    }
    try (var workers = Executors.newVirtualThreadPerTaskExecutor()) {
      int first = 0;
      for (var put : workers.invokeAll(puts)) {
        first += put.get() ? 1 : 0;
      }
      assertEquals(1, first);
    }
  }

  @Test
  void aLinkErrorIsReportedIfHardLinksAreSupported() {
    var vault =
        new DirectoryVault(
            directory,
            Room.ALL,
            (link, existing) -> {
              if (link.endsWith(POINT.text())) {
                throw new FileSystemException(link.toString(), null, "Input/output error");
              }
              Files.copy(existing, link);
            });
    assertThrows(FileSystemException.class, () -> vault.put(POINT, new byte[] {1}));
    assertFalse(vault.has(POINT));
  }

  @Test
  void anObjectMustMatchItsHash() throws IOException {
    byte[] hash;
    try (var draft = vault().draft()) {
      draft.write(new byte[] {1, 2, 3});
      hash = draft.keep();
    }
    var name = ObjectName.ofHash(ByteString.copyFrom(hash));
    assertArrayEquals(new byte[] {1, 2, 3}, vault().read(name, 3));
    assertThrows(IOException.class, () -> vault().read(name, 2));
    vault().delete(name);
    try (var draft = vault().draft()) {
      draft.write(new byte[] {1, 2, 4});
      assertThrows(IOException.class, () -> draft.keepAs(name));
    }
    assertFalse(vault().has(name));
  }

  @Test
  void otherContentUnderAnExistingNameIsRejected() throws IOException {
    vault().put(POINT, new byte[] {1});
    try (var draft = vault().draft()) {
      draft.write(2);
      assertThrows(IOException.class, () -> draft.keepAs(POINT));
    }
    assertArrayEquals(new byte[] {1}, vault().read(POINT, 10));
  }

  @Test
  void aVaultStaysWithinItsSizeLimit() throws IOException {
    var small = new DirectoryVault(directory, new Room(0, 2_000));
    small.put(POINT, new byte[1_500]);
    var next = ObjectName.ofPoint(3, 2);
    assertThrows(VaultFullException.class, () -> small.put(next, new byte[1_000]));
    assertTrue(small.put(next, new byte[500]));
    small.delete(POINT);
    assertTrue(small.put(ObjectName.ofPoint(3, 3), new byte[1_000]));
  }

  @Test
  void draftsCountTowardsTheSizeLimit() throws IOException {
    var small = new DirectoryVault(directory, new Room(0, 3 << 20));
    try (var draft = small.draft()) {
      var piece = new byte[2 << 20];
      draft.write(piece);
      assertThrows(VaultFullException.class, () -> draft.write(piece));
    }
  }

  @Test
  void aVaultLeavesFreeSpaceOnItsDisk() {
    var modest = new DirectoryVault(directory, new Room(Long.MAX_VALUE >> 1, Long.MAX_VALUE));
    assertThrows(VaultFullException.class, () -> modest.put(POINT, new byte[1]));
  }

  @Test
  void abandonedDraftsAreDeleted() throws IOException {
    try (var draft = vault().draft()) {
      draft.write(1);
    }
    assertEquals(List.of(), vault().list(""));
    try (var drafts = Files.list(directory.resolve("drafts"))) {
      assertEquals(0, drafts.count());
    }
  }

  @Test
  void untrustedNamesCannotEscapeTheVault() {
    for (String name :
        List.of("../../etc/passwd", "points/0/../../x", "objects/xyz", "", "drafts/1")) {
      assertEquals(Optional.empty(), ObjectName.parse(name), name);
    }
    assertEquals(Optional.of(POINT), ObjectName.parse(POINT.text()));
  }

  @Test
  void aListingSurvivesConcurrentDeletions(@TempDir Path home) throws IOException {
    var pruned = new DirectoryVault(home);
    Files.createDirectories(home.resolve(ObjectName.points(0)));
    var files = new ArrayList<Path>();
    for (int sequence = 1; sequence <= 2_000; sequence++) {
      files.add(Files.createFile(home.resolve(ObjectName.ofPoint(0, sequence).text())));
    }
    var retention =
        CompletableFuture.runAsync(() -> files.forEach(file -> assertTrue(file.toFile().delete())));
    while (!retention.isDone()) {
      assertTrue(pruned.list("").size() <= files.size());
    }
    retention.join();
    assertEquals(List.of(), pruned.list(""));
  }

  /// The default temporary directory may be in memory, unlike the build directory.
  static final class OnDisk implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
        throws IOException {
      return Files.createTempDirectory(Files.createDirectories(Path.of("target")), "vault");
    }
  }

  private static long bytesReadFromDisk() throws IOException {
    String prefix = "read_bytes: ";
    return Files.readAllLines(Path.of("/proc/thread-self/io")).stream()
        .filter(line -> line.startsWith(prefix))
        .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
        .sum();
  }

  @ParameterizedTest
  @ValueSource(strings = {"open", "read", "hasWhole"})
  void everyReadReachesTheDisk(String method, @TempDir(factory = OnDisk.class) Path home)
      throws IOException {
    byte[] content = new byte[1 << 20];
    new Random(1).nextBytes(content);
    var name = ObjectName.ofHash(ByteString.copyFrom(ObjectName.sha256().digest(content)));
    var copied = new DirectoryVault(home);
    // The file is not synced, as after a copy by another program.
    Files.createDirectories(home.resolve(name.text()).getParent());
    Files.write(home.resolve(name.text()), content);

    for (int i = 0; i < 2; i++) {
      long before = bytesReadFromDisk();
      switch (method) {
        case "open" -> {
          try (var in = copied.open(name)) {
            assertArrayEquals(content, in.readAllBytes());
          }
        }
        case "read" -> assertArrayEquals(content, copied.read(name, content.length));
        default -> assertTrue(copied.hasWhole(name));
      }
      long bytes = bytesReadFromDisk() - before;
      // The kernel may keep single pages that it is using at this moment.
      assertTrue(bytes >= content.length / 2, "the disk has supplied only " + bytes + " bytes");
    }
  }
}
