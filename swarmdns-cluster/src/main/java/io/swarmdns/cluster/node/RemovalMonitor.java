package io.swarmdns.cluster.node;

import io.swarmdns.gossip.identity.HostPort;
import io.swarmdns.gossip.identity.NodeStatusClient.RevocationStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Finds out whether a node that hears nobody was removed while it could not be told: it was off,
/// or cut off. It asks the nodes that it knows of, and believes a majority of them: one alone,
/// perhaps in a stranger's hands, must not be able to end the others. Called by one thread.
final class RemovalMonitor {
  /// A leader is elected much sooner.
  static final Duration SILENCE_MIN = Duration.ofSeconds(15);

  static final Duration POLL_INTERVAL = Duration.ofSeconds(30);
  private static final int POLLED_NODES_MAX = 16;

  private final Function<HostPort, Optional<RevocationStatus>> query;
  private final Supplier<Set<String>> others;
  private final Supplier<List<HostPort>> controlPorts;
  private final Executor workers;
  private final LongSupplier nanoTime;
  private final Runnable onRemoved;
  private final AtomicBoolean polling = new AtomicBoolean();
  private long nextNanos;

  /// @param query blocks
  /// @param others the nodes that were enrolled beside this one, as far as it has heard
  /// @param controlPorts where control ports of nodes are, or were
  /// @param workers run what blocks
  /// @param onRemoved is told that this node was removed
  RemovalMonitor(
      Function<HostPort, Optional<RevocationStatus>> query,
      Supplier<Set<String>> others,
      Supplier<List<HostPort>> controlPorts,
      Executor workers,
      LongSupplier nanoTime,
      Runnable onRemoved) {
    this.query = query;
    this.others = others;
    this.controlPorts = controlPorts;
    this.workers = workers;
    this.nanoTime = nanoTime;
    this.onRemoved = onRemoved;
    nextNanos = nanoTime.getAsLong();
  }

  /// @param silence for how long no leader has been heard
  void check(Duration silence) {
    long now = nanoTime.getAsLong();
    if (silence.compareTo(SILENCE_MIN) < 0 || now - nextNanos < 0) {
      return;
    }
    nextNanos = now + POLL_INTERVAL.toNanos();
    if (polling.compareAndSet(false, true)) {
      workers.execute(this::poll);
    }
  }

  private void poll() {
    try {
      var replies =
          controlPorts.get().stream()
              .distinct()
              .limit(POLLED_NODES_MAX)
              .flatMap(control -> query.apply(control).stream())
              .toList();
      if (isRemoved(others.get(), replies)) {
        onRemoved.run();
      }
    } finally {
      polling.set(false);
    }
  }

  /// Whether a majority of the others says so. A node that has heard of no other believes those who
  /// answer, if they agree.
  static boolean isRemoved(Set<String> others, Collection<RevocationStatus> replies) {
    var revoking = new HashSet<String>();
    replies.stream()
        .filter(RevocationStatus::revoked)
        .map(RevocationStatus::node)
        .forEach(revoking::add);
    if (others.isEmpty()) {
      return !replies.isEmpty() && replies.stream().allMatch(RevocationStatus::revoked);
    }
    revoking.retainAll(others);
    return revoking.size() > others.size() / 2;
  }
}
