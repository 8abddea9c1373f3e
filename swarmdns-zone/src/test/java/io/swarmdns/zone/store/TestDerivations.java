package io.swarmdns.zone.store;

import io.swarmdns.zone.steer.SteeringPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/// Creates derived data for tests.
public final class TestDerivations {
  private TestDerivations() {}

  /// Derives a steered RRset for each record type of each plan.
  ///
  /// @param healthy tests the ID of a health check
  public static Derivation steered(
      SourceRecord source, int ttlSeconds, List<SteeringPlan> plans, LongPredicate healthy) {
    var rrsets = new ArrayList<SteeredRRset>();
    for (var plan : plans) {
      for (int type : plan.types()) {
        rrsets.add(SteeredRRset.of(type, ttlSeconds, plan, healthy));
      }
    }
    return Derivation.shared(source, rrsets);
  }
}
