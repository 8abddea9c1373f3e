package io.swarmdns.server.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.http.ApiMetrics;
import io.swarmdns.authority.health.CheckStatus;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.leader.EditCounts;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.xfrin.UnconfirmedZone;
import io.swarmdns.cluster.health.KnownPool;
import io.swarmdns.cluster.health.NodeDrains;
import io.swarmdns.cluster.health.PoolReport;
import io.swarmdns.cluster.request.RequestMetrics;
import io.swarmdns.cluster.stats.NodeStatistics;
import io.swarmdns.cluster.stats.StatisticsFile;
import io.swarmdns.cluster.stats.StatisticsJob;
import io.swarmdns.cluster.stats.StatisticsOptions;
import io.swarmdns.cluster.status.BackupSummary;
import io.swarmdns.cluster.status.ClusterSummary;
import io.swarmdns.cluster.status.EarlyWarnings;
import io.swarmdns.cluster.status.JournalSummary;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.status.RelayMetrics;
import io.swarmdns.proto.MemoryReport;
import io.swarmdns.routing.relay.PeerPheromone;
import io.swarmdns.routing.relay.RelayCounters;
import io.swarmdns.routing.relay.RelayServiceCounters;
import io.swarmdns.server.dnstap.Dnstap;
import io.swarmdns.server.geo.GeoCache;
import io.swarmdns.server.geo.GeoDatabase;
import io.swarmdns.server.querylog.QueryLog;
import io.swarmdns.server.status.ClusterReadiness;
import io.swarmdns.server.status.NodeStatus;
import io.swarmdns.server.warning.ResourceMonitor;
import io.swarmdns.server.warning.SignatureMonitorTest;
import io.swarmdns.server.warning.TlsCertificateMonitor;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.pki.CertificateValidity;
import io.swarmdns.testkit.geo.MmdbWriter;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.zone.answer.AnswerKind;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.answer.QueryEvent;
import io.swarmdns.zone.answer.ZoneClass;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.TargetHealth;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsTest {
  private static final Path ALERTS = Path.of("..", "config", "alerts.yaml");
  private static final Path DASHBOARD = Path.of("..", "config", "grafana.json");
  private static final Path DOCUMENT = Path.of("..", "docs", "reference", "metrics.md");

  @TempDir static Path directory;

  private final EngineCounters counters = new EngineCounters();
  private final ApiMetrics requests = new ApiMetrics();
  private final ZoneSummary zones =
      new ZoneSummary(3, 2, 1, 4711, Map.of(ZoneId.ofOrigin("example.org"), 4294967295L));
  private final ClusterSummary cluster =
      new ClusterSummary(
          "n1",
          "n1",
          2,
          1,
          "leader",
          3,
          41,
          40,
          new TreeSet<>(Set.of("n1", "n2", "n3")),
          3,
          Map.of("n2", 7L),
          0,
          1,
          ClusterSummary.LogState.LOW,
          "DiskLow",
          OptionalLong.of(4711),
          86_400,
          12,
          Map.of("malformed", 2L),
          Map.of("revoked", 5L));
  private final BackupSummary backups =
      new BackupSummary(
          Map.of("full", 3),
          OptionalLong.of(60),
          0,
          OptionalLong.of(7200),
          OptionalLong.of(86_400),
          1,
          0);
  private final UnconfirmedZone expiredZone =
      new UnconfirmedZone(
          ZoneId.parse("example.org."), "timeout", Optional.of(Instant.EPOCH.minusSeconds(5)));
  private final EarlyWarnings earlyWarnings =
      new EarlyWarnings(
          Map.of("node", Duration.ofDays(30)),
          Optional.of(Duration.ofHours(1)),
          0,
          Optional.of(
              new EarlyWarnings.Cluster(
                  Map.of("n2", false),
                  Map.of("n3", Duration.ofMillis(-250)),
                  3,
                  List.of(new EarlyWarnings.LeaderlessGroup(2, "n1,n2", "7534")))));
  private final RelayMetrics.Counters relaying =
      new RelayMetrics.Counters(
          new RelayCounters(),
          new RelayServiceCounters(),
          List.of(pheromone("n2", false), pheromone("n3", true)));
  private final Metrics metrics =
      new Metrics(
          List.of(
              new EngineMetrics(counters),
              new FrontendMetrics(() -> List.of(new FrontendCounters(), new FrontendCounters())),
              requests,
              new ZoneMetrics(() -> zones),
              new SigningMetrics(() -> OptionalLong.of(700_000), () -> 2, () -> Optional.of(false)),
              samples -> samples.addZeroIfAbsent(Metric.ALIAS_FAILURES),
              SignatureMonitorTest.withOneZone(),
              new ProblemMetrics(() -> List.of(new Problem(ProblemKind.NO_BACKUPS, "none"))),
              new NodeMetrics("1.2.3", "ns1", () -> NodeState.READY),
              new RelayMetrics(() -> relaying),
              new ClusterMetrics(() -> Optional.of(cluster), () -> Optional.of(new EditCounts())),
              new BackupMetrics(() -> backups, () -> new JournalSummary(2_500, 4711, 1)),
              new JobMetrics(() ->
                  List.of(new JobScheduler.JobStatus("signing", Optional.of(Duration.ZERO), 2, 0))),
              new RequestMetrics(),
              new GuardMetrics(() -> Settings.EMPTY, InstantSource.system()),
              new EarlyWarningMetrics(() -> earlyWarnings),
              overdueCertificate(),
              new ResourceMonitor(
                  () ->
                      Optional.of(
                          MemoryReport.newBuilder().setLimitBytes(400).setFreeBytes(100).build()),
                  () -> 1L << 29),
              new SecondaryMetrics(() -> new SecondarySummary(1, 17, 2, 100, 3, Optional.empty())),
              new RefreshMetrics(Map::of, () -> List.of(expiredZone), () -> Instant.EPOCH),
              poolWithOneTarget(),
              oneDrain(),
              loadedGeoDatabase(),
              new Dnstap("n1", Map.of()),
              statistics(),
              new QueryLog()));

  private static TlsCertificateMonitor overdueCertificate() {
    var monitor = new TlsCertificateMonitor(() -> Instant.EPOCH);
    var validity =
        new CertificateValidity(
            Instant.EPOCH.minus(Duration.ofDays(89)), Instant.EPOCH.plus(Duration.ofDays(1)));
    monitor.watch(() -> List.of(validity));
    return monitor;
  }

  private static GeoDatabase loadedGeoDatabase() {
    try {
      var database =
          new GeoDatabase(GeoCache.in(directory), _ -> {}, () -> false, InstantSource.system());
      database.configure(
          Optional.of(
              new MmdbWriter()
                  .add("192.0.2.0/24", "EU", "", "")
                  .write(directory.resolve("geo.mmdb"))));
      return database;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static NodeDrains oneDrain() {
    try {
      return new NodeDrains(
          Files.writeString(directory.resolve("drains"), "drains {pool: 'eu' node: 'n1'}"),
          new TargetHealth());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static PoolReport poolWithOneTarget() {
    var check = HealthCheck.of(HealthCheck.Protocol.TCP, 80);
    var pool =
        new Pool("eu", List.of(new Target("192.0.2.1")), Optional.of(check), 1, Pool.Mode.ALL);
    var status =
        new CheckStatus(Verdict.UP, Instant.EPOCH, Duration.ofSeconds(2), List.of(), List.of());
    return PoolReport.of(List.of(new KnownPool("eu", pool)), _ -> Optional.of(status));
  }

  private static PeerPheromone pheromone(String node, boolean ejected) {
    return new PeerPheromone(
        node, true, 812.4, 500, 300, 0.5, 3, 0.01, ejected, false, 100, 1, Set.of(1, 2), Set.of());
  }

  @AfterEach
  void close() {
    metrics.close();
  }

  @Test
  void countersOfAllRespondersAreSummed() {
    var first = counters.add();
    var second = counters.add();
    first.answered(Transport.UDP, 28, 3, AnswerKind.NXDOMAIN, ZoneClass.SIGNED);
    first.happened(QueryEvent.EDNS);
    second.answered(Transport.UDP, 28, 3, AnswerKind.NXDOMAIN, ZoneClass.SIGNED);
    second.batchTook(Transport.TLS, 900, 5);
    var text = metrics.text();
    assertShows(
        text, "swarmdns_answers_total{kind=\"nxdomain\",transport=\"udp\",zone=\"signed\"} 2.0");
    assertShows(text, "swarmdns_responses_total{rcode=\"NXDOMAIN\"} 2.0");
    assertShows(text, "swarmdns_questions_total{type=\"AAAA\"} 2.0");
    assertShows(text, "swarmdns_query_events_total{event=\"edns\"} 1.0");
    assertShows(text, "swarmdns_queries_total{transport=\"tls\"} 5.0");
    assertShows(text, "swarmdns_answer_seconds_count{transport=\"tls\"} 5");
    assertFalse(
        text.contains("rcode=\"NOERROR\""),
        "a response code that did not occur must not be listed");
  }

  @Test
  void theHistogramIsCumulative() {
    var only = counters.add();
    only.batchTook(Transport.UDP, 200, 1);
    only.batchTook(Transport.UDP, 300, 2);
    only.batchTook(Transport.UDP, 10_000_000_000L, 4);
    Map<Double, Double> buckets = buckets(metrics.text());
    assertEquals(1, buckets.get(2.56e-7));
    assertEquals(3, buckets.get(3.84e-7));
    assertEquals(7, buckets.get(Double.POSITIVE_INFINITY));
  }

  private static Map<Double, Double> buckets(String text) {
    var buckets = new HashMap<Double, Double>();
    Pattern.compile("swarmdns_answer_seconds_bucket\\{transport=\"udp\",le=\"(.*?)\"} (.*)")
        .matcher(text)
        .results()
        .forEach(m -> buckets.put(bound(m), Double.valueOf(m.group(2))));
    return buckets;
  }

  private static double bound(MatchResult bucket) {
    return bucket.group(1).equals("+Inf")
        ? Double.POSITIVE_INFINITY
        : Math.round(Double.parseDouble(bucket.group(1)) * 1e9) / 1e9;
  }

  @Test
  void zonesStateAndVersionAreShown() {
    var text = metrics.text();
    assertShows(text, "swarmdns_zones{zone=\"signed\"} 2.0");
    assertShows(text, "swarmdns_zones_failed 1.0");
    assertShows(text, "swarmdns_zone_serial{zone=\"example.org.\"} 4.294967295E9");
    assertShows(text, "swarmdns_state{state=\"READY\"} 1.0");
    assertShows(text, "swarmdns_state{state=\"DRAINING\"} 0.0");
    assertTrue(text.contains("swarmdns_build_info{java="), text);
    assertTrue(text.contains("jvm_memory_used_bytes"), text);
  }

  @Test
  void clusterMetricsAreShown() {
    var text = metrics.text();
    assertShows(text, "swarmdns_swarm_role{role=\"leader\"} 1.0");
    assertShows(text, "swarmdns_swarm_leader 1.0");
    assertShows(text, "swarmdns_swarm_voters 3.0");
    assertShows(text, "swarmdns_swarm_lag_entries{node=\"n2\"} 7.0");
    assertShows(text, "swarmdns_swarm_log{health=\"low\"} 1.0");
    assertShows(text, "swarmdns_swarm_log{health=\"ok\"} 0.0");
    assertShows(text, "swarmdns_swarm_gossip_drops_total{reason=\"malformed\"} 2.0");
    assertShows(text, "swarmdns_swarm_edits_total{outcome=\"committed\"} 0.0");
  }

  @Test
  void poolsAreShown() {
    var text = metrics.text();

    assertShows(text, "swarmdns_pool_target_up{pool=\"eu\",target=\"192.0.2.1\"} 1.0");
    assertShows(text, "swarmdns_pool_targets{state=\"up\"} 1.0");
    assertShows(text, "swarmdns_pool_result_age_seconds 2.0");
  }

  @Test
  void theJournalIsShown() {
    var text = metrics.text();
    assertShows(text, "swarmdns_journal_lacking_seconds 2.0");
    assertShows(text, "swarmdns_journal_bytes_total 4711.0");
  }

  @Test
  void backupsAreShown() {
    var text = metrics.text();
    assertShows(text, "swarmdns_backup_groups{spread=\"full\"} 3.0");
    assertShows(text, "swarmdns_backup_durable_age_seconds 60.0");
    assertShows(text, "swarmdns_backup_missing_objects 0.0");
  }

  @Test
  void pheromonesAreShown() {
    relaying.relayed().answered().add(7);
    var text = metrics.text();
    assertShows(text, "swarmdns_relay_queries_total{outcome=\"answered\"} 7.0");
    assertShows(text, "swarmdns_trail_delay_microseconds{node=\"n2\"} 812.0");
    assertShows(text, "swarmdns_trail_outstanding{node=\"n2\"} 3.0");
    assertShows(text, "swarmdns_trail_open{node=\"n2\"} 1.0");
    assertShows(text, "swarmdns_trail_open{node=\"n3\"} 0.0");
  }

  @Test
  void readinessAddsClusterFieldsToTheExistingOnes() {
    var json =
        new NodeStatus(
                NodeState.READY,
                true,
                2,
                0,
                List.of(),
                Optional.of(new ClusterReadiness(cluster, List.of("look at \"n2\""))))
            .json();
    assertEquals(
        "{\"state\":\"READY\",\"zones_served\":2,\"zones_failed\":0,\"failed\":[],\"swarm\":"
            + "{\"phase\":\"READY\",\"leader\":\"n1\",\"leader_silent_seconds\":2,\"zones_expired\":1,\"role\":\"leader\","
            + "\"voters\":[\"n1\",\"n2\",\"n3\"],\"log\":\"low\",\"log_detail\":\"DiskLow\",\"warnings\":[\"look"
            + " at \\\"n2\\\"\"]}}\n",
        json);
  }

  private static void assertShows(String text, String line) {
    assertTrue(
        text.lines().anyMatch(line::equals), "the line " + line + " is missing from:\n" + text);
  }

  @Test
  void moreZonesThanTheBoundHaveNoSeriesOfTheirOwn() {
    Map<ZoneId, Long> serials =
        IntStream.rangeClosed(0, ZoneSummary.SERIALS_MAX)
            .boxed()
            .collect(Collectors.toMap(i -> ZoneId.ofOrigin("z" + i), i -> 1L));
    assertThrows(IllegalArgumentException.class, () -> new ZoneSummary(101, 0, 0, 101, serials));
  }

  @Test
  void signatureValidityIsShown() {
    assertShows(metrics.text(), "swarmdns_signatures_valid_seconds 700000.0");
    assertShows(metrics.text(), "swarmdns_signing_device_up 0.0");
    assertShows(metrics.text(), "swarmdns_ds_mismatch_zones 2.0");
  }

  @Test
  void secondariesAreShown() {
    String text = metrics.text();
    assertShows(text, "swarmdns_secondaries_behind 1.0");
    assertShows(text, "swarmdns_secondary_zones_ahead 2.0");
    assertShows(text, "swarmdns_secondary_zones_behind 17.0");
    assertShows(text, "swarmdns_notifies_total{outcome=\"answered\"} 97.0");
    assertShows(text, "swarmdns_notifies_total{outcome=\"failed\"} 3.0");
  }

  @Test
  void theManualListsAllMetrics() throws IOException {
    var _ = requests.counting("api", _ -> {});
    var only = counters.add();
    only.answered(Transport.UDP, 1, 0, AnswerKind.POSITIVE, ZoneClass.UNSIGNED);
    Set<String> documented = names("(?m)^\\| `((?:swarmdns|process)_\\w+)` \\|", document());
    assertEquals(documented, declared());
    Set<String> shown = names("(?m)^# TYPE (swarmdns_\\w+|process_resident_\\w+)", metrics.text());
    assertEquals(declared(), shown);
  }

  @Test
  void theManualListsAllEvents() throws IOException {
    var document = document();
    for (var event : QueryEvent.values()) {
      assertTrue(document.contains("| `" + EngineMetrics.label(event) + "` |"), event.name());
    }
  }

  @Test
  void theJvmsMetricsHaveTheDocumentedPrefixes() {
    for (var name : names("(?m)^# TYPE (\\w+)", metrics.text())) {
      assertTrue(name.matches("(swarmdns|jvm|process|system)_.*"), name);
    }
  }

  @Test
  void alertsUseExistingMetrics() throws IOException {
    var alerts = Files.readString(ALERTS);
    var used = names("(swarmdns_\\w+?)(?:_bucket|_count)?\\b", alerts);
    assertFalse(used.isEmpty());
    used.removeAll(declared());
    assertEquals(Set.of(), used);
  }

  @Test
  void theDashboardUsesExistingMetrics() throws IOException {
    var used = names("(swarmdns_\\w+?)(?:_bucket)?\\b", Files.readString(DASHBOARD));
    assertFalse(used.isEmpty());
    used.removeAll(declared());
    assertEquals(Set.of(), used);
  }

  private static MetricSource statistics() {
    var served = new ServedZones(new ZoneStore(new NameHash(121), ZoneValidator.NONE));
    var zone = ZoneId.ofOrigin("example.org");
    served.placeZones(Map.of(zone, 1));
    var statistics =
        new NodeStatistics(
            served,
            new StatisticsFile(Path.of("absent"), () -> 0),
            new StatisticsOptions(1, List.of(), Set.of(zone)),
            new AlwaysTrustedClock(InstantSource.system()));
    statistics.open();
    statistics.load();
    return new StatisticsJob(statistics, new SharedTimer());
  }

  private static Set<String> declared() {
    return List.of(Metric.values()).stream()
        .map(Metric::exposedName)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> names(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String document() throws IOException {
    return Files.readString(DOCUMENT);
  }

  @Test
  void aRenamedFrontendCounterKeepsItsLabel() {
    assertTrue(metrics.text().contains("\"stream_half_message_timeout\""));
  }
}
