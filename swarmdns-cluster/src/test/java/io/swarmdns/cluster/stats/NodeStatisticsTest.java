package io.swarmdns.cluster.stats;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.cluster.relay.RelayedQueryResponder;
import io.swarmdns.proto.NodeReport;
import io.swarmdns.proto.NodeReportRequest;
import io.swarmdns.proto.RRsetUsage;
import io.swarmdns.proto.TrafficStatistics;
import io.swarmdns.system.NodeClock;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.QueryCounters;
import io.swarmdns.zone.answer.QueryTap;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.TextSource;
import io.swarmdns.zone.usage.ResponseClass;
import io.swarmdns.zone.usage.ZoneCounters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // initialized by start()
@Tag("slow")
class NodeStatisticsTest {
  private static final ZoneId ZONE = ZoneId.parse("a.test.");

  private final AtomicLong aheadMillis = new AtomicLong();
  private final NodeClock clock =
      new AlwaysTrustedClock(() -> Instant.now().plusMillis(aheadMillis.get()));
  private final AtomicLong reserveBytes = new AtomicLong();
  @TempDir private Path directory;
  private NodeStatistics statistics;
  private RelayedQueryResponder responder;

  private Path file() {
    return directory.resolve("statistics");
  }

  private void start(int hosts) {
    var store = new ZoneStore(new NameHash(120), ZoneValidator.NONE);
    var served = new ServedZones(store);
    statistics =
        new NodeStatistics(
            served,
            new StatisticsFile(file(), reserveBytes::get),
            new StatisticsOptions(1 << 20, List.of(), Set.of()),
            clock);
    statistics.watch(store, () -> {});
    statistics.open();
    statistics.load();
    var text = new StringBuilder("$TTL 60\n@ SOA ns.test. admin 1 60 60 6000 60\n@ NS ns.test.\n");
    IntStream.range(0, hosts)
        .forEach(host -> text.append("host-number-").append(host).append(" A 192.0.2.1\n"));
    var zone =
        new ZoneTextLoader(store.hasher(), clock)
            .load(
                new TextSource(
                    "zone", text.length(), ByteString.copyFromUtf8(text.toString())::newInput),
                ZONE,
                _ -> {})
            .version()
            .orElseThrow();
    store.commit(List.of(new ZoneChange.Replace(zone)));
    responder =
        new RelayedQueryResponder(
            new Responder(
                served,
                ResponderSettings.DEFAULT,
                new QueryCounters(),
                QueryTap.NONE,
                statistics.sink()));
  }

  @AfterEach
  void stop() throws IOException {
    responder.close();
    statistics.close();
  }

  private static DomainName name(int host) {
    return DomainName.parse("host-number-" + host + ".a.test.");
  }

  private void query(int host) {
    byte[] name = name(host).wire();
    var message =
        ByteBuffer.allocate(16 + name.length)
            .putShort(4, (short) 1)
            .position(12)
            .put(name)
            .putInt(0x1_0001);
    assertTrue(
        responder
            .answer(
                message.array(),
                new ClientAddress(
                    Batch.Transport.TCP,
                    0,
                    0xffff_0a00_0000L + host * 256L,
                    1053,
                    "",
                    0,
                    0,
                    Optional.empty()),
                Optional.empty())
            .isPresent());
  }

  private RRsetUsage usage(int host) {
    var request = NodeReportRequest.newBuilder();
    request
        .addUsageBuilder()
        .setZone(ZONE.toString())
        .setOwner(ByteString.copyFrom(name(host).wire()))
        .setType(RrType.A);
    return statistics.report(request.build()).getUsage(0);
  }

  private NodeReport.Builder traffic() {
    return traffic(ZONE.toString());
  }

  private NodeReport.Builder traffic(String zone) {
    return statistics.report(
        NodeReportRequest.newBuilder()
            .setTraffic(NodeReportRequest.Period.newBuilder().setZone(zone))
            .build());
  }

  private long queries() {
    return queries(ZONE.toString());
  }

  private long queries(String zone) {
    var sum = new Tally();
    traffic(zone).getCountsList().forEach(sum::add);
    return sum.queries();
  }

  @Test
  void noAnswerIsLostWhileTheTableGrows() {
    start(60_000);
    statistics.collectSamples();
    var queries = CompletableFuture.runAsync(() -> IntStream.range(0, 59_990).forEach(this::query));
    for (int round = 0; !queries.isDone(); round++) {
      statistics.times.makeRoom(Math.min(round, 1000) * 1000L);
      statistics.maintain();
    }
    queries.join();
    assertEquals(59_990, queries());
    assertEquals(
        IntStream.range(59_990, 60_000).boxed().toList(),
        IntStream.range(0, 60_000)
            .filter(host -> usage(host).getLastQueryMillis() == 0)
            .boxed()
            .toList());
    assertEquals(0, traffic().getObservation().getGapsCount());
  }

  @Test
  void aFullTableIsReportedAsAGap() {
    start(33_000);
    IntStream.range(0, 33_000).forEach(this::query);
    assertEquals(1, traffic().getObservation().getGapsCount());
  }

  @Test
  void lastQueryTimesExpireAfterTheRetention() {
    start(2);
    query(0);
    aheadMillis.set(Duration.ofDays(400).toMillis());
    statistics.collectSamples();
    assertTrue(usage(0).getLastQueryMillis() > 0);
    aheadMillis.set(Duration.ofDays(500).toMillis());
    statistics.collectSamples();
    assertEquals(0, statistics.times.size());
    assertTrue(traffic().getObservation().getSinceMillis() > System.currentTimeMillis());
  }

  @Test
  void aQueryThatIsDatedInTheFutureAgesFromTheCorrection() {
    start(1);
    query(0);
    assertEquals(1, queries());
    aheadMillis.set(-Duration.ofDays(200).toMillis());
    long correctedMillis = clock.millis();
    statistics.maintain();
    aheadMillis.addAndGet(Duration.ofDays(30).toMillis());
    assertEquals((double) correctedMillis, (double) usage(0).getLastQueryMillis(), 60_000);
    assertTrue(traffic().getCounts(0).getStartMinute() <= Resolution.minute(correctedMillis) + 1);
    assertTrue(
        traffic().getObservation().getGapsList().stream()
            .allMatch(gap -> gap.getUntilMillis() <= clock.millis()));
  }

  @Test
  void randomNamesNeedNoMemoryAndDoNotHideABusyOne() throws IOException {
    start(1);
    for (int i = 1; i <= 100_000; i++) {
      query(i % 4 == 0 ? 0 : i);
      if (i % 2000 == 0) {
        statistics.collectSamples();
      }
    }
    statistics.save();
    assertEquals(100_000, queries());
    assertEquals(1, statistics.times.size());
    assertTrue(Files.size(file()) < 30_000);
    var busiest =
        traffic().getLists().getEntriesList().stream()
            .filter(entry -> entry.getName().equals(name(0).toString()))
            .findFirst()
            .orElseThrow();
    assertEquals(25_000, (double) busiest.getQueries(), 7_000);
    assertTrue(
        traffic().getLists().getEntriesList().stream()
            .filter(entry -> entry.getList() == TrafficStatistics.MISSING_NAMES_FIELD_NUMBER)
            .allMatch(entry -> entry.getQueries() == 1));
  }

  @Test
  void theRateIsAnAveragePerMinute() {
    start(1);
    for (int minute = 0; minute < 90; minute++) {
      IntStream.range(0, 20).forEach(_ -> query(0));
      statistics.collectSamples();
      aheadMillis.addAndGet(60_000);
      statistics.collectSamples();
    }
    assertEquals(20, usage(0).getQueriesPerMinute(), 1);
  }

  @Test
  void deletedRRsetsAreForgottenButExistingOnesAreNot() {
    start(1);
    query(0);
    statistics.times.makeRoom(1_100_000);
    long later = clock.instant().getEpochSecond() + 60;
    new SplittableRandom(1)
        .longs(1_100_000, 1, 1L << 40)
        .forEach(key -> statistics.times.merge(key, later + key % 100_000));
    statistics.maintain();
    assertEquals(500_000, (double) statistics.times.size(), 1000);
    assertTrue(usage(0).getLastQueryMillis() > 0);
  }

  @Test
  void aLongStopIsAGapButARestartIsNot() throws IOException {
    start(1);
    query(0);
    stop();
    start(1);
    assertEquals(0, traffic().getObservation().getGapsCount());
    stop();
    aheadMillis.set(Duration.ofDays(100).toMillis());
    start(1);
    assertEquals(1, traffic().getObservation().getGapsCount());
    assertEquals(1, queries());
    assertEquals(100, Math.round((clock.millis() - usage(0).getLastQueryMillis()) / 86_400_000.0));
  }

  @Test
  void anyDamageRestartsTheObservation() throws IOException {
    start(1);
    query(0);
    stop();
    byte[] intact = Files.readAllBytes(file());
    aheadMillis.set(60_000);
    long restartMillis = clock.millis();
    for (int at = 0; at < intact.length; at += 9) {
      byte[] damaged = intact.clone();
      damaged[at] ^= 0x40;
      Files.write(file(), at % 2 == 0 ? Arrays.copyOf(intact, at) : damaged);
      start(1);
      assertTrue(traffic().getObservation().getSinceMillis() >= restartMillis, "byte " + at);
      query(0);
      stop();
    }
  }

  @Test
  void aFullDiskKeepsThePreviousFile() throws IOException {
    start(1);
    statistics.save();
    byte[] before = Files.readAllBytes(file());
    query(0);
    reserveBytes.set(Long.MAX_VALUE);
    assertThrows(IOException.class, statistics::save);
    assertArrayEquals(before, Files.readAllBytes(file()));
    assertEquals(1, queries());
    reserveBytes.set(0);
  }

  @Test
  void format1IsRead() throws IOException {
    Files.copy(Path.of("src/test/resources/statistics-1"), file());
    aheadMillis.set(
        Instant.parse("2027-01-01T00:00:00Z").toEpochMilli() - System.currentTimeMillis());
    start(2);
    assertEquals(2, queries());
    assertEquals(
        "2026-12-30",
        LocalDate.ofInstant(Instant.ofEpochMilli(usage(0).getLastQueryMillis()), ZoneOffset.UTC)
            .toString());
    assertEquals(0, usage(1).getLastQueryMillis());
  }

  @Test
  void totalsAreExactWhileMostZonesWaitForTheEndOfTheMinute() {
    start(1);
    var others =
        IntStream.range(0, 3_000)
            .mapToObj(i -> new ZoneCounters(ZoneId.parse("z" + i + ".")))
            .toList();
    for (int round = 1; round <= 8; round++) {
      others.forEach(zone -> statistics.sink().count(zone, ResponseClass.NODATA.index(), 1));
      query(0);
      statistics.maintain();
      aheadMillis.addAndGet(20_000);
      assertEquals(3_001L * round, queries(""));
      assertEquals(round, queries("z" + round + "."));
      assertEquals(round, queries());
    }
  }
}
