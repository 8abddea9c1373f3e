package io.swarmdns.cluster.replica;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.cluster.storage.OfflineGroupState;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.raft.ratis.LogCut;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.StagedFile;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.Ownership;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a report of the changes that this node has committed but the leader lacks, so that the
/// operator can repeat these changes after the node has resynchronized.
public final class LostChangesReport implements CommittedChanges.EntrySink {
  private static final Logger LOG = LoggerFactory.getLogger(LostChangesReport.class);

  private final GroupState state;
  private final ZoneStore store;
  private final Writer out;
  private final ZoneTextWriter records;
  private final Set<ZoneId> wholeZones = new LinkedHashSet<>();
  private int changes;
  private boolean isApplied = true;

  /// Reads the entries to report.
  @FunctionalInterface
  interface Source {
    void read(LostChangesReport sink) throws IOException;
  }

  private LostChangesReport(GroupState state, ZoneStore store, Writer out) {
    this.state = state;
    this.store = store;
    this.out = out;
    records = new ZoneTextWriter(out);
  }

  /// Writes the report to a new file in the directory, unless there is nothing to report.
  static void export(Path directory, int group, GroupState state, ZoneStore store, Source source)
      throws IOException {
    PrivateFiles.makeDirectory(directory);
    try (var staged = new StagedFile(directory.resolve("group-" + group + ".partial"));
        var out = Files.newBufferedWriter(staged.path())) {
      var report = new LostChangesReport(state, store, out);
      report.comment(
          "Changes in placement group "
              + group
              + " that this node had committed and the cluster may lack.");
      report.comment(
          "A line with - shows an RRset before the change, a line with + shows it afterwards.");
      source.read(report);
      report.wholeZones();
      if (report.changes > 0) {
        out.flush();
        var file = file(directory, group, state);
        staged.replace(file);
        LOG.error(
            "the cluster has lost {} committed changes; they are listed in {}",
            report.changes,
            file);
      }
    }
  }

  /// Reports the entries that a cut drops.
  ///
  /// @param kept the state before the first of these entries
  public static void exportDropped(Path directory, int group, OfflineGroupState kept, LogCut cut)
      throws IOException {
    // After an interrupted cut, only the first report is complete.
    if (!Files.exists(file(directory, group, kept.state()))) {
      export(
          directory,
          group,
          kept.state(),
          kept.store(),
          sink -> cut.readDropped(sink::acceptUnapplied));
    }
  }

  private static Path file(Path directory, int group, GroupState state) {
    return directory.resolve("group-" + group + "-" + state.position().timeMillis() + ".txt");
  }

  /// The entry may be malformed, and the state has none of its content.
  private void acceptUnapplied(long index, byte[] bytes) throws IOException {
    isApplied = false;
    try {
      accept(index, LogEntry.parseFrom(bytes));
    } catch (InvalidProtocolBufferException | RuntimeException e) {
      changes++;
      comment("entry " + index + " cannot be shown: " + ExceptionText.of(e));
    }
  }

  /// The reports that the operator has not deleted yet.
  public static List<Path> reports(Path directory) {
    try (var files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    } catch (IOException e) {
      return List.of(); // the directory usually does not exist
    }
  }

  @Override
  public void purged() throws IOException {
    changes++;
    comment("Earlier changes are no longer in the log, so all zones of the group follow.");
    store.current().zones().forEach(zone -> wholeZones.add(zone.id()));
  }

  @Override
  public void accept(long index, LogEntry entry) throws IOException {
    for (var changeset : entry.getChangesets().getChangesetsList()) {
      if (changeset.getZonesCount() == 0) {
        continue; // A rejection, or a request that changed nothing.
      }
      heading(index, entry, changeset.getAuthor() + " " + changeset.getComment());
      for (var zone : changeset.getZonesList()) {
        zone(zone);
      }
    }
    if (entry.hasSettings()) {
      // Report only the keys, because the values may be secret.
      heading(index, entry, entry.getSettings().getAuthor());
      for (var setting : entry.getSettings().getSetList()) {
        comment("setting changed: " + describe(setting.getKey()));
      }
      for (var key : entry.getSettings().getRemoveList()) {
        comment("setting removed: " + describe(key));
      }
    }
  }

  private static String describe(SettingKey key) {
    return key.getKind().name().toLowerCase(Locale.ROOT) + " " + key.getName();
  }

  private void heading(long index, LogEntry entry, String author) throws IOException {
    changes++;
    out.append('\n');
    comment(
        Instant.ofEpochMilli(entry.getTimeMillis())
            + ", index "
            + index
            + ", by "
            + author.strip());
  }

  private void zone(io.swarmdns.proto.ZoneResult result) throws IOException {
    var id = ZoneMessages.zone(result.getOrigin());
    if (!result.hasAfter()) {
      comment("zone " + id + " deleted");
    } else if (!result.hasChanges() && !isApplied) {
      comment("zone " + id + " created or replaced; its content is only in the saved log");
    } else if (!result.hasChanges()) {
      comment("zone " + id + " created or replaced; its last content is at the end of this file");
      wholeZones.add(id);
    } else {
      if (!id.isInDefaultView()) {
        comment("zone " + id);
      }
      for (var change :
          DerivedData.authored(
              state.withoutDnssec(
                  id, ZoneMessages.changes(result.getChanges().getChangesList())))) {
        rrset("-", change.owner(), change.type(), change.before());
        rrset("+", change.owner(), change.type(), change.after());
      }
    }
  }

  private void rrset(
      String sign, DomainName owner, int type, io.swarmdns.zone.store.@Nullable RRsetData data)
      throws IOException {
    if (data != null && NoteKind.TIMED.has(type)) {
      for (var part : TimedNotes.parts(owner, type, data)) {
        comment("%s%s: %s".formatted(sign, part.rrsets().getFirst(), part));
      }
    }
    if (data == null || NoteKind.RESTRICTED.has(type) || type >= NoteKind.OVERLAY.on(0)) {
      return;
    }
    if (NoteKind.PRIVATE.has(type)) {
      comment("zone " + owner + " made " + (sign.equals("+") ? "private" : "public"));
      return;
    }
    if (NoteKind.recordType(type) != type) {
      comment(sign + "comments or disabled records at " + owner);
      return;
    }
    for (byte[] rdata : data.records()) {
      out.append(sign);
      records.record(owner, type, data.ttlSeconds(), rdata);
      records.flush();
    }
  }

  private void wholeZones() throws IOException {
    for (var zone : wholeZones) {
      var lease = store.lease(zone);
      if (lease.isPresent()) {
        try (var held = lease.get()) {
          out.append('\n');
          comment("zone " + zone);
          records.origin(zone.origin());
          if (held.get().isPrivate()) {
            records.privateZone();
          }
          records.flush();
          wholeZone(held.get());
        }
      }
    }
  }

  private void wholeZone(ZoneVersion zone) throws IOException {
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      rrsets.read(node);
      var owner = NodeNames.absolute(node, zone.origin());
      for (int i = 0; i < rrsets.count(); i++) {
        if (!Ownership.of(zone, owner, rrsets.type(i)).isDerived()) {
          rrset("", owner, rrsets.type(i), rrsets.data(i));
        }
      }
    }
    for (var source : SourceRecord.in(zone)) {
      rrset("", source.owner(), source.type(), source.data());
    }
  }

  private void comment(String text) throws IOException {
    records.comment(text);
    records.flush();
  }
}
