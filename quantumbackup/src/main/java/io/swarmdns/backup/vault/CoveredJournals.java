package io.swarmdns.backup.vault;

import io.swarmdns.proto.HistoryPosition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;

/// Finds journal segments that are redundant because another segment contains all of their entries.
public final class CoveredJournals {
  private CoveredJournals() {}

  /// Returns the redundant segments.
  ///
  /// @param journals the names of journal segments of any placement groups
  public static Set<ObjectName> among(Collection<ObjectName> journals) {
    var covered = new HashSet<ObjectName>();
    // Indexes are comparable only within one history, so only the segments of one term and span
    // can cover each other.
    var farthest = new HashMap<String, HistoryPosition>();
    journals.stream()
        .sorted(
            Comparator.comparingLong((ObjectName name) -> span(name).after())
                .thenComparing(Comparator.comparingLong((ObjectName name) -> -span(name).last()))
                .thenComparing(Comparator.naturalOrder()))
        .forEach(name -> {
          var last = name.position();
          var history = name.siblings() + last.getSpan();
          var reached = farthest.get(history);
          if (reached != null && Lineages.isAtOrBefore(last, reached)) {
            covered.add(name);
          } else {
            farthest.put(history, last);
          }
        });
    return covered;
  }

  private static ObjectName.Span span(ObjectName journal) {
    return journal.span().orElseThrow();
  }
}
