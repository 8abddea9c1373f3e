package io.swarmdns.gossip.log.ratis;

import io.swarmdns.gossip.log.LogHealth;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Says when the log's file system is nearly full.
///
/// A Raft log that meets a full disk is dead until the node restarts, and loses what it wanted to
/// replace. So entries are refused before that, and the engine is closed before the last bytes are
/// gone. The file system is asked at most every 250 ms. Thread-safe.
final class DiskSpaceCheck {
  /// What the engine writes when it starts, generously: a segment of 4 MiB, and small files.
  static final long OPEN_BYTES = 16 << 20;

  /// With less left the engine is closed. Less than above, or it would come and go.
  static final long RUN_BYTES = 2 << 20;

  private static final long CHECK_INTERVAL_NANOS = 250_000_000;

  private final Path directory;
  private final RatisLogOptions.DiskReserve reserve;
  private final LongSupplier nanoTime;
  private long checkedAtNanos;
  private Optional<LogHealth.DiskShortage> state = Optional.empty();

  DiskSpaceCheck(Path directory, RatisLogOptions.DiskReserve reserve, LongSupplier nanoTime) {
    this.directory = directory;
    this.reserve = reserve;
    this.nanoTime = nanoTime;
    this.checkedAtNanos = nanoTime.getAsLong() - CHECK_INTERVAL_NANOS;
  }

  /// What is wrong, or empty when there is room.
  synchronized Optional<LogHealth.DiskShortage> check() {
    long now = nanoTime.getAsLong();
    if (now - checkedAtNanos >= CHECK_INTERVAL_NANOS) {
      checkedAtNanos = now;
      state = measure();
    }
    return state;
  }

  private Optional<LogHealth.DiskShortage> measure() {
    var full = checkFull(directory, RUN_BYTES);
    if (full.isPresent()) {
      return full;
    }
    long free = directory.toFile().getUsableSpace();
    long needed = reserve.bytesOn(directory);
    return free < needed ? Optional.of(new LogHealth.DiskLow(free, needed)) : Optional.empty();
  }

  /// Says whether there is less than this.
  static Optional<LogHealth.DiskShortage> checkFull(Path directory, long neededBytes) {
    // Not by a FileStore: that reads the list of all mounts each time. One that does not even
    // answer has 0 here, and takes no entries.
    long free = directory.toFile().getUsableSpace();
    return free < neededBytes
        ? Optional.of(new LogHealth.DiskFull(free, neededBytes))
        : Optional.empty();
  }
}
