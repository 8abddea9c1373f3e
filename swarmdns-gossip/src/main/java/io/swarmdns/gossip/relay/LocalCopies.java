package io.swarmdns.gossip.relay;

import java.util.Map;
import java.util.Set;

/// The state of the placement groups that this node holds, as the relay needs it. Edits are
/// identified by their log index. Thread-safe; no method blocks.
public interface LocalCopies {
  /// The last edit that every local answer includes from now on, by group.
  Map<Integer, Long> appliedEdits();

  /// The last edit that any local answer may have included so far, by group. This exceeds
  /// [#appliedEdits] while an edit is being applied.
  Map<Integer, Long> visibleEdits();

  /// False while the node is starting, catching up or stopping.
  boolean isCurrent();

  /// Sets the groups whose local copy is older than a relayed answer. Queries for these groups must
  /// go to the relay from the moment this method returns.
  void markOutdated(Set<Integer> groups);
}
