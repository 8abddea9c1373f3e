package io.swarmdns.server.daemon;

import io.swarmdns.zone.name.DomainName;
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

/// Folds the edits of a zone into a new base image, in the background, once there are many:
/// searches look through them in addition, and their memory grows with every edit.
///
/// One zone at a time: folding takes as much memory as the zone, for a moment.
final class ZoneCompactor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneCompactor.class);

  /// Edited names from which on a zone is folded, whatever its size.
  private static final int EDITED_MIN = 10_000;

  /// ... or this share of its records, if that is more.
  private static final int RECORDS_PER_EDITED = 20;

  /// Memory of edits from which on a zone is folded, however few the names: nodes that are replaced
  /// over and over are freed with their image only.
  private static final long EDITED_BYTES_MIN = 16 << 20;

  /// Small zones come by the ten thousand and are folded in no time: for them it is so many times
  /// their image, and this much at least.
  private static final int SMALL_IMAGE_FACTOR = 8;

  private static final long SMALL_BYTES_MIN = 64 << 10;

  /// For large ones it is this share of their image.
  private static final int BYTES_PER_EDITED = 4;

  /// A zone whose turn has not come yet.
  private record PendingCompaction(ZoneStore store, DomainName origin) {}

  private final Set<PendingCompaction> pending = ConcurrentHashMap.newKeySet();
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("zone-folder").daemon().factory());

  /// Looks after the zones of a store from now on.
  void watch(ZoneStore store) {
    store.subscribe((origin, _, after) -> onChange(store, origin, after));
  }

  private void onChange(ZoneStore store, DomainName origin, @Nullable ZoneVersion after) {
    var zone = new PendingCompaction(store, origin);
    if (after != null && isDue(after) && pending.add(zone)) {
      try {
        thread.execute(() -> compact(zone));
      } catch (RejectedExecutionException _) {
        pending.remove(zone); // the node is ending
      }
    }
  }

  private static boolean isDue(ZoneVersion version) {
    long bytesMin =
        Math.clamp(SMALL_IMAGE_FACTOR * version.imageLength(), SMALL_BYTES_MIN, EDITED_BYTES_MIN);
    return version.editedNames() >= Math.max(EDITED_MIN, version.recordCount() / RECORDS_PER_EDITED)
        || version.editedBytes() >= Math.max(bytesMin, version.imageLength() / BYTES_PER_EDITED);
  }

  private void compact(PendingCompaction zone) {
    pending.remove(zone);
    var origin = zone.origin();
    long begun = System.nanoTime();
    try {
      zone.store().fold(origin);
      LOG.debug("{}: edits folded in {} ms", origin, (System.nanoTime() - begun) / 1_000_000);
    } catch (OutOfMemoryError e) {
      LOG.error("{}: no memory to fold the zone's edits; it is served as it is", origin, e);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
