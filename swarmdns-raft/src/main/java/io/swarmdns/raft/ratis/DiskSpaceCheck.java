package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogHealth;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Detects when the log's file system is nearly full.
///
/// If Ratis runs out of disk space, the log fails until the node restarts, and any file that was
/// being replaced is lost. To prevent this, the log rejects proposals when free space is low, and
/// shuts Ratis down before the disk is completely full. Free space is measured at most every 250
/// ms. Thread-safe.
final class DiskSpaceCheck {
  /// The free space needed to start Ratis: a generous allowance for one 4 MiB segment and some
  /// small files.
  static final long OPEN_BYTES = 16 << 20;

  /// Ratis is shut down if less space than this is free. The value is below [#OPEN_BYTES] so that
  /// the log does not stop and start repeatedly.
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

  /// Returns the current disk shortage, or empty if there is enough free space.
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

  /// Returns [LogHealth.DiskFull] if less than `neededBytes` is free.
  static Optional<LogHealth.DiskShortage> checkFull(Path directory, long neededBytes) {
    // FileStore is avoided because it reads the whole mount table each time. If the free space
    // cannot be determined, getUsableSpace returns 0, and the disk is treated as full.
    long free = directory.toFile().getUsableSpace();
    return free < neededBytes
        ? Optional.of(new LogHealth.DiskFull(free, neededBytes))
        : Optional.empty();
  }
}
