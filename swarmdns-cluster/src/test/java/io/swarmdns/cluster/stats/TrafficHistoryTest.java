package io.swarmdns.cluster.stats;

import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.NodeReport;
import io.swarmdns.proto.NodeReportRequest;
import io.swarmdns.proto.TrafficBucket;
import io.swarmdns.system.TrustedTime;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficHistoryTest {
  private static final int DAY = 1440;
  private static final int START = 20_000 * DAY;

  private final TrafficHistory history = new TrafficHistory();

  private void add(String zone, int minute, long queries) {
    history.addCounts(
        zone, new Tally().add(TrafficBucket.newBuilder().addResponses(queries).build()), minute);
  }

  private List<TrafficBucket> since(String zone, int minute) {
    var report = NodeReport.newBuilder();
    history.report(
        NodeReportRequest.Period.newBuilder().setZone(zone).setSinceMinute(minute).build(), report);
    return report.getCountsList();
  }

  private int longestSince(String zone, int minute) {
    return since(zone, minute).stream().mapToInt(TrafficBucket::getMinutes).max().orElseThrow();
  }

  private static TrustedTime trustedAtMinute(int minute) {
    return trustedAt(TimeUnit.MINUTES.toMillis(minute));
  }

  private long totalSince(String zone, int minute) {
    return since(zone, minute).stream().mapToLong(bucket -> bucket.getResponses(0)).sum();
  }

  @Test
  void bucketsGrowWithTheirAgeAndThenExpire() {
    int now = START + 420 * DAY;
    for (int minute = START; minute < now; minute += 30) {
      add("a.", minute, 1);
      if (minute % (10 * DAY) == 0) {
        history.compactIfDue(trustedAtMinute(minute), Long.MAX_VALUE);
      }
    }
    history.compactIfDue(trustedAtMinute(now), Long.MAX_VALUE);
    assertEquals(
        List.of(1, 60, DAY),
        Stream.of(1, 31, 396).map(days -> longestSince("a.", now - days * DAY)).toList());
    assertEquals(400 * 48, totalSince("a.", 0));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void atTheLimitQuietZonesLoseResolutionButNoQueries(long seed) {
    var random = new SplittableRandom(seed);
    var sent = new HashMap<String, TreeMap<Integer, Long>>();
    long limit = 30_000 * seed;
    int now = START;
    for (int i = 0; i < 20_000; i++) {
      now += random.nextInt(6);
      var zone = i % 100 == 0 ? "busy." : "z" + random.nextInt(200) + ".";
      long queries = i % 100 == 0 ? 1_000_000 : 1 + random.nextInt(100);
      add(zone, now, queries);
      sent.computeIfAbsent(zone, _ -> new TreeMap<>()).merge(now, queries, Long::sum);
      if (i % 500 == 0) {
        history.compactIfDue(trustedAtMinute(now), limit);
      }
      history.limit(Optional.of(trustedAtMinute(now)), limit, _ -> false);
      assertTrue(history.bytes() <= limit, "seed " + seed);
    }
    for (var zone : sent.entrySet()) {
      int start = random.nextInt(START, now);
      for (int round = 0; round < 5; round++) {
        start =
            since(zone.getKey(), start).stream()
                .mapToInt(TrafficBucket::getStartMinute)
                .reduce(start, Math::min);
      }
      assertEquals(
          zone.getValue().tailMap(start).values().stream().mapToLong(Long::longValue).sum(),
          totalSince(zone.getKey(), start),
          "seed " + seed);
    }
    if (seed == 3) {
      assertEquals(1, longestSince("busy.", now - DAY));
    }
  }

  @Test
  void aPrivatePastIsReportedOnlyToCallersWhoMaySeeIt() {
    add("a.", START, 5);
    history.markPrivate("a.", START * 60_000L);
    add("a.", START + 1, 2);
    var report = NodeReport.newBuilder();
    history.report(
        NodeReportRequest.Period.newBuilder().setZone("a.").setPublicOnly(true).build(), report);
    assertEquals(since("a.", START + 1), report.getCountsList());
    assertEquals(7, totalSince("a.", START));
  }
}
