package io.swarmdns.admin.rpc;

import io.grpc.Context;
import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.Settings;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Lets a call wait until the cluster has a feature level. The leader raises the level shortly
/// after a cluster is founded or its last node is upgraded.
public record FeatureLevelWait(Supplier<Settings> settings, NodeTable nodes) {
  /// The timeout of calls without a deadline, such as those of the HTTP API.
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  /// The wait ends this long before the deadline, so that the client receives the reason.
  private static final Duration REPLY_MARGIN = Duration.ofSeconds(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /// Blocks within the deadline of the current call, but not while a live node is too old.
  ///
  /// @return whether the cluster has the level
  boolean await(int level) throws InterruptedException {
    var call = Context.current();
    var deadline = call.getDeadline();
    long timeoutNanos =
        deadline == null
            ? DEFAULT_TIMEOUT.toNanos()
            : deadline.timeRemaining(TimeUnit.NANOSECONDS) - REPLY_MARGIN.toNanos();
    long startNanos = System.nanoTime();
    while (settings.get().featureLevel() < level) {
      if (hasOlderNode(level)
          || call.isCancelled()
          || System.nanoTime() - startNanos >= timeoutNanos) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return true;
  }

  private boolean hasOlderNode(int level) {
    return settings.get().nodes().keySet().stream()
        .flatMap(node -> nodes.of(node).stream())
        .anyMatch(
            node -> node.alive() && FeatureLevel.of(node.metadata().getFeatureLevel()) < level);
  }
}
