package io.swarmdns.routing.pheromone;

/// This node's estimate of one peer's delay and health. Queue length, service time and network
/// delay do not depend on the zone. All placement groups therefore share one estimate per peer, and
/// every answer improves it for all of them.
final class PeerEstimate {
  /// The number of recent send times to keep, for counting the queries that the peer's last load
  /// report cannot include.
  private static final int SENDS_REMEMBERED = 256;

  /// A peer counts as silent once a message has had no reply for this long.
  private static final long SILENT_AFTER_NANOS = 50_000_000;

  /// The interval between scouts to a silent peer. With 2 s, a simulated peer that returned stayed
  /// unused for too long.
  private static final long SILENT_SCOUT_NANOS = 250_000_000;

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
  private boolean awaitsReply;
  private long silentSinceNanos;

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

  /// Returns the expected delay of a query sent now.
  double expectedNanos(long nowNanos, double herd) {
    double expected = answerNanos(queue(nowNanos, herd));
    if (unreported > 0) {
      expected = Math.max(expected, (double) (nowNanos - waitingSinceNanos));
    }
    return expected + failureRate(nowNanos) * constants.failureCostNanos();
  }

  /// Returns the expected response time for a given queue length. A short queue adds almost no
  /// delay, because some workers are idle. In a long queue, each query adds the service time
  /// divided by the number of workers.
  private double answerNanos(double queue) {
    double load = Math.max(0, queue) / workers;
    return networkNanos + serviceNanos * (1 + load * load / (1 + load));
  }

  /// Returns the time at which a query counts as late: when the peer has been silent for several
  /// times its expected response time.
  long lateNanos(long sentNanos, long nowNanos) {
    double patience = constants.hedgeFactor() * answerNanos(reportedQueue(nowNanos));
    return Math.max(sentNanos, lastReportNanos) + (long) patience;
  }

  /// Estimates the peer's queue length as the sum of two terms. The first is the last reported
  /// length, which decays towards the long-term mean. The second is the number of this node's
  /// queries that the report does not include, multiplied by `herd` to account for other nodes that
  /// choose the same peer.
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

  /// Returns 0 for a peer in service, and higher numbers for peers that are less preferred.
  int rank(long nowNanos) {
    return (isEjected(nowNanos) ? 2 : 0) + (draining ? 1 : 0);
  }

  void drain(boolean leaving) {
    draining = leaving;
  }

  void sent(long nowNanos) {
    sends[sent++ & SENDS_REMEMBERED - 1] = nowNanos;
    outstanding++;
    awaitReply(nowNanos);
    waitFrom(nowNanos);
    unreported++;
  }

  private void waitFrom(long nowNanos) {
    if (unreported == 0) {
      waitingSinceNanos = nowNanos;
    }
  }

  /// Applies a load report from the peer. The report cannot include queries that were sent less
  /// than one network round trip before its arrival.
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
    awaitsReply = false;
    lastReportNanos = nowNanos;
    countUnreported(nowNanos - (long) network);
    if (awaitsScout) {
      awaitsScout = false;
      failureRate = 0;
    } else if (timedOut) {
      // After a timeout, any reply shows that the peer is responsive again.
      failureRate *= 1 - constants.failureWeight();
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

  /// Records a failure, and returns whether the peer has reached the number of consecutive failures
  /// for ejection.
  boolean failed(long nowNanos, RelayFailure reason) {
    awaitsReply &= reason == RelayFailure.TIMEOUT;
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

  /// Excludes the peer from routing, with exponential backoff. After a timeout or disconnection,
  /// the peer also stays excluded until it replies to a scout.
  void eject(long nowNanos, RelayFailure reason) {
    long nanos = constants.ejectionNanos() << Math.min(ejections, 20);
    ejectedUntilNanos = nowNanos + Math.min(nanos, constants.ejectionMaxNanos());
    ejections++;
    // A single further failure will eject the peer again.
    consecutiveFailures = constants.failuresToEject() - 1;
    awaitsScout = reason != RelayFailure.ERROR;
  }

  void scouted(long nowNanos) {
    scoutedNanos = nowNanos;
    awaitReply(nowNanos);
  }

  private void awaitReply(long nowNanos) {
    if (!awaitsReply) {
      awaitsReply = true;
      silentSinceNanos = nowNanos;
    }
  }

  /// A silent peer gets few scouts, because they only queue behind the unanswered message. If the
  /// peer is overloaded, the scouts of all other nodes would keep it overloaded.
  boolean acceptsScout(long nowNanos) {
    return !awaitsReply
        || nowNanos - silentSinceNanos < SILENT_AFTER_NANOS
        || nowNanos - scoutedNanos >= SILENT_SCOUT_NANOS;
  }

  /// Returns the time of the peer's last load report or of the last scout sent to it, whichever is
  /// later.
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
