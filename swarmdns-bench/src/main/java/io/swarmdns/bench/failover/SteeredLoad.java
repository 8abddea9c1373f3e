package io.swarmdns.bench.failover;

import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/// Queries a steered name at one node at a fixed rate, and counts the answers that lack a target.
///
/// @param targets the addresses that every answer must have
public record SteeredLoad(
    InetSocketAddress server, Set<String> targets, int perSecond, Duration duration)
    implements Callable<SteeredLoad.Counts> {
  /// @param incomplete the number of answers without all targets
  public record Counts(long answered, long lost, long incomplete) {
    public Counts plus(Counts other) {
      return new Counts(
          answered + other.answered, lost + other.lost, incomplete + other.incomplete);
    }
  }

  @Override
  public Counts call() throws IOException {
    var counts = new Counts(0, 0, 0);
    long dueNanos = System.nanoTime();
    long endNanos = dueNanos + duration.toNanos();
    try (var client = new UdpClient(server, Duration.ofSeconds(1), 1)) {
      while (System.nanoTime() < endNanos && !Thread.currentThread().isInterrupted()) {
        counts =
            counts.plus(
                AddressAnswer.query(client, "www." + NodeObserver.ORIGIN)
                    .map(answer -> new Counts(1, 0, answer.addresses().equals(targets) ? 0 : 1))
                    .orElse(new Counts(0, 1, 0)));
        dueNanos += 1_000_000_000 / perSecond;
        LockSupport.parkNanos(dueNanos - System.nanoTime());
      }
    }
    return counts;
  }
}
