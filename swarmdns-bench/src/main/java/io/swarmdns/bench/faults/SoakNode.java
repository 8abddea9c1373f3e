package io.swarmdns.bench.faults;

import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.NodeLauncher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A node of a [SoakCluster], with its own file system and network namespace. The node is queried
/// continuously, and is restarted if it exits unexpectedly. Not thread-safe.
final class SoakNode implements AutoCloseable {
  /// The delay before a restart, the same as in the systemd unit.
  private static final long RESTART_SECONDS = 2;

  /// The number of consecutive unexpected exits after which the node is not restarted again.
  private static final int CRASHES_MAX = 5;

  private final BenchNode process;
  private final SoakDisk disk;
  private final SoakSetup setup;
  private final int number;
  private final ExpectedAvailability availability = new ExpectedAvailability();
  private final QueryChecker checker;
  private final List<String> problems = new ArrayList<>();
  private NodeLauncher build;
  private boolean starting;
  private boolean isFrozen;
  private long startedNanos;
  private String start = "";
  private int crashes;

  /// @param process a node that is running and READY
  /// @param number the node's number in the network, starting at 1
  SoakNode(BenchNode process, SoakDisk disk, SoakSetup setup, int number, ExpectedNames names) {
    this.process = process;
    this.disk = disk;
    this.setup = setup;
    build = setup.program();
    this.number = number;
    checker = QueryChecker.start(process.name(), process.home().dns(), availability, names);
    availability.resume();
  }

  BenchNode process() {
    return process;
  }

  int number() {
    return number;
  }

  /// Returns whether the node has become READY, and has not been stopped or suspended since.
  boolean isRunning() {
    return process.isRunning() && !starting && !isFrozen;
  }

  SoakDisk disk() {
    return disk;
  }

  QueryChecker checker() {
    return checker;
  }

  /// Sets the build that the node runs from its next start.
  void install(NodeLauncher program) {
    build = program;
  }

  void kill() throws InterruptedException {
    availability.suspend();
    process.kill();
  }

  void stop() throws InterruptedException {
    availability.suspend();
    if (!process.stop()) {
      problems.add("node " + process.name() + " did not exit in time after SIGTERM and was killed");
    }
  }

  void start() throws IOException {
    startWith(List.of());
  }

  /// Starts the node through a wrapper command, such as `prlimit`.
  void startWith(List<String> wrapper) throws IOException {
    process.install(setup.launcher(build.wrappedIn(wrapper), number));
    availability.suspend();
    starting = true;
    startedNanos = System.nanoTime();
    checker.nodeStarts();
    process.start();
  }

  /// Waits until a starting node has opened its ports, or has exited.
  void awaitStarted() throws IOException, InterruptedException {
    Await.until(
        this + " has started",
        BenchCluster.TIMEOUT,
        () -> !process.isRunning() || BenchCluster.status(process).isPresent());
  }

  void freeze() throws IOException, InterruptedException {
    availability.suspend();
    process.signal("STOP");
    isFrozen = true;
  }

  void thaw() throws IOException, InterruptedException {
    process.signal("CONT");
    isFrozen = false;
    availability.resume();
  }

  /// Tolerates unanswered queries until [#requireAnswers] is called.
  void excuseUntilHealthy() {
    availability.suspend();
  }

  void requireAnswers() {
    availability.resume();
  }

  /// Restarts the node if it has exited, and records when it becomes READY. Call this method
  /// repeatedly.
  ///
  /// @throws IOException if the node keeps exiting
  void supervise() throws IOException, InterruptedException {
    if (!process.isRunning()) {
      problems.add(
          "node "
              + process.name()
              + " exited unexpectedly with code "
              + process.exitCode().orElse(-1));
      if (++crashes > CRASHES_MAX) {
        String last = process.logTail().lines().reduce("", (_, line) -> line);
        throw new IOException(
            "node "
                + process.name()
                + " keeps exiting after restarts; last line of its log: "
                + last);
      }
      TimeUnit.SECONDS.sleep(RESTART_SECONDS);
      start();
    } else if (starting && process.isReady()) {
      double seconds = (System.nanoTime() - startedNanos) / 1e9;
      start =
          String.format(
              "; first correct answer %.1f s after the restart, READY after %.1f s",
              checker.firstCorrectSeconds().orElse(seconds), seconds);
      starting = false;
      crashes = 0;
      availability.resume();
    }
  }

  /// Returns a description of the node's startup times if it has restarted since the previous call,
  /// and otherwise an empty string.
  String takeStartReport() {
    String taken = start;
    start = "";
    return taken;
  }

  /// Returns the problems with the node's process since the previous call.
  List<String> takeProblems() {
    var taken = List.copyOf(problems);
    problems.clear();
    return taken;
  }

  @Override
  public String toString() {
    return process.name();
  }

  /// Stops querying the node.
  @Override
  public void close() {
    checker.close();
  }
}
