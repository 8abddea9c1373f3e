package io.swarmdns.routing.relay;

import io.swarmdns.proto.LoadReport;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.routing.pheromone.LoadMeter;
import io.swarmdns.routing.pheromone.LoopUtilization;

/// Limits the CPU time that this node spends on queries relayed by other nodes. Queries beyond a
/// configured share of one core are rejected, first those from unproven addresses. Rejections also
/// cost CPU time, and have a separate budget so that they cannot starve the answering of queries.
/// When that budget is exhausted, reading from the streams pauses. Thread-safe.
final class RelayLoadLimiter {
  /// The estimated CPU cost of a message in gRPC, TLS and the kernel. This cost is not measured at
  /// run time. The value lies between the cost of a message that wakes a thread (20 µs) and the
  /// cost of a message that directly follows another (5 µs).
  private static final long MESSAGE_NANOS = 10_000;

  /// The estimated additional CPU cost of each query in a message.
  private static final long QUERY_NANOS = 500;

  /// The maximum time charged for one query. Any longer time is assumed to be spent waiting for a
  /// CPU.
  private static final long WORK_MAX_NANOS = 100_000;

  /// The work in excess of the share at which queries from unproven addresses are rejected.
  private static final long UNPROVEN_DEBT_MAX_NANOS = 10_000_000;

  /// The same for all queries. A flood from unproven addresses stays far below this limit, so the
  /// other queries take their time from that flood.
  private static final long DEBT_MAX_NANOS = 50_000_000;

  /// The queries that this node has time for.
  enum Admission {
    ALL,
    PROVEN,
    NONE;

    boolean includes(RelayedQuery query) {
      return this == ALL || (this == PROVEN && RelayMessages.isProven(query));
    }
  }

  private final LoadMeter meter = new LoadMeter();
  private final LoopUtilization direct;
  private final CpuBudget answerBudget;
  private final CpuBudget rejectBudget;

  /// @param share the share of one core for answering queries; rejecting queries has a separate
  ///   budget of the same size
  RelayLoadLimiter(double share, LoopUtilization direct, long nowNanos) {
    this.direct = direct;
    answerBudget = new CpuBudget(share, nowNanos);
    rejectBudget = new CpuBudget(share, nowNanos);
  }

  synchronized Admission admission(long nowNanos) {
    double debtNanos = answerBudget.debtNanos(nowNanos);
    if (debtNanos <= UNPROVEN_DEBT_MAX_NANOS) {
      return Admission.ALL;
    }
    return debtNanos <= DEBT_MAX_NANOS ? Admission.PROVEN : Admission.NONE;
  }

  /// Records the arrival of a message. If any query is admitted, the caller must then call
  /// [#answered].
  synchronized void arrived(int admitted, int rejected, long nowNanos) {
    rejectBudget.spend((admitted == 0 ? MESSAGE_NANOS : 0) + rejected * QUERY_NANOS, nowNanos);
    for (int i = 0; i < admitted; i++) {
      meter.arrived();
    }
  }

  /// Charges the cost of an answered batch.
  ///
  /// @param tookNanos the time since the queries arrived
  /// @return the part of that time that is counted as work
  synchronized long answered(int queries, long tookNanos, long nowNanos) {
    long workedNanos = Math.min(tookNanos, queries * WORK_MAX_NANOS);
    for (int i = 0; i < queries; i++) {
      meter.answered(workedNanos / queries);
    }
    answerBudget.spend(MESSAGE_NANOS + queries * QUERY_NANOS + workedNanos, nowNanos);
    return workedNanos;
  }

  /// Returns the time to wait before reading the next message.
  synchronized long readDelayNanos(long nowNanos) {
    return rejectBudget.delayNanos(nowNanos);
  }

  /// Builds the load report for a reply. Work in excess of the CPU share is reported as additional
  /// queue length, so that peers choose other nodes before this node has to reject queries.
  synchronized LoadReport report(long heldNanos, long nowNanos) {
    double queryNanos = meter.serviceNanos() + QUERY_NANOS;
    return LoadReport.newBuilder()
        .setHeldNanos(heldNanos)
        .setServiceNanos(meter.serviceNanos())
        .setQueue(
            meter.queue()
                + direct.queue(nowNanos)
                + (int) (answerBudget.debtNanos(nowNanos) / queryNanos))
        .build();
  }
}
