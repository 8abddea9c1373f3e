package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.SavedSnapshot;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.system.StagedFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages a log's snapshot files. Keeps the two newest snapshots and all entries after the older
/// one, so that a node can recover from a corrupt snapshot without its peers.
///
/// Every listed snapshot has been verified. Thread-safe. Reading the list takes no lock, because
/// edits must not wait for the low-priority thread that writes snapshots.
final class SnapshotStore implements StateMachineStorage {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotStore.class);
  private static final int KEPT = 2;
  private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d{1,19})_(\\d{1,19})");

  private final LogDirectory directory;
  private volatile List<SnapshotFile> newestFirst = List.of();

  /// Cached, because Ratis reads it for every request, and creating it takes a system call.
  private volatile @Nullable SnapshotInfo latest;

  SnapshotStore(LogDirectory directory) {
    this.directory = directory;
  }

  /// Copies the log and its snapshots, because a snapshot of another history will replace them.
  synchronized void copyLogAside() throws IOException {
    var copy = directory.copyAside();

    LOG.error(
        "the leader's snapshot lacks committed entries of this node; the log was copied to {}",
        copy);
  }

  /// Rescans the directory and returns the snapshots, newest first. Verifies new files, and renames
  /// corrupt ones to `damaged-*`.
  synchronized List<SnapshotFile> scan() throws IOException {
    Map<Path, SnapshotFile> known = new HashMap<>();
    newestFirst.forEach(file -> known.put(file.path(), file));
    publish(verified(directory.snapshots(), known));
    return newestFirst;
  }

  /// Returns the intact snapshots in a directory, newest first. Renames corrupt files to
  /// `damaged-*`.
  static List<SnapshotFile> verified(Path directory) throws IOException {
    return verified(directory, Map.of()).stream().sorted().toList();
  }

  private static List<SnapshotFile> verified(Path directory, Map<Path, SnapshotFile> known)
      throws IOException {
    var found = new ArrayList<SnapshotFile>();
    if (Files.isDirectory(directory)) {
      try (var paths = Files.newDirectoryStream(directory, "snapshot.*")) {
        for (var path : paths) {
          if (NAME.matcher(path.getFileName().toString()).matches()) {
            verifiedFile(path, known).ifPresent(found::add);
          }
        }
      }
    }
    return found;
  }

  private static Optional<SnapshotFile> verifiedFile(Path path, Map<Path, SnapshotFile> known) {
    var before = known.get(path);
    if (before != null) {
      return Optional.of(before);
    }
    try {
      var file = SnapshotFile.verify(path);
      if (!path.getFileName().toString().equals(name(file.term(), file.index()))) {
        throw new IOException(
            path
                + " contains the snapshot for index "
                + file.index()
                + ", which does not match its file name");
      }
      return Optional.of(file);
    } catch (IOException e) {
      setAside(path, ExceptionText.of(e));
      return Optional.empty();
    }
  }

  /// Removes a snapshot that passed verification but could not be restored, and renames its file.
  synchronized void discard(SnapshotFile file, @Nullable String why) {
    setAside(file.path(), why);
    publish(newestFirst.stream().filter(other -> !other.equals(file)).toList());
  }

  private static void setAside(Path path, @Nullable String why) {
    LOG.error(
        "snapshot {} is unusable and will be renamed with the prefix 'damaged-': {}", path, why);
    try {
      DurableFiles.rename(
          path,
          path.resolveSibling("damaged-" + path.getFileName()),
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      LOG.warn("cannot rename the unusable snapshot {}", path, e);
    }
  }

  /// Writes a snapshot and adds it to the store. It becomes the newest snapshot, unless a newer one
  /// has arrived from the leader in the meantime.
  SnapshotFile write(long term, long index, LogSnapshot content) throws IOException {
    DurableFiles.createDirectories(directory.temporary());
    var temporary = directory.temporary().resolve("writing-" + name(term, index));
    try (var staged = new StagedFile(temporary)) {
      return add(SnapshotFile.write(staged.path(), term, index, content), staged);
    }
  }

  private synchronized SnapshotFile add(SnapshotFile written, StagedFile staged)
      throws IOException {
    DurableFiles.createDirectories(directory.snapshots());
    var path = directory.snapshots().resolve(name(written.term(), written.index()));
    staged.replace(path);
    var files = new ArrayList<>(newestFirst);
    files.removeIf(file -> file.path().equals(path));
    files.add(written.at(path));
    publish(files);
    return written.at(path);
  }

  /// Prepares the installation of the snapshots that Ratis has received. Each snapshot has a
  /// separate temporary directory.
  void syncReceived() throws IOException {
    StrayFiles.clearSnapshots(directory);
    DurableFiles.createDirectories(directory.temporary());
    try (var received = Files.newDirectoryStream(directory.temporary(), Files::isDirectory)) {
      for (var path : received) {
        DurableFiles.syncTree(path);
      }
    }
  }

  /// Makes the renaming of a received snapshot's directory durable. Ratis deletes the older state
  /// right after the renaming, without a callback in between. That is safe on file systems that
  /// persist directory operations in order, such as ext4 and XFS.
  void syncInstalled() throws IOException {
    DurableFiles.syncDirectory(directory.log());
  }

  private synchronized void publish(List<SnapshotFile> files) {
    var sorted = files.stream().sorted().toList();
    for (var old : sorted.subList(Math.min(KEPT, sorted.size()), sorted.size())) {
      try {
        Files.deleteIfExists(old.path());
      } catch (IOException e) {
        LOG.warn(ProblemMarkers.RECURRING, "cannot delete the old snapshot {}", old.path(), e);
      }
    }
    newestFirst = sorted.stream().limit(KEPT).toList();
    latest = newest().map(SnapshotStore::info).orElse(null);
  }

  /// Without an MD5 hash, Ratis computes one during a transfer. A hash here would slow every start.
  private static SnapshotInfo info(SnapshotFile file) {
    return new SingleFileSnapshotInfo(new FileInfo(file.path(), null), file.term(), file.index());
  }

  Optional<SnapshotFile> newest() {
    return newestFirst.stream().findFirst();
  }

  /// Opens the newest snapshot for reading.
  Optional<SavedSnapshot> openNewest() throws IOException {
    var newest = newest();
    return newest.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SavedSnapshot(newest.get().term(), newest.get().index(), newest.get().open()));
  }

  /// Returns the index up to which the log may be purged, which is the index of the older retained
  /// snapshot. Returns -1 if there are fewer than two snapshots.
  long purgeableIndex() {
    var now = newestFirst;
    return now.size() < KEPT ? -1 : now.getLast().index();
  }

  /// Returns the size of the log's files on disk, excluding snapshots.
  long logBytes() {
    try (var files = Files.list(directory.current())) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException e) {
      LOG.warn("cannot determine the size of the replicated log: {}", ExceptionText.of(e));
      return 0;
    }
  }

  static String name(long term, long index) {
    return "snapshot." + term + "_" + index;
  }

  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    return latest;
  }

  /// Does nothing: the state machine calls [#scan] to load the snapshots.
  @Override
  public void init(RaftStorage storage) {}

  /// Does nothing: Ratis formats its own directory.
  @Override
  public void format() {}

  /// Does nothing: old snapshots are deleted when a new one is added.
  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}

  @Override
  public File getSnapshotDir() {
    return directory.snapshots().toFile();
  }

  @Override
  public File getTmpDir() {
    return directory.temporary().toFile();
  }
}
