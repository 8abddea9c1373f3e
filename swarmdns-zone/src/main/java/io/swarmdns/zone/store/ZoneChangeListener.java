package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import org.jspecify.annotations.Nullable;

/// Like [ZoneListener], but identifies the zone by its ID.
@FunctionalInterface
public interface ZoneChangeListener {
  /// See [ZoneListener#changed].
  void changed(ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after);
}
