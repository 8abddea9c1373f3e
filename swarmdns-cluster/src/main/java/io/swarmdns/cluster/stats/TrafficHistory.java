package io.swarmdns.cluster.stats;

import io.swarmdns.proto.NodeReport;
import io.swarmdns.proto.NodeReportRequest;
import io.swarmdns.proto.StatisticsFrame;
import io.swarmdns.proto.TrafficBucket;
import io.swarmdns.system.TrustedTime;
import io.swarmdns.zone.name.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The counts and top lists of every queried zone over time. At the memory limit, the resolution
/// falls, first for the zones with the fewest queries. Only deleted zones lose their counts.
/// Thread-safe.
final class TrafficHistory {
  /// Stands in for a zone's ID, for all queries of the node.
  static final String ALL_QUERIES = "";

  private static final int COMPACTION_INTERVAL_MINUTES = 60;

  /// The busiest zones lose resolution only when the others have none left to lose.
  private static final int PREFERRED_ZONES = 20;

  private static final int REPORTED_ENTRIES_MAX = 100;
  private static final int REDUCTIONS_MAX = Resolution.OF_COUNTS.size() - 1;

  private final Map<String, ZoneTraffic> zones = new HashMap<>();
  private long bytes;

  /// The size after the last reduction, which with very many zones can exceed the limit.
  private long reducedBytes;

  private int compactedMinute;

  private static final class ZoneTraffic {
    final Timeline counts = new Timeline();
    final Timeline lists = new Timeline();
    int reduction;
    long firstQueryMillis;
    long privateUntilMillis;

    /// The queries since the node started.
    long queries;

    int bytes() {
      return counts.bytes() + lists.bytes();
    }

    boolean hasLists() {
      return reduction < Resolution.OF_LISTS.size();
    }

    void compact(int minute) {
      counts.compact(minute, Resolution.OF_COUNTS.get(reduction));
      if (hasLists()) {
        lists.compact(minute, Resolution.OF_LISTS.get(reduction));
      } else {
        lists.clear();
      }
    }
  }

  void addCounts(String zone, Tally counts, int minute) {
    change(
        zone,
        traffic -> {
          traffic.queries += counts.queries();
          traffic.counts.add(counts, minute, Resolution.OF_COUNTS.get(traffic.reduction));
        });
  }

  void addLists(String zone, Tally lists, int minute) {
    change(
        zone,
        traffic -> {
          if (traffic.hasLists()) {
            traffic.lists.add(lists, minute, Resolution.OF_LISTS.get(traffic.reduction));
          }
        });
  }

  /// Records the time of the traffic that was just added.
  void markQueried(String zone, long millis) {
    change(
        zone,
        traffic ->
            traffic.firstQueryMillis =
                traffic.firstQueryMillis == 0
                    ? millis
                    : Math.min(traffic.firstQueryMillis, millis));
  }

  void markPrivate(String zone, long millis) {
    change(
        zone, traffic -> traffic.privateUntilMillis = Math.max(traffic.privateUntilMillis, millis));
  }

  /// Moves the traffic that is dated in the future to the present.
  void limitTimes(TrustedTime now) {
    long nowMillis = now.millis();
    for (var zone : quietestFirst()) {
      change(
          zone,
          traffic -> {
            traffic.firstQueryMillis = Math.min(nowMillis, traffic.firstQueryMillis);
            traffic.privateUntilMillis = Math.min(nowMillis, traffic.privateUntilMillis);
            traffic.counts.limitTimes(Resolution.minute(nowMillis));
            traffic.lists.limitTimes(Resolution.minute(nowMillis));
          });
    }
  }

  synchronized long firstQueryMillis(String zone) {
    var traffic = zones.get(zone);
    return traffic == null ? 0 : traffic.firstQueryMillis;
  }

  /// Holds the lock for one zone only, so that a pass over all zones delays no report.
  private synchronized void change(String zone, Consumer<ZoneTraffic> change) {
    var traffic = zones.computeIfAbsent(zone, _ -> new ZoneTraffic());
    int before = traffic.bytes();
    change.accept(traffic);
    bytes += traffic.bytes() - before;
    if (traffic.bytes() == 0) {
      zones.remove(zone);
    }
  }

  synchronized long bytes() {
    return bytes;
  }

  /// Returns the zones, starting with the fewest queries.
  private synchronized List<String> quietestFirst() {
    return zones.entrySet().stream()
        .sorted(Comparator.comparingLong(zone -> zone.getValue().queries))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Ages the buckets of all zones. New buckets regain resolution if memory is plentiful, and those
  /// of the busiest zones in any case. Does nothing if the last compaction was recent.
  void compactIfDue(TrustedTime now, long bytesMax) {
    int minute = Resolution.minute(now.millis());
    if (Math.abs(minute - compactedMinute) < COMPACTION_INTERVAL_MINUTES) {
      return;
    }
    compactedMinute = minute;
    var order = quietestFirst().reversed();
    boolean isPlentiful = bytes() < bytesMax / 2;
    for (int rank = 0; rank < order.size(); rank++) {
      int regained = isPlentiful || rank < PREFERRED_ZONES ? 1 : 0;
      change(
          order.get(rank),
          traffic -> {
            traffic.compact(minute);
            traffic.reduction = Math.max(0, traffic.reduction - regained);
          });
    }
  }

  /// Frees a quarter of the memory if the limit is exceeded. Only one thread may call this method.
  ///
  /// @param now empty while the clock is in doubt; buckets then keep their age at the last
  ///   compaction
  void limit(Optional<TrustedTime> now, long bytesMax, Predicate<ZoneId> isDeleted) {
    if (bytes() <= Math.max(bytesMax, reducedBytes + reducedBytes / 4)) {
      return;
    }
    var order = quietestFirst();
    order.stream()
        .filter(zone -> !zone.equals(ALL_QUERIES) && isDeleted.test(ZoneId.parse(zone)))
        .forEach(zone ->
            change(
                zone,
                traffic -> {
                  traffic.counts.clear();
                  traffic.lists.clear();
                }));
    int minute = now.map(time -> Resolution.minute(time.millis())).orElse(compactedMinute);
    int firstPreferred = Math.max(0, order.size() - PREFERRED_ZONES);
    reduce(order.subList(0, firstPreferred), minute, bytesMax - bytesMax / 4);
    reduce(order.subList(firstPreferred, order.size()), minute, bytesMax - bytesMax / 4);
    reducedBytes = bytes() > bytesMax - bytesMax / 4 ? bytes() : 0;
  }

  private void reduce(List<String> order, int minute, long targetBytes) {
    for (int reduction : IntStream.rangeClosed(1, REDUCTIONS_MAX).toArray()) {
      for (var zone : order) {
        if (bytes() <= targetBytes) {
          return;
        }
        change(
            zone,
            traffic -> {
              if (traffic.reduction < reduction) {
                traffic.reduction = reduction;
                traffic.compact(minute);
              }
            });
      }
    }
  }

  synchronized void report(NodeReportRequest.Period period, NodeReport.Builder report) {
    var traffic = zones.getOrDefault(period.getZone(), new ZoneTraffic());
    long hiddenUntilMillis =
        Math.max(
            traffic.firstQueryMillis < period.getNotBeforeMillis()
                ? period.getNotBeforeMillis()
                : 0,
            period.getPublicOnly() ? traffic.privateUntilMillis : 0);
    var lists = select(traffic.lists, period, hiddenUntilMillis);
    var sum = new Tally();
    lists.reversed().forEach(sum::add);
    report.addAllCounts(select(traffic.counts, period, hiddenUntilMillis));
    if (traffic.hasLists()) {
      report.setLists(
          sum.toBucket(REPORTED_ENTRIES_MAX)
              .setStartMinute(
                  lists.stream()
                      .mapToInt(TrafficBucket::getStartMinute)
                      .reduce(period.getSinceMinute(), Math::min)));
    }
  }

  /// Returns the number of queries in a zone's buckets that end after this minute.
  synchronized long queries(String zone, int sinceMinute) {
    var traffic = zones.get(zone);
    if (traffic == null) {
      return 0;
    }
    var period = NodeReportRequest.Period.newBuilder().setSinceMinute(sinceMinute).build();
    return select(traffic.counts, period, 0).stream()
        .flatMap(bucket -> bucket.getResponsesList().stream())
        .mapToLong(Long::longValue)
        .sum();
  }

  private static List<TrafficBucket> select(
      Timeline timeline, NodeReportRequest.Period period, long hiddenUntilMillis) {
    return timeline.since(period.getSinceMinute()).stream()
        .filter(bucket -> bucket.getStartMinute() > Resolution.minute(hiddenUntilMillis))
        .toList();
  }

  void save(Consumer<StatisticsFrame.ZoneTraffic> file) {
    for (var zone : quietestFirst().reversed()) {
      var saved = StatisticsFrame.ZoneTraffic.newBuilder().setZone(zone);
      change(
          zone,
          traffic ->
              saved
                  .setReduction(traffic.reduction)
                  .setFirstQueryMillis(traffic.firstQueryMillis)
                  .setPrivateUntilMillis(traffic.privateUntilMillis)
                  .setCounts(traffic.counts.encoded())
                  .setLists(traffic.lists.encoded()));
      file.accept(saved.build());
    }
  }

  void restore(StatisticsFrame.ZoneTraffic saved) {
    change(
        saved.getZone(),
        traffic -> {
          traffic.reduction = Math.clamp(saved.getReduction(), 0, REDUCTIONS_MAX);
          traffic.firstQueryMillis = saved.getFirstQueryMillis();
          traffic.privateUntilMillis = saved.getPrivateUntilMillis();
          traffic.counts.append(saved.getCounts());
          traffic.lists.append(saved.getLists());
        });
  }
}
