package io.swarmdns.backup.vault;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Sees to it that a vault takes no more room than it may. Thread-safe, and nobody waits for
/// another's sum.
final class CapacityGuard {
  /// For how long the sum of all sizes is carried on; others may write to the directory, too.
  private static final long SUM_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  private final DirectoryVault vault;
  private final Room limits;
  private final AtomicLong addedBytes = new AtomicLong();
  private final AtomicLong removedBytes = new AtomicLong();
  private volatile @Nullable Sum last;

  /// All sizes at some time.
  ///
  /// @param bytes less what had come and gone by then: add what has come and gone by now
  private record Sum(long nanos, long bytes) {}

  CapacityGuard(DirectoryVault vault, Room limits) {
    this.vault = vault;
    this.limits = limits;
  }

  /// @param written bytes on the disk that are no object yet
  /// @param more bytes that are to come
  /// @throws VaultFullException when there is no room for them
  void require(long written, long more) throws IOException {
    long free = vault.freeBytes();
    if (free - more < limits.freeBytesMin()) {
      throw new VaultFullException(
          "the disk has " + (free >> 20) + " MiB left, and backups must not take them");
    }
    if (limits.bytesMax() < Long.MAX_VALUE && bytes() + written + more > limits.bytesMax()) {
      throw new VaultFullException(
          "backups take all of the " + (limits.bytesMax() >> 20) + " MiB that they may");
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

  /// What comes or goes meanwhile may be seen or not. It counts as there, until the next sum: a
  /// vault may refuse a little too early then, but never takes too much.
  private Sum sum() throws IOException {
    long comeBefore = addedBytes.get();
    long nanos = System.nanoTime();
    long all = 0;
    for (ObjectName name : vault.list("")) {
      all += vault.size(name);
    }
    return new Sum(nanos, all - comeBefore + removedBytes.get());
  }

  /// An object has come.
  void add(long bytes) {
    addedBytes.addAndGet(bytes);
  }

  /// An object has gone.
  void remove(long bytes) {
    removedBytes.addAndGet(bytes);
  }
}
