package io.swarmdns.raft.ratis;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.JvmPauseMonitor;

/// Stops threads of Ratis 3.3 that its API does not expose.
final class RatisThreads {
  private RatisThreads() {}

  /// Stops the thread that evicts cached segments. The caller must not hold the log's lock.
  ///
  /// `SegmentedRaftLog.close` joins that thread while holding the lock. If a new segment has just
  /// woken the thread, both would wait forever.
  static void stopCacheEviction(RaftLog log) {
    ((AwaitToRun) field(log, "cacheEviction")).close();
  }

  /// Stops the thread that deposes a leader or closes the server after a JVM pause. It costs an
  /// idle node three wake-ups per second and group, and is unnecessary: a leader that was replaced
  /// during a pause learns of the new term from its peers.
  static void stopPauseMonitor(RaftServer server) {
    ((JvmPauseMonitor) field(server, "pauseMonitor")).stop();
  }

  private static Object field(Object owner, String name) {
    try {
      var field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Ratis has no field " + name, e);
    }
  }
}
