package io.swarmdns.bench.faults;

import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;

/// Checks that no ready node answers without a change that a reachable peer has served for
/// [#LAG_MAX]. Thread-safe.
///
/// @param <N> identifies a node
final class StalenessCheck<N> {
  static final Duration LAG_MAX = Duration.ofSeconds(10);

  private final Queue<Answer<N>> answers = new ConcurrentLinkedQueue<>();

  /// @param isReady whether `/ready` succeeded both before and after the query
  record Answer<N>(N node, long serial, boolean isReady, long startNanos, long endNanos) {}

  void add(Answer<N> answer) {
    answers.add(answer);
  }

  /// Describes the first stale answer, if there is one.
  Optional<String> check(BiPredicate<N, N> isReachable) {
    for (var own : answers) {
      for (var other : answers) {
        if (own.isReady
            && own.serial < other.serial
            && own.startNanos - other.endNanos > LAG_MAX.toNanos()
            && isReachable.test(own.node, other.node)) {
          return Optional.of(
              "%s is ready and serves serial %d, although %s served %d over %d s earlier"
                  .formatted(own.node, own.serial, other.node, other.serial, LAG_MAX.toSeconds()));
        }
      }
    }
    return Optional.empty();
  }
}
