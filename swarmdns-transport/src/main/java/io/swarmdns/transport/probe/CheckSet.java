package io.swarmdns.transport.probe;

import io.swarmdns.zone.steer.CheckRunner.Assignment;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/// The running checks of a node. Used only on the event loop.
final class CheckSet {
  /// The time between the first probes of checks that are assigned together, so that a starting
  /// node does not open thousands of connections at once.
  private static final Duration START_GAP = Duration.ofMillis(1);

  private final RunningCheck.Context context;
  private Map<Long, RunningCheck> running = new HashMap<>();

  CheckSet(RunningCheck.Context context) {
    this.context = context;
  }

  /// Starts the new checks, and stops those that are no longer listed.
  void assign(Collection<Assignment> all) {
    var next = new HashMap<Long, RunningCheck>();
    long delayNanos = 0;
    for (var assignment : all) {
      var check =
          running.containsKey(assignment.id())
              ? running.remove(assignment.id())
              : next.get(assignment.id());
      if (check == null) {
        check = new RunningCheck(context, assignment);
        check.start(delayNanos);
        delayNanos += START_GAP.toNanos();
      }
      next.put(assignment.id(), check);
    }
    running.values().forEach(RunningCheck::stop);
    running = next;
  }
}
