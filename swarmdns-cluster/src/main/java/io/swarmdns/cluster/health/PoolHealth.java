package io.swarmdns.cluster.health;

import io.grpc.BindableService;
import io.swarmdns.authority.alias.CheckedHosts;
import io.swarmdns.authority.health.HealthNetwork;
import io.swarmdns.authority.health.HealthTracker;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.health.VerdictFile;
import io.swarmdns.authority.health.VerdictFile.SavedVerdict;
import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.zone.select.TargetHealth;
import io.swarmdns.zone.steer.CheckRunner;
import io.swarmdns.zone.steer.CheckRunner.Assignment;
import io.swarmdns.zone.steer.TargetCheck;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The health checking of one node. Passes the checks of the [PoolCatalog] to the [HealthTracker],
/// and the tracker's verdicts to the queries and the [VerdictFile]. Thread-safe.
public final class PoolHealth implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PoolHealth.class);

  /// Limits the log lines when many targets change at once.
  private static final int LOGGED_MAX = 50;

  private record KnownCheck(TargetCheck check, String description) {}

  private final NodeDrains drains;
  private final SharedTimer timer;
  private final TargetHealth answers;
  private final VerdictFile file;
  private final HealthTracker tracker;
  private final HealthResultsService service;
  private final CheckRunner runner;
  private final PoolCatalog catalog = new PoolCatalog(Thread::startVirtualThread, this::setPools);
  private volatile List<KnownPool> pools = List.of();
  private volatile Optional<ClusterContext> cluster = Optional.empty();
  private volatile boolean isStandalone;
  private volatile Map<Long, KnownCheck> known = Map.of();
  private volatile Optional<CheckedHosts> hosts = Optional.empty();

  /// Creates the runner of this node's checks.
  @FunctionalInterface
  public interface RunnerFactory {
    /// @param node must not be used before a check is assigned
    CheckRunner create(PoolHealth node, Consumer<CheckRunner.Report> reports) throws IOException;
  }

  /// Restores the saved verdicts, so call this before the node answers queries.
  public PoolHealth(
      String region,
      Path verdictFile,
      TargetHealth answers,
      SharedTimer nodeTimer,
      RunnerFactory runners)
      throws IOException {
    this.answers = answers;
    timer = nodeTimer.child();
    file = new VerdictFile(verdictFile);
    drains = new NodeDrains(verdictFile.resolveSibling("drains"), answers);
    var saved = file.read();
    serve(saved);
    tracker =
        new HealthTracker(
            region, saved, new Output(), this::schedule, System::nanoTime, InstantSource.system());
    service = new HealthResultsService(tracker);
    runner = runners.create(this, tracker::report);
    tracker.subscribe(this::logTransitions);
  }

  /// Empty until this node has joined its cluster.
  public Optional<ClusterContext> cluster() {
    return cluster;
  }

  /// A check that is no longer known is about to be stopped.
  public TargetCheck details(Assignment assignment) {
    var check = known.get(assignment.id());
    return check == null
        ? new TargetCheck(assignment.check(), assignment.target(), false, "")
        : check.check();
  }

  public void resolveBy(CheckedHosts resolver) {
    hosts = Optional.of(resolver);
  }

  /// See [CheckedHosts#addresses].
  public List<InetAddress> resolve(TargetCheck check) throws IOException {
    return hosts.orElseThrow(() -> new IOException("the node is starting")).addresses(check);
  }

  public NodeDrains drains() {
    return drains;
  }

  public List<KnownPlan> plans() {
    return catalog.plans();
  }

  private void logTransitions(Set<Long> ids) {
    int count = 0;
    for (long id : ids) {
      var check = known.get(id);
      var last =
          tracker
              .status(id)
              .flatMap(status -> status.transitions().stream().findFirst())
              .orElse(null);
      if (check == null || last == null) {
        continue;
      }
      if (last.to() == Verdict.DOWN && ++count <= LOGGED_MAX) {
        LOG.warn("{} is down: {}", check.description(), last.error());
      } else if (last.from() == Verdict.DOWN && ++count <= LOGGED_MAX) {
        LOG.info("{} is up again", check.description());
      }
    }
    if (count > LOGGED_MAX) {
      LOG.warn(
          "{} more targets have changed their states; see swarmctl pool list", count - LOGGED_MAX);
    }
  }

  private void schedule(Duration delay, Runnable task) {
    try {
      var _ = timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      // The node is shutting down, so results that still arrive have no use.
    }
  }

  /// Includes the plans in the zones of a store, which must still be empty.
  public void watch(ZoneStore store) {
    catalog.watch(store);
  }

  /// Runs all checks on this node. Call this before [#join].
  public void startStandalone(String node) {
    isStandalone = true;
    tracker.start(new HealthNetwork.Isolated(node, Set.of(node)));
  }

  /// Includes the pools in the settings. A cluster member starts to share the checks with its
  /// peers.
  public void join(ClusterContext context) {
    cluster = Optional.of(context);
    if (!isStandalone) {
      tracker.start(new GrpcHealthNetwork(context));
    }
    context
        .state()
        .subscribeSettings((settings, changed) -> {
          if (changed.stream().anyMatch(SteeringSettings::isSteering)) {
            catalog.setSettings(settings);
          }
        });
  }

  private void setPools(List<KnownPool> all) {
    var checks = new HashMap<Long, KnownCheck>();
    for (var each : all) {
      for (var target : each.pool().targets()) {
        each.pool()
            .checkOf(target)
            .ifPresent(check ->
                checks.putIfAbsent(
                    check.id(),
                    new KnownCheck(check, "target " + target.host() + " of pool " + each.label())));
      }
    }
    var assignments = new HashMap<Long, Assignment>();
    checks.forEach((id, each) ->
        assignments.put(
            id,
            new Assignment(
                id, each.check().check(), each.check().host(), CheckRunner.State.UNKNOWN)));
    known = checks;
    tracker.setChecks(assignments, KnownPool.predecessors(pools, all));
    pools = all;
  }

  public HealthView view() {
    return tracker;
  }

  /// Returns the service for the peer port.
  public BindableService service() {
    return service;
  }

  /// Reports drained targets as forced down, so that planned work causes no alerts.
  public PoolReport report() {
    var drained = DrainSettings.index(drains.all());
    return PoolReport.of(
        drained.isEmpty() ? pools : pools.stream().map(each -> each.withDrains(drained)).toList(),
        tracker::status);
  }

  private void serve(Map<Long, SavedVerdict> verdicts) {
    var upById = new HashMap<Long, Boolean>();
    verdicts.forEach((id, verdict) -> upById.put(id, verdict.isUp()));
    answers.replace(upById);
  }

  private final class Output implements HealthTracker.Output {
    @Override
    public void run(Collection<Assignment> checks) {
      runner.assign(checks);
    }

    @Override
    public void publish(Map<Long, SavedVerdict> verdicts) {
      serve(verdicts);
      file.save(verdicts);
    }
  }

  /// Stops the checks and saves the verdicts. Queries continue to use the last verdicts.
  @Override
  public void close() {
    timer.shutdown();
    service.close();
    runner.close();
    file.close();
  }
}
