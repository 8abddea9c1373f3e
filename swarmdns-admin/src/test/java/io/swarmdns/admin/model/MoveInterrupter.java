package io.swarmdns.admin.model;

import io.swarmdns.authority.submit.ZoneMove;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/// Suspends the thread that performs a zone move, just before one of its requests or pauses. The
/// thread has then made its decision, so the request comes late if the thread is resumed.
/// Thread-safe.
final class MoveInterrupter {
  private final AtomicInteger stepsLeft;
  private final CompletableFuture<String> node = new CompletableFuture<>();
  private final CountDownLatch resumed = new CountDownLatch(1);

  /// @param step the number of steps that pass before the interruption
  MoveInterrupter(ModelCluster cluster, int step) {
    stepsLeft = new AtomicInteger(step);
    for (var each : cluster.nodes()) {
      each.node.requestListener = () -> pass(each.node.name);
      each.node.sleeper = _ -> pass(each.node.name);
    }
  }

  private void pass(String name) {
    if (!isInMove() || stepsLeft.getAndDecrement() != 0) {
      return;
    }
    node.complete(name);
    try {
      resumed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the node was killed", e);
    }
  }

  private static boolean isInMove() {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(it -> it.getClassName().equals(ZoneMove.class.getName())));
  }

  /// Returns the node whose thread is suspended, or empty if the move had fewer steps.
  Optional<String> awaitSuspension(CompletableFuture<?> move) {
    CompletableFuture.anyOf(node, move).join();
    if (!node.isDone() && stepsLeft.getAndSet(-1) >= 0) {
      return Optional.empty();
    }
    return Optional.of(node.join());
  }

  void resume() {
    resumed.countDown();
  }
}
