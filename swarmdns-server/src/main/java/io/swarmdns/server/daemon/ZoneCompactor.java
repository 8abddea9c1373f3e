package io.swarmdns.server.daemon;

import io.swarmdns.authority.memory.MemoryLimitException;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compacts zones in the background: once a zone has many edits, the edits are merged into a new
/// base image. Uncompacted edits slow down lookups, and use more memory with every edit.
///
/// Only one zone is compacted at a time, because compaction temporarily needs as much memory as the
/// zone itself.
final class ZoneCompactor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneCompactor.class);

  /// The minimum number of edited names that triggers compaction.
  private static final int EDITED_MIN = 10_000;

  /// Scales the compaction threshold for large zones. A zone is compacted once its number of edited
  /// names reaches both [#EDITED_MIN] and the record count divided by this number.
  private static final int RECORDS_PER_EDITED = 20;

  /// The memory use of edits that triggers compaction even if few names were edited. This threshold
  /// is needed because the old versions of a repeatedly edited name are freed only when the zone's
  /// image is replaced.
  private static final long EDITED_BYTES_MIN = 16 << 20;

  /// Scales the memory threshold for small zones. A small zone is compacted once its edits use this
  /// multiple of its image size, and at least [#SMALL_BYTES_MIN]. Small zones do not wait for
  /// [#EDITED_BYTES_MIN], because there can be tens of thousands of them, and compacting one is
  /// cheap.
  private static final int SMALL_IMAGE_FACTOR = 8;

  private static final long SMALL_BYTES_MIN = 64 << 10;

  /// Scales the memory threshold for large zones. A large zone is compacted once the memory use of
  /// its edits reaches both [#EDITED_BYTES_MIN] and the image size divided by this number.
  private static final int BYTES_PER_EDITED = 4;

  /// A zone that is queued for compaction.
  private record PendingCompaction(ZoneStore store, ZoneId zone) {}

  private final Set<PendingCompaction> pending = ConcurrentHashMap.newKeySet();
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("zone-folder").daemon().factory());

  /// Starts monitoring the zones of a store, to compact them when needed.
  void watch(ZoneStore store) {
    MemoryMonitor.INSTANCE.watch(store);
    store.addListener((zone, _, after) -> onChange(store, zone, after));
  }

  private void onChange(ZoneStore store, ZoneId zone, @Nullable ZoneVersion after) {
    var compaction = new PendingCompaction(store, zone);
    if (after != null && isDue(after) && pending.add(compaction)) {
      try {
        thread.execute(() -> compact(compaction));
      } catch (RejectedExecutionException _) {
        pending.remove(compaction); // the node is shutting down
      }
    }
  }

  private static boolean isDue(ZoneVersion version) {
    long bytesMin =
        Math.clamp(SMALL_IMAGE_FACTOR * version.imageLength(), SMALL_BYTES_MIN, EDITED_BYTES_MIN);
    return version.editedNames() >= Math.max(EDITED_MIN, version.recordCount() / RECORDS_PER_EDITED)
        || version.editedBytes() >= Math.max(bytesMin, version.imageLength() / BYTES_PER_EDITED);
  }

  private void compact(PendingCompaction compaction) {
    pending.remove(compaction);
    var zone = compaction.zone();
    long begun = System.nanoTime();
    try {
      MemoryMonitor.INSTANCE.compact(compaction.store(), zone);
      LOG.debug("compacted zone {} in {} ms", zone, (System.nanoTime() - begun) / 1_000_000);
    } catch (MemoryLimitException _) {
      // The text has no figures, so that repetitions are suppressed.
      LOG.warn("compaction of zone {} is postponed: the memory limit is nearly reached", zone);
    } catch (OutOfMemoryError e) {
      LOG.error("cannot compact zone {}: out of memory; the zone is still served", zone, e);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
