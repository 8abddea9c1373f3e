package io.swarmdns.cluster.replica;

import io.swarmdns.authority.live.ResponseBudget;
import io.swarmdns.authority.state.GroupState;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/// Ensures that this node serves a committed edit before a client gets the acknowledgement. The
/// local copy normally applies the edit within milliseconds. If the copy lags, the node relays its
/// queries instead, so a commit never turns into an error. Thread-safe.
final class OwnCopyWaits {
  private final GroupState state;
  private final LongConsumer relayUntilApplied;
  private final Executor workers;

  /// By log index. Each future reports whether the edit was applied in time.
  private final NavigableMap<Long, CompletableFuture<Boolean>> waits =
      new ConcurrentSkipListMap<>();

  /// @param relayUntilApplied makes the node relay queries until it has applied the given index
  /// @param workers continues the requests, which must not delay the thread that applies the log
  OwnCopyWaits(GroupState state, LongConsumer relayUntilApplied, Executor workers) {
    this.state = state;
    this.relayUntilApplied = relayUntilApplied;
    this.workers = workers;
    state.subscribe((_, _) -> completeApplied());
  }

  /// Returns a future that completes when this node serves the edit with the given log index.
  CompletableFuture<?> whenServed(long index) {
    if (state.position().index() >= index) {
      return CompletableFuture.completedFuture(index);
    }
    var applied = waits.computeIfAbsent(index, _ -> new CompletableFuture<>());
    completeApplied(); // The edit may have been applied since the check above.
    return applied
        .completeOnTimeout(false, ResponseBudget.FINAL_WAIT_MILLIS_MIN, TimeUnit.MILLISECONDS)
        .thenAcceptAsync(
            isApplied -> {
              waits.remove(index, applied);
              if (!isApplied) {
                relayUntilApplied.accept(index);
              }
            },
            workers);
  }

  private void completeApplied() {
    waits.headMap(state.position().index() + 1).values().forEach(wait -> wait.complete(true));
  }
}
