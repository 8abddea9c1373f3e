package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records when each warning began. Logs a warning once when it appears and once when it is
/// resolved. Not thread-safe.
public final class WarningTracker {
  private static final Logger LOG = LoggerFactory.getLogger(WarningTracker.class);

  private Map<String, Problem> entries = Map.of();

  /// Replaces the active warnings, and returns them with their start times, the most severe first.
  public List<Problem> update(List<Problem> warnings, Instant now) {
    var next = new LinkedHashMap<String, Problem>();
    for (var warning : new LinkedHashSet<>(warnings)) {
      var key = warning.code() + " " + warning.subject();
      if (next.containsKey(key)) {
        key += " " + warning.message();
      }
      var known = entries.get(key);
      if (known == null) {
        LOG.warn("{}", warning.text());
      }
      next.put(key, warning.since(known == null ? now.toEpochMilli() : known.sinceMillis()));
    }
    entries.forEach((key, former) -> {
      if (!next.containsKey(key)) {
        LOG.info(
            "warning resolved after {} s: {}",
            Duration.ofMillis(now.toEpochMilli() - former.sinceMillis()).toSeconds(),
            former.message());
      }
    });
    entries = next;
    return next.values().stream().sorted(Problem.MOST_SEVERE_FIRST).toList();
  }
}
