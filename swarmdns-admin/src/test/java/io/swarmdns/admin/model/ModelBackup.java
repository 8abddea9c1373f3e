package io.swarmdns.admin.model;

import io.swarmdns.admin.SharedEntries;
import io.swarmdns.authority.restore.JournalledEdits;
import io.swarmdns.authority.restore.RestoredGroup;
import io.swarmdns.authority.restore.SnapshotStreams;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.zone.name.ZoneId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// A backup without encryption: each group's last snapshot, split into streams, and the later
/// entries as a journal.
///
/// @param model the model at the time of the backup
record ModelBackup(Model model, Map<Integer, SavedLog> logs) {
  record SavedLog(SharedEntries.Snapshot snapshot, List<CommittedEntries.Entry> journal) {}

  static ModelBackup take(Step step) throws IOException {
    return take(step.cluster, step.model);
  }

  static ModelBackup take(ModelCluster cluster, Model model) throws IOException {
    var logs = new TreeMap<Integer, SavedLog>();
    for (int group = 0; group <= ModelCluster.LAST_GROUP; group++) {
      var log = cluster.log(group);
      if (log.snapshot.isEmpty() && !log.entries.isEmpty()) {
        cluster.holder().group(group).log.takeSnapshot();
      }
      if (log.snapshot.isPresent()) {
        var snapshot = log.snapshot.orElseThrow();
        logs.put(
            group,
            new SavedLog(snapshot, log.entries.stream().skip(snapshot.index() + 1).toList()));
      }
    }
    return new ModelBackup(model.copy(), logs);
  }

  /// @param wanted the zones to load, besides those that the journal changes
  RestoredGroup open(int group, Set<ZoneId> wanted) throws IOException {
    var log = Objects.requireNonNull(logs.get(group));
    var touched = new HashSet<>(wanted);
    var journal = new ArrayList<JournalEntry>();
    for (var each : log.journal()) {
      var entry = LogEntry.parseFrom(each.bytes());
      entry
          .getChangesets()
          .getChangesetsList()
          .forEach(changeset ->
              changeset
                  .getZonesList()
                  .forEach(zone -> touched.add(ZoneMessages.zone(zone.getOrigin()))));
      journal.add(
          JournalEntry.newBuilder()
              .setTerm(each.term())
              .setIndex(each.index())
              .setEntry(JournalledEdits.shorten(entry).toByteString())
              .build());
    }
    var restored =
        new RestoredGroup(split(log.snapshot()), touched, RestoredGroup.Extent.EVERYTHING);
    for (var entry : journal) {
      restored.apply(entry);
    }
    return restored;
  }

  Settings settings() throws IOException {
    try (var root = open(0, Set.of())) {
      return root.settings();
    }
  }

  private static RestoredGroup.SavedStreams split(SharedEntries.Snapshot snapshot)
      throws IOException {
    var out = new ByteArrayOutputStream();
    var starts = new TreeMap<Integer, String>();
    SnapshotStreams.split(
        snapshot.bytes().newInput(),
        new SnapshotStreams.Sink() {
          @Override
          public void begin(String name) {
            starts.put(out.size(), name);
          }

          @Override
          public OutputStream out() {
            return out;
          }
        });
    var streams = new ArrayList<ArchivedStream>();
    starts.forEach((start, name) ->
        streams.add(
            ArchivedStream.newBuilder()
                .setName(name)
                .setSize(Objects.requireNonNullElse(starts.higherKey(start), out.size()) - start)
                .build()));
    return new RestoredGroup.SavedStreams(
        snapshot.index(),
        snapshot.term(),
        streams,
        () -> new ByteArrayInputStream(out.toByteArray()));
  }
}
