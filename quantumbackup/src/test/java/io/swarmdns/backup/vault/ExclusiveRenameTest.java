package io.swarmdns.backup.vault;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExclusiveRenameTest {
  @Test
  void aNameIsNotReplacedIfItsStatusCannotBeRead(@TempDir Path directory) throws IOException {
    var draft = Files.writeString(directory.resolve("draft"), "new");
    var loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
    ExclusiveRename.Links noLinks =
        (_, _) -> {
          throw new UnsupportedOperationException();
        };
    var rename = new ExclusiveRename(directory.resolve("lock"), noLinks);

    assertThrows(FileSystemException.class, () -> rename.rename(draft, loop));
    assertTrue(Files.isSymbolicLink(loop));
  }
}
