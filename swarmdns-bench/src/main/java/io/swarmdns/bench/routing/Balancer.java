package io.swarmdns.bench.routing;

import io.swarmdns.routing.pheromone.RelayFailure;

/// A load balancer that distributes the queries of one relaying node (forwarder) over the servers.
/// Implementations are the SwarmDNS router and the algorithms that it is compared with. Servers are
/// numbered from 0. Times are nanoseconds of virtual time. Used only by the simulation's thread.
public interface Balancer {
  /// Returned by [#choose] if every candidate is excluded.
  int NO_SERVER = -1;

  /// Returned by [#choose] if the query must wait, because no candidate is allowed to receive it
  /// yet. The simulation calls [#choose] again at [#wakeNanos].
  int WAIT = -2;

  /// Chooses the server for a query.
  ///
  /// @param candidates the servers that can answer the query
  /// @param excluded a server that has already been tried, or [#NO_SERVER]
  int choose(int[] candidates, int excluded, long nowNanos);

  /// After [#choose] has returned [#WAIT], returns the time at which to call [#choose] again.
  default long wakeNanos() {
    return Long.MAX_VALUE;
  }

  /// Called when a query is sent to a server.
  void sent(int server, long nowNanos);

  /// Called when a server's answer arrives.
  void answered(int server, long nowNanos, long roundTripNanos, SimulatedLoadReport report);

  /// Called when a query sent to a server has failed or timed out.
  void failed(int server, long nowNanos, long roundTripNanos, RelayFailure reason);

  /// Returns the time at which a query that is still unanswered should also be sent to a second
  /// server. At that time the simulation calls this method again, and postpones the second attempt
  /// if the result is then a later time.
  default long hedgeAtNanos(int server, long sentNanos, long nowNanos) {
    return Long.MAX_VALUE;
  }

  /// Returns whether the retry budget allows a failed or late query to be sent again.
  boolean mayRetry();

  /// Returns the next server to probe, or [#NO_SERVER] if no probe is due. After each query, and
  /// every [Simulation#TICK_NANOS], the simulation calls this method repeatedly until the result is
  /// [#NO_SERVER].
  ///
  /// @param candidates the servers that can answer the last query
  default int nextProbe(int[] candidates, long nowNanos) {
    return NO_SERVER;
  }

  /// Called when the response to a probe arrives.
  default void probed(int server, long nowNanos, long roundTripNanos, SimulatedLoadReport report) {}

  /// Called when a probe gets no response.
  default void probeFailed(int server, long nowNanos, RelayFailure reason) {}

  /// Returns whether this balancer uses [SimulatedLoadReport#latencyNanos], which is expensive to
  /// compute.
  default boolean needsLatency() {
    return false;
  }

  /// Gives the balancer direct access to the servers' state and one-way delays. Only the
  /// [OracleBalancer] uses this.
  default void observeServers(SimulatedServer[] servers, double[] oneWayNanos) {}
}
