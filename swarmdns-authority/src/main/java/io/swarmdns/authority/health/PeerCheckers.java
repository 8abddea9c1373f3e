package io.swarmdns.authority.health;

import io.swarmdns.proto.HealthUpdate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Keeps a stream open from each other primary node, and stores the results that arrive. The
/// streams also serve as the failure detector, because gossip needs over 20 seconds between
/// regions. Not thread-safe.
final class PeerCheckers {
  private final Executor executor;
  private final LongSupplier nanoTime;
  private final Consumer<HealthUpdate> listener;
  private final Map<String, ResultStream> streams = new HashMap<>();
  private final Map<String, Checker> checkers = new TreeMap<>();
  private boolean haveCandidatesChanged;

  /// @param executor runs the streams' callbacks in order, and never concurrently with other calls
  /// @param listener is called after each update has been stored
  PeerCheckers(Executor executor, LongSupplier nanoTime, Consumer<HealthUpdate> listener) {
    this.executor = executor;
    this.nanoTime = nanoTime;
    this.listener = listener;
  }

  Collection<Checker> all() {
    return checkers.values();
  }

  /// Opens the missing streams, and forgets all nodes other than the given ones.
  void watch(HealthNetwork network, Set<String> nodes) {
    haveCandidatesChanged |= checkers.keySet().retainAll(nodes);
    for (var stream : List.copyOf(streams.values())) {
      if (!nodes.contains(stream.node)) {
        streams.remove(stream.node);
        stream.cancel.run();
      }
    }
    for (var node : nodes) {
      if (!streams.containsKey(node)) {
        new ResultStream(node).open(network);
      }
    }
  }

  /// Counts a tick.
  ///
  /// @return whether the candidates for any check may have changed since the previous tick
  boolean tick() {
    boolean haveChanged = haveCandidatesChanged;
    haveCandidatesChanged = false;
    for (var checker : checkers.values()) {
      haveChanged |= checker.tick();
    }
    return haveChanged;
  }

  private final class ResultStream {
    private final String node;
    private Runnable cancel = () -> {};
    private @Nullable Checker checker;

    ResultStream(String node) {
      this.node = node;
    }

    void open(HealthNetwork network) {
      network
          .watch(node, update -> whileOpen(() -> receive(update)), () -> whileOpen(this::end))
          .ifPresent(action -> {
            cancel = action;
            streams.put(node, this);
          });
    }

    private void whileOpen(Runnable task) {
      executor.execute(() -> {
        if (equals(streams.get(node))) {
          task.run();
        }
      });
    }

    private void receive(HealthUpdate update) {
      if (checker == null) { // The first message replaces the results of an earlier stream.
        checker = new Checker(node, update.getRegion());
        checkers.put(node, checker);
        haveCandidatesChanged = true;
      }
      haveCandidatesChanged |= checker.apply(update, nanoTime.getAsLong());
      listener.accept(update);
    }

    private void end() {
      streams.remove(node);
      if (checker != null) {
        checker.disconnect();
        haveCandidatesChanged = true;
      }
    }
  }
}
