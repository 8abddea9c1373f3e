package io.swarmdns.server.zones;

import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problem.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Accumulates the [LoadReport] of one load, and logs problems as they are found. Not thread-safe.
final class LoadReportBuilder {
  /// The maximum number of problems that one load writes to the log.
  static final int LOGGED_MAX = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(LoadReportBuilder.class);

  private final LongSupplier nanoTime;
  private final long startedNanos;
  private int loaded;
  private int removed;
  private int failed;
  private long records;
  private long problemCount;
  private final List<LoadReport.Failure> failures = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();

  LoadReportBuilder(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    startedNanos = nanoTime.getAsLong();
  }

  long startedNanos() {
    return startedNanos;
  }

  /// Adds a problem to the report and logs it.
  void problem(Problem problem) {
    problemCount++;
    if (problems.size() < LoadReport.PROBLEMS_MAX) {
      problems.add(problem);
    }
    if (problemCount <= LOGGED_MAX) {
      switch (problem.severity()) {
        case ERROR -> LOG.error("{}", problem);
        case WARNING -> LOG.warn("{}", problem);
      }
    }
  }

  /// Adds all problems of one zone file to the report and logs them.
  void problems(LoadedZone zone) {
    zone.problems().list().forEach(this::problem);
    var all = zone.problems();
    problemCount += all.errors() + all.warnings() - all.list().size();
  }

  void loaded(int recordCount) {
    loaded++;
    records += recordCount;
  }

  void removed(int count) {
    removed += count;
  }

  /// @param cause the zone's first error, which must already have been added to the report
  void failed(ZoneId zone, Problem cause) {
    failed++;
    if (failures.size() < LoadReport.FAILURES_MAX) {
      failures.add(new LoadReport.Failure(zone, cause));
    }
  }

  /// Creates an error that refers to a whole file rather than to one line.
  static Problem error(String file, String message, String advice) {
    return new Problem(Severity.ERROR, file, 0, message, advice);
  }

  /// Returns the first error of a rejected file.
  static Problem firstError(ZoneFileEntry file, LoadedZone zone) {
    return zone.problems().list().stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .findFirst()
        .orElseGet(() -> error(file.path().toString(), "refused", ""));
  }

  LoadReport report(int unchanged) {
    var took = Duration.ofNanos(nanoTime.getAsLong() - startedNanos);
    return new LoadReport(
        loaded, unchanged, removed, failed, failures, records, problems, problemCount, took);
  }
}
