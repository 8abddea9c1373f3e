package io.swarmdns.system;

import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/// Marks a log line as a problem of the node. Prefer a [TaskMonitor] for work that is retried,
/// because its problem ends with the next success.
public final class ProblemMarkers {
  /// Nothing retries the failed operation.
  public static final Marker UNTIL_RESTART = MarkerFactory.getMarker("UNTIL_RESTART");

  /// The line is repeated whenever the operation fails again.
  public static final Marker RECURRING = MarkerFactory.getMarker("RECURRING");

  private ProblemMarkers() {}
}
