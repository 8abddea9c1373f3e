package io.swarmdns.authority.jobs;

import io.swarmdns.zone.name.DomainName;
import java.util.HashSet;
import java.util.Set;

/// One at a time for each zone, among those at this node that edit zones by themselves: what one of
/// them has looked at stays until its edit is made. Thread-safe.
public final class ZoneLocks {
  private final Set<DomainName> locked = new HashSet<>();

  /// What is done with a zone.
  @FunctionalInterface
  public interface Work<T> {
    T run() throws InterruptedException;
  }

  /// Works once nobody else does. Blocks.
  public <T> T withLock(DomainName zone, Work<T> work) throws InterruptedException {
    lock(zone);
    try {
      return work.run();
    } finally {
      unlock(zone);
    }
  }

  private synchronized void lock(DomainName zone) throws InterruptedException {
    while (!locked.add(zone)) {
      wait();
    }
  }

  private synchronized void unlock(DomainName zone) {
    locked.remove(zone);
    notifyAll();
  }
}
