package io.swarmdns.server.warning;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.swarmdns.authority.alias.AliasJob;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.notify.NotifyOptions;
import io.swarmdns.authority.notify.SecondaryReply;
import io.swarmdns.authority.notify.SecondaryServer;
import io.swarmdns.authority.notify.SecondaryState;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.xfrin.UnconfirmedZone;
import io.swarmdns.cluster.status.JournalSummary;
import io.swarmdns.proto.MemoryReport;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.server.metrics.EngineCounters;
import io.swarmdns.server.metrics.FrontendMetrics;
import io.swarmdns.server.metrics.SecondarySummary;
import io.swarmdns.server.status.NodeStatus;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.zone.answer.AnswerKind;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.answer.QueryEvent;
import io.swarmdns.zone.answer.ZoneClass;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class NodeWarningsTest {
  private static final Instant NOW = Instant.parse("2026-01-10T03:00:00Z");
  private static final int CHECK_INTERVAL_SECONDS = 5;

  private final Logger logger = (Logger) LoggerFactory.getLogger(WarningTracker.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final WarningTracker tracker = new WarningTracker();
  private long counted;
  private final SurgeDetector surge =
      new SurgeDetector(
          () -> counted,
          new SurgeDetector.Threshold(10, 0.1),
          new Problem(ProblemKind.FLOOD, "a flood", "Wait"));
  private Instant now = NOW;

  @BeforeEach
  void capture() {
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.INFO);
  }

  @AfterEach
  void release() {
    logger.detachAppender(lines);
    logger.setLevel(null);
  }

  /// Runs one check for each count, and returns the lines that were logged.
  ///
  /// @param queries the number of queries between two checks
  /// @param counts the number of affected queries before each check
  private List<String> logged(int queries, int... counts) {
    lines.list.clear();
    for (int count : counts) {
      counted += count;
      now = now.plusSeconds(CHECK_INTERVAL_SECONDS);
      var _ = tracker.update(surge.check(queries, CHECK_INTERVAL_SECONDS).stream().toList(), now);
    }
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void aBurstyFloodIsLoggedOnceAndClearedWithTotals() {
    assertEquals(
        List.of("a flood: 1000 in total, up to 100 per second. Wait"), logged(1_000, 500, 500));
    assertEquals(List.of(), logged(1_000, 0, 0, 1_000, 0, 0, 0, 0, 0));
    assertEquals(
        List.of("warning resolved after 45 s: a flood: 2000 in total, up to 200 per second"),
        logged(1_000, 0, 0));
    assertEquals(
        List.of("a flood: 400 in total, up to 40 per second. Wait"), logged(1_000, 200, 200));
  }

  @Test
  void shortOrSmallSurgesAreIgnored() {
    assertEquals(List.of(), logged(1_000, 900, 0, 900, 0));
    assertEquals(List.of(), logged(1_000_000, 900, 900, 900));
    assertEquals(List.of(), logged(20, 20, 20, 20));
  }

  @Test
  void aWarningKeepsItsStartTimeWhenItsTextChanges() {
    var ends = Map.of("node", NOW.plusSeconds(60), "tls", NOW.plus(Duration.ofDays(6)));
    var first = tracker.update(NodeWarnings.ofCertificates(ends, NOW), NOW);
    assertEquals(1, first.size());
    assertTrue(first.getFirst().text().contains("requires a connection to a primary node"));
    var later = NOW.plusSeconds(61);
    var second = tracker.update(NodeWarnings.ofCertificates(ends, later), later).getFirst();
    assertTrue(
        second
            .text()
            .endsWith(
                "expired at 2026-01-10T03:01:00Z. Automatic renewal requires a connection to a primary node, and a correct clock"));
    assertEquals(NOW.toEpochMilli(), second.sinceMillis());
  }

  @Test
  void aSecondaryThatIsAheadCausesAWarningAtOnce() {
    var warning =
        NodeWarnings.ofSecondaries(new SecondarySummary(0, 1, 1, 0, 0, Optional.empty()))
            .orElseThrow();
    assertRaised("secondaries-ahead", warning);
    assertTrue(warning.message().contains("is ahead of this cluster"), warning.message());
    assertEquals(
        Optional.empty(),
        NodeWarnings.ofSecondaries(new SecondarySummary(0, 1, 0, 0, 0, Optional.empty())));
  }

  @Test
  void anOutOfDateSecondaryIsReportedWithTheZoneAndTheCause() {
    var options =
        new NotifyOptions(Optional.empty(), List.of(), Map.of(), /* includesPrivate= */ false);
    var state =
        new SecondaryState(
            new SecondaryServer(ServerAddress.parse("192.0.2.53"), options),
            SecondaryState.Reachability.REACHABLE,
            3,
            0,
            90_000,
            List.of(ZoneId.ofOrigin("example.org")),
            "responds with REFUSED",
            Optional.empty());
    assertEquals(
        "secondary server 192.0.2.53:53 has been out of date for more than a minute on zone example.org. (and 2 more): it responds with REFUSED",
        NodeWarnings.ofSecondaries(new SecondarySummary(1, 3, 0, 0, 0, Optional.of(state)))
            .orElseThrow()
            .message());
  }

  @Test
  void aRefusedNotifyHasItsOwnRemedy() {
    var options =
        new NotifyOptions(Optional.empty(), List.of(), Map.of(), /* includesPrivate= */ false);
    var refusal =
        new SecondaryReply.NotifyRefused(InetAddress.ofLiteral("192.0.2.1"), Rcode.REFUSED);
    var state =
        new SecondaryState(
            new SecondaryServer(ServerAddress.parse("192.0.2.53"), options),
            SecondaryState.Reachability.REACHABLE,
            1,
            0,
            90_000,
            List.of(ZoneId.ofOrigin("example.org")),
            refusal.reason(),
            Optional.of(refusal));
    var text =
        NodeWarnings.ofSecondaries(new SecondarySummary(1, 1, 0, 0, 0, Optional.of(state)))
            .orElseThrow()
            .text();
    assertTrue(
        text.contains("it refuses NOTIFY from 192.0.2.1 (REFUSED). To fix this, allow NOTIFY"),
        text);
  }

  @Test
  void anUnhealthyLogCausesAWarning() {
    assertEquals(Optional.empty(), NodeWarnings.ofLog(0, new LogHealth.Ok()));
    assertTrue(
        NodeWarnings.ofLog(0, new LogHealth.DiskLow(10L << 20, 64L << 20))
            .orElseThrow()
            .message()
            .contains("require 64 MiB"));
    assertEquals(
        "the replicated log has stopped (a broken disk)",
        NodeWarnings.ofLog(0, new LogHealth.Stopped("a broken disk")).orElseThrow().message());
  }

  @Test
  void theDiskWarningFollowsTheReserve() {
    var data = Path.of("data");
    assertEquals(Optional.empty(), NodeWarnings.ofDisk(data, 180L << 20, 10L << 20));
    assertEquals(
        "the disk has less than 40 MiB of free space",
        NodeWarnings.ofDisk(data, 39L << 20, 10L << 20).orElseThrow().message());
    assertEquals(
        "the disk has less than 1 GiB of free space",
        NodeWarnings.ofDisk(data, 1000L << 20, 256L << 20).orElseThrow().message());
  }

  @Test
  void theWarningNamesTheZoneThatExpiresFirst() {
    var zones =
        List.of(
            new UnconfirmedZone(ZoneId.ofOrigin("a."), "refused", Optional.empty()),
            new UnconfirmedZone(ZoneId.ofOrigin("b."), "silent", Optional.of(NOW.plusSeconds(60))));
    assertRaised("primaries", NodeWarnings.ofPrimaries(zones, NOW));
    assertEquals(
        "cannot refresh zone b. (and 1 more) from any primary server"
            + " (silent); the zone expires at 2026-01-10T03:01:00Z",
        NodeWarnings.ofPrimaries(zones, NOW).orElseThrow().message());
  }

  @Test
  void eachConditionOfTheNodeHasItsCode() {
    assertRaised("stopped", NodeWarnings.ofLog(3, new LogHealth.Stopped("an I/O error")));
    assertRaised("repaired", NodeWarnings.ofLog(0, new LogHealth.Repaired("a torn entry")));
    assertRaised("disk", NodeWarnings.ofDisk(Path.of("data"), 1, 10));
    assertRaised("heap", NodeWarnings.ofHeap(90, 100));
    assertRaised(
        "memory",
        NodeWarnings.ofMemory(
            MemoryReport.newBuilder().setLimitBytes(100).setFreeBytes(5).build()));
    assertRaised("node", NodeWarnings.ofCertificates(Map.of("node", NOW), NOW));
    assertRaised("tls", NodeWarnings.ofCertificates(Map.of("tls", NOW), NOW));
    assertRaised(
        "files", NodeWarnings.ofFiles(1, List.of(new NodeStatus.FailedZone("a.", "no SOA"))));
    var alias = new AliasJob.Failure(DomainName.parse("www.a."), "www.a.: timeout");
    assertRaised("alias", NodeWarnings.ofAliases(List.of(alias)));
    assertRaised("steering", NodeWarnings.ofSteering(List.of("www.a.: no such pool")));
    assertRaised("journal", NodeWarnings.ofJournal(new JournalSummary(60_000, 0, 0)));
    assertRaised("duplicate", RecoveryWarnings.ofDuplicate("192.0.2.1"));
    assertRaised("lost-changes-export", RecoveryWarnings.ofExportFailure("no space"));
  }

  @Test
  void lastingSurgesOfTheCountersAreReported() {
    var engines = new EngineCounters();
    var engine = engines.add();
    var frontend = new FrontendCounters();
    var traffic = new TrafficWarnings(engines, new FrontendMetrics(() -> List.of(frontend)));
    var warnings = traffic.check();
    assertEquals(List.of(), warnings);
    for (int check = 0; check < 2; check++) {
      for (int i = 0; i < 100_000; i++) {
        engine.answered(
            Transport.UDP,
            RrType.A,
            i % 2 == 0 ? Rcode.SERVFAIL : Rcode.REFUSED,
            AnswerKind.ERROR,
            ZoneClass.NONE);
        engine.happened(QueryEvent.DROPPED_RATE_LIMITED);
        engine.happened(QueryEvent.DROPPED_MALFORMED);
        frontend.add(FrontendCounters.Counter.UDP_RECEIVE_FULL, 1);
      }
      frontend.recordWait(Duration.ofMillis(200).toNanos());
      warnings = traffic.check();
    }
    assertRaised("servfail", warnings);
    assertRaised("refused", warnings);
    assertRaised("flood", warnings);
    assertRaised("garbage", warnings);
    assertRaised("overload", warnings);
    assertRaised("slow", warnings);
  }
}
