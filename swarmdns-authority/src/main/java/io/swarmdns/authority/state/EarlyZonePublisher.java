package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.ServedZoneUpdater;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Publishes each zone of a snapshot while the rest of the snapshot is still being read, so that
/// the zone can be served sooner. Confined to the thread that reads the snapshot.
public final class EarlyZonePublisher {
  /// The minimum interval between publications, because each publication copies the table of all
  /// zones.
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ZoneStore store;
  private final ServedZones served;
  private boolean allKnown;
  private long nextNanos = System.nanoTime();

  /// Creates a publisher.
  ///
  /// @param store the zone store, which must be empty
  EarlyZonePublisher(ZoneStore store, ServedZones served) {
    this.store = store;
    this.served = served;
  }

  /// Announces the zones that the snapshot contains.
  ///
  /// @param zones the IDs of all zones in the snapshot; empty if the snapshot's header does not
  ///   list them
  void expect(List<ByteString> zones) {
    if (!zones.isEmpty()) {
      served.expectZones(zones.stream().map(ZoneMessages::zone).collect(Collectors.toSet()));
      allKnown = true;
    }
  }

  /// Applies the snapshot's settings to queries. Call this before the first zone is published,
  /// because the settings decide who may see the zones.
  void apply(Settings settings) {
    new ServedZoneUpdater(served).onSettingsChanged(settings, settings.byKey().keySet());
  }

  /// Publishes the versions and removes them from the list. Does nothing if the previous
  /// publication was too recent, or if the zone names are unknown.
  void publish(List<ZoneVersion> versions) {
    // Unless all zone names are known, a parent zone could answer for a child zone that has not
    // been read yet.
    if (!allKnown || System.nanoTime() - nextNanos < 0) {
      return;
    }
    var changes = new ArrayList<ZoneChange>();
    versions.forEach(version -> changes.add(new ZoneChange.Restore(version)));
    versions.clear();
    if (store.commit(changes) instanceof Commit.Refused refused) {
      throw new IllegalStateException(
          "cannot restore zone " + refused.zone() + " from the snapshot: " + refused.errors());
    }
    nextNanos = System.nanoTime() + INTERVAL_NANOS;
  }

  /// Ends early publishing, after all zones have been restored or the restore has failed.
  void end() {
    served.expectZones(Set.of());
  }
}
