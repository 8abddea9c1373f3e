package io.swarmdns.routing.pheromone;

/// The tuning parameters of the [PheromoneRouter]. docs/routing.md explains the routing formula.
/// The rationales below are based on simulated clusters.
///
/// @param networkWeight the weight of a new sample in the moving average of the network delay, from
///   0 to 1. AntNet (1998) and TCP (RFC 6298, 1/8) use similar smoothing
/// @param queueMemoryNanos the time in which a reported queue length decays 63% of the way to the
///   long-term mean
/// @param queueMeanWeight the weight of a new report in a peer's long-term mean queue length, from
///   0 to 1
/// @param herdWeight each query of this node that a peer's report does not yet include counts as
///   √(herdWeight · relaying nodes) queries, because other nodes tend to make the same choice.
///   Without this factor, all nodes choose the same one of several equal peers. With a factor of
///   half the nodes, a fast peer would appear saturated
/// @param sampleSize the maximum number of candidates to compare. Comparing all is best, because
///   `herdWeight` compensates for herding
/// @param scoutsPerQuery the average number of scouts sent per query. A lower value is better if
///   peers are equal, and worse if one peer in three is slow
/// @param scoutIdleNanos the maximum interval between scouts when there are no queries
/// @param failureWeight the weight of one outcome in a peer's failure rate, from 0 to 1
/// @param failureMemoryNanos the time in which a failure rate decays by 63%
/// @param failureCostNanos the cost of a failed query to its client: the delay until the client
///   tries another server
/// @param failuresToEject the number of consecutive failures after which a peer is ejected, that
///   is, temporarily excluded from routing
/// @param ejectionNanos the duration of the first ejection; each consecutive ejection doubles it
/// @param ejectionMaxNanos the maximum duration of an ejection
/// @param ejectedShareMax the maximum fraction of peers that may be ejected, from 0 to 1. The limit
///   keeps a local or network fault from stopping all relaying
/// @param retryShare the retries allowed per query sent, from 0 to 1. The limit keeps retries from
///   doubling the load on a failing cluster
/// @param retriesSavedMax the maximum number of unused retries that can accumulate
/// @param hedgeFactor a query is also sent to a second peer when the first has been silent for this
///   multiple of its expected response time
/// @param startServiceNanos the initial service time estimate for the first peer
/// @param startNetworkNanos the initial network delay estimate for the first peer
public record RouterConstants(
    double networkWeight,
    double queueMemoryNanos,
    double queueMeanWeight,
    double herdWeight,
    int sampleSize,
    double scoutsPerQuery,
    long scoutIdleNanos,
    double failureWeight,
    double failureMemoryNanos,
    double failureCostNanos,
    int failuresToEject,
    long ejectionNanos,
    long ejectionMaxNanos,
    double ejectedShareMax,
    double retryShare,
    double retriesSavedMax,
    double hedgeFactor,
    double startServiceNanos,
    double startNetworkNanos) {
  private static final long MILLISECOND = 1_000_000;

  /// The values that nodes use in production.
  public static final RouterConstants STANDARD =
      new RouterConstants(
          0.1,
          100.0 * MILLISECOND,
          0.05,
          2,
          128,
          0.1,
          500 * MILLISECOND,
          0.1,
          1_000.0 * MILLISECOND,
          100.0 * MILLISECOND,
          3,
          250 * MILLISECOND,
          10_000 * MILLISECOND,
          1 / 3.0,
          0.1,
          10,
          4,
          1.0 * MILLISECOND,
          1.0 * MILLISECOND);

  /// Returns a copy with a different [#sampleSize]. A sample size of 1 selects peers at random.
  public RouterConstants withSampleSize(int candidates) {
    return new RouterConstants(
        networkWeight,
        queueMemoryNanos,
        queueMeanWeight,
        herdWeight,
        candidates,
        scoutsPerQuery,
        scoutIdleNanos,
        failureWeight,
        failureMemoryNanos,
        failureCostNanos,
        failuresToEject,
        ejectionNanos,
        ejectionMaxNanos,
        ejectedShareMax,
        retryShare,
        retriesSavedMax,
        hedgeFactor,
        startServiceNanos,
        startNetworkNanos);
  }
}
