package io.swarmdns.transport.probe;

import io.swarmdns.zone.steer.HealthCheck;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;

/// Probes an address once. Used only on the event loop of the health checks.
@FunctionalInterface
interface Prober {
  /// Starts a probe, which has no timeout of its own. The caller can end it by completing the
  /// future.
  ///
  /// @param target the IP address or host name in the pool
  CompletableFuture<ProbeResult> probe(HealthCheck check, String target, InetSocketAddress address);
}
