package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.SettingReferences;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SettingsValidator;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.MovedOutcomes;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ReplacedTtl;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SnapshotHeader;
import io.swarmdns.raft.log.EntryFailedException;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The replicated state machine of a placement group: the group's zones with their history, the
/// settings, and the outcomes of recent requests. Each log entry changes this state identically on
/// every node.
///
/// The log calls the methods of [LogStateMachine] one at a time. All other methods are thread-safe.
public final class GroupState extends GroupContents implements LogStateMachine {
  /// The maximum number of deleted zones that are kept for undeletion.
  public static final int UNDELETABLE_ZONES_MAX = DeletedZoneStore.ZONES_MAX;

  /// The maximum size of the canonical stream of one zone.
  static final long ZONE_BYTES_MAX = 8L << 30;

  private static final Logger LOG = LoggerFactory.getLogger(GroupState.class);

  private final ProposedVersions proposedVersions;
  private final List<AppliedListener> listeners = new CopyOnWriteArrayList<>();

  /// The settings listeners. The lock on this list protects the list and orders the notifications.
  private final List<SettingsListener> settingsListeners = new ArrayList<>();

  private volatile Optional<AuditListener> audit = Optional.empty();
  private final RequestLedger ledger = new RequestLedger();
  private final ZoneArrivals arrivals = new ZoneArrivals();
  private final LineageTracker lineage = new LineageTracker();

  private final ChangesetApplier applier;

  private volatile Settings settings = Settings.EMPTY;
  private volatile Position position = Position.NONE;
  private volatile long applyingIndex = -1;
  private volatile LogPosition held = LogPosition.NOTHING;
  private volatile boolean upgradeNeeded;

  /// Set while the state may contain a part of an entry.
  private volatile @Nullable EntryFailedException defect;

  /// The highest [FeatureLevel] of all applied entries. Accessed only by the thread that applies
  /// log entries.
  private int level;

  private volatile Optional<EarlyZonePublisher> early = Optional.empty();
  private volatile Optional<IxfrJournalFile> ixfrJournal = Optional.empty();
  private volatile Optional<SnapshotImages> images = Optional.empty();
  private volatile TextSigner textSigner = _ -> Optional.empty();
  private volatile ReplacementCheck replacementCheck = _ -> false;

  /// Compares the history of a leader's snapshot with this state; see [#prepareReplacement].
  @FunctionalInterface
  public interface ReplacementCheck {
    boolean losesChanges(Lineage snapshot) throws IOException;
  }

  /// Receives the results of the requests in each applied log entry. Called by the thread that
  /// applies entries, after the results are visible to queries. Must return quickly.
  @FunctionalInterface
  public interface AppliedListener {
    void applied(Position position, Map<ByteString, ApplyResult> results);
  }

  /// Receives changes of settings. Called by the thread that applies log entries, before the other
  /// listeners are notified of the entry. Must return quickly.
  @FunctionalInterface
  public interface SettingsListener {
    /// Called after settings have changed.
    ///
    /// @param changed the keys of the settings that were added, changed or removed
    void changed(Settings now, Set<SettingKey> changed);
  }

  /// Receives the audit entries for each applied log entry, but not for state that is restored from
  /// a snapshot. Called by the thread that applies log entries. Must return quickly.
  @FunctionalInterface
  public interface AuditListener {
    /// Called with the audited changes of one log entry.
    ///
    /// @param changes partly built audit entries, which the listener completes
    void onChanges(List<AuditEntry.Builder> changes);
  }

  /// Receives the history of a zone that has moved to another placement group, oldest record first.
  /// Called by the thread that applies log entries, just before this group discards the history.
  @FunctionalInterface
  public interface HistoryReceiver {
    void accept(ZoneId zone, List<byte[]> steps);
  }

  /// Signs whole zones that are submitted as zone file text.
  @FunctionalInterface
  public interface TextSigner {
    /// Returns the signed zone, which the caller must release, or empty if the cluster does not
    /// sign the zone.
    ///
    /// @param text the zone as loaded from zone file text; the caller holds a reference during the
    ///   call
    /// @throws IllegalStateException if this node has no access to the signing keys
    Optional<ZoneVersion> sign(ZoneVersion text);
  }

  /// The position in the replicated log up to which the state has been applied.
  ///
  /// @param index the index of the last applied entry; -1 if there is none
  /// @param timeMillis the timestamp of that entry, by the leader's clock
  /// @param digest the digest of all zones
  public record Position(long term, long index, long timeMillis, ByteString digest) {
    static final Position NONE = new Position(0, -1, 0, ByteString.EMPTY);
  }

  /// The last log entry that this state covers. A reopened log replays only later entries. This
  /// position can be later than [Position], because a snapshot can also cover the log's internal
  /// entries, which are never applied to this state.
  private record LogPosition(long term, long index) {
    static final LogPosition NOTHING = new LogPosition(-1, -1);
  }

  /// Creates an empty state.
  ///
  /// @param store the zone store; no other code is allowed to change the replicated zones in the
  ///   store
  /// @param proposedVersions the zone versions that this node has proposed as the leader
  public GroupState(ZoneStore store, ProposedVersions proposedVersions) {
    super(store);
    this.proposedVersions = proposedVersions;
    applier = new ChangesetApplier(store, proposedVersions, zones, uploads);
    store.overlays().pauseWhile(zone -> beingSigned().contains(zone) || settings.isMoveCopy(zone));
  }

  /// Registers a listener for all log entries that are applied from now on.
  public void subscribe(AppliedListener listener) {
    listeners.add(listener);
  }

  public void unsubscribe(AppliedListener listener) {
    listeners.remove(listener);
  }

  /// Registers a listener for settings changes, and calls it immediately with the current settings.
  /// Concurrent changes are delivered after that call, so the last notification always has the
  /// current settings.
  public void subscribeSettings(SettingsListener listener) {
    synchronized (settingsListeners) {
      settingsListeners.add(listener);
      listener.changed(settings, settings.byKey().keySet());
    }
  }

  /// Sets the listener for audit entries. Call this method before the log is opened.
  public void audit(AuditListener listener) {
    audit = Optional.of(listener);
  }

  @Override
  public Settings settings() {
    return settings;
  }

  public void setTextSigner(TextSigner next) {
    textSigner = next;
  }

  /// Signs a zone if the cluster has signing enabled for that zone, and otherwise returns the zone
  /// unchanged.
  ///
  /// @param text the zone as loaded from zone file text; the caller gives up its reference to this
  ///   version and receives a reference to the result
  /// @throws IllegalStateException if this node has no access to the signing keys
  public ZoneVersion signed(ZoneVersion text) {
    var signed = textSigner.sign(text);
    signed.ifPresent(_ -> text.release());
    return signed.orElse(text);
  }

  /// Returns the size of a zone's image in memory, or 0 if the zone does not exist.
  public long imageBytes(ZoneId zone) {
    try (var lease = store.lease(zone).orElse(null)) {
      return lease == null ? 0 : lease.get().imageLength();
    }
  }

  /// Returns the longest TTLs of the RRsets that a zone no longer serves, oldest first.
  public List<ReplacedTtl> replacedTtls(ZoneId zone) {
    return zones.replacedTtls(zone);
  }

  public void setHistoryReceiver(HistoryReceiver receiver) {
    applier.setHistoryReceiver(receiver);
  }

  /// Adds to the IXFR journal the history records that a moved zone had in its previous placement
  /// group. The records are added only if the zone's history in this group continues them without a
  /// gap.
  public void inheritHistory(ZoneId zone, List<byte[]> steps) {
    zones.restoreJournal(Map.of(zone, steps));
  }

  private void setSettings(Settings next, Set<SettingKey> changed) {
    synchronized (settingsListeners) {
      settings = next;
      settingsListeners.forEach(listener -> listener.changed(next, changed));
    }
  }

  private void setSettings(Settings next) {
    var changed = new HashSet<>(settings.byKey().keySet());
    changed.addAll(next.byKey().keySet());
    setSettings(next, changed);
  }

  public Position position() {
    return position;
  }

  /// Returns the history of the applied entries, without the entries of the first releases.
  public Lineage lineage() {
    return lineage.lineage();
  }

  /// The index of the last log entry that might already be visible to queries. This index can be
  /// ahead of [#position], because zones are published before the position advances.
  public long visibleIndex() {
    return Math.max(applyingIndex, position.index());
  }

  /// Whether this node has received a log entry that requires a newer version of SwarmDNS. No
  /// further entries are applied after such an entry.
  public boolean upgradeNeeded() {
    return upgradeNeeded;
  }

  /// Returns the recorded outcome of a request, or empty if there is none.
  public Optional<ApplyResult> outcome(ByteString request) {
    return ledger.find(request);
  }

  /// Returns the outcomes that another placement group needs before it receives the requests for
  /// these zones, as one part per log entry.
  public List<MovedOutcomes> outcomesOf(Collection<ZoneId> moved) {
    return !clusterSettings().supports(Feature.DRIVEN_MOVES) || moved.isEmpty()
        ? List.of()
        : ledger.outcomesOf(moved.stream().map(ZoneId::toString).collect(Collectors.toSet()));
  }

  /// The log timestamp up to which the outcomes of requests might have been discarded.
  public long forgottenUntilMillis() {
    return ledger.forgottenUntilMillis();
  }

  /// Returns whether this log has reached an index, and knows the outcomes of all later requests
  /// for a zone. A zone that has arrived later may have had requests in another placement group.
  public boolean knowsOutcomesAfter(ZoneId zone, long index) {
    long forgotten = ledger.forgottenUntilIndex();
    long reached = visibleIndex();
    // After a restore, the oldest outcomes have the indexes of the former log.
    boolean isFromFormerLog = forgotten > reached;
    return index <= reached
        && arrivals.latest(zone) <= index
        && (isFromFormerLog || forgotten <= index);
  }

  /// Sets the file in which this node saves the IXFR journal. The journal holds the zone history
  /// that does not fit into snapshots. Without a file, the journal is lost when the node stops.
  public void setIxfrJournalFile(Path file) {
    ixfrJournal = Optional.of(new IxfrJournalFile(file));
  }

  /// Enables the cache of zone images, which shortens a restart. Call this before the log is
  /// opened.
  public void setImageDirectory(Path directory) {
    images = Optional.of(new SnapshotImages(directory, store.hasher()));
  }

  @Override
  public void apply(long term, long index, byte[] bytes) {
    try {
      apply(term, index, LogEntry.parseFrom(bytes));
    } catch (InvalidProtocolBufferException e) {
      // The log would have detected corruption on disk, so the entry was already malformed when it
      // was proposed. Every node therefore skips it.
      LOG.error(
          ProblemMarkers.UNTIL_RESTART,
          "skipping log entry {}, which cannot be parsed: {}",
          index,
          e.getMessage());
    }
  }

  /// @throws EntryFailedException for this and every later entry, until the state is replaced
  public void apply(long term, long index, LogEntry entry) {
    var earlier = defect;
    if (earlier != null) {
      throw earlier;
    }
    if (upgradeNeeded) {
      return;
    }
    if (entry.getFormat() > FeatureLevel.CURRENT) {
      upgradeNeeded = true;
      LOG.error(
          "log entry {} requires feature level {}, but this version"
              + " supports only level {}: upgrade this node; until then it"
              + " keeps its current data and applies no further changes",
          index,
          entry.getFormat(),
          FeatureLevel.CURRENT);
      return;
    }
    level = Math.max(level, entry.getFormat());
    var results = new HashMap<ByteString, ApplyResult>();
    var audited = new ArrayList<AuditEntry.Builder>();
    try {
      applyBody(index, entry, results, audited);
      setPosition(term, index, entry.getTimeMillis());
    } catch (UncheckedIOException e) {
      throw e; // The disk has failed, and the entry is repeated when the log is reopened.
    } catch (RuntimeException | Error e) {
      var failure = new EntryFailedException(index, EntryText.of(entry), e);
      defect = failure;
      throw failure;
    }
    held = new LogPosition(term, index);
    if (!audited.isEmpty()) {
      audit.ifPresent(listener -> runIsolated(() -> listener.onChanges(audited)));
    }
    listeners.forEach(listener -> runIsolated(() -> listener.applied(position, results)));
  }

  /// The state is complete, so a failing listener need not stop the log.
  private static void runIsolated(Runnable notification) {
    try {
      notification.run();
    } catch (RuntimeException | OutOfMemoryError | LinkageError | StackOverflowError e) {
      LOG.error(
          ProblemMarkers.UNTIL_RESTART, "a component has missed a change; restart this node", e);
    }
  }

  private void applyBody(
      long index,
      LogEntry entry,
      Map<ByteString, ApplyResult> results,
      List<AuditEntry.Builder> audited) {
    applier.begin(entry);
    applyingIndex = index;
    applier.publishProposed(entry);
    switch (entry.getBodyCase()) {
      case CHANGESETS -> {
        for (var changeset : entry.getChangesets().getChangesetsList()) {
          results.put(changeset.getRequestId(), applyChangeset(index, entry, changeset, audited));
        }
      }
      case SETTINGS ->
          results.put(entry.getSettings().getRequestId(), applySettings(index, entry, audited));
      case UPLOAD -> uploads.append(entry.getUpload(), entry.getTimeMillis());
      case BODY_NOT_SET -> {}
    }
    applier.end();
    if (EntryRules.of(level).extendsLineage()) {
      lineage.append(index, entry);
    }
  }

  private void setPosition(long term, long index, long timeMillis) {
    position = new Position(term, index, timeMillis, ByteString.copyFrom(zones.digest()));
  }

  private ApplyResult applyChangeset(
      long index, LogEntry entry, FinishedChangeset changeset, List<AuditEntry.Builder> audited) {
    var before = outcome(changeset.getRequestId());
    if (before.isPresent()) {
      return before.get();
    }
    var result = applier.apply(index, entry.getTimeMillis(), changeset, settings);
    for (var zone : changeset.getZonesList()) {
      if (result instanceof ApplyResult.Done && !zone.hasBefore()) {
        arrivals.add(ZoneMessages.zone(zone.getOrigin()), index);
      }
    }
    if (result instanceof ApplyResult.Done && audit.isPresent() && changeset.getZonesCount() > 0) {
      audited.add(AuditEntries.of(index, entry, changeset));
    }
    // Do not record a rejection as STALE. Such a rejection is not the client's fault, so a retry
    // with the same request ID must be processed again.
    if (!(result instanceof ApplyResult.Denied denied
        && denied.refused().getKind() == Refused.Kind.STALE)) {
      remember(changeset.getRequestId(), entry, result, changeset.getUnchangedZonesList());
    }
    return result;
  }

  private ApplyResult applySettings(long index, LogEntry entry, List<AuditEntry.Builder> audited) {
    var change = entry.getSettings();
    var before = outcome(change.getRequestId());
    if (before.isPresent()) {
      return before.get();
    }
    var rejection = SettingsValidator.rejection(settings, change).or(() -> existingZone(change));
    if (rejection.isEmpty() && EntryRules.of(entry).tracksReferences()) {
      var references = new SettingReferences(settings);
      rejection =
          references
              .violation(change)
              .or(() -> references.sharedSecret(change))
              .or(() -> new DelegationSettings(settings).violation(change));
    }
    ApplyResult result;
    if (rejection.isPresent()) {
      var refused = ZoneMessages.refused(Refused.Kind.PRECONDITION, "", rejection.get(), "");
      result = new ApplyResult.Denied(index, refused);
    } else {
      change.getExpiredZonesList().forEach(zones::expire);
      change
          .getMovedOutcomesList()
          .forEach(moved -> ledger.adopt(moved, index, entry.getTimeMillis()));
      if (audit.isPresent() && !change.getTimesOnly()) {
        AuditEntries.of(index, entry, change, settings).ifPresent(audited::add);
      }
      setSettings(
          settings.with(change).withOrder(settings.order().after(change, index)),
          Settings.keys(change).collect(Collectors.toSet()));
      result = new ApplyResult.Done(index, List.of());
    }
    remember(change.getRequestId(), entry, result, List.of());
    return result;
  }

  private Optional<String> existingZone(SettingsChange change) {
    return change.getAbsentZonesList().stream()
        .filter(zone -> has(ZoneId.parse(zone)))
        .findFirst()
        .map(zone -> "another request has created the zone " + zone);
  }

  private void remember(
      ByteString request, LogEntry entry, ApplyResult result, List<String> unchangedZones) {
    if (!request.isEmpty()) {
      ledger.put(request, RequestLedger.Outcome.of(entry.getTimeMillis(), result, unchangedZones));
    }
  }

  /// Returns a snapshot of the state, or empty in two cases: while a large zone is being uploaded,
  /// because snapshots do not include upload parts; and if this node has stopped applying entries
  /// because it needs an upgrade or an entry has failed.
  @Override
  public Optional<LogSnapshot> snapshot() {
    if (!uploads.isEmpty() || upgradeNeeded || defect != null || applyingIndex > position.index()) {
      return Optional.empty();
    }
    var frozen = images.map(cache -> cache.savingAfter(freeze())).orElseGet(this::freeze);
    return Optional.of(
        ixfrJournal
            .<LogSnapshot>map(
                file -> new IxfrJournalFile.SnapshotWithJournal(frozen, file, zones.journalSteps()))
            .orElse(frozen));
  }

  /// Returns a snapshot even if uploads are in progress. Omitting the uploads is safe, because the
  /// snapshot becomes the initial state of a new log, in which they could not be completed anyway.
  public LogSnapshot snapshotWithoutUploads() {
    return freeze();
  }

  /// Captures the current state, excluding unfinished uploads.
  public SnapshotWriter freeze() {
    var header =
        SnapshotHeader.newBuilder()
            .setFormat(level)
            .setIndex(position.index())
            .setTerm(position.term())
            .setTimeMillis(position.timeMillis());
    var rules = EntryRules.of(level);
    if (rules.extendsLineage()) {
      header.setLineage(lineage());
    }
    if (rules.tracksReferences()) {
      header.setSettingsIndex(settings.order().latest());
    }
    if (rules.recordsLedgerHorizon()) {
      header.setForgottenUntilMillis(ledger.forgottenUntilMillis());
    }
    return SnapshotWriter.freeze(header.build(), settings, ledger, zones, store);
  }

  /// Makes the next restore serve each zone as soon as it has been read. Use this only if the state
  /// is still empty and no log entries follow the snapshot; otherwise queries would get outdated
  /// answers.
  public void serveDuringRestore(ServedZones served) {
    early = Optional.of(new EarlyZonePublisher(store, served));
  }

  public void setReplacementCheck(ReplacementCheck check) {
    replacementCheck = check;
  }

  @Override
  public boolean prepareReplacement(InputStream start) throws IOException {
    SnapshotHeader header;
    try {
      header = new SnapshotFrames.Reader(start).read().getHeader();
    } catch (EOFException _) {
      // Only a restored cluster's first snapshot has a longer header, and it precedes every fork.
      return false;
    }
    return replacementCheck.losesChanges(header.getLineage());
  }

  @Override
  public void restore(InputStream in, long index, long term) throws IOException {
    var parts = new SnapshotFrames.Reader(in);
    var publisher = early;
    early = Optional.empty();
    try {
      restore(parts, index, term, publisher);
    } catch (IOException | RuntimeException e) {
      publisher.ifPresent(_ -> clear()); // some zones may already be published
      throw e;
    } finally {
      publisher.ifPresent(EarlyZonePublisher::end);
    }
    LOG.info("restored the replicated state from the snapshot at log index {}", index);
  }

  public void restore(
      SnapshotPartSource parts, long index, long term, Optional<EarlyZonePublisher> publisher)
      throws IOException {
    proposedVersions.discard();
    try (var restored = SnapshotReader.read(parts, store.hasher(), publisher, images)) {
      var last = restored.position();
      if (last.index() > index) {
        throw new IOException(
            "the snapshot is at log index "
                + last.index()
                + ", which is beyond the expected index "
                + index);
      }
      var changes = removalsExcept(restored::hasZone);
      var versions = restored.takeVersions();
      var outdatedCache = images.filter(cache -> versions.stream().anyMatch(cache::lacks));
      versions.forEach(version -> changes.add(new ZoneChange.Restore(version)));
      applyingIndex = last.index();
      if (store.commit(changes) instanceof Commit.Refused refused) {
        throw new IOException(
            "cannot restore zone " + refused.zone() + " from the snapshot: " + refused.errors());
      }
      restored.moveHistoriesTo(zones);
      ixfrJournal.ifPresent(file -> zones.restoreJournal(file.read()));
      ledger.replaceBy(restored.requests(), restored.forgottenUntilMillis());
      arrivals.reset(last.index());
      uploads.clear();
      defect = null;
      level = restored.level();
      lineage.reset(restored.lineage());
      setSettings(restored.settings().withOrder(restored.settingsOrder()));
      // Use the same position as the nodes that applied every entry, because nodes compare their
      // positions.
      setPosition(last.term(), last.index(), last.timeMillis());
      held = new LogPosition(term, index);
      outdatedCache.ifPresent(cache -> cache.saveLater(freeze()));
    }
    listeners.forEach(listener -> listener.applied(position, Map.of()));
  }

  /// Returns the changes that remove all zones from the store, except those that match `kept` and
  /// those that are loaded from zone files.
  private List<ZoneChange> removalsExcept(Predicate<ZoneId> kept) {
    var removals = new ArrayList<ZoneChange>();
    for (var zone : store.current().zones()) {
      if (!kept.test(zone.id()) && !isFromFile(zone.id())) {
        removals.add(new ZoneChange.Remove(zone.id()));
      }
    }
    return removals;
  }

  /// Returns the index of the last log entry that this state covers. The state stays in memory and
  /// answers queries while the log is stopped or lost, and the log is later reopened with the
  /// existing state. In a new process, the state covers no entry.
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
    store.commit(removalsExcept(_ -> false));
    zones.clear();
    ledger.replaceBy(Map.of(), 0);
    arrivals.reset(0);
    uploads.clear();
    defect = null;
    level = 0;
    lineage.reset(Lineage.getDefaultInstance());
    setSettings(Settings.EMPTY);
    applyingIndex = -1;
    position = Position.NONE;
    held = LogPosition.NOTHING;
  }
}
