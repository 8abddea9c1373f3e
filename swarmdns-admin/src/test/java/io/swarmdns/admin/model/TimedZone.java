package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.admin.model.ModelTimedChange.Data;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Reads the zone of a [TimedRun]. Owner names are absolute.
record TimedZone(ModelCluster cluster) {
  static final String ID = Model.BASE;

  private static final Set<String> TYPES = Set.of("A", "TXT", "CNAME", "MX");

  Map<RRsetKey, Data> records() {
    var zone = new TreeMap<RRsetKey, Data>();
    var request = ReadZoneRequest.newBuilder().setOrigin(ID).build();
    for (var piece : Step.all(cluster.holder().node.admin().readZone(request))) {
      for (var rrset : piece.getRrsetsList()) {
        if (TYPES.contains(rrset.getType())) {
          zone.put(
              new RRsetKey(rrset.getOwner(), rrset.getType()),
              new Data(rrset.getTtlSeconds(), Set.copyOf(rrset.getRecordsList())));
        }
      }
    }
    return zone;
  }

  /// Returns the history, oldest record first.
  List<HistoryRecord> history() {
    var id = ZoneId.parse(ID);
    return cluster
        .holder()
        .group(cluster.settings().placedZone(id).getGroup())
        .state
        .history(id)
        .orElseThrow()
        .reversed();
  }

  /// Returns the records after a change of the history.
  static Map<RRsetKey, Data> after(Map<RRsetKey, Data> zone, HistoryRecord step) {
    var next = new TreeMap<>(zone);
    for (var change : ZoneMessages.changes(step.getChanges().getChangesList())) {
      if (!NoteKind.isNote(change.type()) && TYPES.contains(RecordTypes.name(change.type()))) {
        var key = new RRsetKey(change.owner().toString(), RecordTypes.name(change.type()));
        var data = change.after();
        next.compute(
            key,
            (_, _) ->
                data == null
                    ? null
                    : new Data(
                        data.ttlSeconds(),
                        data.records().stream()
                            .map(it -> RdataText.of(change.type(), it))
                            .collect(Collectors.toSet())));
      }
    }
    return next;
  }

  /// Returns the timed changes, by their IDs.
  Map<String, TimedChangeInfo> changes() {
    return TimedChecks.list(cluster).stream()
        .collect(Collectors.toMap(TimedChangeInfo::getId, it -> it));
  }

  /// Returns the problems that the nodes report about timed changes.
  String problems() {
    return cluster.nodes().stream()
        .flatMap(node -> node.timedChanges.problems().stream())
        .toList()
        .toString();
  }

  static String text(Map<RRsetKey, Data> zone) {
    var text = new StringBuilder(ZoneOperations.apex(1));
    zone.forEach((key, data) ->
        data.records()
            .forEach(record ->
                text.append(
                    "%s %d %s %s\n".formatted(key.owner(), data.ttl(), key.type(), record))));
    return text.toString();
  }
}
