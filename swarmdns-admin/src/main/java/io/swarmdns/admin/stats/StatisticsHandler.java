package io.swarmdns.admin.stats;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.cluster.stats.Resolution;
import io.swarmdns.cluster.stats.Tally;
import io.swarmdns.cluster.stats.TopLists;
import io.swarmdns.proto.ChangeMark;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.NodeReport;
import io.swarmdns.proto.NodeReportRequest;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.ResponseCounts;
import io.swarmdns.proto.StatisticsRequest;
import io.swarmdns.proto.TopEntry;
import io.swarmdns.proto.TrafficBucket;
import io.swarmdns.proto.TrafficStatistics;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteRule;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.usage.ResponseClass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Merges the nodes' counts and top lists, and adds the changes that explain them. Blocks.
public record StatisticsHandler(AdminContext context) {
  private static final int ENTRIES_MAX = 25;
  private static final int CHANGES_MAX = 200;

  /// One round for each length of bucket.
  private static final int ROUNDS_MAX = 5;

  public TrafficStatistics get(Actor actor, StatisticsRequest request) throws InterruptedException {
    var scope = StatisticsScope.of(context, actor, request.getOrigin(), request.getSince());
    int wanted = Resolution.minute(scope.sinceMillis());
    int step = Resolution.FULL.lengthAt(Resolution.minute(scope.untilMillis()) - wanted);
    var period =
        NodeReportRequest.Period.newBuilder()
            .setZone(scope.origin())
            .setSinceMinute(Resolution.floor(wanted, step))
            .setNotBeforeMillis(scope.notBeforeMillis())
            .setPublicOnly(
                scope.zone().filter(zone -> !actor.scope().allowsPrivate(zone)).isPresent());
    var reports = readAligned(period);
    var reply =
        TrafficStatistics.newBuilder()
            .setOrigin(scope.origin())
            .setSinceMillis(millis(period.getSinceMinute()))
            .setUntilMillis(scope.untilMillis())
            .setCoverage(new CoverageReport(context, scope).ofCounts(reports));
    addCounts(counts(reports), step, reply);
    addLists(reports, scope, reply);
    if (actor.scope().all()) {
      reply.addAllNodes(byNode(reports));
    }
    scope.history().stream()
        .filter(record ->
            record.getTimeMillis() >= reply.getSinceMillis()
                && ChangeSources.of(record) != HistoryRecord.Source.SIGNER)
        .limit(CHANGES_MAX)
        .forEach(record -> reply.addChanges(mark(scope.origin(), record)));
    return reply.build();
  }

  /// Moves the start of the period back until it splits no node's bucket, so that the total is
  /// exact.
  private List<NodeReport> readAligned(NodeReportRequest.Period.Builder period)
      throws InterruptedException {
    var nodes = context.statistics();
    for (int round = 1; ; round++) {
      var reports =
          nodes.read(
              NodeReportRequest.newBuilder()
                  .setTraffic(period)
                  .setObservedZone(period.getZone())
                  .build());
      int start =
          counts(reports).stream()
              .mapToInt(TrafficBucket::getStartMinute)
              .reduce(period.getSinceMinute(), Math::min);
      if (start == period.getSinceMinute() || round == ROUNDS_MAX) {
        return reports;
      }
      period.setSinceMinute(start);
    }
  }

  private static List<TrafficBucket> counts(List<NodeReport> reports) {
    return reports.stream().flatMap(report -> report.getCountsList().stream()).toList();
  }

  private static List<TopEntry> byNode(List<NodeReport> reports) {
    var nodes = new ArrayList<TopEntry>();
    for (var report : reports) {
      var sum = new Tally();
      report.getCountsList().forEach(sum::add);
      nodes.add(TopEntry.newBuilder().setName(report.getNode()).setQueries(sum.queries()).build());
    }
    nodes.sort(Comparator.comparingLong(TopEntry::getQueries).reversed());
    return nodes;
  }

  private static void addCounts(
      List<TrafficBucket> buckets, int finestStep, TrafficStatistics.Builder reply) {
    int step = buckets.stream().mapToInt(TrafficBucket::getMinutes).reduce(finestStep, Math::max);
    var total = new Tally();
    var intervals = new TreeMap<Integer, Tally>();
    for (var bucket : buckets) {
      total.add(bucket);
      intervals
          .computeIfAbsent(Resolution.floor(bucket.getStartMinute(), step), _ -> new Tally())
          .add(bucket);
    }
    reply
        .setQueries(total.queries())
        .setResponses(responses(total))
        .setStepSeconds((int) TimeUnit.MINUTES.toSeconds(step));
    intervals.forEach((start, sum) ->
        reply
            .addIntervalsBuilder()
            .setTimeMillis(millis(start))
            .setQueries(sum.queries())
            .setResponses(responses(sum)));
  }

  private static ResponseCounts responses(Tally sum) {
    var counts = ResponseCounts.newBuilder();
    ResponseClass.ALL.forEach(response ->
        counts.setField(
            ResponseCounts.getDescriptor().getFields().get(response.index()),
            sum.queries(response)));
    return counts.build();
  }

  private void addLists(
      List<NodeReport> reports, StatisticsScope scope, TrafficStatistics.Builder reply) {
    var sum = new Tally();
    reply.setListsSinceMillis(reply.getSinceMillis());
    for (var report : reports) {
      if (report.hasLists()) {
        sum.add(report.getLists());
        reply.setListsSinceMillis(
            Math.min(reply.getListsSinceMillis(), millis(report.getLists().getStartMinute())));
      } else {
        reply
            .getCoverageBuilder()
            .addWarnings(
                "node %s has no memory left for these top lists; raise statistics.memory-max"
                    .formatted(report.getNode()));
      }
    }
    for (var entry : sum.toBucket(ENTRIES_MAX).getEntriesList()) {
      var shown = TopEntry.newBuilder().setName(entry.getName()).setQueries(entry.getQueries());
      boolean isMissing = entry.getList() == TrafficStatistics.MISSING_NAMES_FIELD_NUMBER;

      if (isMissing) {
        deletion(scope, DomainName.parse(entry.getName())).ifPresent(shown::setDeletedBy);
      }
      boolean isHidden =
          (isMissing || entry.getList() == TrafficStatistics.NAMES_FIELD_NUMBER)
              && scope.zone().filter(zone -> isHidden(zone, shown)).isPresent();
      // A newer node may have further lists.
      var list = TrafficStatistics.getDescriptor().findFieldByNumber(entry.getList());
      if (list != null && !isHidden) {
        reply.addRepeatedField(list, shown.build());
      }
    }
  }

  /// Clients outside a view send its names to the public zone. A caller who cannot see all views of
  /// the zone therefore gets only the names that this zone has, or has had.
  private boolean isHidden(ZoneId zone, TopEntry.Builder entry) {
    var served = context.served();
    var name = DomainName.parse(entry.getName());
    // The child zone may have become private after the query.
    if (TopLists.isInHiddenChild(served, zone, name)) {
      return true;
    }
    var twins =
        served.views().names().stream()
            .map(view -> new ZoneId(zone.origin(), view))
            .filter(context.locator()::isKnown);
    if (entry.hasDeletedBy() || twins.allMatch(ZoneVisibility.ofCaller(context))) {
      return false;
    }
    try (var held = served.lease(zone).orElse(null)) {
      return held == null || new OwnerLookup(served.hasher()).find(held.get(), name) == 0;
    }
  }

  /// Returns the latest change of a name, if it only deleted records. For the whole cluster, only
  /// this node's zones are searched.
  private Optional<ChangeMark> deletion(StatisticsScope scope, DomainName name) {
    var zone = scope.zone().or(() -> context.locator().zoneOf(name));
    var history =
        scope.zone().isPresent()
            ? scope.history()
            : zone.flatMap(id ->
                    StatisticsScope.heldState(context, id).flatMap(state -> state.history(id)))
                .orElse(List.of());
    var owner = ByteString.copyFrom(name.wire());
    for (var record : history) {
      var changes =
          record.getChanges().getChangesList().stream()
              .filter(change ->
                  change.getOwner().equals(owner)
                      && !NoteRule.IN_ZONE_FILE.excludes(change.getType()))
              .toList();
      if (!changes.isEmpty()) {
        return zone.filter(_ -> changes.stream().noneMatch(RRsetChange::hasAfter))
            .map(id -> mark(id.toString(), record));
      }
    }
    return Optional.empty();
  }

  private static ChangeMark mark(String zone, HistoryRecord record) {
    return ChangeMark.newBuilder()
        .setOrigin(zone)
        .setSerial(record.getAfter().getSerial())
        .setSerialBefore(record.getBefore().getSerial())
        .setTimeMillis(record.getTimeMillis())
        .setAuthor(record.getAuthor())
        .setComment(record.getComment())
        .build();
  }

  private static long millis(int minute) {
    return TimeUnit.MINUTES.toMillis(minute);
  }
}
