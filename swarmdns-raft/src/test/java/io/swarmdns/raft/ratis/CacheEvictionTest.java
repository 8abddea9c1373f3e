package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.swarmdns.testkit.time.Poll;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class CacheEvictionTest {
  /// Enough entries to fill more closed segments than the cache can hold.
  private static final int ENTRIES = 20;

  private static final String LOG_PACKAGE = RaftLog.class.getPackageName();

  /// The test holds the read lock so that both threads queue for the write lock, the closing thread
  /// first. Without [RatisThreads#stopCacheEviction] the log never closes, and its directory stays
  /// locked.
  @Test
  void aLogClosesWhileItsCacheIsBeingEvicted(@TempDir Path directory) throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      cluster.start(1);
      for (int i = 0; i < ENTRIES; i++) {
        cluster.propose("x".repeat(1_000_000));
      }
      var log = (SegmentedRaftLog) cluster.engine("n0").division().orElseThrow().getRaftLog();

      var isLocked = new CompletableFuture<Void>();
      var closed = isLocked.thenRunAsync(() -> cluster.stop("n0"));
      // The closing thread first waits for other writers, such as the one that records the last
      // commit. Each iteration lets the waiting writers pass.
      boolean isClosing = false;
      while (!isClosing && !closed.isDone()) {
        try (var _ = log.readLock()) {
          isLocked.complete(null);
          Poll.until(
              "a thread waits for the lock",
              () -> closed.isDone() || WaitingThreads.anyIn(LOG_PACKAGE, "writeLock"));
          isClosing = WaitingThreads.anyIn(LOG_PACKAGE, "writeLock", "close");
          for (long index = 1; isClosing && index <= log.getLastCommittedIndex(); index++) {
            var _ = log.get(index); // a cache miss wakes the eviction thread
          }
        }
      }
      closed.get(Poll.TIMEOUT.toSeconds(), TimeUnit.SECONDS);

      cluster.restart("n0");
      cluster.propose("after the restart");
      assertEquals(ENTRIES + 1, cluster.machine("n0").size());
    }
  }

  /// After a failed write, Ratis closes the log before it notifies the state machine.
  @Test
  void ratisCanCloseALogWhileItsCacheIsBeingEvicted(@TempDir Path directory) throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      cluster.start(1);
      for (int i = 0; i < ENTRIES; i++) {
        cluster.propose("x".repeat(1_000_000));
      }
      var log = (SegmentedRaftLog) cluster.engine("n0").division().orElseThrow().getRaftLog();

      assertTimeoutPreemptively(
          Poll.TIMEOUT,
          () -> {
            try (var _ = log.writeLock()) {
              Poll.until(
                  "the eviction thread waits for the lock",
                  () -> {
                    for (long index = 1; index <= log.getLastCommittedIndex(); index++) {
                      var _ = log.get(index);
                    }
                    return WaitingThreads.anyIn(LOG_PACKAGE, "writeLock", "checkAndEvictCache");
                  });
              log.close();
            }
          });
      assertFalse(log.isOpened());
    }
  }
}
