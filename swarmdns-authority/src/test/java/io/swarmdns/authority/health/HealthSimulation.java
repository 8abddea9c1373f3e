package io.swarmdns.authority.health;

import io.swarmdns.authority.health.VerdictFile.SavedVerdict;
import io.swarmdns.proto.HealthUpdate;
import io.swarmdns.zone.steer.CheckRunner.Assignment;
import io.swarmdns.zone.steer.CheckRunner.Report;
import io.swarmdns.zone.steer.CheckRunner.State;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs real [HealthTracker]s on one thread, with simulated time, links, disks and probes. A seed
/// determines the whole run.
final class HealthSimulation {
  static final HealthCheck.Timing TIMING =
      new HealthCheck.Timing(Duration.ofSeconds(5), Duration.ofSeconds(2), 2, 3);

  private static final HealthCheck CHECK =
      HealthCheck.of(HealthCheck.Protocol.TCP, 80).withTiming(TIMING);

  /// gRPC's keepalive closes a connection after this long without an answer.
  private static final Duration KEEPALIVE = Duration.ofSeconds(15);

  private static final Duration RETRANSMISSION = Duration.ofMillis(200);

  /// The number of messages in transit at which flow control stops a sender.
  private static final int WINDOW = 8;

  enum Role {
    PRIMARY,
    BACKUP,
    /// A primary node of a release without health checks.
    OLDER
  }

  private record Event(long nanos, long order, Runnable task) {}

  private final Random random;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::order));
  private final Map<String, Node> nodes = new TreeMap<>();
  private final Map<Long, Set<String>> failingRegions = new HashMap<>();
  private final List<Link> links = new ArrayList<>();
  private long nowNanos;
  private long eventCount;
  private long bytesSent;

  HealthSimulation(long seed) {
    random = new Random(seed);
  }

  static Assignment check(int number) {
    var target = new Target("10.0." + number / 256 + "." + number % 256);
    return new Assignment(CHECK.id(target), CHECK, target.host(), State.UNKNOWN);
  }

  /// Adds a node and starts it.
  Node add(String name, String region, Role role) {
    var node = new Node(name, region, role);
    nodes.put(name, node);
    node.start();
    return node;
  }

  List<Node> nodes() {
    return List.copyOf(nodes.values());
  }

  List<Node> live() {
    return nodes().stream().filter(Node::isAlive).toList();
  }

  List<Node> checkers(Assignment check) {
    return live().stream().filter(node -> node.process().probes.containsKey(check.id())).toList();
  }

  /// Makes a target unreachable from exactly these regions.
  void failIn(Assignment check, Set<String> regions) {
    failingRegions.put(check.id(), regions);
  }

  void fail(Assignment check) {
    failIn(check, nodes().stream().map(node -> node.region).collect(Collectors.toSet()));
  }

  void repair(Assignment check) {
    failIn(check, Set.of());
  }

  void run(Duration duration) {
    long end = nowNanos + duration.toNanos();
    while (!events.isEmpty() && events.peek().nanos() <= end) {
      var event = events.remove();
      nowNanos = event.nanos();
      event.task().run();
    }
    nowNanos = end;
  }

  boolean isIdle() {
    return events.isEmpty() && links.isEmpty();
  }

  long bytesSent() {
    return bytesSent;
  }

  private void after(Duration delay, Runnable task) {
    events.add(new Event(nowNanos + delay.toNanos(), eventCount++, task));
  }

  /// A machine, whose disk and network position survive a restart.
  final class Node {
    final String name;
    final String region;
    final Role role;

    /// Every verdict that queries have seen, as `ID up` or `ID down`.
    final List<String> history = new ArrayList<>();

    /// Nodes can communicate if they are on the same side.
    int side;

    Duration latency = Duration.ofMillis(20);

    /// If set, the node's probes never complete.
    boolean isStuck;

    private Map<Long, Assignment> known = Map.of();
    private Map<Long, SavedVerdict> disk = Map.of();
    private @Nullable NodeProcess process;

    private Node(String name, String region, Role role) {
      this.name = name;
      this.region = region;
      this.role = role;
    }

    void know(Collection<Assignment> checks) {
      know(checks, Map.of());
    }

    void know(Collection<Assignment> checks, Map<Long, Long> predecessors) {
      known = checks.stream().collect(Collectors.toMap(Assignment::id, check -> check));
      if (process != null) {
        process.tracker.setChecks(known, predecessors);
      }
    }

    boolean knows(Assignment check) {
      return known.containsKey(check.id());
    }

    void start() {
      process = new NodeProcess(this);
      process.tracker.setChecks(known, Map.of());
      process.tracker.start(process);
    }

    /// Stops the machine without closing its connections.
    void powerOff() {
      process = null;
    }

    /// Ends the process, whose connections the kernel then resets.
    void kill() {
      var killed = process;
      powerOff();
      List.copyOf(links).stream().filter(link -> link.server.equals(killed)).forEach(Link::end);
    }

    boolean isAlive() {
      return process != null;
    }

    Verdict verdict(Assignment check) {
      return health().verdict(check.id());
    }

    HealthView health() {
      return process().tracker;
    }

    private NodeProcess process() {
      return Objects.requireNonNull(process);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /// One run of a node, from its start until it stops.
  private final class NodeProcess implements HealthNetwork, HealthTracker.Output {
    private final Node node;
    private final HealthTracker tracker;
    private final Map<Long, Probe> probes = new HashMap<>();

    NodeProcess(Node node) {
      this.node = node;
      long clockOffset = random.nextLong(); // Monotonic clocks have arbitrary origins.
      tracker =
          new HealthTracker(
              node.region,
              node.disk,
              this,
              this::schedule,
              () -> nowNanos + clockOffset,
              () -> Instant.EPOCH.plusNanos(nowNanos));
    }

    boolean isAlive() {
      return equals(node.process);
    }

    void schedule(Duration delay, Runnable task) {
      after(
          delay,
          () -> {
            if (isAlive()) {
              task.run();
            }
          });
    }

    @Override
    public String self() {
      return node.name;
    }

    @Override
    public Set<String> primaries() {
      var names = new HashSet<>(nodes.keySet());
      names.removeIf(name -> Objects.requireNonNull(nodes.get(name)).role == Role.BACKUP);
      return names;
    }

    @Override
    public Optional<Runnable> watch(String name, Consumer<HealthUpdate> onUpdate, Runnable onEnd) {
      var other = Objects.requireNonNull(nodes.get(name));
      if (!other.isAlive() || other.side != node.side || other.role == Role.OLDER) {
        return Optional.empty();
      }
      var link = new Link(other.process(), this, onUpdate, onEnd);
      return Optional.of(link::end);
    }

    @Override
    public void run(Collection<Assignment> checks) {
      probes.keySet().retainAll(checks.stream().map(Assignment::id).collect(Collectors.toSet()));
      checks.forEach(check -> probes.computeIfAbsent(check.id(), _ -> new Probe(this, check)));
    }

    @Override
    public void publish(Map<Long, SavedVerdict> verdicts) {
      verdicts.forEach((id, verdict) -> {
        if (!verdict.equals(node.disk.get(id))) {
          node.history.add(id + (verdict.isUp() ? " up" : " down"));
        }
      });
      node.disk = verdicts;
    }
  }

  /// Probes a target as the check runner does. A failing probe always takes the whole timeout.
  private final class Probe {
    private final NodeProcess process;
    private final long id;
    private State state;
    private int passes;
    private int failures;

    Probe(NodeProcess process, Assignment check) {
      this.process = process;
      id = check.id();
      state = check.initial();
      process.schedule(Duration.ofMillis(random.nextInt(100)), this::probe);
    }

    private void probe() {
      if (equals(process.probes.get(id))) {
        boolean fails = failingRegions.getOrDefault(id, Set.of()).contains(process.node.region);
        process.schedule(fails ? TIMING.timeout() : Duration.ofMillis(5), () -> complete(fails));
        process.schedule(TIMING.interval(), this::probe);
      }
    }

    private void complete(boolean hasFailed) {
      passes = hasFailed ? 0 : passes + 1;
      failures = hasFailed ? failures + 1 : 0;
      if (failures >= TIMING.fall()) {
        state = State.DOWN;
      } else if (passes >= (state == State.DOWN ? TIMING.rise() : 1)) {
        state = State.UP;
      }
      if (equals(process.probes.get(id)) && !process.node.isStuck) {
        process.tracker.report(new Report(id, state, hasFailed ? "timeout" : ""));
      }
    }
  }

  /// A stream over TCP: ordered, delayed by a partition, and closed by the keepalive.
  private final class Link implements HealthNetwork.Watcher {
    private final NodeProcess server;
    private final NodeProcess client;
    private final Consumer<HealthUpdate> onUpdate;
    private final Runnable onEnd;
    private final Runnable onCancel;
    private final List<HealthUpdate> inTransit = new ArrayList<>();
    private long usableNanos = nowNanos;

    Link(NodeProcess server, NodeProcess client, Consumer<HealthUpdate> onUpdate, Runnable onEnd) {
      this.server = server;
      this.client = client;
      this.onUpdate = onUpdate;
      this.onEnd = onEnd;
      links.add(this);
      onCancel = server.tracker.addWatcher(client.node.name, this);
      after(Duration.ofSeconds(1), this::keepAlive);
    }

    private boolean isUsable() {
      return server.isAlive() && client.isAlive() && server.node.side == client.node.side;
    }

    private void keepAlive() {
      usableNanos = isUsable() ? nowNanos : usableNanos;
      boolean isReset = !server.isAlive() && server.node.isAlive();
      if (isReset || nowNanos - usableNanos > KEEPALIVE.toNanos()) {
        end();
      } else if (links.contains(this)) {
        after(Duration.ofSeconds(1), this::keepAlive);
      }
    }

    @Override
    public boolean isReady() {
      return links.contains(this) && inTransit.size() < WINDOW;
    }

    @Override
    public void send(HealthUpdate update) {
      bytesSent += update.getSerializedSize();
      inTransit.add(update);
      long latency = server.node.latency.plus(client.node.latency).toNanos();
      after(Duration.ofNanos(random.nextLong(latency / 2, latency)), this::deliver);
    }

    private void deliver() {
      if (!links.contains(this)) {
        return;
      }
      if (isUsable()) {
        onUpdate.accept(inTransit.removeFirst());
      } else {
        after(RETRANSMISSION, this::deliver);
      }
    }

    void end() {
      if (links.remove(this)) {
        onCancel.run();
        onEnd.run();
      }
    }
  }
}
