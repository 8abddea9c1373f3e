package io.swarmdns.server.zones;

import io.swarmdns.authority.state.ZoneFileInventory;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.check.ZoneFileLoader;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problem.Severity;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads a directory of zone files into the zone store of a standalone node.
///
/// An invalid file does not affect other zones, and the previous version of its zone stays in
/// service. A reload reads a file only if the file or one of its `$INCLUDE` files has changed, and
/// removes the zones whose files were deleted. Thread-safe: loads run one at a time.
public final class ZoneDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneDirectory.class);

  private final ZoneFileLayout zoneFiles;
  private final int threads;
  private final ZoneStore store;
  private final Supplier<ZoneFileLoader> loaders;
  private final ZoneImageCache cache;
  private final Map<ZoneId, ZoneFileState> known = new ConcurrentHashMap<>();
  private volatile ZoneFileInventory inventory = ZoneFileInventory.LOADING;

  /// @param threads the number of files to read in parallel, at least 1
  /// @param cache keeps zone images across restarts; must use the same hasher as the store
  /// @param clock used to detect expired signatures
  public ZoneDirectory(
      ZoneFileLayout zoneFiles,
      int threads,
      ZoneStore store,
      ZoneImageCache cache,
      InstantSource clock) {
    if (threads < 1) {
      throw new IllegalArgumentException(
          "the number of load threads must be at least 1, not " + threads);
    }
    this.zoneFiles = zoneFiles;
    this.threads = threads;
    this.store = store;
    this.cache = cache;
    this.loaders = () -> new ZoneFileLoader(zoneFiles.reader(), store.hasher(), clock);
  }

  /// Returns whether this zone is currently served from a zone file.
  public boolean hasRead(ZoneId zone) {
    return known.containsKey(zone);
  }

  /// Returns the state of the directory after the last load.
  public ZoneFileInventory inventory() {
    return inventory;
  }

  /// Loads new and changed zone files, and removes the zones whose files were deleted. Zones are
  /// published progressively during the load. Problems are logged as they are found.
  ///
  /// @param released tests whether a zone is managed through the replicated log instead; the file
  ///   of such a zone is not read
  /// @throws InterruptedException if interrupted; zones that are already published stay in service
  public synchronized LoadReport load(Predicate<ZoneId> released) throws InterruptedException {
    var pass = new ZoneLoadPass(store, loaders, known, System::nanoTime);
    var scan = zoneFiles.scan();
    scan.problems().forEach(pass::report);
    var files = new HashMap<>(scan.files());
    files.values().removeIf(file -> skipIfReleased(file, released, pass));
    known.keySet().removeIf(released);
    pass.restore(cache.take(), files);
    List<ZoneFileEntry> toRead = new ArrayList<>();
    for (var file : files.values()) {
      var before = known.get(file.zone());
      if (before == null || !before.isUpToDate(file)) {
        toRead.add(file);
      }
    }
    pass.remove(
        scan.removedZones(
            known.keySet(), "to stop serving all zones, stop the node", pass::report));
    pass.load(toRead, threads);
    inventory = scan.inventory(zone -> hasRead(zone) || released.test(zone));
    var report = pass.report(files.size() - toRead.size());
    if (report.loaded() + report.removed() > 0) {
      cache.write(store, known);
    }
    LOG.info("{}", report);
    return report;
  }

  private static boolean skipIfReleased(
      ZoneFileEntry file, Predicate<ZoneId> released, ZoneLoadPass pass) {
    if (!released.test(file.zone())) {
      return false;
    }
    pass.report(
        new Problem(
            Severity.WARNING,
            file.path().toString(),
            0,
            "the file is ignored: its zone was released and is now edited with swarmctl",
            "remove the file; or, to serve the zone from the"
                + " file again, run swarmctl zone delete "
                + ShellCommand.word(file.zone())
                + " and reload"));
    return true;
  }
}
