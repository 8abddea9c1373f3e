package io.swarmdns.authority.problem;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Remembers when each problem without a start time first appeared. Thread-safe.
public final class ProblemList {
  private record Key(String code, String subject) {}

  private Map<Key, Long> firstSeenMillis = Map.of();

  /// Returns the current problems with their start times, the most severe first.
  public synchronized List<Problem> update(List<Problem> current, long nowMillis) {
    var seen = new HashMap<Key, Long>();
    var problems = new ArrayList<Problem>();
    for (var problem : current) {
      long sinceMillis = problem.sinceMillis();
      if (sinceMillis == 0) {
        var key = new Key(problem.code(), problem.effectiveSubject());
        sinceMillis = Math.min(nowMillis, firstSeenMillis.getOrDefault(key, nowMillis));
        seen.put(key, sinceMillis);
      }
      problems.add(problem.since(sinceMillis));
    }
    firstSeenMillis = seen;
    problems.sort(Problem.MOST_SEVERE_FIRST);
    return problems;
  }
}
