package io.swarmdns.server.zones;

import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Problem;
import java.time.Duration;
import java.util.List;

/// The result of loading or reloading a zone directory.
///
/// @param loaded the number of zones that were read and are now served
/// @param unchanged the number of zones whose files have not changed since the last load
/// @param removed the number of zones that were removed because their files were deleted
/// @param failed the number of zones whose files were rejected; any previous version is still
///   served
/// @param failures the first [#FAILURES_MAX] failed zones
/// @param records the number of records in the loaded zones
/// @param problems the first [#PROBLEMS_MAX] errors and warnings
/// @param problemCount the total number of errors and warnings
/// @param duration the time from the start of the load until the last zone was published
public record LoadReport(
    int loaded,
    int unchanged,
    int removed,
    int failed,
    List<Failure> failures,
    long records,
    List<Problem> problems,
    long problemCount,
    Duration duration) {
  /// The report of a load that had nothing to do.
  public static final LoadReport EMPTY =
      new LoadReport(0, 0, 0, 0, List.of(), 0, List.of(), 0, Duration.ZERO);

  /// The maximum number of failed zones that a report lists.
  public static final int FAILURES_MAX = 1_000;

  /// The maximum number of errors and warnings that a report lists.
  public static final int PROBLEMS_MAX = 1_000;

  public LoadReport {
    failures = List.copyOf(failures);
    problems = List.copyOf(problems);
  }

  /// A zone whose file was rejected.
  ///
  /// @param cause the first error in the file
  public record Failure(ZoneId zone, Problem cause) {}

  /// Returns a one-line summary for the log.
  @Override
  public String toString() {
    return "zones: "
        + loaded
        + " loaded with "
        + records
        + " records, "
        + unchanged
        + " unchanged, "
        + removed
        + " removed, "
        + failed
        + " failed, in "
        + duration.toMillis()
        + " ms";
  }
}
