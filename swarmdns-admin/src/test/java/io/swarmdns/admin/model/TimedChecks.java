package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.admin.model.ModelTimedChange.Data;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Compares the timed changes of an idle cluster with the model.
final class TimedChecks {
  private static final Set<ModelOperation> IMPORTS =
      Set.of(
          ModelOperation.IMPORT_FILE,
          ModelOperation.SET_TTLS,
          ModelOperation.EXPORT_AND_IMPORT,
          ModelOperation.IMPORT_VIEW,
          ModelOperation.CONVERT_TO_OVERLAY);

  private static final Set<String> STEPS = Set.of("lowers", "switches", "reverted", "restores");

  /// On a busy machine, the call to the other node can time out.
  private static final int LIST_ATTEMPTS = 3;

  private final ModelCluster cluster;

  /// The records at the own names of timed changes after the previous operation, by zone.
  private final Map<String, Map<RRsetKey, Data>> records = new HashMap<>();

  /// The request that has made each step. A restore can remove it from the history.
  private final Map<String, Object> requests = new HashMap<>();

  TimedChecks(ModelCluster cluster) {
    this.cluster = cluster;
  }

  /// Does not ask the node to catch up, because that wait has a timeout in real time, which a busy
  /// machine can exceed. Every copy of a log applies an entry before the entry is acknowledged.
  static Data read(ModelCluster cluster, String id, RRsetKey key) {
    var request =
        ReadZoneRequest.newBuilder().setOrigin(id).setOwner(key.owner()).setType(key.type());
    var rrsets = cluster.holder().node.admin().readZone(request.build()).next().getRrsetsList();
    return rrsets.isEmpty()
        ? Data.NONE
        : new Data(
            rrsets.getFirst().getTtlSeconds(),
            ModelChecks.standard(rrsets.getFirst().getRecordsList()));
  }

  private static Map<RRsetKey, Data> read(ModelCluster cluster, String id) {
    var all = new TreeMap<RRsetKey, Data>();
    TimedOperations.ownKeys(id).forEach(key -> all.put(key, read(cluster, id, key)));
    return all;
  }

  static List<TimedChangeInfo> list(ModelCluster cluster) {
    for (int attempt = 1; ; attempt++) {
      var pieces =
          Step.all(
              cluster
                  .node("n1")
                  .node
                  .admin()
                  .listTimedChanges(ListTimedChangesRequest.getDefaultInstance()));
      var unreachable =
          pieces.stream().flatMap(it -> it.getUnreachableGroupsList().stream()).toList();
      if (unreachable.isEmpty()) {
        return pieces.stream().flatMap(it -> it.getChangesList().stream()).toList();
      }
      assertTrue(attempt < LIST_ATTEMPTS, "the list of timed changes lacks groups " + unreachable);
    }
  }

  /// Returns the ID and the event of each edit of a timed change in a zone's history.
  static List<String> events(ModelCluster cluster, String id) {
    return history(cluster, id).stream().map(TimedChecks::event).toList();
  }

  private static String event(HistoryRecord record) {
    var words =
        record
            .getComment()
            .substring(record.getComment().indexOf("timed change "))
            .split("[ :,]", -1);
    return words[2] + " " + words[3];
  }

  /// An overlay's history also has the inherited steps of its base zone.
  private static List<HistoryRecord> history(ModelCluster cluster, String id) {
    var zone = ZoneId.parse(id);
    int group = cluster.settings().placedZone(zone).getGroup();
    return cluster.holder().group(group).state.history(zone).orElseThrow().stream()
        .filter(record ->
            record.getChanges().getChangesList().stream()
                .anyMatch(it -> NoteKind.TIMED.has(it.getType())))
        .filter(record -> record.getComment().contains("timed change "))
        .toList();
  }

  /// Checks that an import has left the records of timed changes alone.
  void checkOperation(ModelOperation operation, Model model) {
    if (!IMPORTS.contains(operation)) {
      return;
    }
    model.zones.forEach((id, zone) -> {
      for (var change : zone.timed.values()) {
        var before = records.get(id).get(change.key());
        if (before != null) { // The model itself predicts the other RRsets.
          var now = read(cluster, id, change.key());
          assertEquals(
              change.afterImport(now.records(), before.records()),
              now.records(),
              "the records of " + change);
          assertTrue(change.isPartial() || before.equals(now), "the TTL of " + change);
        }
      }
    });
  }

  void check(Model model) {
    long nowMillis = cluster.holder().node.context.clock().millis();
    var expected = new TreeMap<String, String>();
    model.zones.forEach((id, zone) -> {
      // Only a restore can bring back a change whose step is overdue.
      zone.timed.replaceAll(
          (_, change) -> change.dueMillis() <= nowMillis ? change.held() : change);
      zone.timed.forEach((changeId, change) -> expected.put(id + " " + changeId, change.state()));
    });
    var actual = new TreeMap<String, String>();
    list(cluster)
        .forEach(it -> actual.put(it.getOrigin() + " " + it.getId(), it.getState().name()));
    assertEquals(expected, actual, "the timed changes");
    checkProblems(expected);
    countDeletions(model);
    model.zones.keySet().forEach(this::checkSingleRuns);
  }

  private void checkProblems(Map<String, String> states) {
    var reported = new ArrayList<String>();
    for (var node : cluster.nodes()) {
      node.timedChanges.problems().forEach(it -> reported.add(it.text()));
    }
    states.forEach((change, state) -> {
      var words = change.split(" ", -1);
      var start = "timed change %s of zone %s has stopped".formatted(words[1], words[0]);
      assertEquals(
          state.equals("STOPPED"),
          reported.stream().anyMatch(it -> it.startsWith(start)),
          change + " in " + reported);
    });
    assertTrue(reported.size() <= states.size(), reported::toString);
  }

  private void checkSingleRuns(String id) {
    for (var record : history(cluster, id)) {
      var event = event(record);
      if (STEPS.contains(event.split(" ", -1)[1])) {
        var first = requests.computeIfAbsent(event, _ -> record.getRequestId());
        assertEquals(first, record.getRequestId(), "a second run of " + event);
      }
    }
  }

  /// The guard mass-deletion also counts the RRsets of timed changes, in an overlay too.
  private void countDeletions(Model model) {
    var before = Map.copyOf(records);
    records.clear();
    model.zones.keySet().forEach(id -> records.put(id, read(cluster, id)));
    model.timedRRsets =
        (int)
            records.values().stream()
                .flatMap(it -> it.values().stream())
                .filter(it -> !it.equals(Data.NONE))
                .count();
    before.forEach((id, former) -> {
      boolean hadRecords = former.values().stream().anyMatch(it -> !it.equals(Data.NONE));
      if (hadRecords && !former.equals(records.get(id))) {
        model.guardedDeletions += 2 * former.size();
      }
    });
  }
}
