package io.swarmdns.server.zones;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.zone.cache.ImageFile;
import io.swarmdns.zone.cache.ImageFile.Outcome;
import io.swarmdns.zone.cache.ImageFile.StoredZone;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches the images of loaded zones in a file in the data directory. The cache file is read at
/// startup, so that zones with unchanged zone files are served immediately. The cache file is
/// rewritten in the background after a load.
///
/// The cache is optional: if a zone's image is missing or damaged, the zone is loaded from its zone
/// file. If the cache is opened without a file, nothing is stored. Thread-safe.
public final class ZoneImageCache implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneImageCache.class);

  /// The maximum time that shutdown waits for the cache file to be written.
  private static final long CLOSE_SECONDS_MAX = 15;

  private final @Nullable Path file;
  private final NameHash hasher;

  /// The single thread that first reads the cache file and later writes it.
  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("zone-image").daemon().factory());

  private CompletableFuture<List<StoredZone>> stored;
  private final AtomicReference<@Nullable Map<ZoneId, ZoneFileState>> next =
      new AtomicReference<>();

  private ZoneImageCache(@Nullable Path file, NameHash hasher) {
    this.file = file;
    this.hasher = hasher;
    stored =
        file == null
            ? CompletableFuture.completedFuture(List.of())
            : CompletableFuture.supplyAsync(() -> read(file), worker);
  }

  /// Opens the cache and starts reading the file in the background. A missing or damaged file does
  /// not cause a failure.
  ///
  /// @param file the cache file in the data directory; null disables caching
  public static ZoneImageCache open(@Nullable Path file) {
    var seed =
        file == null ? OptionalLong.empty() : ImageFile.hashSeed(file, ZoneVersion.IMAGE_LAYOUT);
    return new ZoneImageCache(
        file, seed.isPresent() ? new NameHash(seed.getAsLong()) : NameHash.random());
  }

  /// Opens a cache that stores only the seed of the name hash. A cluster member keeps its images
  /// beside its snapshots, but they are valid only with the same seed.
  public static ZoneImageCache openSeedOnly(Path file) {
    var seed = ImageFile.hashSeed(file, ZoneVersion.IMAGE_LAYOUT);
    if (seed.isPresent()) {
      return new ZoneImageCache(null, new NameHash(seed.getAsLong()));
    }
    var hasher = NameHash.random();
    try {
      ImageFile.write(file, hasher.seed(), ZoneVersion.IMAGE_LAYOUT, List.of());
    } catch (IOException e) {
      LOG.warn(
          ProblemMarkers.RECURRING,
          "cannot write {}, so the next start will be slower: {}",
          file,
          ExceptionText.of(e));
    }
    return new ZoneImageCache(null, hasher);
  }

  private static List<StoredZone> read(Path file) {
    long begun = System.nanoTime();
    var outcome =
        ImageFile.read(
            file, ZoneVersion.IMAGE_LAYOUT, task -> Thread.ofPlatform().daemon().start(task));
    return switch (outcome) {
      case Outcome.Missing() -> List.of();
      case Outcome.Unusable(String reason) -> {
        LOG.warn(
            "cannot use the zone image cache {}, loading all zones from their files: {}",
            file,
            reason);
        yield List.of();
      }
      case Outcome.Loaded(_, var zones, var damaged) -> {
        for (var origin : damaged) {
          LOG.warn(
              "the cached image of zone {} in {} is damaged; loading the zone from its file",
              origin,
              file);
        }
        LOG.info(
            "read {} zones from the image cache in {} ms",
            zones.size(),
            (System.nanoTime() - begun) / 1_000_000);
        yield zones;
      }
    };
  }

  /// Returns the name hash function with which the cached images were built.
  public NameHash hasher() {
    return hasher;
  }

  /// Waits until the cache file has been read, and returns its zones. The caller owns one reference
  /// to each zone's memory region. Later calls return an empty list.
  synchronized List<StoredZone> take() {
    var taken = stored.join();
    stored = CompletableFuture.completedFuture(List.of());
    return taken;
  }

  /// Rewrites the cache file in the background.
  ///
  /// @param known the zones that are served from files
  void write(ZoneStore store, Map<ZoneId, ZoneFileState> known) {
    if (file == null || worker.isShutdown()) {
      return;
    }
    // If loads are faster than the cache can be written, only the latest state is written.
    if (next.getAndSet(Map.copyOf(known)) == null) {
      worker.execute(() -> write(file, store));
    }
  }

  private void write(Path to, ZoneStore store) {
    var known = Objects.requireNonNull(next.getAndSet(null));
    long begun = System.nanoTime();
    var items = new Items(store, known.entrySet().iterator());
    try {
      ImageFile.write(to, hasher.seed(), ZoneVersion.IMAGE_LAYOUT, () -> items);
      LOG.info("wrote the zone image cache in {} ms", (System.nanoTime() - begun) / 1_000_000);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOG.warn(
          ProblemMarkers.RECURRING,
          "cannot write the zone image cache, so the next start will be slower: {}",
          ExceptionText.of(e));
    } finally {
      items.close();
    }
  }

  /// Iterates over the zone images, holding a lease on the current zone only.
  private static final class Items implements Iterator<ImageFile.Item> {
    private final ZoneStore store;
    private final Iterator<Map.Entry<ZoneId, ZoneFileState>> zones;
    private @Nullable Lease<ZoneVersion> lease;
    private ImageFile.@Nullable Item next;

    Items(ZoneStore store, Iterator<Map.Entry<ZoneId, ZoneFileState>> zones) {
      this.store = store;
      this.zones = zones;
    }

    @Override
    public boolean hasNext() {
      while (next == null && zones.hasNext()) {
        var zone = zones.next();
        next = item(zone.getKey(), zone.getValue());
      }
      return next != null;
    }

    /// Returns the zone's image, or null if the served version differs from the zone's files, for
    /// example after an edit.
    private ImageFile.@Nullable Item item(ZoneId id, ZoneFileState known) {
      close();
      lease = store.lease(id).orElse(null);
      if (lease == null) {
        return null;
      }
      var version = lease.get();
      if (version.isEdited() || version.serial() != known.serial()) {
        return null;
      }
      byte[] identity = SourceFileCodec.encode(known.files());
      return new ImageFile.Item(
          id.requireDefaultView(),
          identity,
          known.serial(),
          version.imageAddress(),
          version.imageLength());
    }

    @Override
    public ImageFile.Item next() {
      if (!hasNext() || next == null) {
        throw new NoSuchElementException();
      }
      var item = next;
      next = null;
      return item;
    }

    void close() {
      if (lease != null) {
        lease.close();
        lease = null;
      }
    }
  }

  /// Waits for a write of the cache file that is in progress, for at most [#CLOSE_SECONDS_MAX]
  /// seconds.
  @Override
  public void close() {
    take().forEach(zone -> zone.region().release());
    worker.shutdown();
    try {
      if (!worker.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
        LOG.warn(
            "timed out writing the zone image cache during"
                + " shutdown; the previous cache file is kept");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
