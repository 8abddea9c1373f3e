package io.swarmdns.bench.routing;

import org.HdrHistogram.Histogram;

/// Counts what comes of a run's queries, once it is measured.
final class SimulationStats {
  /// The second that follows on a server's death is looked at by itself.
  private static final long LOSS_NANOS = 1_000_000_000;

  private static final long LATENCY_MAX_MICROS = 100_000_000;

  private final long measuredFromNanos;
  private final Histogram latencies = new Histogram(LATENCY_MAX_MICROS, 3);
  private final Histogram afterLoss = new Histogram(LATENCY_MAX_MICROS, 3);
  private long lossUntilNanos;
  private long failed;
  private long probes;
  private long resent;

  SimulationStats(long measuredFromNanos) {
    this.measuredFromNanos = measuredFromNanos;
  }

  /// A query that arrived then was answered after so long.
  void answered(long arrivedNanos, long tookNanos) {
    if (arrivedNanos >= measuredFromNanos) {
      long micros = Math.min(tookNanos / 1000, LATENCY_MAX_MICROS);
      latencies.recordValue(micros);
      if (arrivedNanos < lossUntilNanos) {
        afterLoss.recordValue(micros);
      }
    }
  }

  /// A query failed for good, and its client gives up after so long.
  void failed(long arrivedNanos, long givenUpNanos) {
    answered(arrivedNanos, givenUpNanos);
    if (arrivedNanos >= measuredFromNanos) {
      failed++;
    }
  }

  /// A server has died. What it had is in the second that follows, too, because it ends there.
  void died(long nowNanos) {
    lossUntilNanos = nowNanos + LOSS_NANOS;
  }

  void probed(long nowNanos) {
    if (nowNanos >= measuredFromNanos) {
      probes++;
    }
  }

  /// A query was sent to a second server.
  void resent(long arrivedNanos) {
    if (arrivedNanos >= measuredFromNanos) {
      resent++;
    }
  }

  SimulationResult outcome(double imbalance) {
    return new SimulationResult(latencies, afterLoss, failed, probes, resent, imbalance);
  }
}
