package io.swarmdns.bench.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// The faults of one [FaultRound].
///
/// @param steps the faults, which start one after another and end together
/// @param duration the time for which all faults last
/// @param isQuiet whether the cluster is idle when the first fault starts
record FaultPlan(List<Step> steps, Duration duration, boolean isQuiet) {
  /// Starts one fault.
  @FunctionalInterface
  interface Injector {
    ActiveFault inject() throws IOException, InterruptedException;
  }

  /// @param delay the time before the fault starts
  record Step(SoakNode node, Duration delay, Injector injector) {}

  /// Plans an operator's action under load.
  static FaultPlan ofAction(SoakNode node, String description, ActiveFault.Repair action) {
    Injector injector =
        () -> {
          action.run();
          return ActiveFault.down(node, description, () -> {});
        };
    return new FaultPlan(
        List.of(new Step(node, Duration.ofSeconds(1), injector)), Duration.ZERO, false);
  }
}
