package io.swarmdns.routing.relay;

import java.util.Map;
import java.util.Set;

/// Provides the relay with the state of this node's copies of placement groups. Edits are
/// identified by their log index. Thread-safe; no method blocks.
public interface LocalCopies {
  /// Returns, for each placement group, the log index of the last edit that all future answers from
  /// the local copy are guaranteed to include.
  Map<Integer, Long> appliedEdits();

  /// Returns, for each placement group, the log index of the newest edit that an answer from the
  /// local copy could have included so far. This exceeds [#appliedEdits] while an edit is being
  /// applied.
  Map<Integer, Long> visibleEdits();

  /// Returns false while the node is starting, catching up or stopping.
  boolean isCurrent();

  /// Sets the placement groups whose local copy is older than an answer or acknowledgement that a
  /// client has received or is about to receive. Queries for these groups must be relayed from the
  /// moment this method returns.
  void markOutdated(Set<Integer> groups);
}
