package io.swarmdns.gossip.route;

/// What this node knows of one peer: the trail to it. Queue, service time and network are the
/// peer's, whichever zone is asked for, so all its groups share one trail: what an answer tells is
/// then news for all of them.
final class PeerEstimate {
  /// Queries sent in the last round trip that are told apart from older ones.
  private static final int SENDS_REMEMBERED = 256;

  private final RouterConstants constants;
  private int workers;
  private final long[] sends = new long[SENDS_REMEMBERED];
  private int sent;

  private double networkNanos;
  private double serviceNanos;
  private double reportedQueue;
  private double meanQueue;
  private long lastReportNanos;
  private boolean hasReported;

  private int unreported;
  private long waitingSinceNanos;
  private int outstanding;

  private double failureRate;
  private long failureNanos;
  private boolean timedOut;
  private int consecutiveFailures;
  private int ejections;
  private long ejectedUntilNanos;
  private boolean awaitsScout;
  private boolean draining;

  private long scoutedNanos;

  PeerEstimate(
      RouterConstants constants,
      int workers,
      double networkNanos,
      double serviceNanos,
      long nowNanos) {
    this.constants = constants;
    this.workers = workers;
    this.networkNanos = networkNanos;
    this.serviceNanos = serviceNanos;
    this.lastReportNanos = nowNanos;
    this.scoutedNanos = nowNanos;
    this.ejectedUntilNanos = nowNanos;
    this.failureNanos = nowNanos;
  }

  void resize(int newWorkers) {
    workers = newWorkers;
  }

  /// The delay to expect of a query sent now, in nanoseconds.
  double expectedNanos(long nowNanos, double herd) {
    double expected = answerNanos(queue(nowNanos, herd));
    if (unreported > 0) {
      expected = Math.max(expected, (double) (nowNanos - waitingSinceNanos));
    }
    return expected + failureRate(nowNanos) * constants.failureCostNanos();
  }

  /// The time to an answer with so many queries there. A short queue costs next to nothing, because
  /// workers are idle; each query of a long one costs its share of the workers' time.
  private double answerNanos(double queue) {
    double load = Math.max(0, queue) / workers;
    return networkNanos + serviceNanos * (1 + load * load / (1 + load));
  }

  /// When a query is late: the peer has told nothing for several times as long as an answer takes.
  long lateNanos(long sentNanos, long nowNanos) {
    double patience = constants.hedgeFactor() * answerNanos(reportedQueue(nowNanos));
    return Math.max(sentNanos, lastReportNanos) + (long) patience;
  }

  /// The queries expected there: what was reported turns into the usual with time; what this node
  /// has sent since comes on top, and what others have sent for the same reason.
  private double queue(long nowNanos, double herd) {
    return reportedQueue(nowNanos) + unreported * herd;
  }

  private double reportedQueue(long nowNanos) {
    double fresh = Math.exp((lastReportNanos - nowNanos) / constants.queueMemoryNanos());
    return meanQueue + (reportedQueue - meanQueue) * fresh;
  }

  private double failureRate(long nowNanos) {
    return failureRate == 0
        ? 0
        : failureRate * Math.exp((failureNanos - nowNanos) / constants.failureMemoryNanos());
  }

  boolean isEjected(long nowNanos) {
    return awaitsScout || nowNanos < ejectedUntilNanos;
  }

  boolean isDraining() {
    return draining;
  }

  void drain(boolean leaving) {
    draining = leaving;
  }

  void sent(long nowNanos) {
    sends[sent++ & SENDS_REMEMBERED - 1] = nowNanos;
    outstanding++;
    waitFrom(nowNanos);
    unreported++;
  }

  private void waitFrom(long nowNanos) {
    if (unreported == 0) {
      waitingSinceNanos = nowNanos;
    }
  }

  /// Takes a report of the peer's load. What was sent less than the network's round trip before it
  /// came cannot be in it.
  void report(long nowNanos, long roundTripNanos, long heldNanos, long service, int queue) {
    double network = Math.max(0, roundTripNanos - heldNanos);
    networkNanos =
        hasReported ? networkNanos + constants.networkWeight() * (network - networkNanos) : network;
    if (service > 0) {
      serviceNanos = service;
    }
    reportedQueue = queue;
    meanQueue = hasReported ? meanQueue + constants.queueMeanWeight() * (queue - meanQueue) : queue;
    hasReported = true;
    lastReportNanos = nowNanos;
    countUnreported(nowNanos - (long) network);
    if (awaitsScout) {
      awaitsScout = false;
      failureRate = 0;
    } else if (timedOut) {
      failureRate *= 1 - constants.failureWeight(); // any news counts against a silence
    }
  }

  private void countUnreported(long reportedNanos) {
    int most = Math.min(Math.min(sent, SENDS_REMEMBERED), outstanding);
    unreported = 0;
    while (unreported < most
        && sends[sent - 1 - unreported & SENDS_REMEMBERED - 1] > reportedNanos) {
      unreported++;
    }
    if (unreported > 0) {
      waitingSinceNanos = sends[sent - unreported & SENDS_REMEMBERED - 1];
    }
  }

  void answered(long nowNanos) {
    outstanding--;
    consecutiveFailures = 0;
    ejections = 0;
    failureRate = failureRate(nowNanos) * (1 - constants.failureWeight());
    failureNanos = nowNanos;
  }

  void cancelled() {
    outstanding--;
    unreported = Math.min(unreported, outstanding);
  }

  /// Whether it has failed as often in a row as ejects it.
  boolean failed(long nowNanos, RelayFailure reason) {
    if (reason == RelayFailure.OVERLOAD) {
      return false;
    }
    timedOut = reason != RelayFailure.ERROR;
    double rate = failureRate(nowNanos);
    failureRate = rate + constants.failureWeight() * (1 - rate);
    failureNanos = nowNanos;
    consecutiveFailures++;
    return consecutiveFailures >= constants.failuresToEject();
  }

  /// No queries for a while, and none until it has answered a scout if it was silent.
  void eject(long nowNanos, RelayFailure reason) {
    long nanos = constants.ejectionNanos() << Math.min(ejections, 20);
    ejectedUntilNanos = nowNanos + Math.min(nanos, constants.ejectionMaxNanos());
    ejections++;
    consecutiveFailures = constants.failuresToEject() - 1; // the next failure ejects it again
    awaitsScout = reason != RelayFailure.ERROR;
  }

  void scouted(long nowNanos) {
    scoutedNanos = nowNanos;
  }

  /// When it was last heard of or asked.
  long lastContactNanos() {
    return Math.max(scoutedNanos, lastReportNanos);
  }

  boolean awaitsScout() {
    return awaitsScout;
  }

  double networkNanos() {
    return networkNanos;
  }

  double serviceNanos() {
    return serviceNanos;
  }

  Pheromone pheromone(int slot, long nowNanos, double herd) {
    return new Pheromone(
        slot,
        expectedNanos(nowNanos, herd),
        networkNanos,
        serviceNanos,
        queue(nowNanos, herd),
        outstanding,
        failureRate(nowNanos),
        ejectedUntilNanos,
        draining);
  }
}
