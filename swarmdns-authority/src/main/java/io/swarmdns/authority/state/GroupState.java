package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.gossip.log.LogSnapshot;
import io.swarmdns.gossip.log.LogStateMachine;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.RRsetChanges;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.ZoneResult;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the nodes of a placement group agree on: zones with their history, settings, and which
/// requests have been done. Entries of the log change it, on every node alike.
///
/// The log calls the methods of [LogStateMachine], one at a time; all others are thread-safe.
public final class GroupState implements LogStateMachine {
  /// Deleted zones that can be had back at most.
  public static final int UNDELETABLE_ZONES_MAX = DeletedZoneStore.ZONES_MAX;

  /// Bytes of one zone as a stream at most.
  static final long ZONE_BYTES_MAX = 8L << 30;

  private static final Logger LOG = LoggerFactory.getLogger(GroupState.class);

  private final ZoneStore store;
  private final Set<DomainName> beingSigned = ConcurrentHashMap.newKeySet();
  private final ProposedVersions proposedVersions;
  private final List<AppliedListener> listeners = new CopyOnWriteArrayList<>();

  /// Guards itself, and the order in which its listeners are told.
  private final List<SettingsListener> settingsListeners = new ArrayList<>();

  private volatile Optional<AuditListener> audit = Optional.empty();
  private final RequestLedger ledger = new RequestLedger();
  private final Uploads uploads = new Uploads();
  private final ZoneLedger zones = new ZoneLedger(this::recordCount);
  private final RemovedVersions removed;

  private volatile Settings settings = Settings.EMPTY;
  private volatile Position position = Position.NONE;
  private volatile long applyingIndex = -1;
  private volatile LogPosition held = LogPosition.NOTHING;
  private volatile boolean upgradeNeeded;

  /// The highest [FeatureLevel] of the entries that are in the state; of the applying thread alone.
  private int level = FeatureLevel.FIRST;

  private volatile Optional<EarlyZonePublisher> early = Optional.empty();

  private volatile Optional<IxfrJournalFile> ixfrJournal = Optional.empty();

  private volatile Optional<ZoneFiles> files = Optional.empty();

  private volatile Supplier<Settings> cluster = this::settings;

  private volatile HistoryReceiver historyReceiver = (_, _) -> {};

  private volatile TextSigner textSigner = _ -> Optional.empty();

  /// Zones in the store that a node which is alone reads from files, and pays nothing for what they
  /// could have here.
  ///
  /// @param node its name
  /// @param read whether it has read a zone of this name
  public record ZoneFiles(String node, Predicate<DomainName> read) {}

  /// Is told what an entry made of the requests in it, by the thread that applies, when queries see
  /// the results already. Must return quickly.
  @FunctionalInterface
  public interface AppliedListener {
    void applied(Position position, Map<ByteString, ApplyResult> results);
  }

  /// Is told which settings have changed, by the thread that applies, before others hear of the
  /// entry. Must return quickly.
  @FunctionalInterface
  public interface SettingsListener {
    /// @param changed keys of what is new, changed, or gone
    void changed(Settings now, Set<SettingKey> changed);
  }

  /// Is told what an entry has changed, and who did it, by the thread that applies; not of what a
  /// snapshot brings. Must return quickly.
  @FunctionalInterface
  public interface AuditListener {
    /// @param changes for the listener to complete
    void onChanges(List<AuditEntry.Builder> changes);
  }

  /// Is given the steps of a zone that has moved to another placement group, the oldest first, when
  /// this group forgets them. By the thread that applies.
  @FunctionalInterface
  public interface HistoryReceiver {
    void accept(DomainName origin, List<byte[]> steps);
  }

  /// Signs zones that come as texts.
  @FunctionalInterface
  public interface TextSigner {
    /// The signed zone, with one count for the caller; empty where the swarm does not sign it.
    ///
    /// @param text held meanwhile
    /// @throws IllegalStateException when this node has no access to the keys
    Optional<ZoneVersion> sign(ZoneVersion text);
  }

  /// How far the state is.
  ///
  /// @param index of the last entry that is in it, -1 for none
  /// @param timeMillis the leader's clock at that entry
  /// @param digest of all zones
  public record Position(long term, long index, long timeMillis, ByteString digest) {
    static final Position NONE = new Position(0, -1, 0, ByteString.EMPTY);
  }

  /// What a log that is opened beside this state need not bring: more than the position where a
  /// snapshot covers entries of the log's own.
  private record LogPosition(long term, long index) {
    static final LogPosition NOTHING = new LogPosition(-1, -1);
  }

  /// @param store nothing but this state changes its zones
  /// @param proposedVersions what this node proposed when it led
  public GroupState(ZoneStore store, ProposedVersions proposedVersions) {
    this.store = store;
    this.proposedVersions = proposedVersions;
    removed = RemovedVersions.of(store);
  }

  /// Tells about every entry from now on.
  public void subscribe(AppliedListener listener) {
    listeners.add(listener);
  }

  /// Tells about settings from now on; about those that there are already at once. What changes
  /// meanwhile is told after that: the last thing that a listener hears is how it is.
  public void subscribeSettings(SettingsListener listener) {
    synchronized (settingsListeners) {
      settingsListeners.add(listener);
      listener.changed(settings, settings.keys());
    }
  }

  /// Tells who has changed what from now on. Comes before the log is opened.
  public void audit(AuditListener listener) {
    audit = Optional.of(listener);
  }

  public Settings settings() {
    return settings;
  }

  /// Says that the store has others' zones beside this state's. Comes before the log is opened.
  public void setZoneFiles(ZoneFiles others) {
    files = Optional.of(others);
  }

  /// Says where the swarm's settings are, which group 0 has. Without it: here.
  public void setClusterSettings(Supplier<Settings> settingsOfSwarm) {
    cluster = settingsOfSwarm;
  }

  /// Says who goes on with the steps of zones that leave this group.
  public void setHistoryReceiver(HistoryReceiver next) {
    historyReceiver = next;
  }

  /// Takes a zone's steps from the group that it was in, as far as they lead to the history here.
  public void inheritHistory(DomainName origin, List<byte[]> steps) {
    zones.restoreJournal(Map.of(origin, steps));
  }

  /// The servers that a zone comes from; empty when it comes from none.
  public Optional<PrimarySource> primarySource(DomainName origin) {
    return cluster.get().primarySource(origin);
  }

  /// Says who signs zones that come as texts.
  public void setTextSigner(TextSigner next) {
    textSigner = next;
  }

  /// What a text makes of its zone: signed where the swarm signs it.
  ///
  /// @param text the caller's count passes to this, and comes back with the result
  /// @throws IllegalStateException when this node has no access to the keys
  public ZoneVersion signed(ZoneVersion text) {
    var signed = Optional.<ZoneVersion>empty();
    try {
      signed = textSigner.sign(text);
      return signed.orElse(text);
    } finally {
      if (signed.isPresent()) {
        text.release();
      }
    }
  }

  /// Whether the swarm signs the zone itself.
  public boolean isSignedHere(DomainName origin) {
    return cluster.get().signedZone(origin).filter(zone -> !zone.getStripping()).isPresent();
  }

  /// What people have changed: without the records that sign a zone, where the swarm makes them.
  public List<io.swarmdns.zone.store.RRsetChange> withoutDnssec(
      DomainName origin, List<io.swarmdns.zone.store.RRsetChange> changes) {
    return isSignedHere(origin)
        ? changes.stream().filter(change -> !SigningPlan.isOurs(change, origin)).toList()
        : changes;
  }

  /// The swarm's [FeatureLevel].
  public int featureLevel() {
    return cluster.get().featureLevel();
  }

  /// Whether the zone is a catalog that the swarm makes and edits itself.
  public boolean isOfferedCatalog(DomainName origin) {
    return cluster.get().get(SettingKey.Kind.OFFERED_CATALOG, origin.toString()).isPresent();
  }

  /// Whether a zone comes from a file, and not from the log.
  public boolean isFromFile(DomainName origin) {
    return files.filter(others -> others.read.test(origin) && !zones.has(origin)).isPresent();
  }

  /// The node whose file a zone follows, if it follows one.
  public Optional<String> followedAt(DomainName origin) {
    return isFromFile(origin)
        ? files.map(ZoneFiles::node)
        : settings.zoneFileNode(origin.toString());
  }

  /// Whether the log has a zone.
  public boolean has(DomainName origin) {
    return zones.has(origin);
  }

  private void setSettings(Settings next, Set<SettingKey> changed) {
    synchronized (settingsListeners) {
      settings = next;
      settingsListeners.forEach(listener -> listener.changed(next, changed));
    }
  }

  private void setSettings(Settings next) {
    var changed = new HashSet<>(settings.keys());
    changed.addAll(next.keys());
    setSettings(next, changed);
  }

  public Position position() {
    return position;
  }

  /// The index of the last entry that queries may have seen. Zones are published before the
  /// [#position] advances.
  public long visibleIndex() {
    return Math.max(applyingIndex, position.index());
  }

  /// Whether an entry came that only a newer version of this program understands; nothing is
  /// applied from then on.
  public boolean upgradeNeeded() {
    return upgradeNeeded;
  }

  /// What became of a request, if it is remembered.
  public Optional<ApplyResult> outcome(ByteString request) {
    synchronized (ledger) {
      return ledger.find(request);
    }
  }

  /// Until when requests have been done that may be forgotten, by the log's time.
  public long forgottenUntilMillis() {
    synchronized (ledger) {
      return ledger.forgottenUntilMillis();
    }
  }

  /// How many bytes of a zone that comes in parts this node has.
  public long uploadedBytes(ByteString request) {
    return uploads.bytes(request);
  }

  /// Zones that come in parts at this moment, or were left half way, by the requests that they are
  /// of.
  public Set<ByteString> uploads() {
    return uploads.ids();
  }

  /// Says where the parts of large zones lie. Until then they are where the system has temporary
  /// files.
  public void setUploadDirectory(Path directory) {
    uploads.setDirectory(directory);
  }

  /// Says where this node writes down how zones became what they are, as far as snapshots have no
  /// room for it. Until then it is forgotten when the node ends.
  public void setIxfrJournalFile(Path file) {
    ixfrJournal = Optional.of(new IxfrJournalFile(file));
  }

  /// Where the parts of large zones lie, and what else is too large for the heap.
  public Path uploadDirectory() {
    return uploads.directory();
  }

  /// The steps in a zone's history, the newest first, be it that it was deleted; empty when nothing
  /// is known of such a zone.
  public Optional<List<HistoryRecord>> history(DomainName origin) {
    return zones.history(origin);
  }

  /// The zones that this node signs as a whole at this moment. Only its own editor has to know.
  public Set<DomainName> beingSigned() {
    return beingSigned;
  }

  /// The newest step in a zone's history; empty when there is no such zone.
  public Optional<HistoryRecord> lastChange(DomainName origin) {
    return zones.lastChange(origin);
  }

  /// What leads from a zone's newest committed version back to a serial: see [ZoneHistory#backTo].
  public Optional<List<RRsetChange>> changesBackTo(DomainName origin, int serial) {
    return zones.changesBackTo(origin, serial);
  }

  /// What makes a zone's version with one serial of an earlier one: each RRset that differs, the
  /// SOA among them. Empty when this node does not know, or the whole zone was replaced in between.
  public Optional<List<io.swarmdns.zone.store.RRsetChange>> changesBetween(
      DomainName origin, int fromSerial, int toSerial) throws InterruptedException {
    return zones
        .changesBetween(origin, fromSerial, toSerial, recordCount(origin))
        .map(ZoneMessages::changes)
        .map(NoteKind::without);
  }

  private int recordCount(DomainName origin) {
    var zone = store.current().get(origin);
    return zone == null ? 0 : zone.current().recordCount();
  }

  /// Zones that were deleted and of which something is left, the last deleted first.
  public List<DeletedZone> deletedZones() {
    return zones.deletedZones();
  }

  /// What is left of a zone that was deleted, unless there is another of its name.
  public Optional<DeletedZone> deletedZone(DomainName origin) {
    return zones.deletedZone(origin);
  }

  /// The last content of a zone that was deleted, until the lease is closed; empty when it is not
  /// kept.
  public Optional<Lease<ZoneVersion>> leaseDeleted(DomainName origin) {
    return zones.leaseDeleted(origin, store.epochs());
  }

  @Override
  public void apply(long term, long index, byte[] bytes) {
    try {
      apply(term, index, LogEntry.parseFrom(bytes));
    } catch (InvalidProtocolBufferException e) {
      // The log guards against damage, so it was proposed like that: the same on every node.
      LOG.error("log entry {} is not a message and changes nothing: {}", index, e.getMessage());
    }
  }

  void apply(long term, long index, LogEntry entry) {
    if (upgradeNeeded) {
      return;
    }
    if (entry.getFormat() > FeatureLevel.CURRENT) {
      upgradeNeeded = true;
      LOG.error(
          "log entry {} has format {}, this version of the program knows {}: upgrade this node;"
              + " until then it keeps what it has",
          index,
          entry.getFormat(),
          FeatureLevel.CURRENT);
      return;
    }
    level = Math.max(level, entry.getFormat());
    var results = new HashMap<ByteString, ApplyResult>();
    var made = new ArrayList<AuditEntry.Builder>();
    uploads.expire(entry.getTimeMillis());
    zones.expire(entry.getTimeMillis());
    if (entry.getFormat() >= FeatureLevel.DELETED_ZONES_KEPT) {
      removed.begin();
    }
    applyingIndex = index;
    boolean ours = publish(entry);
    switch (entry.getBodyCase()) {
      case CHANGESETS ->
          entry
              .getChangesets()
              .getChangesetsList()
              .forEach(
                  set -> results.put(set.getRequestId(), apply(index, entry, set, ours, made)));
      case SETTINGS ->
          results.put(
              entry.getSettings().getRequestId(), apply(index, entry, entry.getSettings(), made));
      case UPLOAD -> uploads.append(entry.getUpload(), entry.getTimeMillis());
      case BODY_NOT_SET -> {}
    }
    removed.end();
    setPosition(term, index, entry.getTimeMillis());
    held = new LogPosition(term, index);
    if (!made.isEmpty()) {
      audit.ifPresent(listener -> listener.onChanges(made));
    }
    listeners.forEach(listener -> listener.applied(position, results));
  }

  /// Makes what this node proposed for the entry visible, if it did. Not when a part of a large
  /// zone has not come: then the others cannot have it either, and all refuse it alike.
  private boolean publish(LogEntry entry) {
    for (var changeset : entry.getChangesets().getChangesetsList()) {
      for (var zone : changeset.getZonesList()) {
        if (!zone.getUploadId().isEmpty() && uploads.open(zone.getUploadId()).isEmpty()) {
          proposedVersions.discard();
          return false;
        }
      }
    }
    return proposedVersions.publish(entry.getLeadership(), entry.getSequence());
  }

  private void setPosition(long term, long index, long timeMillis) {
    position = new Position(term, index, timeMillis, ByteString.copyFrom(zones.digest()));
  }

  private ApplyResult apply(
      long index,
      LogEntry entry,
      FinishedChangeset changeset,
      boolean ours,
      List<AuditEntry.Builder> made) {
    var before = outcome(changeset.getRequestId());
    if (before.isPresent()) {
      return before.get();
    }
    var refused = ours ? Optional.<Refused>empty() : applyResults(changeset);
    ApplyResult result;
    if (refused.isPresent()) {
      result = new ApplyResult.Denied(index, refused.get());
    } else {
      var serials = new ArrayList<ZoneSerial>();
      changeset.getZonesList().forEach(zone -> serials.add(record(entry, changeset, zone)));
      result = new ApplyResult.Done(index, serials);
      if (audit.isPresent() && !serials.isEmpty()) {
        made.add(AuditEntries.of(index, entry, changeset));
      }
    }
    changeset.getZonesList().forEach(zone -> uploads.forget(zone.getUploadId()));
    if (refused.filter(reason -> reason.getKind() == Refused.Kind.STALE).isEmpty()) {
      remember(changeset.getRequestId(), entry.getTimeMillis(), result);
    } // else it was not the client's fault: the same request may be tried again
    return result;
  }

  private void remember(ByteString request, long timeMillis, ApplyResult result) {
    if (!request.isEmpty()) {
      synchronized (ledger) {
        ledger.put(request, new RequestLedger.Outcome(timeMillis, result));
      }
    }
  }

  /// Makes the changes of another node's changeset, or says why they do not fit.
  private Optional<Refused> applyResults(FinishedChangeset changeset) {
    var results = new ArrayList<io.swarmdns.zone.store.ZoneResult>();
    try {
      for (var zone : changeset.getZonesList()) {
        results.add(result(zone));
      }
    } catch (IOException | IllegalArgumentException e) {
      results.forEach(GroupState::release);
      return Optional.of(
          ZoneMessages.refused(Refused.Kind.MALFORMED, Optional.empty(), String.valueOf(e)));
    }
    return store.apply(results) instanceof Commit.Refused refused
        ? Optional.of(ZoneMessages.refused(refused.refusal()))
        : Optional.empty();
  }

  private static void release(io.swarmdns.zone.store.ZoneResult result) {
    if (result instanceof io.swarmdns.zone.store.ZoneResult.Replaced replaced) {
      replaced.version().release();
    }
  }

  private io.swarmdns.zone.store.ZoneResult result(ZoneResult message) throws IOException {
    if (!message.hasAfter()) {
      return new io.swarmdns.zone.store.ZoneResult.Removed(
          ZoneMessages.name(message.getOrigin()), ZoneMessages.stamp(message.getBefore()));
    }
    return switch (message.getContentCase()) {
      case CHANGES -> ZoneMessages.edited(message);
      case STREAM -> replaced(message, message.getStream().newInput());
      case UPLOAD_ID ->
          replaced(
              message,
              uploads
                  .open(message.getUploadId())
                  .orElseThrow(() -> new IOException("the upload is not there")));
      case CONTENT_NOT_SET -> throw new IOException("a zone result without content");
    };
  }

  private io.swarmdns.zone.store.ZoneResult replaced(ZoneResult message, InputStream stream)
      throws IOException {
    var version = CanonicalZoneReader.read(stream, store.hasher(), ZONE_BYTES_MAX);
    if (!version.origin().equals(ZoneMessages.name(message.getOrigin()))) {
      version.release();
      throw new IOException("a stream of zone " + version.origin() + ", not of the one named");
    }
    return new io.swarmdns.zone.store.ZoneResult.Replaced(
        ZoneMessages.stampOrNull(message.hasBefore(), message.getBefore()),
        ZoneMessages.stamp(message.getAfter()),
        version);
  }

  /// Writes down what has happened to a zone.
  private ZoneSerial record(LogEntry entry, FinishedChangeset changeset, ZoneResult result) {
    var origin = ZoneMessages.name(result.getOrigin());
    var serial = ZoneSerial.newBuilder().setOrigin(origin.toString());
    boolean kept =
        entry.getFormat() >= FeatureLevel.DELETED_ZONES_KEPT && !settings.isMoveCopy(origin);
    var step = historyRecord(changeset, result, entry.getTimeMillis());
    if (result.hasAfter()) {
      if (!kept) {
        zones.forgetDeleted(origin);
      }
      boolean told = entry.getFormat() >= FeatureLevel.DELETED_ZONES_KEPT;
      zones.recordChange(origin, told ? result.getHistoryList() : List.of(), step);
      return serial.setSerial(result.getAfter().getSerial()).build();
    }
    serial.setRemoved(true);
    if (kept) {
      serial.setRecoverable(zones.deleted(origin, step, removed.take(origin)));
    } else {
      historyReceiver.accept(origin, zones.packedSteps(origin));
      zones.forget(origin);
    }
    return serial.build();
  }

  private static HistoryRecord historyRecord(
      FinishedChangeset changeset, ZoneResult result, long timeMillis) {
    var record =
        HistoryRecord.newBuilder()
            .setTimeMillis(timeMillis)
            .setAuthor(changeset.getAuthor())
            .setComment(changeset.getComment())
            .setRequestId(changeset.getRequestId());
    if (result.hasBefore()) {
      record.setBefore(result.getBefore());
    }
    if (!result.hasAfter()) {
      return record
          .setAfter(result.getBefore())
          .setChanges(RRsetChanges.getDefaultInstance())
          .setDeleted(true)
          .build();
    }
    if (result.hasChanges()) {
      record.setChanges(result.getChanges());
    }
    return record.setAfter(result.getAfter()).build();
  }

  private ApplyResult apply(
      long index, LogEntry entry, SettingsChange change, List<AuditEntry.Builder> made) {
    var before = outcome(change.getRequestId());
    if (before.isPresent()) {
      return before.get();
    }
    var rejection = settings.rejection(change);
    ApplyResult result;
    if (rejection.isPresent()) {
      result =
          new ApplyResult.Denied(
              index,
              ZoneMessages.refused(Refused.Kind.PRECONDITION, Optional.empty(), rejection.get()));
    } else {
      if (audit.isPresent()) {
        AuditEntries.of(index, entry, change, settings).ifPresent(made::add);
      }
      setSettings(settings.with(change), Settings.keys(change).collect(Collectors.toSet()));
      result = new ApplyResult.Done(index, List.of());
    }
    remember(change.getRequestId(), entry.getTimeMillis(), result);
    return result;
  }

  /// None while a large zone is coming in parts: the parts are not part of a snapshot. Nor when
  /// this node has stopped to apply.
  @Override
  public Optional<LogSnapshot> snapshot() {
    if (!uploads.isEmpty() || upgradeNeeded) {
      return Optional.empty();
    }
    var frozen = freeze();
    return Optional.of(
        ixfrJournal
            .<LogSnapshot>map(
                file -> new IxfrJournalFile.SnapshotWithJournal(frozen, file, zones.journalSteps()))
            .orElse(frozen));
  }

  /// The state as the start of another log, in which unfinished uploads cannot be completed.
  public LogSnapshot snapshotWithoutUploads() {
    return freeze();
  }

  /// The state as it is now, without what is coming in parts.
  SnapshotWriter freeze() {
    return SnapshotWriter.freeze(level, position, settings, ledger, zones, store);
  }

  /// Has the next snapshot's zones answered for one by one, as they are read. For a state that is
  /// still empty, and a snapshot with nothing behind it: else old content would be answered with.
  public void serveDuringRestore(ServedZones served) {
    early = Optional.of(new EarlyZonePublisher(store, served));
  }

  @Override
  public void restore(InputStream in, long index, long term) throws IOException {
    var parts = new SnapshotFrames.Reader(in);
    if (early.isPresent()) {
      restoreWhileServing(parts, index, term, early.get());
    } else {
      restore(parts, index, term);
    }
    LOG.info("the state is that of a snapshot at index {}", index);
  }

  private void restoreWhileServing(
      SnapshotPartSource parts, long index, long term, EarlyZonePublisher zones)
      throws IOException {
    early = Optional.empty();
    try {
      restore(parts, index, term, zones);
    } catch (IOException | RuntimeException e) {
      clear();
      throw e;
    } finally {
      zones.end();
    }
  }

  void restore(SnapshotPartSource parts, long index, long term) throws IOException {
    restore(parts, index, term, SnapshotReader.NO_LISTENER);
  }

  private void restore(
      SnapshotPartSource parts, long index, long term, SnapshotReader.RestoreListener arrivals)
      throws IOException {
    proposedVersions.discard();
    try (var restored = SnapshotReader.read(parts, store.hasher(), arrivals)) {
      if (restored.position().index() > index) {
        throw new IOException(
            "the snapshot is of index " + restored.position().index() + ", not of " + index);
      }
      var changes = new ArrayList<ZoneChange>();
      for (var zone : store.current().zones()) {
        if (!restored.zones().containsKey(zone.origin()) && !isFromFile(zone.origin())) {
          changes.add(new ZoneChange.Remove(zone.origin()));
        }
      }
      restored.takeVersions().forEach(version -> changes.add(new ZoneChange.Restore(version)));
      applyingIndex = restored.position().index();
      if (store.commit(changes) instanceof Commit.Refused refused) {
        throw new IOException("zone " + refused.origin() + ": " + refused.errors());
      }
      zones.replaceBy(restored.takeZones(), restored.takeTombstones());
      ixfrJournal.ifPresent(file -> zones.restoreJournal(file.read()));
      synchronized (ledger) {
        ledger.replaceBy(restored.requests());
      }
      uploads.clear();
      level = restored.level();
      setSettings(restored.settings());
      var last = restored.position();
      // As at the nodes that applied it all: they compare where they are.
      setPosition(last.term(), last.index(), last.timeMillis());
      held = new LogPosition(term, index);
    }
    listeners.forEach(listener -> listener.applied(position, Map.of()));
  }

  /// The state outlives the log: one that stopped, or was lost, is opened again beside it, and
  /// queries are answered meanwhile. In a new process there is none.
  @Override
  public long heldIndex() {
    return held.index();
  }

  @Override
  public long heldTerm() {
    return held.term();
  }

  @Override
  public void clear() {
    proposedVersions.discard();
    var gone = new ArrayList<ZoneChange>();
    for (var zone : store.current().zones()) {
      if (!isFromFile(zone.origin())) {
        gone.add(new ZoneChange.Remove(zone.origin()));
      }
    }
    store.commit(gone);
    zones.clear();
    synchronized (ledger) {
      ledger.replaceBy(Map.of());
    }
    uploads.clear();
    level = FeatureLevel.FIRST;
    setSettings(Settings.EMPTY);
    applyingIndex = -1;
    position = Position.NONE;
    held = LogPosition.NOTHING;
  }
}
