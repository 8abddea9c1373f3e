package io.swarmdns.authority.state;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Has the zones of a snapshot answered for while the rest of it is still read. Belongs to the
/// thread that reads.
final class EarlyZonePublisher implements SnapshotReader.RestoreListener {
  /// Each time the table of all zones is copied.
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ZoneStore store;
  private final ServedZones served;
  private boolean allKnown;
  private long nextNanos = System.nanoTime();

  /// @param store empty
  EarlyZonePublisher(ZoneStore store, ServedZones served) {
    this.store = store;
    this.served = served;
  }

  @Override
  public void expected(Set<DomainName> zones) {
    served.expect(zones);
    allKnown = true;
  }

  @Override
  public void arrived(List<ZoneVersion> versions) {
    // Without the names of all, a zone could answer for one below it that is yet to come.
    if (!allKnown || System.nanoTime() - nextNanos < 0) {
      return;
    }
    var changes = new ArrayList<ZoneChange>();
    versions.forEach(version -> changes.add(new ZoneChange.Restore(version)));
    versions.clear();
    if (store.commit(changes) instanceof Commit.Refused refused) {
      throw new IllegalStateException("zone " + refused.origin() + ": " + refused.errors());
    }
    nextNanos = System.nanoTime() + INTERVAL_NANOS;
  }

  /// All zones are there, or none is.
  void end() {
    served.expect(Set.of());
  }
}
