package io.swarmdns.authority.timed.forecast;

import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedObstacles;
import io.swarmdns.authority.timed.TimedSteps;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

/// Previews the remaining steps of a zone's timed changes, in the order in which they are due.
/// Blocks; not thread-safe.
///
/// @param request the request that leads to `zone`; empty if no request is being judged
/// @param zone must be published or belong to no store, and stay alive
public record StepForecast(StepJudge judge, PlannedZones request, ZoneVersion zone) {
  /// The order in which steps run. At the same time, additions precede other steps, so that no
  /// RRset is empty in between.
  public static final Comparator<TimedChange> DUE_FIRST =
      Comparator.<TimedChange>comparingLong(TimedChange::dueMillis)
          .thenComparing(change -> change.isStarted() || !change.isAddition())
          .thenComparing(TimedChange::id);

  /// Returns the reasons why timed changes will stop, by their IDs.
  ///
  /// @param wanted some of the zone's changes. The result also covers the changes that are related
  ///   to them.
  public Map<String, String> obstacles(RelatedChanges related, Collection<TimedChange> wanted)
      throws InterruptedException {
    var obstacles = new HashMap<String, String>();
    var done = new HashSet<String>();
    for (var change : wanted) {
      if (!change.isStopped() && !done.contains(change.id())) {
        var group = related.group(change);
        group.forEach(member -> done.add(member.id()));
        obstacles.putAll(run(group));
      }
    }
    return obstacles;
  }

  private Map<String, String> run(Set<TimedChange> group) throws InterruptedException {
    var state = judge.state();
    var obstacles = new HashMap<String, String>();
    var queue = new PriorityQueue<>(DUE_FIRST);
    queue.addAll(group);
    var plans = new ArrayDeque<PlannedZones>();
    var plan = request;
    var version = zone;
    try {
      while (!queue.isEmpty()) {
        var change = queue.remove();
        var obstacle =
            new TimedObstacles(state.clusterSettings(), version, state.hasher()).of(change);
        if (obstacle.isEmpty()) {
          var steps = new TimedSteps(version, state.hasher());
          var edit = steps.advance(change);
          var next = plan.then(version, edit);
          plans.push(next);
          // The records that a change finds at its switch are not later ones.
          if (group.contains(change)) {
            obstacle = judge.neededName(next, zone.id(), change, edit);
          }
          if (obstacle.isEmpty()) {
            obstacle = judge.rejection(next, version, change, edit);
          }
          if (obstacle.isEmpty()) {
            steps.advanced(change).ifPresent(queue::add);
            plan = next;
            version = next.find(zone.id()).orElseThrow().version(Side.AFTER).orElseThrow();
          }
        }
        obstacle.ifPresent(reason -> obstacles.put(change.id(), reason));
      }
    } finally {
      plans.forEach(PlannedZones::close);
    }
    return obstacles;
  }
}
