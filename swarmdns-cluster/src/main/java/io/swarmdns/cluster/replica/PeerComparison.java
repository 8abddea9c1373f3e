package io.swarmdns.cluster.replica;

import io.swarmdns.proto.CheckReplicaReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Queries the other holders of a placement group for their last edits, while this node cannot rely
/// on the leader for that information. Thread-safe, but one thread calls [#poll].
final class PeerComparison {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(900);

  /// A reply counts for this long, so that one slow call does not change the node's state.
  static final Duration REPLY_LIFETIME = Duration.ofSeconds(5);

  private final Function<String, CheckReplicaReply> replicas;
  private final Executor workers;
  private final LongSupplier nanoTime;
  private final Set<String> calling = ConcurrentHashMap.newKeySet();
  private final Map<String, Reply> replies = new ConcurrentHashMap<>();
  private long nextPollNanos;

  private record Reply(CheckReplicaReply message, long nanos) {}

  /// The state of the other holders, compared with this node.
  enum Result {
    /// No other holder is alive.
    ALONE,
    /// Every live holder has replied. None has a leader, or an edit that this node lacks.
    HALTED,
    /// No holder is known to be ahead, but the others may be committing edits.
    ACTIVE,
    /// A holder has an edit that this node lacks.
    AHEAD
  }

  /// @param replicas queries the named node, and returns an empty reply if the call fails
  PeerComparison(
      Function<String, CheckReplicaReply> replicas, Executor workers, LongSupplier nanoTime) {
    this.replicas = replicas;
    this.workers = workers;
    this.nanoTime = nanoTime;
    nextPollNanos = nanoTime.getAsLong();
  }

  /// Starts the calls that are due. An unreachable node does not delay the calls to the others.
  void poll(List<String> holders) {
    long now = nanoTime.getAsLong();
    if (now - nextPollNanos >= 0) {
      nextPollNanos = now + POLL_INTERVAL.toNanos();
      replies.keySet().removeIf(node -> !holders.contains(node));
      for (var node : holders) {
        if (calling.add(node)) {
          workers.execute(() -> query(node));
        }
      }
    }
  }

  private void query(String node) {
    try {
      var reply = replicas.apply(node);
      if (reply.hasLastIndex()) {
        replies.put(node, new Reply(reply, nanoTime.getAsLong()));
      }
    } finally {
      calling.remove(node);
    }
  }

  /// @param holders the other live holders
  /// @param localIndex the index of this node's last edit
  Result compare(List<String> holders, long localIndex) {
    if (holders.isEmpty()) {
      return Result.ALONE;
    }
    var result = Result.HALTED;
    for (var node : holders) {
      var reply = replies.get(node);
      if (reply == null || !isRecent(reply)) {
        result = Result.ACTIVE;
      } else if (reply.message.getLastIndex() > localIndex) {
        return Result.AHEAD;
      } else if (!reply.message.getIntactPeerId().isEmpty()) {
        result = Result.ACTIVE;
      }
    }
    return result;
  }

  /// Returns a holder that has recently reported that it leads.
  Optional<String> leader() {
    return replies.entrySet().stream()
        .filter(
            reply -> isRecent(reply.getValue()) && reply.getValue().message.getVotersCount() > 0)
        .map(Map.Entry::getKey)
        .findAny();
  }

  /// Returns the highest index that a holder has recently reported, or -1.
  long lastIndex() {
    return replies.values().stream()
        .filter(this::isRecent)
        .mapToLong(reply -> reply.message.getLastIndex())
        .max()
        .orElse(-1);
  }

  private boolean isRecent(Reply reply) {
    return nanoTime.getAsLong() - reply.nanos <= REPLY_LIFETIME.toNanos();
  }
}
