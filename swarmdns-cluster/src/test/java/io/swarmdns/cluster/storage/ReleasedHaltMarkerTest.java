package io.swarmdns.cluster.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An operator may upgrade a node whose log has halted, and only then cut the log.
class ReleasedHaltMarkerTest {
  @Test
  void theMarkerOfAReleaseNamesTheFailedEntry(@TempDir Path data) throws Exception {
    try (var released = getClass().getResourceAsStream("/released/0.3.0/failed-entry")) {
      Files.copy(Objects.requireNonNull(released), data.resolve("failed-entry"));
    }

    var marker = new HaltMarker(data.resolve("log"));
    assertTrue(marker.names(1234));
    assertFalse(marker.names(1235));
  }
}
