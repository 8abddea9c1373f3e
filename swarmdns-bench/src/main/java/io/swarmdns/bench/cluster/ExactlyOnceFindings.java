package io.swarmdns.bench.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The operations and violations of one or more [ExactlyOnceWorkload]s. Not thread-safe.
public final class ExactlyOnceFindings {
  private static final int EXAMPLES_MAX = 3;

  private final Map<String, Long> counts = new LinkedHashMap<>();
  private final List<String> problems = new ArrayList<>();

  void count(String key, long value) {
    counts.merge(key, value, Long::sum);
  }

  void addViolations(String key, String description, Collection<?> violations) {
    count(key, violations.size());
    if (!violations.isEmpty()) {
      var examples = violations.stream().limit(EXAMPLES_MAX).toList();
      problems.add("%s: %d, such as %s".formatted(description, violations.size(), examples));
    }
  }

  public void add(ExactlyOnceFindings other) {
    other.counts.forEach(this::count);
    problems.addAll(other.problems);
  }

  /// Returns the values for a `RESULT` line, by key.
  public Map<String, Long> counts() {
    return new LinkedHashMap<>(counts);
  }

  /// Describes the violations; empty if there were none.
  public List<String> problems() {
    return List.copyOf(problems);
  }
}
