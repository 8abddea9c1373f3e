package io.swarmdns.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.fault.FaultyBucket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class S3BucketTest {
  private static final int CLIENTS = 20;

  @Test
  void furtherClientsStartNoThreadsOfTheirOwn(@TempDir Path home) throws IOException {
    try (var store = new FaultyBucket((_, _) -> false, InstantSource.system())) {
      var place = VaultPlace.parse(store.url(home));
      var before = Thread.getAllStackTraces().keySet();

      for (int i = 0; i < CLIENTS; i++) {
        assertEquals(List.of(), place.open().list(ObjectName.POINTS));
      }

      var started = new HashSet<>(Thread.getAllStackTraces().keySet());
      started.removeAll(before);
      assertTrue(started.size() < CLIENTS, started.toString());
    }
  }
}
