package io.swarmdns.cluster.health;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.swarmdns.authority.health.CheckStatus;
import io.swarmdns.authority.health.CheckStatus.NodeResult;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PoolReportTest {
  private static final HealthCheck CHECK = HealthCheck.of(HealthCheck.Protocol.TCP, 80);

  private final Map<Long, CheckStatus> statuses = new HashMap<>();
  private final List<KnownPool> pools = new ArrayList<>();

  private Target target(String host, Verdict verdict) {
    var target = new Target(host);
    statuses.put(
        CHECK.id(target),
        new CheckStatus(verdict, Instant.EPOCH, Duration.ZERO, List.of(), List.of()));
    return target;
  }

  private void pool(String name, Target... targets) {
    pools.add(
        new KnownPool(
            name, new Pool(name, List.of(targets), Optional.of(CHECK), 1, Pool.Mode.ALL)));
  }

  private PoolReport report() {
    return PoolReport.of(pools, id -> Optional.ofNullable(statuses.get(id)));
  }

  private List<String> warnings() {
    return report().warnings().stream().map(Problem::message).toList();
  }

  private List<Double> values(Metric metric) {
    var samples = new MetricSamples();
    report().collect(samples);
    return samples.snapshots().stream()
        .filter(snapshot -> snapshot.getMetadata().getName().equals(metric.exposedName()))
        .flatMap(snapshot -> ((GaugeSnapshot) snapshot).getDataPoints().stream())
        .map(GaugeSnapshot.GaugeDataPointSnapshot::getValue)
        .toList();
  }

  @Test
  void aPoolIsDownWhenChecksRemoveAWholeAddressFamily() {
    pool("partly", target("192.0.2.1", Verdict.DOWN), target("192.0.2.2", Verdict.UP));
    pool("new", target("192.0.2.3", Verdict.PENDING));
    pool("forced-down", new Target("192.0.2.4", 1, Target.State.DOWN));
    pool("forced-up", new Target("192.0.2.1", 1, Target.State.UP));
    assertEquals(List.of(), warnings());

    pool("dual", target("192.0.2.2", Verdict.UP), target("2001:db8::1", Verdict.DOWN));
    assertEquals(List.of("all targets are down in pool dual"), warnings());
    assertRaised("pools-down", report().warnings());
    assertEquals(List.of(1.0), values(Metric.POOLS_DOWN));
  }

  @Test
  void aCheckThatNoNodeCanRunIsReportedWithItsError() {
    var target = new Target("192.0.2.1");
    var refusal =
        new NodeResult("n1", "eu", Verdict.PENDING, Instant.EPOCH, Duration.ZERO, "not allowed");
    statuses.put(
        CHECK.id(target),
        new CheckStatus(
            Verdict.PENDING, Instant.EPOCH, Duration.ofSeconds(61), List.of(refusal), List.of()));
    pool("eu", target);

    assertEquals(
        List.of("no health check result for target 192.0.2.1 of pool eu (not allowed)"),
        warnings());
    assertRaised("checks-stale", report().warnings());
    assertEquals(List.of(1.0), values(Metric.POOL_TARGETS_STALE));
    assertEquals(List.of(61.0), values(Metric.POOL_RESULT_AGE));
  }

  @Test
  void failedTargetsKeepTheirSeriesBeyondTheLimit() {
    for (int i = 0; i < PoolReport.TARGET_SERIES_MAX; i++) {
      pool("a" + i, target("192.0.2.1", Verdict.UP));
    }
    pool("z", target("192.0.2.2", Verdict.DOWN));
    pool("z", target("192.0.2.2", Verdict.DOWN));

    var series = values(Metric.POOL_TARGET_UP);
    assertEquals(PoolReport.TARGET_SERIES_MAX, series.size());
    assertEquals(1, series.stream().filter(value -> value == 0).count());
  }
}
