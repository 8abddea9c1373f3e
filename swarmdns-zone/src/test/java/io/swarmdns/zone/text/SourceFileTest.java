package io.swarmdns.zone.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceFileTest {
  private static final FileTime FIXED = FileTime.fromMillis(1000);

  @TempDir private Path directory;

  private static SourceFile write(Path file, String text) throws IOException {
    Files.writeString(file, text);
    Files.setLastModifiedTime(file, FIXED);
    return SourceFile.look(file);
  }

  @Test
  void aChangeWithTheSameSizeAndTimeIsDetected() throws IOException {
    var file = directory.resolve("a");
    var before = write(file, "1");
    assertFalse(before.changed());
    var after = write(file, "2");
    assertEquals(before.sizeBytes(), after.sizeBytes());
    assertTrue(before.changed());
  }

  @Test
  void aFileThatWasReadHasNotChanged() throws IOException {
    var file = directory.resolve("a");
    var before = write(file, "1");
    assertEquals("1", Files.readString(file));
    assertFalse(before.changed());
  }

  @Test
  void theContentDecidesWhereTheFileSystemKeepsNoTimeOfChange() throws IOException {
    try (var zip =
        FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
      var file = zip.getPath("a");
      var before = write(file, "1");
      assertFalse(before.changed());
      assertEquals(before, write(file, "1"));
      assertNotEquals(before, write(file, "2"));
    }
  }

  @Test
  void aCtimeInWholeSecondsIsNotTrusted() {
    assertFalse(FileStatus.isKernelTime(FileTime.from(Instant.ofEpochSecond(1))));
    assertTrue(FileStatus.isKernelTime(FileTime.from(Instant.ofEpochSecond(1, 4_000_000))));
  }

  @Test
  void missingAndIrregularFilesHaveAStatus() throws IOException {
    var absent = SourceFile.look(directory.resolve("a"));
    assertFalse(absent.changed());
    Files.createDirectory(directory.resolve("a"));
    assertTrue(absent.changed());
    assertFalse(SourceFile.look(directory.resolve("a")).changed());
  }

  @Test
  void aJustWrittenFileIsReadAfterTheNextClockTick() {
    var written = Instant.parse("2026-01-01T00:00:00Z");
    var file = new SourceFile(directory, 1, FileTime.from(written), "");
    assertEquals(Duration.ofMillis(10), file.untilClockStep(written));
    assertEquals(Duration.ofMillis(3), file.untilClockStep(written.plusMillis(7)));
    assertEquals(Duration.ZERO, file.untilClockStep(written.plusMillis(10)));
    assertEquals(Duration.ZERO, file.untilClockStep(written.minusSeconds(60)));
  }
}
