package io.swarmdns.server.daemon;

import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.routing.relay.QueryRelay;
import io.swarmdns.system.ThreadNice;
import io.swarmdns.transport.Frontends;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives the event loops priority over other threads when processors are scarce.
///
/// By default, Linux gives each thread the same share of processor time. Suppose that an event loop
/// needs 60 % of the only processor. While another thread loads zones, compacts zones or compiles
/// code, the event loop would get only 50 %, and queries would be lost. Therefore, once the node
/// answers queries, the priority of the other threads is lowered. A thread that is started later
/// inherits the priority of its parent thread, unless that is an event loop.
///
/// All nice values are added to the one with which the operator started the process.
final class ThreadPriorities {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadPriorities.class);

  /// The name of a system property that disables priority changes. Tests set the property because
  /// their nodes share the JVM with other threads.
  private static final String SHARED_JVM = "swarmdns.shared-jvm";

  /// The nice value of background threads. Such a thread gets one tenth of the processor share of
  /// an event loop.
  private static final int BACKGROUND_NICE = 10;

  /// The nice value of the JIT compiler threads. Such a thread gets two fifths of the processor
  /// share of an event loop. This is more than a background thread gets, because event loops are
  /// slow until their code is compiled.
  private static final int COMPILER_NICE = 4;

  /// The name prefixes of threads that keep their priority: the event loops, the threads at both
  /// ends of the query relay, and the JVM threads that pause all others for safepoints and garbage
  /// collection.
  private static final List<String> HIGH_PRIORITY_THREADS =
      List.of(
          Frontends.LOOP_NAME,
          QueryRelay.THREAD_NAME,
          ClusterServer.PEER_LOOP_NAME,
          "VM ",
          "GC Thread");

  private static final List<String> COMPILER_THREADS = List.of("C1 ", "C2 ");

  /// The nice value of the gossip and replicated log threads, equal to that of the compiler
  /// threads. A lower priority fails under heavy edit load shortly after startup: the leader's code
  /// is not yet compiled, its heartbeats are sent too late, and it loses leadership.
  private static final int CLUSTER_NICE = COMPILER_NICE;

  /// The name prefixes of the gossip and gRPC threads. The threads of the replicated log are not
  /// listed, because their names start with the node's name.
  ///
  /// A cluster thread that is created later must be started by one of these threads. If a virtual
  /// thread started it, the new thread would inherit the low background priority, and an
  /// unprivileged process cannot raise a priority.
  private static final List<String> CLUSTER_THREADS =
      List.of("grpc-default", "sc-cluster", "swarm-");

  /// The length to which Linux truncates thread names.
  private static final int NAME_MAX = 15;

  /// Read only once, because the first thread is among those whose priority is lowered.
  private static final int INITIAL_NICE = ThreadNice.ofProcess();

  /// The number of started threads at the last [#lowerChildrenOfEventLoops].
  private static volatile long startedThreads;

  private ThreadPriorities() {}

  /// Lowers the priority of all existing threads, except the event loops and the threads that they
  /// depend on. Does nothing on systems other than Linux.
  ///
  /// @param node this node's name
  static void lowerAllButEventLoops(String node) {
    forEachTask(task -> lower(task, node, INITIAL_NICE));
  }

  /// Lowers the threads that have inherited the priority of an event loop. An event loop that
  /// starts a virtual thread can start a new carrier, which later runs any background work. Cheap
  /// if no thread has started since the last call.
  static void lowerChildrenOfEventLoops() {
    long started = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount();
    if (started != startedThreads) {
      startedThreads = started;
      forEachTask(task -> lowerIfInherited(task, INITIAL_NICE));
    }
  }

  private static void forEachTask(Consumer<Path> action) {
    if (Boolean.getBoolean(SHARED_JVM) || !Files.isDirectory(ThreadNice.TASKS)) {
      return;
    }
    try (var tasks = Files.newDirectoryStream(ThreadNice.TASKS)) {
      tasks.forEach(action);
    } catch (IOException | DirectoryIteratorException e) {
      LOG.debug("cannot lower thread priorities: {}", FailureText.of(e));
    }
  }

  /// Sets the priority of one thread according to its name.
  ///
  /// @param task the thread's directory in /proc/self/task
  static void lower(Path task, String node, int initialNice) {
    try {
      ThreadNice.set(idOf(task), initialNice + niceOf(nameOf(task), node));
    } catch (IOException _) {
      // The thread has already exited.
    }
  }

  /// Gives a thread the priority of the cluster threads, if it has a higher one without needing it.
  static void lowerIfInherited(Path task, int initialNice) {
    try {
      int nice = initialNice + CLUSTER_NICE;
      if (ThreadNice.of(idOf(task)) < nice && !hasHighPriority(nameOf(task))) {
        ThreadNice.set(idOf(task), nice);
      }
    } catch (IOException _) {
      // The thread has already exited.
    }
  }

  private static int idOf(Path task) {
    return Integer.parseInt(task.getFileName().toString());
  }

  private static String nameOf(Path task) throws IOException {
    return Files.readString(task.resolve("comm")).stripTrailing();
  }

  private static boolean hasHighPriority(String name) {
    return HIGH_PRIORITY_THREADS.stream().anyMatch(name::startsWith);
  }

  /// @param name the thread's name as the kernel reports it, truncated to 15 characters
  private static int niceOf(String name, String node) {
    if (hasHighPriority(name)) {
      return 0;
    }
    if (COMPILER_THREADS.stream().anyMatch(name::startsWith)) {
      return COMPILER_NICE;
    }
    String ofLog = node + ".";
    boolean isCluster =
        CLUSTER_THREADS.stream().anyMatch(name::startsWith)
            || name.startsWith(ofLog.length() > NAME_MAX ? ofLog.substring(0, NAME_MAX) : ofLog);
    return isCluster ? CLUSTER_NICE : BACKGROUND_NICE;
  }
}
