package io.swarmdns.server.daemon;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.system.TaskFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// The sources of a node's problems and metrics. Each component is registered here where it is
/// constructed. The [ProblemReporter] and the metrics endpoint read the sources. Thread-safe.
final class Monitoring implements MetricSource {
  private final List<Supplier<List<Problem>>> checks = new CopyOnWriteArrayList<>();
  private final List<Supplier<List<Problem>>> failures = new CopyOnWriteArrayList<>();
  private final List<MetricSource> metrics = new CopyOnWriteArrayList<>();

  /// Adds a check that runs every few seconds. Checks may block briefly, and never run
  /// concurrently.
  void addProblems(Supplier<List<Problem>> check) {
    checks.add(check);
  }

  /// Like [#addProblems], for a check that finds at most one problem.
  void addProblem(Supplier<Optional<Problem>> check) {
    addProblems(() -> check.get().stream().toList());
  }

  /// Adds a source of problems about hung or failing work. It is read even while a check hangs, and
  /// must not block.
  void addFailures(Supplier<List<Problem>> source) {
    failures.add(source);
  }

  /// Like [#addFailures], for tasks that the node's timer does not monitor.
  void addTaskFailures(Supplier<List<TaskFailure>> source) {
    addFailures(() -> source.get().stream().map(Problem::of).toList());
  }

  void addMetrics(MetricSource source) {
    metrics.add(source);
  }

  /// Adds all sources of a group of components that has started successfully.
  void addAll(Monitoring other) {
    addProblems(other::check);
    addFailures(other::failures);
    addMetrics(other);
  }

  /// Runs all checks. The result has the order of the table of problems, which is independent of
  /// the order of construction.
  List<Problem> check() {
    var problems = read(checks);
    problems.sort(Comparator.comparing(problem -> problem.kind().orElseThrow()));
    return problems;
  }

  List<Problem> failures() {
    return read(failures);
  }

  private static List<Problem> read(List<Supplier<List<Problem>>> sources) {
    var problems = new ArrayList<Problem>();
    sources.forEach(source -> problems.addAll(source.get()));
    return problems;
  }

  @Override
  public void collect(MetricSamples samples) {
    metrics.forEach(source -> source.collect(samples));
  }
}
