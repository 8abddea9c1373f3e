package io.swarmdns.cluster.backup.journal;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.restore.SnapshotStreams;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.cluster.audit.AuditFiles;
import io.swarmdns.cluster.audit.AuditLogger;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.cluster.audit.AuditRecorder;
import io.swarmdns.cluster.backup.restore.AuditLogBackup;
import io.swarmdns.cluster.backup.restore.RestoreProbe;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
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
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/// A placement group with an in-memory log that can save restore points and journal segments.
public final class JournalledGroup implements AutoCloseable {
  private static final int TTL_SECONDS = 60;

  private final int number;
  private final NameHash hasher = new NameHash(111);

  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);
  private final GroupState state = new GroupState(store, new ProposedVersions(store));
  private final SecureRandom random;
  private final List<CommittedEntries.Entry> entries = new ArrayList<>();

  /// The number of the last restore point.
  public long sequence;

  /// The leadership ID of the next entry.
  long leadership;

  /// The timestamp of the next entry.
  public long nowMillis = 1_000_000;

  /// The feature level of the next entry.
  public int format = 1;

  /// The term of the next entry.
  public long term = 1;

  private @Nullable AuditReader auditLog;

  public JournalledGroup(int number) {
    this(number, new SecureRandom());
  }

  /// @param random determines the content and the names of the sealed objects
  public JournalledGroup(int number, SecureRandom random) {
    this.number = number;
    this.random = random;
    state.clear();
  }

  /// Keeps an audit log in this data directory from now on, and saves it with each point.
  public void auditIn(Path dataDirectory) {
    auditLog = AuditReader.of(dataDirectory);
    var files = AuditFiles.of(dataDirectory, number, 0);
    // The timer is unused, because no change is logged.
    var lines = new AuditLogger(ForkJoinPool.commonPool(), System::nanoTime);
    state.audit(new AuditRecorder(files, number, _ -> false, lines));
  }

  public GroupState state() {
    return state;
  }

  public Map<String, Integer> zones() {
    return RestoreProbe.zones(store);
  }

  /// Records a group's newest backup in the settings.
  public void recordBackup(int group, SavedGroup.Builder saved) {
    set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SAVED_GROUP, "" + group))
            .setSavedGroup(saved)
            .build());
  }

  public long last() {
    return entries.size();
  }

  public List<CommittedEntries.Entry> entries() {
    return entries;
  }

  /// Returns a copy of this group whose log ends at an index.
  public JournalledGroup revertedTo(long index) {
    var copy = new JournalledGroup(number);
    copy.format = format;
    copy.nowMillis = nowMillis;
    copy.sequence = sequence;
    for (var entry : entries.subList(0, (int) index)) {
      copy.entries.add(entry);
      copy.state.apply(entry.term(), entry.index(), entry.bytes());
      copy.term = entry.term();
    }
    copy.leadership = copy.state.lineage().getLeadership();
    return copy;
  }

  /// Starts the next term.
  public void elect(long leadershipId) {
    term++;
    leadership = leadershipId;
  }

  public void markRecovery() {
    append(LogEntry.newBuilder().setRecovery(true));
  }

  public void startSpan() {
    append(LogEntry.newBuilder().setSettings(SettingsChange.newBuilder().setStartsSpan(true)));
  }

  private void append(LogEntry.Builder entry) {
    byte[] bytes =
        entry
            .setFormat(format)
            .setLeadership(leadership)
            .setTimeMillis(nowMillis)
            .build()
            .toByteArray();
    long index = entries.size() + 1L;
    entries.add(new CommittedEntries.Entry(term, index, bytes));
    state.apply(term, index, bytes);
  }

  private void change(ZoneChange... changes) throws IOException {
    var proposal = (Proposal) store.propose(List.of(changes), List.of());
    var changeset = FinishedChangeset.newBuilder().setAuthor("somebody");
    for (var result : proposal.results()) {
      var message = ZoneMessages.message(result);
      if (result instanceof ZoneResult.Replaced replaced) {
        var stream = new ByteArrayOutputStream();
        CanonicalZoneWriter.write(replaced.version(), stream);
        message.setStream(ByteString.copyFrom(stream.toByteArray()));
      }
      changeset.addZones(message);
    }
    store.discardProposals();
    append(
        LogEntry.newBuilder().setChangesets(ChangesetBatch.newBuilder().addChangesets(changeset)));
  }

  public void create(String zone, int serial) throws IOException {
    String text =
        "@ 60 SOA a b "
            + Integer.toUnsignedString(serial)
            + " 1 1 1 1\n@ 60 NS a\na 60 A 192.0.2.1\n";
    var loaded =
        new ZoneTextLoader(hasher, InstantSource.system())
            .load(TextSource.of("text", text), ZoneId.ofOrigin(zone), _ -> {});
    change(new ZoneChange.Create(loaded.version().orElseThrow()));
  }

  /// Sets the A record of `www` in all the given zones to `10.0.0.<address>` in a single edit.
  public void edit(int address, String... zones) throws IOException {
    var changes = new ArrayList<ZoneChange>();
    for (String zone : zones) {
      var owner = DomainName.parse("www." + zone);
      byte[] data = {10, 0, 0, (byte) address};
      changes.add(
          new ZoneChange.Update(
              ZoneId.ofOrigin(zone),
              List.of(new EditOperation.SetRRset(owner, RrType.A, TTL_SECONDS, List.of(data)))));
    }
    change(changes.toArray(ZoneChange[]::new));
  }

  public void remove(String zone) throws IOException {
    change(new ZoneChange.Remove(ZoneId.ofOrigin(zone)));
  }

  public void set(Setting... settings) {
    append(
        LogEntry.newBuilder()
            .setSettings(SettingsChange.newBuilder().addAllSet(List.of(settings))));
  }

  /// Saves the current state as a restore point.
  public void savePoint(DirectoryVault vault, Epoch epoch, PointSigner signer) throws IOException {
    var _ = savePoint(vault, epoch, signer, ByteString.EMPTY, PointDates.NONE, List.of(number));
  }

  /// Saves the current state as a restore point, and returns its hash.
  ///
  /// @param previous the hash of the preceding restore point
  /// @param groups all placement groups of the cluster
  public ByteString savePoint(
      DirectoryVault vault,
      Epoch epoch,
      PointSigner signer,
      ByteString previous,
      PointDates dates,
      List<Integer> groups)
      throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var snapshot = state.snapshot().orElseThrow()) {
      snapshot.writeTo(bytes);
    }
    try (var archive = new ArchiveWriter(vault, epoch, random)) {
      var header =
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
      var point =
          new Points.State(
              number, ++sequence, previous, last(), term, header.getTimeMillis(), groups);
      return Points.add(vault, epoch, point, header.getLineage(), dates, archive.finish(), signer);
    }
  }

  /// Saves a journal segment with the entries from index `after` (exclusive) to `last` (inclusive).
  public void saveJournal(
      DirectoryVault vault, Epoch epoch, PointSigner signer, long after, long last)
      throws IOException {
    var committed = new CommittedEntries(after, last, entries.subList((int) after, (int) last));
    var edits = CommittedEdits.of(committed);
    var header =
        edits
            .header(
                positionAt(after),
                state.lineage(),
                state
                    .settings()
                    .backups()
                    .savedGroup(number)
                    .orElse(SavedGroup.getDefaultInstance())
                    .getPosition())
            .setGroup(number)
            .setTerm(term);
    Journal.add(vault, epoch, header.build(), edits.entries(), signer, random);
  }

  public HistoryPosition positionAt(long index) {
    if (index < Lineages.startIndex(state.lineage())) {
      return HistoryPosition.getDefaultInstance();
    }
    var entry =
        CommittedEdits.of(
                new CommittedEntries(index - 1, index, List.of(entries.get((int) index - 1))))
            .entries()
            .getFirst();
    return Lineages.end(Lineages.excerpt(state.lineage(), index, entry));
  }

  @Override
  public void close() {
    state.clear();
    store.epochs().collect();
  }
}
