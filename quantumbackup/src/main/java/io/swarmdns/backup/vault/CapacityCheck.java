package io.swarmdns.backup.vault;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Enforces a vault's limits on its total size and on free disk space. Thread-safe; a thread never
/// waits while another thread sums the object sizes.
final class CapacityCheck {
  /// How long the total size is updated incrementally before it is recomputed. Recomputing is
  /// necessary because other processes may also write to the directory.
  private static final long SUM_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  private final DirectoryVault vault;
  private final Room limits;
  private final AtomicLong addedBytes = new AtomicLong();
  private final AtomicLong removedBytes = new AtomicLong();
  private volatile @Nullable Sum last;

  /// The result of summing the sizes of all objects.
  ///
  /// @param nanos the time of the scan
  /// @param bytes the total size at the scan, minus the value of `addedBytes - removedBytes` at
  ///   that time. Adding the current value of that difference gives the vault's current size
  private record Sum(long nanos, long bytes) {}

  CapacityCheck(DirectoryVault vault, Room limits) {
    this.vault = vault;
    this.limits = limits;
  }

  /// Checks that the vault has space for more data.
  ///
  /// @param written the bytes already written to an unfinished object
  /// @param more the bytes about to be written
  /// @throws VaultFullException if a limit would be exceeded
  void require(long written, long more) throws IOException {
    long free = vault.freeBytes();
    if (free - more < limits.freeBytesMin()) {
      throw new VaultFullException(
          "the disk has only "
              + (free >> 20)
              + " MiB free, and backups must not use the reserved free space");
    }
    if (limits.bytesMax() < Long.MAX_VALUE && bytes() + written + more > limits.bytesMax()) {
      throw new VaultFullException(
          "backups have reached their size limit of " + (limits.bytesMax() >> 20) + " MiB");
    }
  }

  private long bytes() throws IOException {
    var sum = last;
    if (sum == null || System.nanoTime() - sum.nanos > SUM_NANOS_MAX) {
      sum = sum();
      last = sum;
    }
    return sum.bytes + addedBytes.get() - removedBytes.get();
  }

  /// Sums the sizes of all objects. Objects that are added or removed during the scan can cause an
  /// overestimate until the next scan. The vault may then reject writes slightly early, but never
  /// exceeds its limit.
  private Sum sum() throws IOException {
    long comeBefore = addedBytes.get();
    long nanos = System.nanoTime();
    long all = 0;
    for (ObjectName name : vault.list("")) {
      all += vault.size(name);
    }
    return new Sum(nanos, all - comeBefore + removedBytes.get());
  }

  /// Records that an object of this size was added.
  void add(long bytes) {
    addedBytes.addAndGet(bytes);
  }

  /// Records that an object of this size was removed.
  void remove(long bytes) {
    removedBytes.addAndGet(bytes);
  }
}
