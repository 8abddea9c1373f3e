package io.swarmdns.cluster.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.SnapshotStreams;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.cluster.audit.AuditFiles;
import io.swarmdns.cluster.audit.AuditLogger;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.cluster.audit.AuditRecorder;
import io.swarmdns.gossip.log.CommittedEntries;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/// A placement group with an in-memory log that can save restore points and journal segments.
final class JournalledGroup implements AutoCloseable {
  private static final int TTL_SECONDS = 60;

  private final int number;
  private final NameHash hasher = NameHash.random();
  private final ZoneStore leaderStore = new ZoneStore(hasher, ZoneValidator.NONE);
  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);
  private final GroupState state = new GroupState(store, new ProposedVersions(store));
  private final SecureRandom random = new SecureRandom();
  private final List<CommittedEntries.Entry> entries = new ArrayList<>();
  private long sequence;

  /// The timestamp of the next entry.
  long nowMillis = 1_000_000;

  /// The feature level of the next entry.
  int format = FeatureLevel.FIRST;

  /// The term of the next entry.
  long term = 1;

  private @Nullable AuditReader auditLog;

  JournalledGroup(int number) {
    this.number = number;
    state.clear();
  }

  /// Keeps an audit log in this data directory from now on, and saves it with each point.
  void auditIn(Path dataDirectory) {
    auditLog = AuditReader.of(dataDirectory);
    var files = AuditFiles.of(dataDirectory, number, 0);
    // The timer is unused, because no change is logged.
    var lines = new AuditLogger(ForkJoinPool.commonPool(), System::nanoTime);
    state.audit(new AuditRecorder(files, number, _ -> false, lines));
  }

  GroupState state() {
    return state;
  }

  long last() {
    return entries.size();
  }

  private void append(LogEntry.Builder entry) {
    byte[] bytes = entry.setFormat(format).setTimeMillis(nowMillis).build().toByteArray();
    long index = entries.size() + 1L;
    entries.add(new CommittedEntries.Entry(term, index, bytes));
    state.apply(term, index, bytes);
  }

  private void change(ZoneChange... changes) throws IOException {
    var proposal = (Proposal) leaderStore.propose(List.of(changes), List.of());
    var changeset = FinishedChangeset.newBuilder().setAuthor("somebody");
    for (var result : proposal.resultsInViews()) {
      var message = ZoneMessages.message(result);
      if (result.value() instanceof ZoneResult.Replaced replaced) {
        var stream = new ByteArrayOutputStream();
        CanonicalZoneWriter.write(replaced.version(), stream);
        message.setStream(ByteString.copyFrom(stream.toByteArray()));
      }
      changeset.addZones(message);
    }
    leaderStore.publish(proposal);
    append(
        LogEntry.newBuilder().setChangesets(ChangesetBatch.newBuilder().addChangesets(changeset)));
  }

  void create(String zone, int serial) throws IOException {
    String text =
        "@ 60 SOA a b "
            + Integer.toUnsignedString(serial)
            + " 1 1 1 1\n@ 60 NS a\na 60 A 192.0.2.1\n";
    var loaded =
        new ZoneTextLoader(hasher, InstantSource.system())
            .load(TextSource.of("text", text), DomainName.parse(zone), _ -> {});
    change(new ZoneChange.Create(loaded.version().orElseThrow()));
  }

  /// Sets the A record of `www` in all the given zones to `10.0.0.<address>` in a single edit.
  void edit(int address, String... zones) throws IOException {
    var changes = new ArrayList<ZoneChange>();
    for (String zone : zones) {
      var owner = DomainName.parse("www." + zone);
      byte[] data = {10, 0, 0, (byte) address};
      changes.add(
          new ZoneChange.Update(
              DomainName.parse(zone),
              List.of(new EditOperation.SetRRset(owner, RrType.A, TTL_SECONDS, List.of(data)))));
    }
    change(changes.toArray(ZoneChange[]::new));
  }

  void remove(String zone) throws IOException {
    change(new ZoneChange.Remove(DomainName.parse(zone)));
  }

  void set(Setting setting) {
    append(LogEntry.newBuilder().setSettings(SettingsChange.newBuilder().addSet(setting)));
  }

  /// Saves the current state as a restore point.
  void savePoint(DirectoryVault vault, Epoch epoch, PointSigner signer) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var snapshot = state.snapshot().orElseThrow()) {
      snapshot.writeTo(bytes);
    }
    try (var archive = new ArchiveWriter(vault, epoch, random)) {
      long timeMillis =
          SnapshotStreams.split(
              new ByteArrayInputStream(bytes.toByteArray()),
              new SnapshotStreams.Sink() {
                @Override
                public void begin(String name) {
                  archive.begin(name);
                }

                @Override
                public OutputStream out() {
                  return archive;
                }
              });
      if (auditLog != null) {
        AuditLogBackup.save(auditLog, number, Set.of(1), _ -> true, archive);
      }
      var point = new Points.State(number, ++sequence, ByteString.EMPTY, last(), term, timeMillis);
      Points.add(vault, epoch, point, archive.finish(), signer);
    }
  }

  /// Saves a journal segment with the entries from index `after` (exclusive) to `last` (inclusive).
  void saveJournal(DirectoryVault vault, Epoch epoch, PointSigner signer, long after, long last)
      throws IOException {
    var committed = new CommittedEntries(after, last, entries.subList((int) after, (int) last));
    Journal.add(
        vault,
        epoch,
        new Journal.Range(number, term, after, last),
        CommittedEdits.of(committed).entries(),
        signer,
        random);
  }

  @Override
  public void close() {
    state.clear();
    store.epochs().collect();
    var gone = new ArrayList<ZoneChange>();
    leaderStore.current().zones().forEach(zone -> gone.add(new ZoneChange.Remove(zone.origin())));
    leaderStore.commit(gone);
    leaderStore.epochs().collect();
  }
}
