package io.swarmdns.authority.live;

import io.swarmdns.proto.LiveOutcome;
import io.swarmdns.proto.NodeLive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Waits until every live node serves an edit.
///
/// A node counts as serving the edit only after the node has reported that the edit's log index is
/// visible to queries. A node that the outcome lists as live therefore never answers with older
/// data afterwards. Dead, starting and leaving nodes are not awaited, and the outcome gives the
/// reason for each.
///
/// A wait within a [ResponseBudget] also skips each *late* node: one that has missed such a wait
/// and has not caught up since. Otherwise a frozen node would delay every request until gossip
/// reports its death.
///
/// Thread-safe. This class has no timer: the caller enforces timeouts by calling [#expire].
public final class LiveWaits {
  private static final String LATE = "has not confirmed an earlier change yet";

  private final String self;
  private final ProgressTracker tracker;
  private final Supplier<Map<String, String>> nodes;
  private final List<Wait> waits = new ArrayList<>();

  /// The index of the wait that each late node has missed. Guarded by `waits`.
  private final Map<String, Long> missedIndexes = new HashMap<>();

  /// The nodes that a wait includes.
  public enum Awaited {
    ALL_LIVE,
    EXCEPT_LATE
  }

  private static final class Wait {
    final long index;
    final Awaited awaited;
    final Consumer<NodeLive> progress;
    final CompletableFuture<LiveOutcome> outcome = new CompletableFuture<>();
    final Set<String> seen = new HashSet<>();

    Wait(long index, Awaited awaited, Consumer<NodeLive> progress) {
      this.awaited = awaited;
      this.index = index;
      this.progress = progress;
    }
  }

  /// Creates an instance that follows the given tracker.
  ///
  /// @param self this node, which never counts as late, because its client may query it next
  /// @param nodes supplies the name of every enrolled node, with the reason for not waiting for
  ///   that node; the reason is empty if the node is awaited
  public LiveWaits(String self, ProgressTracker tracker, Supplier<Map<String, String>> nodes) {
    this.self = self;
    this.tracker = tracker;
    this.nodes = nodes;
    tracker.subscribe(this::check);
  }

  /// Starts waiting until every live node serves an edit.
  ///
  /// @param index the index of the edit's log entry
  /// @param progress called once for each node that serves the edit, before the result completes
  /// @return all enrolled nodes, with a reason for each node that does not serve the edit;
  ///   completes when all awaited nodes serve the edit, or when [#expire] is called
  public CompletableFuture<LiveOutcome> await(
      long index, Awaited awaited, Consumer<NodeLive> progress) {
    var wait = new Wait(index, awaited, progress);
    synchronized (waits) {
      waits.add(wait);
    }
    check();
    return wait.outcome;
  }

  /// Blocks until every live node serves an edit, or until the timeout expires.
  ///
  /// @return whether every live node serves the edit
  public boolean awaitAll(long index, long millisMax) throws InterruptedException {
    return block(index, Awaited.ALL_LIVE, millisMax);
  }

  /// Blocks until every live node that is not late serves an edit, or until the budget has ended.
  public void awaitWithin(long index, ResponseBudget budget) throws InterruptedException {
    var _ = block(index, Awaited.EXCEPT_LATE, budget.finalWaitMillis());
  }

  private boolean block(long index, Awaited awaited, long millisMax) throws InterruptedException {
    var live = await(index, awaited, _ -> {});
    try {
      return live.get(millisMax, TimeUnit.MILLISECONDS).getAllLive();
    } catch (TimeoutException | ExecutionException e) {
      expire(live, "timed out");
      return false;
    }
  }

  /// The number of waits in progress.
  public int count() {
    synchronized (waits) {
      return waits.size();
    }
  }

  /// Re-evaluates all waits. Call this method when a node joins, leaves or reports progress.
  public void check() {
    List<Runnable> calls = new ArrayList<>();
    synchronized (waits) {
      if (waits.isEmpty()) {
        return;
      }
      var now = nodes.get();
      waits.removeIf(wait -> {
        boolean all = true;
        for (var node : now.entrySet()) {
          if (tracker.index(node.getKey()) >= wait.index) {
            if (wait.seen.add(node.getKey())) {
              var live = NodeLive.newBuilder().setNode(node.getKey()).setLive(true).build();
              calls.add(() -> wait.progress.accept(live));
            }
          } else if (node.getValue().isEmpty() && !skipsAsLate(wait, node.getKey())) {
            all = false;
          }
        }
        if (all) {
          var outcome = outcome(wait, now, "");
          calls.add(() -> wait.outcome.complete(outcome));
        }
        return all;
      });
    }
    calls.forEach(Runnable::run);
  }

  /// Ends a wait because its time is over. Awaited nodes that do not serve the edit yet are listed
  /// with the given reason.
  public void expire(CompletableFuture<LiveOutcome> outcome, String reason) {
    end(outcome, reason, this::markLateNodes);
    check();
  }

  /// Ends a wait that its client no longer needs. No node becomes late by this.
  public void cancel(CompletableFuture<LiveOutcome> outcome, String reason) {
    end(outcome, reason, _ -> {});
  }

  @SuppressWarnings("ReferenceEquality") // futures are compared by identity
  private void end(CompletableFuture<LiveOutcome> outcome, String reason, Consumer<Wait> lastStep) {
    // The thread that removes a wait also completes it. If the wait is not found, another thread is
    // completing it.
    Optional<LiveOutcome> result;
    synchronized (waits) {
      var found = waits.stream().filter(wait -> wait.outcome == outcome).findFirst();
      found.ifPresent(waits::remove);
      result = found.map(wait -> outcome(wait, nodes.get(), reason));
      found.ifPresent(lastStep);
    }
    result.ifPresent(outcome::complete);
  }

  private void markLateNodes(Wait wait) {
    if (wait.awaited != Awaited.EXCEPT_LATE) {
      return;
    }
    var now = nodes.get();
    missedIndexes.keySet().removeIf(node -> !now.containsKey(node) || !isLate(node));
    now.forEach((node, skipReason) -> {
      if (skipReason.isEmpty() && !node.equals(self) && tracker.index(node) < wait.index) {
        missedIndexes.putIfAbsent(node, wait.index);
      }
    });
  }

  private boolean isLate(String node) {
    var missed = missedIndexes.get(node);
    return missed != null && tracker.index(node) < missed;
  }

  private boolean skipsAsLate(Wait wait, String node) {
    return wait.awaited == Awaited.EXCEPT_LATE && isLate(node);
  }

  private LiveOutcome outcome(Wait wait, Map<String, String> now, String reason) {
    var outcome = LiveOutcome.newBuilder().setAllLive(true);
    now.forEach((node, skipReason) -> {
      var entry = outcome.addNodesBuilder().setNode(node);
      if (tracker.index(node) >= wait.index) {
        entry.setLive(true);
      } else if (!skipReason.isEmpty()) {
        entry.setReason(skipReason);
      } else {
        entry.setReason(skipsAsLate(wait, node) ? LATE : reason);
        outcome.setAllLive(false);
      }
    });
    return outcome.build();
  }
}
