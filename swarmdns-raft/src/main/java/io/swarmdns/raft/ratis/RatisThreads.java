package io.swarmdns.raft.ratis;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.Daemon;
import org.apache.ratis.util.JvmPauseMonitor;
import org.jspecify.annotations.Nullable;

/// Stops threads of Ratis 3.3 that its API does not expose.
final class RatisThreads {
  private RatisThreads() {}

  /// Stops the thread that evicts cached segments. The caller must not hold the log's lock.
  ///
  /// `SegmentedRaftLog.close` joins that thread while holding the lock. If a new segment has just
  /// woken the thread, both would wait forever (RATIS-2719).
  static void stopCacheEviction(RaftLog log) {
    ((AwaitToRun) field(log, "cacheEviction")).close();
  }

  /// Makes a running log interrupt its eviction thread without joining it. After a failed write,
  /// Ratis closes the log at once, so that [#stopCacheEviction] comes too late.
  @SuppressWarnings("unchecked") // the type of the field in Ratis
  static void detachCacheEviction(RaftLog log) {
    var thread = (AtomicReference<@Nullable Daemon>) field(field(log, "cacheEviction"), "daemon");
    thread.updateAndGet(running -> running == null ? null : new DetachedThread(running));
  }

  /// Forwards an interrupt to another thread. It is never started, so a join returns immediately.
  private static final class DetachedThread extends Daemon {
    private final Thread running;

    DetachedThread(Thread running) {
      super(Daemon.newBuilder().setName(running.getName()));
      this.running = running;
    }

    @Override
    public void interrupt() {
      running.interrupt();
    }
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
