package io.swarmdns.authority.jobs;

import io.swarmdns.zone.name.DomainName;
import java.util.HashSet;
import java.util.Set;

/// One at a time for each zone, among those at this node that edit zones by themselves: what one of
/// them has looked at stays until its edit is made. Thread-safe.
public final class ZoneTurns {
  private final Set<DomainName> taken = new HashSet<>();

  /// What is done with a zone.
  @FunctionalInterface
  public interface Work<T> {
    T run() throws InterruptedException;
  }

  /// Works once nobody else does. Blocks.
  public <T> T during(DomainName zone, Work<T> work) throws InterruptedException {
    begin(zone);
    try {
      return work.run();
    } finally {
      end(zone);
    }
  }

  private synchronized void begin(DomainName zone) throws InterruptedException {
    while (!taken.add(zone)) {
      wait();
    }
  }

  private synchronized void end(DomainName zone) {
    taken.remove(zone);
    notifyAll();
  }
}
