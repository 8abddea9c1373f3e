package io.swarmdns.server.daemon;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.server.log.ProblemAppender;
import io.swarmdns.server.warning.WarningTracker;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.TaskMonitor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Logs and gossips this node's problems, and exports the cluster's problems as a metric. It has
/// its own thread, so that it can report a hung timer or check. Thread-safe.
final class ProblemReporter implements AutoCloseable {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /// Bounds the error of the start times of problems that are derived on request.
  private static final Duration DERIVATION_INTERVAL = Duration.ofMinutes(1);

  private final Monitoring monitoring;
  private final NodeMode mode;
  private final ProblemAppender logged;
  private final SharedTimer timer;
  private final RestartCheck restart;
  private final Thread thread = Thread.ofVirtual().name("problem-reporter").unstarted(this::run);
  private final WarningTracker tracker = new WarningTracker();
  private volatile List<Problem> checked = List.of();
  private volatile List<Problem> own = List.of();

  ProblemReporter(NodeContext context, NodeMode mode, ProblemAppender logged) {
    this.logged = logged;
    monitoring = context.monitoring();
    this.mode = mode;
    timer = context.timer().child();
    restart = new RestartCheck(context, this::cluster);
  }

  private Optional<ClusterContext> cluster() {
    return mode.services().map(ClusterServices::cluster);
  }

  void start() {
    timer.repeatOn(
        "problem check", Thread::startVirtualThread, CHECK_INTERVAL, CHECK_INTERVAL, this::check);
    timer
        .repeatOn(
            "restart check",
            Thread::startVirtualThread,
            RestartCheck.POLL_INTERVAL,
            RestartCheck.POLL_INTERVAL,
            restart::poll)
        .allow(TaskMonitor.LONG_STEP);
    timer.repeatOn(
        "problem list",
        Thread::startVirtualThread,
        DERIVATION_INTERVAL,
        DERIVATION_INTERVAL,
        this::problems);
    thread.start();
  }

  private void check() {
    checked = monitoring.check();
    publish();
  }

  private void run() {
    var monitor = new TaskMonitor("problem report");
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        monitor.run(this::publish);
      }
    } catch (InterruptedException _) {
      // The node is shutting down.
    }
  }

  private synchronized void publish() {
    var warnings = new ArrayList<>(checked);
    restart.warning().ifPresent(warnings::add);
    warnings.addAll(logged.warnings());
    warnings.addAll(monitoring.failures());
    own = tracker.update(warnings, Instant.now());
    cluster().ifPresent(running -> running.peers().publishWarnings(own));
  }

  private List<Problem> problems() {
    return mode.services().map(started -> started.admin().problems()).orElse(own);
  }

  /// The other metrics must survive a failure here, which the periodic task reports.
  List<Problem> problemsForMetrics() {
    try {
      return problems();
    } catch (RuntimeException _) {
      return own;
    }
  }

  @Override
  public void close() {
    timer.shutdown();
    thread.interrupt();
  }
}
