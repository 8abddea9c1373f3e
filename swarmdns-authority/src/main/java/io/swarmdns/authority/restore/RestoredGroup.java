package io.swarmdns.authority.restore;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.DeletedZoneStore;
import io.swarmdns.authority.state.GroupDigest;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.SnapshotPartSink;
import io.swarmdns.authority.state.SnapshotReader;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneDigest;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// A placement group that is restored from a backup: a snapshot split into streams
/// ([SnapshotStreams]), plus the log entries that followed the snapshot. Only the zones changed by
/// those entries are loaded into memory; all other zones are read from the backup when needed. Not
/// thread-safe.
public final class RestoredGroup implements AutoCloseable {
  /// The maximum number of audit entries kept. The audit files of a group hold about the same
  /// number, and also drop older entries.
  private static final int AUDIT_ENTRIES_MAX = 500_000;

  private final SavedStreams saved;
  private final Deque<ByteString> audited = new ArrayDeque<>();
  private long auditedIndex = -1;
  private int auditedNumber;
  private final Set<ZoneId> untouched;
  private final Set<ZoneId> touched;
  private boolean wasRejected;
  private OptionalLong mismatchMillis = OptionalLong.empty();
  private final ZoneStore store = new ZoneStore(NameHash.random(), ZoneValidator.NONE);
  private final GroupState state = new GroupState(store, new ProposedVersions(store));

  /// A snapshot as stored in a backup.
  ///
  /// @param index the index of the last log entry that the snapshot covers
  /// @param term the term of that entry
  /// @param all opens the concatenation of all streams
  public record SavedStreams(
      long index, long term, List<ArchivedStream> streams, Supplier<InputStream> all) {
    private SnapshotPartFilter select(Predicate<String> wanted) throws IOException {
      return new SnapshotPartFilter(streams, all.get(), wanted);
    }

    /// Returns the names of the zones in the snapshot.
    public Set<ZoneId> zones() {
      var zones = new HashSet<ZoneId>();
      streams.forEach(stream -> SnapshotStreams.zone(stream.getName()).ifPresent(zones::add));
      return zones;
    }

    /// Reads the SOA serials of the selected zones from the snapshot.
    public Map<ZoneId, Integer> serials(Predicate<ZoneId> wanted) throws IOException {
      var serials = new HashMap<ZoneId, Integer>();
      var parts = select(name -> SnapshotStreams.zone(name).filter(wanted).isPresent());
      for (var part = parts.read(); part.hasZone(); part = parts.read()) {
        var zone = part.getZone();
        serials.put(ZoneMessages.zone(zone.getOrigin()), zone.getState().getSerial());
        parts.skipRest();
      }
      return serials;
    }
  }

  /// Selects the parts of the backup that are read.
  public enum Extent {
    ZONES,
    /// The zones, the deleted zones, and the audit entries derived from the journal.
    EVERYTHING
  }

  /// Loads the settings and the given zones from a snapshot.
  ///
  /// @param touched the zones that the entries passed to [#apply] will change
  /// @throws IOException if the snapshot is damaged
  public RestoredGroup(SavedStreams saved, Set<ZoneId> touched, Extent extent) throws IOException {
    this.saved = saved;
    this.touched = Set.copyOf(touched);
    state.subscribe((_, results) ->
        wasRejected = results.values().stream().anyMatch(ApplyResult.Denied.class::isInstance));
    if (extent == Extent.EVERYTHING) {
      state.audit(this::keepAudit);
    }
    untouched = saved.zones();
    untouched.removeAll(touched);
    try {
      state.restore(
          saved.select(name ->
              name.equals(SnapshotStreams.HEAD)
                  || (extent == Extent.EVERYTHING && name.startsWith(SnapshotStreams.DELETED_ZONE))
                  || SnapshotStreams.zone(name).filter(touched::contains).isPresent()),
          saved.index,
          saved.term,
          Optional.empty());
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /// Numbers and stores audit entries. The audit entries of one log entry get consecutive numbers,
  /// although the entry's changesets are applied in separate calls.
  private void keepAudit(List<AuditEntry.Builder> changes) {
    for (var change : changes) {
      auditedNumber = change.getIndex() == auditedIndex ? auditedNumber + 1 : 0;
      auditedIndex = change.getIndex();
      audited.addLast(change.setNumber(auditedNumber).build().toByteString());
      if (audited.size() > AUDIT_ENTRIES_MAX) {
        audited.removeFirst();
      }
    }
  }

  /// Returns a serialized [AuditEntry] for each applied change, oldest first. The group field is
  /// not set.
  public List<ByteString> auditEntries() {
    return List.copyOf(audited);
  }

  /// Returns copies of the deleted zones, oldest deletion first. The caller must release each copy.
  Map<ZoneId, DeletedZoneStore.Tombstone> copyDeleted() {
    return state.zones.copyTombstones();
  }

  /// Applies a log entry from the backup journal, with the same effect that the entry had in the
  /// cluster.
  ///
  /// @param entry an entry in [compact form][JournalledEdits]
  /// @throws IOException if the entry cannot be parsed, or requires a newer version of SwarmDNS
  public void apply(JournalEntry entry) throws IOException {
    var read = LogEntry.parseFrom(entry.getEntry());
    var changesets = read.getChangesets().getChangesetsList();
    if (changesets.isEmpty()) {
      apply(entry, read);
    }
    // Apply the changesets one at a time. The backup journal omits the zone digests, and
    // recomputing them for one changeset requires the results of the earlier changesets.
    for (var changeset : changesets) {
      var alone =
          ChangesetBatch.newBuilder()
              .addChangesets(JournalledEdits.complete(changeset, this::digest));
      apply(entry, read.toBuilder().setChangesets(alone).build());
      if (wasRejected && mismatchMillis.isEmpty() && isLoaded(changeset)) {
        mismatchMillis = OptionalLong.of(entry.getTimeMillis());
      }
    }
  }

  private boolean isLoaded(FinishedChangeset changeset) {
    var origins = changeset.getZonesList().stream().map(zone -> zone.getOrigin()).toList();
    return touched.stream().map(ZoneMessages::zone).anyMatch(origins::contains);
  }

  /// Returns the time of the first applied changeset that did not match the loaded zones.
  public OptionalLong mismatchMillis() {
    return mismatchMillis;
  }

  public Lineage lineage() {
    return state.lineage();
  }

  private Optional<ZoneDigest> digest(ZoneId id) {
    try (var zone = store.lease(id).orElse(null)) {
      return zone == null ? Optional.empty() : Optional.of(zone.get().digest());
    }
  }

  private void apply(JournalEntry saved, LogEntry entry) throws IOException {
    state.apply(saved.getTerm(), saved.getIndex(), entry);
    if (state.upgradeNeeded()) {
      throw new IOException(
          "the backup was made by a newer version of SwarmDNS:"
              + " restore it with the swarmdnsd of that version");
    }
  }

  /// The log position up to which the group has been restored.
  public GroupState.Position position() {
    return state.position();
  }

  public Settings settings() {
    return state.settings();
  }

  /// Returns the names of the zones that exist at the current position.
  public Set<ZoneId> zones() {
    var all = new HashSet<>(untouched);
    store.current().zones().forEach(zone -> all.add(zone.id()));
    return all;
  }

  /// Returns the SOA serials of the given zones at the current position.
  public Map<ZoneId, Integer> serials(Set<ZoneId> wanted) throws IOException {
    var serials = saved.serials(zone -> wanted.contains(zone) && untouched.contains(zone));
    for (var zone : store.current().zones()) {
      if (wanted.contains(zone.id())) {
        serials.put(zone.id(), zone.current().serial());
      }
    }
    return serials;
  }

  /// Leases one of the zones that were loaded for [#apply]. Returns empty if the zone does not
  /// exist.
  public Optional<Lease<ZoneVersion>> lease(ZoneId touched) {
    return store.lease(touched);
  }

  /// Computes the digest of all zones, comparable with the digest in [GroupState.Position] on a
  /// running node. Reads every record.
  public ByteString digest() throws IOException {
    var digest = new GroupDigest();
    SnapshotReader.forEachZone(
        saved.select(name -> SnapshotStreams.zone(name).filter(untouched::contains).isPresent()),
        store.hasher(),
        digest::toggle);
    for (var zone : store.current().zones()) {
      digest.toggle(zone.id(), VersionStamp.of(zone.current()));
    }
    return ByteString.copyFrom(digest.bytes());
  }

  /// Writes the given zones and their histories as snapshot parts.
  void write(Set<ZoneId> wanted, SnapshotPartSink to) throws IOException {
    var parts =
        saved.select(name ->
            SnapshotStreams.zone(name)
                .filter(zone -> wanted.contains(zone) && untouched.contains(zone))
                .isPresent());
    for (var part = parts.read(); !part.hasTrailer(); part = parts.read()) {
      to.write(part);
    }
    try (var touched = state.freeze()) {
      touched.writeZones(wanted, to);
    }
  }

  /// Releases the memory of the loaded zones.
  @Override
  public void close() {
    audited.clear();
    state.clear();
    store.epochs().collect();
  }
}
