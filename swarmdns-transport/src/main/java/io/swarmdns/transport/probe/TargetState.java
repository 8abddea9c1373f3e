package io.swarmdns.transport.probe;

import io.swarmdns.zone.steer.CheckRunner.Assignment;
import io.swarmdns.zone.steer.CheckRunner.Report;
import io.swarmdns.zone.steer.CheckRunner.State;

/// Derives a target's state from consecutive probe results. Not thread-safe.
///
/// A target goes down after `fall` failures, and comes back after `rise` passes. If it goes down
/// again before it has been stable, the number of required passes doubles. This damping never
/// delays a removal.
final class TargetState {
  /// The number of passes in the state UP after which earlier outages are forgotten.
  static final int STABLE_PASSES = 20;

  private static final int DOUBLINGS_MAX = 3;

  private final Assignment assignment;
  private State state;
  private int passes;
  private int failures;
  private int recentOutages;

  TargetState(Assignment assignment) {
    this.assignment = assignment;
    // A node that takes over a check must not vote for a target that it has never reached.
    state = assignment.initial() == State.DOWN ? State.DOWN : State.UNKNOWN;
  }

  Report record(ProbeResult result) {
    return switch (result) {
      case ProbeResult.Passed _ -> pass();
      case ProbeResult.Failed(var reason, _) -> fail(reason);
      case ProbeResult.Refused(var reason) -> new Report(assignment.id(), State.REFUSED, reason);
      case ProbeResult.Inconclusive(var reason) ->
          new Report(assignment.id(), State.UNKNOWN, reason);
    };
  }

  private Report pass() {
    failures = 0;
    passes++;
    int rise = assignment.check().timing().rise();
    int required = rise << Math.clamp(recentOutages - 1, 0, DOUBLINGS_MAX);
    if (state == State.DOWN && passes < required) {
      var held = "flapping: passed " + passes + " of " + required + " required checks";
      return new Report(assignment.id(), state, required > rise ? held : "");
    }
    if (state != State.UP) {
      state = State.UP;
      passes = 0;
    } else if (passes >= STABLE_PASSES) {
      recentOutages = 0;
    }
    return new Report(assignment.id(), state, "");
  }

  private Report fail(String reason) {
    passes = 0;
    if (state != State.DOWN && ++failures >= assignment.check().timing().fall()) {
      recentOutages += state == State.UP ? 1 : 0;
      state = State.DOWN;
    }
    return new Report(assignment.id(), state, reason);
  }
}
