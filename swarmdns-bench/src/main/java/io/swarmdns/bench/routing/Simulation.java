package io.swarmdns.bench.routing;

import io.swarmdns.bench.routing.DisturbanceSchedule.Change;
import io.swarmdns.bench.routing.DisturbanceSchedule.Effect;
import io.swarmdns.gossip.route.RelayFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// One run of one scenario with one kind of router: events in virtual time, in one thread. The same
/// seed gives the same queries, work, delays and disturbances to every router.
public final class Simulation {
  /// Time between two questions to a router whether it wants to probe, without queries.
  static final long TICK_NANOS = 10_000_000;

  private static final int ARRIVAL = 0;
  private static final int AT_SERVER = 1;
  private static final int DONE = 2;
  private static final int ANSWER = 3;
  private static final int TIMEOUT = 4;
  private static final int PROBE_AT_SERVER = 5;
  private static final int PROBE_ANSWER = 6;
  private static final int PROBE_LOST = 7;
  private static final int TICK = 8;
  private static final int CHANGE = 9;
  private static final int WAKE = 10;
  private static final int BROKEN = 11;
  private static final int FAILED_AT_SERVER = 12;
  private static final int OVERLOADED = 13;
  private static final int HEDGE = 14;

  private static final long NOT_YET = -1;
  private static final int INDEX_BITS = 12;
  private static final int INDEX_MASK = (1 << INDEX_BITS) - 1;

  private final Scenario scenario;
  private final double arrivalsPerNano;
  private final long warmNanos;
  private final long endNanos;
  private final long timeoutNanos;

  private final SimulationEventQueue events = new SimulationEventQueue();
  private final AttemptRing attempts = new AttemptRing();
  private final ProbePool probes = new ProbePool();
  private final SimulatedServer[] servers;
  private final Balancer[] balancers;
  private final int[][] groups;
  private final double[][] oneWayNanos;
  private final List<ArrayDeque<Held>> held = new ArrayList<>();
  private final boolean[] wakes;
  private final List<Change> changes;
  private final LoadProfile load;
  private final SimulatedLoadReport report = new SimulatedLoadReport();
  private final boolean needsLatency;
  private boolean timeoutScheduled;

  private final IndexedRandom arrivalRandom;
  private final IndexedRandom forwarderRandom;
  private final IndexedRandom groupRandom;
  private final IndexedRandom workRandom;
  private final IndexedRandom requestDelayRandom;
  private final IndexedRandom responseDelayRandom;
  private final IndexedRandom probeRequestRandom;
  private final IndexedRandom probeResponseRandom;
  private final IndexedRandom errorRandom;

  private long now;
  private long queries;
  private final SimulationStats stats;
  private final long[] workedBefore;

  private Simulation(Scenario scenario, double utilisation, RouterKind kind, long seed) {
    this.scenario = scenario;
    this.load = new LoadProfile(scenario.load());
    arrivalsPerNano = scenario.capacity() * utilisation / Scenario.NANOS;
    warmNanos = (long) (scenario.warmupSeconds() * Scenario.NANOS);
    endNanos = warmNanos + (long) (scenario.seconds() * Scenario.NANOS);
    timeoutNanos = (long) (scenario.timeoutMillis() * 1e6);
    stats = new SimulationStats(warmNanos);
    servers = new SimulatedServer[scenario.servers()];
    workedBefore = new long[servers.length];
    for (int i = 0; i < servers.length; i++) {
      servers[i] = new SimulatedServer(scenario.workers(), scenario.queueMax(), scenario.speed(i));
    }
    groups = groups(scenario);
    balancers = new Balancer[scenario.forwarders()];
    oneWayNanos = new double[balancers.length][servers.length];
    wakes = new boolean[balancers.length];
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
    changes = DisturbanceSchedule.of(scenario, seed);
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

  /// Each server with its next neighbours.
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

  /// Runs it to its end.
  ///
  /// @param utilisation share of the servers' usual capacity that arrives
  public static SimulationResult run(
      Scenario scenario, double utilisation, RouterKind kind, long seed) {
    return new Simulation(scenario, utilisation, kind, seed).run();
  }

  private SimulationResult run() {
    for (int i = 0; i < changes.size(); i++) {
      events.add(changes.get(i).nanos(), CHANGE, i);
    }
    events.add(0, TICK, 0);
    events.add(gapNanos(), ARRIVAL, 0);
    boolean warm = false;
    while (events.next()) {
      now = events.time();
      if (!warm && now >= warmNanos) {
        warm = true;
        for (int i = 0; i < servers.length; i++) {
          workedBefore[i] = servers[i].workedNanos;
        }
      }
      handle(events.kind(), events.payload());
    }
    return stats.outcome(imbalance());
  }

  private void handle(int kind, long payload) {
    switch (kind) {
      case ARRIVAL -> arrival();
      case AT_SERVER -> atServer(payload);
      case DONE -> done(payload);
      case ANSWER -> answer(payload);
      case TIMEOUT -> timeouts();
      case PROBE_AT_SERVER -> probeAtServer((int) payload);
      case PROBE_ANSWER -> probeAnswer((int) payload);
      case PROBE_LOST -> probeLost((int) payload);
      case TICK -> tick();
      case CHANGE -> change(changes.get((int) payload));
      case WAKE -> wake((int) payload);
      case BROKEN -> broken(payload, RelayFailure.DISCONNECTED);
      case FAILED_AT_SERVER -> broken(payload, RelayFailure.ERROR);
      case OVERLOADED -> broken(payload, RelayFailure.OVERLOAD);
      case HEDGE -> hedge(payload);
      default -> throw new IllegalStateException("no such event: " + kind);
    }
  }

  // Queries come in, and are sent.

  private long gapNanos() {
    double rate = arrivalsPerNano * load.factor(now);
    return (long) Math.ceil(arrivalRandom.exponential(queries) / rate);
  }

  private void arrival() {
    long query = queries++;
    int forwarder = (int) (forwarderRandom.uniform(query) * balancers.length);
    int group = (int) (groupRandom.uniform(query) * groups.length);
    if (!held.get(forwarder).isEmpty() || !route(forwarder, query, now, group)) {
      hold(forwarder, new Held(query, now, group));
    }
    probe(forwarder, groups[group]);
    if (now < endNanos) {
      events.add(now + gapNanos(), ARRIVAL, 0);
    }
  }

  /// @return whether the query need not be held back
  private boolean route(int forwarder, long query, long arrived, int group) {
    int server = balancers[forwarder].choose(groups[group], Balancer.NO_SERVER, now);
    if (server == Balancer.WAIT) {
      return false;
    }
    if (server == Balancer.NO_SERVER) {
      lost(arrived);
    } else {
      send(forwarder, server, query, arrived, group, 1);
    }
    return true;
  }

  private long send(int forwarder, int server, long query, long arrived, int group, int tries) {
    long attempt = attempts.add();
    int at = attempts.at(attempt);
    attempts.query[at] = query;
    attempts.arrivedNanos[at] = arrived;
    attempts.sentNanos[at] = now;
    attempts.forwarder[at] = forwarder;
    attempts.server[at] = server;
    attempts.group[at] = group;
    attempts.tries[at] = (byte) tries;
    attempts.atServerNanos[at] = NOT_YET;
    attempts.open[at] = true;
    attempts.settled[at] = false;
    attempts.hedge[at] = AttemptRing.NONE;
    servers[server].inbound++;
    balancers[forwarder].sent(server, now);
    events.add(
        now + delayNanos(forwarder, server, requestDelayRandom, 2 * query + tries),
        AT_SERVER,
        attempt);
    if (!timeoutScheduled) {
      timeoutScheduled = true;
      events.add(now + timeoutNanos, TIMEOUT, 0);
    }
    if (tries == 1) {
      scheduleHedge(attempt, balancers[forwarder].hedgeAtNanos(server, now, now));
    } else {
      stats.resent(arrived);
    }
    return attempt;
  }

  private void scheduleHedge(long attempt, long lateNanos) {
    if (lateNanos - now < timeoutNanos) {
      events.add(Math.max(now + 1, lateNanos), HEDGE, attempt);
    }
  }

  /// Another server is asked as well if the router finds that the first one is late.
  private void hedge(long first) {
    if (!isOpen(first)) {
      return;
    }
    int at = attempts.at(first);
    int forwarder = attempts.forwarder[at];
    int asked = attempts.server[at];
    var balancer = balancers[forwarder];
    long late = balancer.hedgeAtNanos(asked, attempts.sentNanos[at], now);
    if (late > now) {
      scheduleHedge(first, late);
      return;
    }
    int group = attempts.group[at];
    int other = balancer.choose(groups[group], asked, now);
    if (other >= 0 && balancer.mayRetry()) {
      long arrived = attempts.arrivedNanos[at];
      long second = send(forwarder, other, attempts.query[at], arrived, group, 2);
      attempts.hedge[attempts.at(first)] = second;
      attempts.hedge[attempts.at(second)] = first;
    }
  }

  private long delayNanos(int forwarder, int server, IndexedRandom source, long index) {
    double oneWay = oneWayNanos[forwarder][server];
    return (long) (oneWay * (1 + scenario.jitter() * source.exponential(index)));
  }

  private void hold(int forwarder, Held query) {
    held.get(forwarder).add(query);
    wakeLater(forwarder);
  }

  private void wakeLater(int forwarder) {
    if (!wakes[forwarder]) {
      wakes[forwarder] = true;
      events.add(Math.max(now + 1, balancers[forwarder].wakeNanos()), WAKE, forwarder);
    }
  }

  private void wake(int forwarder) {
    wakes[forwarder] = false;
    var waiting = held.get(forwarder);
    while (!waiting.isEmpty()) {
      var query = waiting.getFirst();
      if (now - query.arrivedNanos() >= 2 * timeoutNanos) {
        lost(query.arrivedNanos());
      } else if (!route(forwarder, query.query(), query.arrivedNanos(), query.group())) {
        wakeLater(forwarder);
        return;
      }
      waiting.removeFirst();
    }
  }

  // What servers do.

  private void atServer(long attempt) {
    int at = attempts.at(attempt);
    var server = servers[attempts.server[at]];
    server.inbound--;
    if (server.dead) {
      refuse(attempt, server);
      return;
    }
    long draw = 2 * attempts.query[at] + attempts.tries[at];
    if (server.errorRate > 0 && errorRandom.uniform(draw) < server.errorRate) {
      reply(attempt, FAILED_AT_SERVER);
      return;
    }
    attempts.atServerNanos[at] = now;
    attempts.inFlight[at] = server.meter.queue();
    if (server.idleWorkers > 0) {
      server.meter.arrived();
      work(server, attempt);
    } else if (server.isFull()) {
      reply(attempt, OVERLOADED);
    } else {
      server.meter.arrived();
      server.enqueue(attempt);
    }
  }

  private void refuse(long attempt, SimulatedServer server) {
    if (!server.diedSilently) {
      reply(attempt, BROKEN);
    }
  }

  private void reply(long attempt, int kind) {
    int at = attempts.at(attempt);
    long index = 2 * attempts.query[at] + attempts.tries[at];
    long delay =
        delayNanos(attempts.forwarder[at], attempts.server[at], responseDelayRandom, index);
    events.add(now + delay, kind, attempt);
  }

  private void work(SimulatedServer server, long attempt) {
    int at = attempts.at(attempt);
    double work =
        scenario.service() == Scenario.Service.FIXED
            ? 1
            : workRandom.exponential(attempts.query[at]);
    long nanos = (long) (work * scenario.serviceMillis() * 1e6 / server.currentSpeed());
    attempts.workedNanos[at] = nanos;
    int worker = server.begin(attempt, nanos);
    long whom = (long) worker << INDEX_BITS | attempts.server[at];
    events.add(now + nanos, DONE, whom << 8 | server.incarnation);
  }

  private void done(long payload) {
    var server = servers[(int) (payload >>> 8) & INDEX_MASK];
    if (server.incarnation != (payload & 0xff)) {
      return;
    }
    long attempt = server.end((int) (payload >>> 8 + INDEX_BITS));
    if (isOpen(attempt)) {
      int at = attempts.at(attempt);
      long heldNanos = now - attempts.atServerNanos[at];
      if (needsLatency) {
        server.latency.add(attempts.inFlight[at], heldNanos);
      }
      attempts.heldNanos[at] = heldNanos;
      attempts.serviceNanos[at] = server.meter.serviceNanos();
      attempts.queue[at] = server.meter.queue();
      reply(attempt, ANSWER);
    }
    while (server.idleWorkers > 0 && server.hasWaiting()) {
      long next = server.dequeue();
      if (isOpen(next)) {
        work(server, next);
      } else {
        server.meter.dropped(); // its forwarder has given it up, as the deadline says
      }
    }
  }

  private boolean isOpen(long attempt) {
    return attempts.isRetained(attempt) && attempts.open[attempts.at(attempt)];
  }

  // Answers, and what takes their place.

  private void answer(long attempt) {
    if (!isOpen(attempt)) {
      return;
    }
    int at = attempts.at(attempt);
    attempts.open[at] = false;
    report.heldNanos = attempts.heldNanos[at];
    report.workNanos = attempts.workedNanos[at];
    report.serviceNanos = attempts.serviceNanos[at];
    report.queue = attempts.queue[at];
    balancers[attempts.forwarder[at]].answered(
        attempts.server[at], now, now - attempts.sentNanos[at], report);
    if (!attempts.settled[at]) {
      stats.answered(attempts.arrivedNanos[at], now - attempts.arrivedNanos[at]);
      if (hasOpenHedge(at)) {
        attempts.settled[attempts.at(attempts.hedge[at])] = true;
      }
    }
  }

  /// Whether the same query is on its way at another server.
  private boolean hasOpenHedge(int at) {
    return attempts.hedge[at] != AttemptRing.NONE && isOpen(attempts.hedge[at]);
  }

  private void lost(long arrived) {
    stats.failed(arrived, 2 * timeoutNanos);
  }

  private void broken(long attempt, RelayFailure reason) {
    if (isOpen(attempt)) {
      fail(attempt, reason);
    }
  }

  private void timeouts() {
    timeoutScheduled = false;
    while (!attempts.isEmpty()) {
      long oldest = attempts.oldest();
      int at = attempts.at(oldest);
      long due = attempts.sentNanos[at] + timeoutNanos;
      if (attempts.open[at] && due > now) {
        timeoutScheduled = true;
        events.add(due, TIMEOUT, 0);
        return;
      }
      if (attempts.open[at]) {
        fail(oldest, RelayFailure.TIMEOUT);
      }
      attempts.removeOldest();
    }
  }

  private void fail(long attempt, RelayFailure reason) {
    int at = attempts.at(attempt);
    attempts.open[at] = false;
    int forwarder = attempts.forwarder[at];
    int tried = attempts.server[at];
    long arrived = attempts.arrivedNanos[at];
    var balancer = balancers[forwarder];
    balancer.failed(tried, now, now - attempts.sentNanos[at], reason);
    if (attempts.settled[at] || hasOpenHedge(at)) {
      return;
    }
    int group = attempts.group[at];
    boolean last = attempts.tries[at] > 1 || attempts.hedge[at] != AttemptRing.NONE;
    int other = last ? Balancer.NO_SERVER : balancer.choose(groups[group], tried, now);
    if (other >= 0 && balancer.mayRetry()) {
      send(forwarder, other, attempts.query[at], arrived, group, 2);
    } else {
      lost(arrived);
    }
  }

  // Probes.

  private void probe(int forwarder, int[] candidates) {
    int server = balancers[forwarder].nextProbe(candidates, now);
    while (server != Balancer.NO_SERVER) {
      sendProbe(forwarder, server);
      server = balancers[forwarder].nextProbe(candidates, now);
    }
  }

  private void sendProbe(int forwarder, int server) {
    int probe = probes.add(forwarder, server, now);
    stats.probed(now);
    long delay = delayNanos(forwarder, server, probeRequestRandom, probes.sent());
    events.add(now + delay, PROBE_AT_SERVER, probe);
  }

  private void probeAtServer(int probe) {
    int index = probes.server(probe);
    var server = servers[index];
    if (server.dead) {
      events.add(probes.sentNanos(probe) + timeoutNanos, PROBE_LOST, probe);
      return;
    }
    int queue = server.meter.queue();
    long latency = needsLatency ? server.latency.median(queue) : 0;
    probes.answer(probe, queue, server.meter.serviceNanos(), latency);
    long delay = delayNanos(probes.forwarder(probe), index, probeResponseRandom, probes.sent());
    events.add(now + delay, PROBE_ANSWER, probe);
  }

  private void probeAnswer(int probe) {
    probes.read(probe, report);
    balancers[probes.forwarder(probe)].probed(
        probes.server(probe), now, now - probes.sentNanos(probe), report);
    probes.free(probe);
  }

  private void probeLost(int probe) {
    balancers[probes.forwarder(probe)].probeFailed(probes.server(probe), now, RelayFailure.TIMEOUT);
    probes.free(probe);
  }

  private void tick() {
    for (int i = 0; i < balancers.length; i++) {
      probe(i, groups[0]);
    }
    if (now < endNanos) {
      events.add(now + TICK_NANOS, TICK, 0);
    }
  }

  // What befalls servers.

  private void change(Change change) {
    var server = servers[change.server()];
    switch (change.effect()) {
      case Effect.SpeedFactor(var share) -> server.speedFactor = share;
      case Effect.Fails(var share) -> server.errorRate = share;
      case Effect.Dies(var silently) -> {
        server.die(silently);
        stats.died(now);
        breakConnections(change.server());
      }
      case Effect.Recovers() -> server.revive();
    }
  }

  private void breakConnections(int index) {
    for (long attempt = attempts.oldest(); attempts.isAllocated(attempt); attempt++) {
      int at = attempts.at(attempt);
      boolean arrived = attempts.atServerNanos[at] != NOT_YET;
      if (attempts.open[at] && attempts.server[at] == index && arrived) {
        refuse(attempt, servers[index]);
      }
    }
  }

  /// The share of its speed that the busiest server worked, divided by the share of all.
  private double imbalance() {
    double most = 0;
    double sum = 0;
    for (int i = 0; i < servers.length; i++) {
      double worked = (double) (servers[i].workedNanos - workedBefore[i]);
      most = Math.max(most, worked);
      sum += worked;
    }
    return sum == 0 ? 1 : most * servers.length / sum;
  }

  /// A query that its router holds back.
  private record Held(long query, long arrivedNanos, int group) {}
}
