package io.swarmdns.gossip.relay;

import io.swarmdns.gossip.route.LoadMeter;
import io.swarmdns.proto.LoadReport;

/// What this node does for others' clients, and may do: beyond a share of one core it declines.
/// Declining costs something, too, and has a share of its own, beyond which nothing more is read:
/// else much to decline would leave nothing to answer with. Thread-safe.
final class RelayLoadLimiter {
  /// What gRPC, TLS and the system work on a message, beside what is measured: 20 µs where a thread
  /// is woken for each, 5 where they come one after the other.
  private static final long MESSAGE_NANOS = 10_000;

  /// The same for each query of it.
  private static final long QUERY_NANOS = 500;

  /// The most that answering one query counts for: what takes longer waits for a processor.
  private static final long WORK_MAX_NANOS = 100_000;

  private final LoadMeter meter = new LoadMeter();
  private final CpuBudget answerBudget;
  private final CpuBudget rejectBudget;

  /// @param share of one core for each kind of work
  RelayLoadLimiter(double share, long nowNanos) {
    answerBudget = new CpuBudget(share, nowNanos);
    rejectBudget = new CpuBudget(share, nowNanos);
  }

  /// Whether queries that have come may be answered: then [#answered] follows.
  synchronized boolean tryAdmit(int queries, long nowNanos) {
    if (queries == 0 || answerBudget.delayNanos(nowNanos) > 0) {
      rejectBudget.spend(MESSAGE_NANOS + queries * QUERY_NANOS, nowNanos);
      return false;
    }
    for (int i = 0; i < queries; i++) {
      meter.arrived();
    }
    return true;
  }

  /// @param tookNanos from the arrival of the queries until now
  /// @return what of it was work
  synchronized long answered(int queries, long tookNanos, long nowNanos) {
    long workedNanos = Math.min(tookNanos, queries * WORK_MAX_NANOS);
    for (int i = 0; i < queries; i++) {
      meter.answered(workedNanos / queries);
    }
    answerBudget.spend(MESSAGE_NANOS + queries * QUERY_NANOS + workedNanos, nowNanos);
    return workedNanos;
  }

  /// Time until another message may be read.
  synchronized long readDelayNanos(long nowNanos) {
    return rejectBudget.delayNanos(nowNanos);
  }

  /// What to tell. Work done ahead of the share counts as a queue: others go elsewhere before this
  /// node has to decline.
  synchronized LoadReport report(long heldNanos, long nowNanos) {
    double queryNanos = meter.serviceNanos() + QUERY_NANOS;
    return LoadReport.newBuilder()
        .setHeldNanos(heldNanos)
        .setServiceNanos(meter.serviceNanos())
        .setQueue(meter.queue() + (int) (answerBudget.debtNanos(nowNanos) / queryNanos))
        .build();
  }
}
