package io.swarmdns.authority.health;

import io.swarmdns.authority.health.HealthNetwork.Watcher;
import io.swarmdns.authority.health.VerdictFile.SavedVerdict;
import io.swarmdns.proto.CheckReport;
import io.swarmdns.proto.HealthUpdate;
import io.swarmdns.zone.steer.CheckRunner;
import io.swarmdns.zone.steer.CheckRunner.Assignment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Decides which health checks this node runs, exchanges results with the other nodes, and derives
/// the verdicts. Nothing here needs a leader or a quorum.
///
/// Each node that knows any check watches all primary nodes ([PeerCheckers]). A primary node
/// streams the checks that it knows, and the results of those that it runs ([ResultFeed]). Checkers
/// are chosen only among the nodes that have announced the check ([CheckerChoice]). That one rule
/// covers placement groups, nodes that are behind, older nodes and partitions.
///
/// A node without checks opens no streams and schedules no ticks. Thread-safe: all changes run on
/// the timer, and hold this object's lock only to exclude readers.
public final class HealthTracker implements HealthView {
  /// The interval of heartbeats, of the choice of checkers, and of the expiry of results.
  static final Duration TICK = Duration.ofMillis(500);

  /// Changes are collected for this long, because publishing takes time for every known check.
  static final Duration BATCH_DELAY = Duration.ofMillis(20);

  /// After a start, saved verdicts wait this long for their zones to be loaded.
  static final Duration SAVED_LIFETIME = Duration.ofMinutes(10);

  /// Runs tasks on one thread. Tasks with the same delay run in order.
  @FunctionalInterface
  public interface Timer {
    void schedule(Duration delay, Runnable task);
  }

  /// Receives the tracker's decisions. No method may block.
  public interface Output {
    /// Replaces the checks that this node runs.
    void run(Collection<Assignment> checks);

    /// Replaces the verdicts that queries use, and saves them.
    void publish(Map<Long, SavedVerdict> verdicts);
  }

  private final Timer timer;
  private final LongSupplier nanoTime;
  private final InstantSource clock;
  private final Output output;
  private final long startedNanos;
  private final List<Consumer<Set<Long>>> listeners = new CopyOnWriteArrayList<>();
  private final Map<Long, TrackedCheck> checks = new HashMap<>();
  private final Map<String, ResultFeed> feeds = new TreeMap<>();
  private final PeerCheckers peers;
  private final Set<Long> unpublished = new HashSet<>();

  /// The saved verdicts of checks that this node has not encountered since it started.
  private final Map<Long, SavedVerdict> unclaimed;

  private volatile Map<Long, SavedVerdict> published;
  private HealthNetwork network;
  private Checker self;
  private Set<String> primaries = Set.of();
  private boolean isChoiceOutdated;
  private boolean isTicking;
  private boolean isBatching;

  /// @param saved the verdicts from before the restart, which the caller has already published
  public HealthTracker(
      String region,
      Map<Long, SavedVerdict> saved,
      Output output,
      Timer timer,
      LongSupplier nanoTime,
      InstantSource clock) {
    this.output = output;
    this.timer = timer;
    this.nanoTime = nanoTime;
    this.clock = clock;
    startedNanos = nanoTime.getAsLong();
    unclaimed = new HashMap<>(saved);
    published = Map.copyOf(saved);
    network = new HealthNetwork.Isolated("", Set.of());
    self = new Checker("", region);
    peers = new PeerCheckers(this::execute, nanoTime, this::onPeerUpdate);
  }

  private void execute(Runnable task) {
    timer.schedule(Duration.ZERO, () -> runLocked(task));
  }

  private synchronized void runLocked(Runnable task) {
    task.run();
  }

  /// Connects the tracker to the other nodes. Call this once; no check runs before that.
  public void start(HealthNetwork connected) {
    execute(() -> {
      network = connected;
      self = new Checker(connected.self(), self.region());
      checks.keySet().forEach(this::announce);
    });
  }

  /// Replaces the checks that this node knows. Their initial states are ignored.
  ///
  /// @param predecessors the former ID of each check that has been edited. The new check starts
  ///   with the former verdict, so that an edit alone changes no answer
  public void setChecks(Map<Long, Assignment> byId, Map<Long, Long> predecessors) {
    execute(() -> {
      if (!checks.keySet().equals(byId.keySet())) {
        predecessors.forEach(this::inherit);
        checks.keySet().stream().filter(id -> !byId.containsKey(id)).toList().forEach(this::remove);
        byId.values().stream().filter(check -> !checks.containsKey(check.id())).forEach(this::add);
        isChoiceOutdated = true;
        watchPrimaries();
        scheduleTick();
      }
    });
  }

  private void inherit(long id, long predecessor) {
    var former = checks.get(predecessor);
    if (former != null && former.verdict() != Verdict.PENDING && !checks.containsKey(id)) {
      unclaimed.put(id, saved(former));
      unpublished.add(id);
    }
  }

  private void add(Assignment definition) {
    long id = definition.id();
    checks.put(
        id,
        new TrackedCheck(definition, unclaimed.remove(id), nanoTime.getAsLong(), clock.instant()));
    announce(id);
  }

  private void remove(long id) {
    checks.remove(id);
    self.remove(id);
    unpublished.add(id);
    sendSoon(id);
  }

  /// Announces that this node knows a check, but has no result.
  private void announce(long id) {
    self.put(CheckReport.newBuilder().setId(id).build(), nanoTime.getAsLong());
    sendSoon(id);
  }

  /// Starts streaming this node's results to another node, instead of any earlier stream.
  ///
  /// @return an action to run when the stream has ended
  public Runnable addWatcher(String node, Watcher watcher) {
    var feed = new ResultFeed(watcher);
    execute(() -> {
      feeds.put(node, feed);
      self.knownChecks().forEach(feed::markChanged);
      feed.send(self, nanoTime.getAsLong());
    });
    return () -> execute(() -> feeds.remove(node, feed));
  }

  /// Records the outcome of one of this node's probes.
  public void report(CheckRunner.Report probe) {
    execute(() -> {
      var check = checks.get(probe.id());
      var previous = self.result(probe.id());
      if (check == null || previous == null || !check.isRunning()) {
        return;
      }
      var report = nextReport(previous.report(), probe);
      self.put(report, nanoTime.getAsLong());
      if (report.equals(previous.report())) {
        feeds.values().forEach(feed -> feed.markRefreshed(probe.id()));
      } else {
        sendSoon(probe.id());
      }
    });
  }

  private CheckReport nextReport(CheckReport previous, CheckRunner.Report probe) {
    var state =
        switch (probe.state()) {
          case UP -> CheckReport.State.UP;
          case DOWN -> CheckReport.State.DOWN;
          case REFUSED, UNKNOWN -> CheckReport.State.UNDECIDED;
        };
    var next = previous.toBuilder();
    if (state != previous.getState()) {
      next.setState(state).setSinceMillis(clock.millis());
    }
    if (!probe.error().isEmpty()) {
      next.setLastError(probe.error());
    }
    return next.build();
  }

  private void onPeerUpdate(HealthUpdate update) {
    if (update.getChangedCount() + update.getRemovedCount() > 0) {
      scheduleBatch();
    }
  }

  private void sendSoon(long id) {
    feeds.values().forEach(feed -> feed.markChanged(id));
    scheduleBatch();
  }

  private void scheduleBatch() {
    if (!isBatching) {
      isBatching = true;
      timer.schedule(BATCH_DELAY, () -> runAndPublish(this::sendChanges));
    }
  }

  private void sendChanges() {
    isBatching = false;
    long now = nanoTime.getAsLong();
    feeds.values().stream().filter(ResultFeed::hasChanges).forEach(feed -> feed.send(self, now));
  }

  private void scheduleTick() {
    if (!isTicking) {
      isTicking = true;
      timer.schedule(TICK, () -> runAndPublish(this::tick));
    }
  }

  private void tick() {
    isTicking = false;
    if (!checks.isEmpty()) {
      scheduleTick();
    }
    long now = nanoTime.getAsLong();
    watchPrimaries();
    assignChecks(now);
    feeds.values().forEach(feed -> feed.send(self, now));
    if (now - startedNanos > SAVED_LIFETIME.toNanos()) {
      unpublished.addAll(unclaimed.keySet());
      unclaimed.clear();
    }
  }

  private void watchPrimaries() {
    var enrolled = network.primaries();
    isChoiceOutdated |= !enrolled.equals(primaries);
    primaries = enrolled;
    var others = new TreeSet<>(checks.isEmpty() ? Set.of() : enrolled);
    others.remove(self.name());
    peers.watch(network, others);
  }

  private void assignChecks(long nowNanos) {
    boolean hasChanged = isChoiceOutdated;
    isChoiceOutdated = false;
    if (peers.tick() || hasChanged) {
      var nodes = checkers();
      checks.values().forEach(check -> check.chooseCheckers(nodes));
    }
    for (var check : checks.values()) {
      if (check.updateRunning(self, nowNanos)) {
        hasChanged = true;
        announce(check.id());
      }
    }
    if (hasChanged) {
      output.run(
          checks.values().stream()
              .filter(TrackedCheck::isRunning)
              .map(TrackedCheck::assignment)
              .toList());
    }
  }

  private List<Checker> checkers() {
    var nodes = new ArrayList<>(peers.all());
    if (primaries.contains(self.name())) {
      nodes.add(self);
    }
    return nodes;
  }

  /// Runs a task and counts the votes. The listeners run without the lock, so that they can use
  /// locks of their own.
  private void runAndPublish(Runnable task) {
    Set<Long> changed;
    synchronized (this) {
      task.run();
      countVotes();
      if (unpublished.isEmpty()) {
        return;
      }
      changed = Set.copyOf(unpublished);
      unpublished.clear();
      published = verdicts();
    }
    output.publish(published);
    listeners.forEach(listener -> listener.accept(changed));
  }

  private void countVotes() {
    var nodes = checkers();
    long nowNanos = nanoTime.getAsLong();
    Instant now = clock.instant();
    for (var check : checks.values()) {
      if (check.updateVerdict(nodes, primaries.size(), nowNanos, now)) {
        unpublished.add(check.id());
      }
    }
  }

  private Map<Long, SavedVerdict> verdicts() {
    var verdicts = new HashMap<>(unclaimed);
    for (var check : checks.values()) {
      if (check.verdict() != Verdict.PENDING) {
        verdicts.put(check.id(), saved(check));
      }
    }
    return verdicts;
  }

  private static SavedVerdict saved(TrackedCheck check) {
    return new SavedVerdict(check.verdict() == Verdict.UP, check.since());
  }

  @Override
  public Verdict verdict(long id) {
    var verdict = published.get(id);
    return verdict == null ? Verdict.PENDING : verdict.isUp() ? Verdict.UP : Verdict.DOWN;
  }

  @Override
  public synchronized Optional<CheckStatus> status(long id) {
    return Optional.ofNullable(checks.get(id))
        .map(check -> check.status(checkers(), nanoTime.getAsLong()));
  }

  @Override
  public void subscribe(Consumer<Set<Long>> listener) {
    listeners.add(listener);
  }
}
