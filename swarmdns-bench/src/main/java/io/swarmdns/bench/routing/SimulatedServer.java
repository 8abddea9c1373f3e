package io.swarmdns.bench.routing;

import io.swarmdns.routing.pheromone.LoadMeter;
import java.util.ArrayDeque;
import java.util.Queue;

/// A simulated server: a fixed number of workers that share one bounded FIFO queue.
final class SimulatedServer {

  final LoadMeter meter = new LoadMeter();
  final LatencyEstimate latency = new LatencyEstimate();
  final Queue<Attempt> waiting = new ArrayDeque<>();
  private final int workers;
  private final int queueMax;

  int idleWorkers;

  /// The number of queries in transit to this server.
  int inbound;

  /// The server's relative speed, where 1 is normal.
  double speed;

  /// The fraction of [#speed] that remains available under the current disturbances.
  double speedFactor = 1;

  /// The fraction of queries that fail immediately.
  double errorRate;

  boolean dead;
  boolean diedSilently;

  /// A counter that is incremented at each crash. A query is completed only if the counter has not
  /// changed since work on the query began.
  int incarnation;

  /// The total busy time of all workers, in nanoseconds.
  long workedNanos;

  SimulatedServer(int workers, int queueMax, double speed) {
    this.workers = workers;
    this.queueMax = queueMax;
    this.idleWorkers = workers;
    this.speed = speed;
  }

  boolean isFull() {
    return waiting.size() == queueMax;
  }

  /// Records that a worker has finished a query after the given service time.
  void finish(long nanos) {
    idleWorkers++;
    workedNanos += nanos;
    meter.answered(nanos);
  }

  /// Crashes the server, which discards all queued and running queries.
  void die(boolean silently) {
    dead = true;
    diedSilently = silently;
    incarnation++;
    while (meter.queue() > 0) {
      meter.dropped();
    }
    waiting.clear();
    idleWorkers = workers;
  }

  void revive() {
    dead = false;
  }

  double currentSpeed() {
    return speed * speedFactor;
  }
}
