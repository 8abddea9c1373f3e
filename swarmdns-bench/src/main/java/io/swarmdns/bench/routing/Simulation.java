package io.swarmdns.bench.routing;

import io.swarmdns.bench.routing.Attempt.Query;
import io.swarmdns.bench.routing.DisturbanceSchedule.Change;
import io.swarmdns.bench.routing.DisturbanceSchedule.Effect;
import io.swarmdns.routing.pheromone.RelayFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// A single-threaded discrete-event simulation of one scenario with one kind of router. For a given
/// seed, every router gets the same queries, work, delays and disturbances.
public final class Simulation {
  /// The interval at which routers get a chance to send probes even if no queries arrive.
  static final long TICK_NANOS = 10_000_000;

  private final Scenario scenario;
  private final double arrivalsPerNano;
  private final long warmNanos;
  private final long endNanos;
  private final long timeoutNanos;

  private final SimulationEventQueue events = new SimulationEventQueue();
  private final SimulatedServer[] servers;
  private final Balancer[] balancers;
  private final int[][] groups;
  private final double[][] oneWayNanos;
  private final boolean needsLatency;

  /// The attempts in the order in which they were sent, which is also the order of their timeouts.
  private final ArrayDeque<Attempt> attempts = new ArrayDeque<>();

  private boolean timeoutScheduled;

  /// For each forwarder, the queries that are waiting because the forwarder's router returned
  /// [Balancer#WAIT].
  private final List<ArrayDeque<Query>> held = new ArrayList<>();

  private final boolean[] wakeScheduled;

  private final IndexedRandom arrivalRandom;
  private final IndexedRandom forwarderRandom;
  private final IndexedRandom groupRandom;
  private final IndexedRandom workRandom;
  private final IndexedRandom requestDelayRandom;
  private final IndexedRandom responseDelayRandom;
  private final IndexedRandom probeRequestRandom;
  private final IndexedRandom probeResponseRandom;
  private final IndexedRandom errorRandom;

  private long queries;
  private long probes;
  private final SimulationStats stats;

  private Simulation(Scenario scenario, double utilisation, RouterKind kind, long seed) {
    this.scenario = scenario;
    arrivalsPerNano = scenario.capacity() * utilisation / Scenario.NANOS;
    warmNanos = (long) (scenario.warmupSeconds() * Scenario.NANOS);
    endNanos = warmNanos + (long) (scenario.seconds() * Scenario.NANOS);
    timeoutNanos = (long) (scenario.timeoutMillis() * 1e6);
    stats = new SimulationStats(warmNanos);
    servers = new SimulatedServer[scenario.servers()];
    for (int i = 0; i < servers.length; i++) {
      servers[i] = new SimulatedServer(scenario.workers(), scenario.queueMax(), scenario.speed(i));
    }
    groups = groups(scenario);
    balancers = new Balancer[scenario.forwarders()];
    oneWayNanos = new double[balancers.length][servers.length];
    wakeScheduled = new boolean[balancers.length];
    var random = new SplittableRandom(seed * 31 + IndexedRandom.Purpose.ROUTER.number);
    for (int i = 0; i < balancers.length; i++) {
      balancers[i] = kind.create(scenario, random.split());
      held.add(new ArrayDeque<>());
      for (int j = 0; j < servers.length; j++) {
        oneWayNanos[i][j] = scenario.roundTripNanos(i, j) / 2;
      }
      balancers[i].observeServers(servers, oneWayNanos[i]);
    }
    needsLatency = balancers[0].needsLatency();
    arrivalRandom = new IndexedRandom(seed, IndexedRandom.Purpose.ARRIVAL);
    forwarderRandom = new IndexedRandom(seed, IndexedRandom.Purpose.FORWARDER);
    groupRandom = new IndexedRandom(seed, IndexedRandom.Purpose.GROUP);
    workRandom = new IndexedRandom(seed, IndexedRandom.Purpose.WORK);
    requestDelayRandom = new IndexedRandom(seed, IndexedRandom.Purpose.REQUEST_DELAY);
    responseDelayRandom = new IndexedRandom(seed, IndexedRandom.Purpose.RESPONSE_DELAY);
    probeRequestRandom = new IndexedRandom(seed, IndexedRandom.Purpose.PROBE_REQUEST_DELAY);
    probeResponseRandom = new IndexedRandom(seed, IndexedRandom.Purpose.PROBE_RESPONSE_DELAY);
    errorRandom = new IndexedRandom(seed, IndexedRandom.Purpose.ERRORS);
  }

  /// Returns the sets of servers that can answer a query. Each set consists of consecutively
  /// numbered servers, wrapping around from the last server to the first.
  private static int[][] groups(Scenario scenario) {
    int servers = scenario.servers();
    int replicas = Math.min(scenario.replicas(), servers);
    var groups = new int[replicas == servers ? 1 : servers][replicas];
    for (int group = 0; group < groups.length; group++) {
      for (int i = 0; i < replicas; i++) {
        groups[group][i] = (group + i) % servers;
      }
    }
    return groups;
  }

  /// Runs a simulation to completion.
  ///
  /// @param utilisation the offered load as a fraction of the servers' normal capacity
  public static SimulationResult run(
      Scenario scenario, double utilisation, RouterKind kind, long seed) {
    return new Simulation(scenario, utilisation, kind, seed)
        .run(DisturbanceSchedule.of(scenario, seed));
  }

  private SimulationResult run(List<Change> changes) {
    changes.forEach(change -> events.add(change.nanos(), () -> change(change)));
    events.add(0, this::tick);
    events.add(gapNanos(), this::arrival);
    events.runUntil(warmNanos);
    for (var server : servers) {
      server.workedNanos = 0;
    }
    events.runUntil(Long.MAX_VALUE);
    return stats.outcome(imbalance());
  }

  private long now() {
    return events.now();
  }

  private long delayNanos(int forwarder, int server, IndexedRandom source, long index) {
    double oneWay = oneWayNanos[forwarder][server];
    return (long) (oneWay * (1 + scenario.jitter() * source.exponential(index)));
  }

  // Forwarders receive queries and send them to servers.

  private long gapNanos() {
    double rate = arrivalsPerNano * scenario.loadFactor(now());
    return (long) Math.ceil(arrivalRandom.exponential(queries) / rate);
  }

  private void arrival() {
    long number = queries++;
    int forwarder = (int) (forwarderRandom.uniform(number) * balancers.length);
    int[] candidates = groups[(int) (groupRandom.uniform(number) * groups.length)];
    var query = new Query(number, now(), forwarder, candidates);
    if (!held.get(forwarder).isEmpty() || !route(query)) {
      held.get(forwarder).add(query);
      scheduleWake(forwarder);
    }
    probe(forwarder, candidates);
    if (now() < endNanos) {
      events.add(now() + gapNanos(), this::arrival);
    }
  }

  /// @return false if the router requires the query to wait
  private boolean route(Query query) {
    int server = balancers[query.forwarder()].choose(query.candidates(), Balancer.NO_SERVER, now());
    if (server == Balancer.NO_SERVER) {
      lost(query);
    } else if (server != Balancer.WAIT) {
      send(query, server, 1);
    }
    return server != Balancer.WAIT;
  }

  private Attempt send(Query query, int server, int tries) {
    var attempt = new Attempt(query, server, tries, now());
    var balancer = balancers[query.forwarder()];
    attempts.add(attempt);
    servers[server].inbound++;
    balancer.sent(server, now());
    long delay = delayNanos(query.forwarder(), server, requestDelayRandom, attempt.randomIndex());
    events.add(now() + delay, () -> atServer(attempt));
    if (!timeoutScheduled) {
      scheduleTimeout(now() + timeoutNanos);
    }
    if (tries == 1) {
      scheduleHedge(attempt, balancer.hedgeAtNanos(server, now(), now()));
    } else {
      stats.resent(query.arrivedNanos());
    }
    return attempt;
  }

  /// Sends the query to a second server. Returns null if there is no other server or the retry
  /// budget is exhausted.
  private @Nullable Attempt resend(Attempt first) {
    var balancer = balancers[first.query.forwarder()];
    int other = balancer.choose(first.query.candidates(), first.server, now());
    return other >= 0 && balancer.mayRetry() ? send(first.query, other, 2) : null;
  }

  private void scheduleHedge(Attempt attempt, long lateNanos) {
    if (lateNanos - now() < timeoutNanos) {
      events.add(Math.max(now() + 1, lateNanos), () -> hedge(attempt));
    }
  }

  /// Sends the query to a second server if the router considers the first server's response
  /// overdue.
  private void hedge(Attempt first) {
    if (!first.open) {
      return;
    }
    long late =
        balancers[first.query.forwarder()].hedgeAtNanos(first.server, first.sentNanos, now());
    if (late > now()) {
      scheduleHedge(first, late);
      return;
    }
    first.hedge = resend(first);
    if (first.hedge != null) {
      first.hedge.hedge = first;
    }
  }

  private void scheduleWake(int forwarder) {
    if (!wakeScheduled[forwarder]) {
      wakeScheduled[forwarder] = true;
      events.add(Math.max(now() + 1, balancers[forwarder].wakeNanos()), () -> wake(forwarder));
    }
  }

  private void wake(int forwarder) {
    wakeScheduled[forwarder] = false;
    var waiting = held.get(forwarder);
    while (!waiting.isEmpty()) {
      var query = waiting.getFirst();
      if (now() - query.arrivedNanos() >= 2 * timeoutNanos) {
        lost(query);
      } else if (!route(query)) {
        scheduleWake(forwarder);
        return;
      }
      waiting.removeFirst();
    }
  }

  // Servers process queries.

  private void atServer(Attempt attempt) {
    var server = servers[attempt.server];
    server.inbound--;
    if (server.dead) {
      disconnect(attempt);
      return;
    }
    if (server.errorRate > 0 && errorRandom.uniform(attempt.randomIndex()) < server.errorRate) {
      reply(attempt, () -> fail(attempt, RelayFailure.ERROR));
      return;
    }
    attempt.accepted = true;
    attempt.acceptedNanos = now();
    attempt.inFlight = server.meter.queue();
    if (server.idleWorkers > 0) {
      server.meter.arrived();
      work(server, attempt);
    } else if (server.isFull()) {
      reply(attempt, () -> fail(attempt, RelayFailure.OVERLOAD));
    } else {
      server.meter.arrived();
      server.waiting.add(attempt);
    }
  }

  private void disconnect(Attempt attempt) {
    if (!servers[attempt.server].diedSilently) {
      reply(attempt, () -> fail(attempt, RelayFailure.DISCONNECTED));
    }
  }

  private void reply(Attempt attempt, Runnable atForwarder) {
    int forwarder = attempt.query.forwarder();
    long delay = delayNanos(forwarder, attempt.server, responseDelayRandom, attempt.randomIndex());
    events.add(now() + delay, atForwarder);
  }

  private void work(SimulatedServer server, Attempt attempt) {
    boolean fixed = scenario.service() == Scenario.Service.FIXED;
    double work = fixed ? 1 : workRandom.exponential(attempt.query.number());
    long nanos = (long) (work * scenario.serviceMillis() * 1e6 / server.currentSpeed());
    int incarnation = server.incarnation;
    server.idleWorkers--;
    events.add(now() + nanos, () -> done(server, incarnation, attempt, nanos));
  }

  private void done(SimulatedServer server, int incarnation, Attempt attempt, long workNanos) {
    if (server.incarnation != incarnation) {
      return;
    }
    server.finish(workNanos);
    if (attempt.open) {
      long heldNanos = now() - attempt.acceptedNanos;
      if (needsLatency) {
        server.latency.add(attempt.inFlight, heldNanos);
      }
      var meter = server.meter;
      var report =
          new SimulatedLoadReport(heldNanos, workNanos, meter.serviceNanos(), 0, meter.queue());
      reply(attempt, () -> answer(attempt, report));
    }
    while (server.idleWorkers > 0 && !server.waiting.isEmpty()) {
      var next = server.waiting.remove();
      if (next.open) {
        work(server, next);
      } else {
        server.meter.dropped(); // the query has already timed out
      }
    }
  }

  // Forwarders receive answers and failures.

  private void answer(Attempt attempt, SimulatedLoadReport report) {
    if (!attempt.open) {
      return;
    }
    attempt.open = false;
    var query = attempt.query;
    balancers[query.forwarder()].answered(attempt.server, now(), now() - attempt.sentNanos, report);
    if (!attempt.settled) {
      stats.answered(query.arrivedNanos(), now() - query.arrivedNanos());
      if (attempt.hedge != null) {
        attempt.hedge.settled = true;
      }
    }
  }

  private void lost(Query query) {
    stats.failed(query.arrivedNanos(), 2 * timeoutNanos);
  }

  private void scheduleTimeout(long nanos) {
    timeoutScheduled = true;
    events.add(nanos, this::timeouts);
  }

  private void timeouts() {
    timeoutScheduled = false;
    while (!attempts.isEmpty()) {
      var oldest = attempts.getFirst();
      long due = oldest.sentNanos + timeoutNanos;
      if (oldest.open && due > now()) {
        scheduleTimeout(due);
        return;
      }
      fail(oldest, RelayFailure.TIMEOUT);
      attempts.removeFirst();
    }
  }

  private void fail(Attempt attempt, RelayFailure reason) {
    if (!attempt.open) {
      return;
    }
    attempt.open = false;
    var query = attempt.query;
    balancers[query.forwarder()].failed(attempt.server, now(), now() - attempt.sentNanos, reason);
    if (attempt.settled || attempt.hasOpenHedge()) {
      return;
    }
    if (attempt.tries > 1 || attempt.hedge != null || resend(attempt) == null) {
      lost(query);
    }
  }

  // Routers probe the servers' load.

  private void tick() {
    for (int i = 0; i < balancers.length; i++) {
      probe(i, groups[0]);
    }
    if (now() < endNanos) {
      events.add(now() + TICK_NANOS, this::tick);
    }
  }

  private void probe(int forwarder, int[] candidates) {
    while (true) {
      int server = balancers[forwarder].nextProbe(candidates, now());
      if (server == Balancer.NO_SERVER) {
        return;
      }
      long sent = now();
      stats.probed(sent);
      long delay = delayNanos(forwarder, server, probeRequestRandom, ++probes);
      events.add(sent + delay, () -> probeAtServer(forwarder, server, sent));
    }
  }

  private void probeAtServer(int forwarder, int index, long sentNanos) {
    var balancer = balancers[forwarder];
    var server = servers[index];
    if (server.dead) {
      long due = sentNanos + timeoutNanos;
      events.add(due, () -> balancer.probeFailed(index, due, RelayFailure.TIMEOUT));
      return;
    }
    int queue = server.meter.queue();
    long latency = needsLatency ? server.latency.median(queue) : 0;
    var report = new SimulatedLoadReport(0, 0, server.meter.serviceNanos(), latency, queue);
    long due = now() + delayNanos(forwarder, index, probeResponseRandom, probes);
    events.add(due, () -> balancer.probed(index, due, due - sentNanos, report));
  }

  // Disturbances change the servers' state.

  private void change(Change change) {
    var server = servers[change.server()];
    switch (change.effect()) {
      case Effect.SpeedFactor(var share) -> server.speedFactor = share;
      case Effect.Fails(var share) -> server.errorRate = share;
      case Effect.Dies(var silently) -> {
        server.die(silently);
        stats.died(now());
        attempts.stream()
            .filter(each -> each.open && each.accepted && each.server == change.server())
            .forEach(this::disconnect);
      }
      case Effect.Recovers() -> server.revive();
    }
  }

  /// Returns the busy time of the busiest server, divided by the mean busy time of all servers.
  private double imbalance() {
    double most = 0;
    double sum = 0;
    for (var server : servers) {
      double worked = (double) server.workedNanos;
      most = Math.max(most, worked);
      sum += worked;
    }
    return sum == 0 ? 1 : most * servers.length / sum;
  }
}
