package io.swarmdns.authority.health;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Reads this node's verdicts. A check is identified by the 64-bit ID of its (check, target) pair.
/// Forced target states are not applied here. Thread-safe.
public interface HealthView {
  /// Returns the verdict, or [Verdict#PENDING] if this node has none.
  Verdict verdict(long id);

  /// Returns the details, or empty if this node does not know the check.
  Optional<CheckStatus> status(long id);

  /// Registers a listener for the IDs of changed verdicts. The listener runs on the shared timer
  /// thread after queries can see the change, and must not block.
  void subscribe(Consumer<Set<Long>> listener);
}
