package io.swarmdns.server.metrics;

import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Maintains running totals of zones and records as zones change, so that a metrics scrape does not
/// iterate over hundreds of thousands of zones. Thread-safe.
public final class ZoneTotals implements Supplier<ZoneSummary> {
  private final ServedZones served;
  private final IntSupplier failed;
  private int signed;
  private int unsigned;
  private long records;

  /// @param served the zones of all stores that are counted
  /// @param failed supplies the number of zones that failed in the last load
  public ZoneTotals(ServedZones served, IntSupplier failed) {
    this.served = served;
    this.failed = failed;
  }

  /// Includes a store in the totals. The store must still be empty.
  public void count(ZoneStore store) {
    if (store.current().size() > 0) {
      throw new IllegalStateException("the zone store must be empty when counting starts");
    }
    store.addListener(this::changed);
  }

  private synchronized void changed(
      ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (before != null) {
      count(before, -1);
    }
    if (after != null) {
      count(after, 1);
    }
  }

  private void count(ZoneVersion version, int times) {
    if (version.isSigned()) {
      signed += times;
    } else {
      unsigned += times;
    }
    records += (long) times * version.recordCount();
  }

  @Override
  public ZoneSummary get() {
    var serials = serials();
    synchronized (this) {
      return new ZoneSummary(unsigned, signed, failed.getAsInt(), records, serials);
    }
  }

  private Map<ZoneId, Long> serials() {
    var table = served.current();
    if (table.size() > ZoneSummary.SERIALS_MAX) {
      return Map.of();
    }
    Map<ZoneId, Long> serials = new HashMap<>();
    for (var zone : table.zones()) {
      if (!zone.id().isInDefaultView() || served.isPrivate(zone.id())) {
        continue; // The metrics endpoint has no authentication.
      }
      served
          .lease(zone.id())
          .ifPresent(lease -> {
            try (lease) {
              serials.put(zone.id(), Integer.toUnsignedLong(lease.get().serial()));
            }
          });
    }
    return serials;
  }
}
