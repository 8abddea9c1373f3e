package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.testkit.thread.CurrentThread;
import io.swarmdns.transport.Frontends;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Checks that event loops keep their priority, while other threads, and the threads that those
/// start, get a lower priority.
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class ThreadPrioritiesTest {
  @Test
  void eventLoopsHaveTheHighestPriority() throws Exception {
    try (ExecutorService loop = thread(Frontends.LOOP_NAME + "-1");
        ExecutorService other = thread("zone-load-1")) {
      int before = on(loop, CurrentThread::nice);
      on(loop, ThreadPrioritiesTest::lowerCurrentThread);
      on(other, ThreadPrioritiesTest::lowerCurrentThread);
      assertEquals(before, on(loop, CurrentThread::nice));
      assertEquals(before + 10, on(other, CurrentThread::nice));
      assertEquals(before + 10, on(other, ThreadPrioritiesTest::niceOfAChild));
    }
  }

  @Test
  void theThreadsThatAnswerRelayedQueriesKeepTheirPriority() throws Exception {
    try (var loops = ClusterServer.newPeerLoops()) {
      ExecutorService loop = loops.next();
      int before = on(loop, CurrentThread::nice);
      assertEquals(before, on(loop, () -> lowerCurrentThread(before)));
    }
  }

  @Test
  void aThreadThatAnEventLoopHasStartedLosesTheInheritedPriority() throws Exception {
    try (ExecutorService loop = thread(Frontends.LOOP_NAME + "-1");
        ExecutorService carrier = thread("ForkJoinPool-1-worker-9");
        ExecutorService background = thread("zone-load-1")) {
      on(background, () -> lowerCurrentThread(0));
      Callable<Integer> check =
          () -> {
            ThreadPriorities.lowerIfInherited(Path.of("/proc/thread-self").toRealPath(), 0);
            return CurrentThread.nice();
          };
      assertEquals(0, on(loop, check));
      assertEquals(4, on(carrier, check));
      assertEquals(10, on(background, check));
    }
  }

  @Test
  void clusterThreadsHaveThePriorityOfCompilers() throws Exception {
    try (ExecutorService log = thread("n1.1@group-0882");
        ExecutorService other = thread("n12.1@group-088");
        ExecutorService gossip = thread("sc-cluster-n1@127.0.0.1")) {
      int before = on(log, CurrentThread::nice);
      on(log, ThreadPrioritiesTest::lowerCurrentThread);
      on(gossip, ThreadPrioritiesTest::lowerCurrentThread);
      on(other, ThreadPrioritiesTest::lowerCurrentThread);
      assertEquals(before + 4, on(log, CurrentThread::nice));
      assertEquals(before + 4, on(gossip, CurrentThread::nice));
      assertEquals(before + 10, on(other, CurrentThread::nice));
    }
  }

  @Test
  void prioritiesAreRelativeToThatOfTheProcess() throws Exception {
    try (ExecutorService loop = thread(Frontends.LOOP_NAME + "-1");
        ExecutorService other = thread("zone-load-1")) {
      assertEquals(5, on(loop, () -> lowerCurrentThread(5)));
      assertEquals(15, on(other, () -> lowerCurrentThread(5)));
      assertEquals(19, on(other, () -> lowerCurrentThread(19)));
    }
  }

  private static ExecutorService thread(String name) throws Exception {
    var thread =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name).daemon().factory());
    assumeTrue(on(thread, CurrentThread::resetNice) == 0, "only root can raise a priority");
    return thread;
  }

  private static int on(ExecutorService thread, Callable<Integer> task)
      throws InterruptedException, ExecutionException {
    return thread.submit(task).get();
  }

  /// Lowers the priority of the current thread only, because a priority cannot be raised again and
  /// other tests run in this process.
  private static int lowerCurrentThread(int initialNice) throws IOException {
    ThreadPriorities.lower(Path.of("/proc/thread-self").toRealPath(), "n1", initialNice);
    return CurrentThread.nice();
  }

  private static int lowerCurrentThread() throws IOException {
    return lowerCurrentThread(0);
  }

  private static int niceOfAChild() throws Exception {
    try (ExecutorService child = Executors.newSingleThreadExecutor()) {
      return on(child, CurrentThread::nice);
    }
  }
}
