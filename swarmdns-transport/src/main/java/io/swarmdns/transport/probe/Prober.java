package io.swarmdns.transport.probe;

import io.swarmdns.zone.steer.HealthCheck;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Probes an address once. Used only on the event loop of the health checks.
@FunctionalInterface
interface Prober {
  /// Starts a probe, which has no timeout of its own. The caller can end it by completing the
  /// future.
  ///
  /// @param target the IP address or host name in the pool
  CompletableFuture<ProbeResult> probe(HealthCheck check, String target, InetSocketAddress address);

  /// Like `thenCompose`, but completing the returned future also ends the attempt that is running.
  static CompletableFuture<ProbeResult> continued(
      CompletableFuture<ProbeResult> first,
      Function<ProbeResult, CompletableFuture<ProbeResult>> next) {
    var result = new CompletableFuture<ProbeResult>();
    var _ = result.whenComplete((_, _) -> first.complete(ProbeResult.PASSED));
    var _ =
        first.thenAccept(outcome -> {
          if (!result.isDone()) {
            var second = next.apply(outcome);
            var _ = second.thenAccept(result::complete);
            var _ = result.whenComplete((_, _) -> second.complete(ProbeResult.PASSED));
          }
        });
    return result;
  }
}
