package io.swarmdns.authority.jobs;

import io.swarmdns.zone.name.ZoneId;
import java.util.HashSet;
import java.util.Set;

/// Per-zone locks for the background jobs of this node. While a job holds a zone's lock, no other
/// job changes the zone between that job's read and its edit. Thread-safe.
public final class ZoneLocks {
  private final Set<ZoneId> locked = new HashSet<>();

  /// An action that runs while a zone's lock is held.
  @FunctionalInterface
  public interface Work<T> {
    T run() throws InterruptedException;
  }

  /// Blocks until the zone's lock is free, and runs `work` while holding the lock.
  public <T> T withLock(ZoneId zone, Work<T> work) throws InterruptedException {
    lock(zone);
    try {
      return work.run();
    } finally {
      unlock(zone);
    }
  }

  private synchronized void lock(ZoneId zone) throws InterruptedException {
    while (!locked.add(zone)) {
      wait();
    }
  }

  private synchronized void unlock(ZoneId zone) {
    locked.remove(zone);
    notifyAll();
  }
}
