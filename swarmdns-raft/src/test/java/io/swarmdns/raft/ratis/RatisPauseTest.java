package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RatisPauseTest {
  /// The monitor would depose a leader after a pause of half a second, such as a garbage
  /// collection.
  @Test
  void thePauseMonitorOfRatisDoesNotRun(@TempDir Path directory) throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      cluster.start(1);
      var monitor = RatisCluster.field(cluster.engine("n0").server, "pauseMonitor");
      assertNull(((AtomicReference<?>) RatisCluster.field(monitor, "threadRef")).get());
    }
  }
}
