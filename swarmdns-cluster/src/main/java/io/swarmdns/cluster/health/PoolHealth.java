package io.swarmdns.cluster.health;

import io.grpc.BindableService;
import io.swarmdns.authority.health.HealthNetwork;
import io.swarmdns.authority.health.HealthTracker;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.authority.health.VerdictFile;
import io.swarmdns.authority.health.VerdictFile.SavedVerdict;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.zone.select.TargetHealth;
import io.swarmdns.zone.steer.CheckRunner;
import io.swarmdns.zone.steer.CheckRunner.Assignment;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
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
import java.util.function.Supplier;

/// The health checking of one node. Passes the checks of the [PoolCatalog] to the [HealthTracker],
/// and the tracker's verdicts to the queries and the [VerdictFile]. Thread-safe.
public final class PoolHealth implements AutoCloseable {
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

  /// Creates the runner of this node's checks.
  @FunctionalInterface
  public interface RunnerFactory {
    /// @param cluster supplies the cluster once this node has joined it
    CheckRunner create(
        Supplier<Optional<ClusterContext>> cluster, Consumer<CheckRunner.Report> reports)
        throws IOException;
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
    var saved = file.read();
    serve(saved);
    tracker =
        new HealthTracker(
            region, saved, new Output(), this::schedule, System::nanoTime, InstantSource.system());
    service = new HealthResultsService(tracker);
    runner = runners.create(() -> cluster, tracker::report);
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

  private void setPools(List<KnownPool> known) {
    var checks = new HashMap<Long, Assignment>();
    for (var each : known) {
      var check = each.pool().check().orElse(null);
      if (check != null) {
        for (var target : each.pool().targets()) {
          long id = check.id(target);
          checks.put(id, new Assignment(id, check, target.host(), CheckRunner.State.UNKNOWN));
        }
      }
    }
    tracker.setChecks(checks, KnownPool.predecessors(pools, known));
    pools = known;
  }

  public HealthView view() {
    return tracker;
  }

  /// Returns the service for the peer port.
  public BindableService service() {
    return service;
  }

  public PoolReport report() {
    return PoolReport.of(pools, tracker::status);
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
