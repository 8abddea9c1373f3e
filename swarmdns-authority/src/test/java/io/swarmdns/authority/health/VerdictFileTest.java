package io.swarmdns.authority.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.health.VerdictFile.SavedVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerdictFileTest {
  private static final Map<Long, SavedVerdict> VERDICTS =
      Map.of(
          -2L, new SavedVerdict(true, Instant.ofEpochMilli(1_800_000_000_000L)),
          17L, new SavedVerdict(false, Instant.ofEpochMilli(1_800_000_000_001L)));

  @TempDir private Path directory;

  private Path path() {
    return directory.resolve("target-health");
  }

  @Test
  void theNewestVersionIsOnDiskAfterClose() {
    try (var file = new VerdictFile(path())) {
      assertEquals(Map.of(), file.read());
      file.save(Map.of());
      file.save(VERDICTS);
    }

    assertEquals(VERDICTS, new VerdictFile(path()).read());
  }

  @Test
  void theFormatIsStable() throws IOException {
    Files.writeString(
        path(), "fffffffffffffffe up 1800000000000\n0000000000000011 down 1800000000001\n");

    assertEquals(VERDICTS, new VerdictFile(path()).read());
  }

  @Test
  void aDamagedFileYieldsNoVerdicts() throws IOException {
    Files.writeString(path(), "fffffffffffffffe up 1800000000000\n00000000");

    assertEquals(Map.of(), new VerdictFile(path()).read());
  }
}
