package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// The outcome of [ZoneStore#commit] or [ZoneStore#apply].
public sealed interface Commit {
  /// All changes were committed and are visible to queries.
  record Done() implements Commit {}

  /// The commit was rejected, and none of its changes was applied.
  record Refused(Refusal refusal) implements Commit {
    /// Returns the zone that caused the rejection.
    public ZoneId zone() {
      return refusal.zone();
    }

    public List<EditError> errors() {
      return refusal.errors();
    }
  }
}
