package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.ImageDelta;
import io.swarmdns.proto.SnapshotHeader;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.LowPriorityThread;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.zone.cache.ImageFile;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneDigest;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches the large zones of the newest snapshot in their in-memory format, so that a restart need
/// not rebuild them (docs/formats/image.md).
///
/// A zone's base image is written only when it has changed. Each snapshot adds a small delta, which
/// is valid for that snapshot alone. Any failure is a cache miss. Thread-safe.
final class SnapshotImages {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotImages.class);

  /// Smaller zones are rebuilt within a few milliseconds.
  private static final long IMAGE_BYTES_MIN = 1 << 20;

  /// The cache is deleted unless this much space remains for the log and the snapshots.
  private static final long FREE_BYTES_MIN = 1L << 30;

  private static final String IMAGE = ".image";
  private static final String DELTA = ".delta";

  private final Path directory;
  private final NameHash hasher;

  /// The identity of each base image that is on disk: its digest, followed by a random part,
  /// because the digest ignores letter case.
  private final Map<Object, ByteString> identities =
      Collections.synchronizedMap(new WeakHashMap<>());

  /// Spares a restore one system call for each small zone.
  private final Set<String> cachedNames = ConcurrentHashMap.newKeySet();

  SnapshotImages(Path directory, NameHash hasher) {
    this.directory = directory;
    this.hasher = hasher;
    cachedNames.addAll(files());
  }

  private List<String> files() {
    var names = directory.toFile().list();
    return names == null ? List.of() : List.of(names);
  }

  /// A zone ID can be too long for a file name.
  private static String name(ZoneId zone) {
    return UUID.nameUUIDFromBytes(zone.encode()).toString();
  }

  private static SnapshotHeader position(SnapshotHeader header) {
    return SnapshotHeader.newBuilder()
        .setTerm(header.getTerm())
        .setIndex(header.getIndex())
        .setTimeMillis(header.getTimeMillis())
        .build();
  }

  /// Returns whether a version is large enough for the cache, but is not in it.
  boolean lacks(ZoneVersion version) {
    return version.imageLength() >= IMAGE_BYTES_MIN && !identities.containsKey(version.imageKey());
  }

  /// Returns a snapshot that updates the cache when it is closed, so that the cache cannot delay
  /// the snapshot itself.
  LogSnapshot savingAfter(SnapshotWriter snapshot) {
    return new LogSnapshot() {
      private boolean isWritten;

      @Override
      public void writeTo(OutputStream out) throws IOException {
        snapshot.writeTo(out);
        isWritten = true;
      }

      @Override
      public void close() {
        try (snapshot) {
          if (isWritten) {
            isWritten = false;
            save(snapshot);
          }
        }
      }
    };
  }

  /// Fills the cache after a miss, because an idle node writes no further snapshot.
  void saveLater(SnapshotWriter snapshot) {
    LowPriorityThread.start(
        "zone-images",
        () -> {
          try (snapshot) {
            save(snapshot);
          }
        });
  }

  /// Replaces the content of the cache. Blocks.
  synchronized void save(SnapshotWriter snapshot) {
    var kept = new HashSet<String>();
    for (var version :
        snapshot.versions().filter(zone -> zone.imageLength() >= IMAGE_BYTES_MIN).toList()) {
      try {
        if (saveZone(version, snapshot.header())) {
          kept.addAll(List.of(name(version.id()) + IMAGE, name(version.id()) + DELTA));
        }
      } catch (IOException e) {
        LOG.warn(
            ProblemMarkers.RECURRING,
            "cannot cache the image of zone {}, so the next start will be slower: {}",
            version.id(),
            ExceptionText.of(e));
      }
    }
    for (var file : files()) {
      if (!kept.contains(file) && !directory.resolve(file).toFile().delete()) {
        LOG.warn("cannot delete the outdated zone image {}", directory.resolve(file));
      }
    }
  }

  private boolean saveZone(ZoneVersion version, SnapshotHeader header) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectory(directory);
    }
    var delta = ImageDeltas.of(version).orElse(null);
    if (delta == null
        || directory.toFile().getUsableSpace() < FREE_BYTES_MIN + 3 * version.imageLength()) {
      return false;
    }
    var image = directory.resolve(name(version.id()) + IMAGE);
    var identity = identities.get(version.imageKey());
    if (identity == null || !Files.exists(image)) {
      identity =
          baseDigest(version.digest(), delta.build())
              .concat(ByteString.copyFromUtf8(UUID.randomUUID().toString()));
      var item =
          new ImageFile.Item(
              version.origin(),
              identity.toByteArray(),
              version.serial(),
              version.imageAddress(),
              version.imageLength());
      ImageFile.write(image, hasher.seed(), ZoneVersion.IMAGE_LAYOUT, List.of(item));
      identities.put(version.imageKey(), identity);
    }
    // gzip provides the checksum.
    try (var file = Files.newOutputStream(directory.resolve(name(version.id()) + DELTA));
        var out = new GZIPOutputStream(file)) {
      delta.setSnapshot(position(header)).setImage(identity).build().writeTo(out);
    }
    return true;
  }

  private static ByteString baseDigest(ZoneDigest digest, ImageDelta delta) {
    return ByteString.copyFrom(ImageDeltas.baseDigest(digest, delta).bytes());
  }

  /// Returns a zone of the snapshot from the files that existed at startup. The caller must release
  /// it.
  Optional<ZoneVersion> load(SnapshotHeader header, ZoneId zone, VersionStamp stamp) {
    if (cachedNames.isEmpty() || !cachedNames.contains(name(zone) + DELTA)) {
      return Optional.empty();
    }
    try (var file = Files.newInputStream(directory.resolve(name(zone) + DELTA));
        var in = new GZIPInputStream(file)) {
      var delta = ImageDelta.parseFrom(in.readAllBytes());
      if (!delta.getSnapshot().equals(position(header))) {
        return Optional.empty();
      }
      if (!delta.getImage().startsWith(baseDigest(stamp.digest(), delta))) {
        throw new IOException("its digest differs from the snapshot");
      }
      var version = readImage(zone, delta);
      version.rememberDigest(stamp.digest());
      identities.put(version.imageKey(), delta.getImage());
      return Optional.of(version);
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "cannot use the cached image of zone {}, loading the zone from the snapshot: {}",
          zone,
          ExceptionText.of(e));
      return Optional.empty();
    }
  }

  private ZoneVersion readImage(ZoneId zone, ImageDelta delta) throws IOException {
    var outcome =
        ImageFile.read(
            directory.resolve(name(zone) + IMAGE),
            ZoneVersion.IMAGE_LAYOUT,
            Thread.ofPlatform().daemon()::start);
    if (!(outcome instanceof ImageFile.Outcome.Loaded loaded) || loaded.zones().isEmpty()) {
      throw new IOException(
          outcome instanceof ImageFile.Outcome.Unusable(var reason)
              ? reason
              : "the file is missing or damaged");
    }
    var stored = loaded.zones().getFirst();
    try {
      if (loaded.hashSeed() != hasher.seed()
          || !delta.getImage().equals(ByteString.copyFrom(stored.identity()))) {
        throw new IOException("the file is outdated");
      }
      return ImageDeltas.apply(
          delta,
          ZoneVersion.ofImage(stored.region(), stored.address(), stored.length(), zone),
          hasher);
    } catch (IOException | RuntimeException e) {
      stored.region().release();
      throw e;
    }
  }
}
