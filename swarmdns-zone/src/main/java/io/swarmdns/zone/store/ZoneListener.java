package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import org.jspecify.annotations.Nullable;

/// Receives every committed zone change, in commit order. The committing thread calls the listener
/// while holding the commit lock, so the listener must return quickly and pass longer work to
/// another thread. An exception from the listener goes to the thread's uncaught exception handler,
/// and the change stays committed.
@FunctionalInterface
public interface ZoneListener {
  /// Reports a change to one zone. Both versions are valid only during the call.
  ///
  /// @param before the previous version, or null if the zone was created
  /// @param after the new version, or null if the zone was removed
  void changed(ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after);
}
