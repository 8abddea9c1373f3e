package io.swarmdns.authority.health;

import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.store.SteeredRRset;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/// This node's conclusion from the results of one health check.
public enum Verdict {
  /// No result has arrived yet.
  PENDING,
  UP,
  DOWN;

  /// Returns a test for the checks that count as passed when `plans` replace the stored RRsets of a
  /// name. A target without a verdict keeps its stored state, even if its check has been replaced,
  /// so that neither a new leader nor a new check takes a target out of service.
  public static LongPredicate healthy(
      LongFunction<Verdict> verdicts, List<SteeredRRset> stored, List<SteeringPlan> plans) {
    var wasHealthy = SteeredRRset.inheritedHealth(stored, plans);
    return id ->
        switch (verdicts.apply(id)) {
          case UP -> true;
          case DOWN -> false;
          case PENDING -> wasHealthy.contains(id);
        };
  }
}
