package io.swarmdns.bench.routing;

import org.HdrHistogram.Histogram;

/// What came of one run. A query that failed counts with the time after which its client gives up.
///
/// @param latencies of all queries, in microseconds
/// @param afterLoss of those that arrived in the second after a server's death, and of those that
///   it had: a part of `latencies`
/// @param failed queries without an answer
/// @param probes probes sent
/// @param resent queries that were sent to a second server
/// @param imbalance how busy the busiest server was, divided by how busy all were
public record SimulationResult(
    Histogram latencies,
    Histogram afterLoss,
    long failed,
    long probes,
    long resent,
    double imbalance) {
  /// Milliseconds within which this share of the queries had been answered.
  ///
  /// @param percent from 0 to 100
  public double millis(double percent) {
    return latencies.getValueAtPercentile(percent) / 1e3;
  }

  /// The same of those after a loss; 0 where there were none.
  public double millisAfterLoss(double percent) {
    return afterLoss.getValueAtPercentile(percent) / 1e3;
  }

  /// Mean milliseconds.
  public double meanMillis() {
    return latencies.getMean() / 1e3;
  }

  public long queries() {
    return latencies.getTotalCount();
  }

  /// Share of queries without an answer.
  public double errorRate() {
    return perQuery(failed);
  }

  public double probesPerQuery() {
    return perQuery(probes);
  }

  public double resentPerQuery() {
    return perQuery(resent);
  }

  private double perQuery(long count) {
    return queries() == 0 ? 0 : (double) count / queries();
  }
}
