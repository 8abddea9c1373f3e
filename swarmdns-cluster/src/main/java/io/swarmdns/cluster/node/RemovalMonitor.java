package io.swarmdns.cluster.node;

import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.enrolment.NodeStatusClient.RevocationStatus;
import io.swarmdns.peer.identity.HostPort;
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

/// Detects whether this node was removed from the cluster while it was down or partitioned. While
/// the node has no contact with a leader, the monitor queries the other known nodes. A majority
/// must confirm the removal, so that a single compromised node cannot shut down the others. Called
/// by one thread.
final class RemovalMonitor {
  /// How long the node must be without a leader before it queries its peers. A normal election is
  /// much faster.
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

  /// @param query queries one node for this node's revocation status, and blocks
  /// @param others supplies the names of the other enrolled nodes, as last known
  /// @param controlPorts supplies the current and former control addresses of the other nodes
  /// @param workers runs blocking tasks
  /// @param onRemoved runs when the removal is confirmed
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

  /// @param silence how long this node has had no contact with a leader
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
          PeerPoller.callAll(
              controlPorts.get().stream().distinct().limit(POLLED_NODES_MAX).toList(), query);
      if (isRemoved(others.get(), replies)) {
        onRemoved.run();
      }
    } finally {
      polling.set(false);
    }
  }

  /// Returns whether a majority of the other nodes reports this node as revoked. If no other node
  /// is known, there must be at least one reply, and all replies must report the revocation.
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
