package io.swarmdns.server.warning;

import io.swarmdns.cluster.status.NodeWarning;
import io.swarmdns.proto.NodeTrouble;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Knows since when each trouble lasts, and tells the log once when it begins and once when it is
/// over. Belongs to one thread.
public final class WarningTracker {
  private static final Logger LOG = LoggerFactory.getLogger(WarningTracker.class);

  private record Entry(NodeWarning warning, Instant since) {}

  private Map<String, Entry> entries = Map.of();

  /// Takes over what is wrong at a moment, and returns it as other nodes are told.
  public List<NodeTrouble> update(List<NodeWarning> warnings, Instant now) {
    var next = new LinkedHashMap<String, Entry>();
    for (var warning : warnings) {
      var known = entries.get(warning.kind());
      if (known == null) {
        LOG.warn("{}", warning.text());
      }
      next.put(warning.kind(), new Entry(warning, known == null ? now : known.since()));
    }
    entries.forEach((kind, former) -> {
      if (!next.containsKey(kind)) {
        LOG.info(
            "over, after {} s: {}",
            Duration.between(former.since(), now).toSeconds(),
            former.warning().description());
      }
    });
    entries = next;
    return next.values().stream().map(WarningTracker::message).toList();
  }

  private static NodeTrouble message(Entry entry) {
    return NodeTrouble.newBuilder()
        .setText(entry.warning().text())
        .setSinceMillis(entry.since().toEpochMilli())
        .build();
  }
}
