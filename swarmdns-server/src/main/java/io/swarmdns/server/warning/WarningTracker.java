package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.proto.NodeTrouble;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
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

  private record Entry(Problem warning, Instant since) {}

  private Map<String, Entry> entries = Map.of();

  /// Replaces the active warnings, and returns them with their start times in the form that is
  /// gossiped to other nodes.
  public List<NodeTrouble> update(List<Problem> warnings, Instant now) {
    var next = new LinkedHashMap<String, Entry>();
    for (var warning : new LinkedHashSet<>(warnings)) {
      var key = warning.releasedCode() + " " + warning.subject();
      if (next.containsKey(key)) {
        key += " " + warning.description();
      }
      var known = entries.get(key);
      if (known == null) {
        LOG.warn("{}", warning.text());
      }
      next.put(key, new Entry(warning, known == null ? now : known.since()));
    }
    entries.forEach((key, former) -> {
      if (!next.containsKey(key)) {
        LOG.info(
            "warning resolved after {} s: {}",
            Duration.between(former.since(), now).toSeconds(),
            former.warning().description());
      }
    });
    entries = next;
    return next.values().stream()
        .sorted(Comparator.comparing((Entry entry) -> entry.warning().kind().severity()).reversed())
        .map(entry -> entry.warning().toMessage(entry.since().toEpochMilli()))
        .toList();
  }
}
