package io.swarmdns.server.zones;

import io.swarmdns.zone.check.ZoneFileLoader;
import io.swarmdns.zone.name.DomainName;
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

/// The zones of a directory of zone files, served through the store.
///
/// A bad file does not stop the others, and where its zone was served before, that version stays.
/// Loading again reads the files that have changed since, or whose `$INCLUDE`d files have; zones
/// whose files are gone are no longer served. Thread-safe: loads happen one at a time.
public final class ZoneDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneDirectory.class);

  private final ZoneFileLayout zoneFiles;
  private final int threads;
  private final ZoneStore store;
  private final Supplier<ZoneFileLoader> loaders;
  private final ZoneImageCache cache;
  private final Map<DomainName, ZoneFileState> known = new ConcurrentHashMap<>();

  /// @param threads files read at the same time, at least 1
  /// @param cache keeps the zones over a restart; its hasher is the store's
  /// @param clock tells which signatures have expired
  public ZoneDirectory(
      ZoneFileLayout zoneFiles,
      int threads,
      ZoneStore store,
      ZoneImageCache cache,
      InstantSource clock) {
    if (threads < 1) {
      throw new IllegalArgumentException(threads + " threads");
    }
    this.zoneFiles = zoneFiles;
    this.threads = threads;
    this.store = store;
    this.cache = cache;
    this.loaders = () -> new ZoneFileLoader(zoneFiles.reader(), store.hasher(), clock);
  }

  /// Whether a zone of this name was read from a file, and is served.
  public boolean hasRead(DomainName origin) {
    return known.containsKey(origin);
  }

  /// As the other, where all zones come from files.
  public LoadReport load() throws InterruptedException {
    return load(_ -> false);
  }

  /// Loads what is new or has changed, and stops to serve what is gone. Zones become visible one
  /// after the other while it runs. Problems are logged as they are found.
  ///
  /// @param released whether a zone is kept otherwise, and edited there: its file is not read
  /// @throws InterruptedException zones that are visible by then stay
  public synchronized LoadReport load(Predicate<DomainName> released) throws InterruptedException {
    var pass = new ZoneLoadPass(store, loaders, known, System::nanoTime);
    var scan = zoneFiles.scan();
    scan.problems().forEach(pass::report);
    var files = new HashMap<>(scan.files());
    files.values().removeIf(file -> skipIfReleased(file, released, pass));
    known.keySet().removeIf(released);
    pass.restore(cache.take(), files);
    List<ZoneFileEntry> toRead = new ArrayList<>();
    for (var file : files.values()) {
      var before = known.get(file.origin());
      if (before == null || !before.isUpToDate(file)) {
        toRead.add(file);
      }
    }
    pass.remove(
        scan.removedZones(
            known.keySet(), "stop the node if it should serve nothing", pass::report));
    pass.load(toRead, threads);
    var report = pass.report(files.size() - toRead.size());
    if (report.loaded() + report.removed() > 0) {
      cache.write(store, known);
    }
    LOG.info("{}", report);
    return report;
  }

  private static boolean skipIfReleased(
      ZoneFileEntry file, Predicate<DomainName> released, ZoneLoadPass pass) {
    if (!released.test(file.origin())) {
      return false;
    }
    pass.report(
        new Problem(
            Severity.WARNING,
            file.path().toString(),
            0,
            "not read: the zone was released from its file, and is edited by swarmctl",
            "take the file away; or swarmctl zone delete " + file.origin() + ", to go on with it"));
    return true;
  }
}
