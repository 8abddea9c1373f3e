package io.swarmdns.authority.state;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.DeletionTime;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.RRsetChanges;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.Workbench;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Applies the changesets of committed log entries to the zone store, and records them in the
/// [ZoneLedger]. The leader publishes the zone versions that it has already proposed; other nodes
/// build the versions from the entry. Confined to the thread that applies log entries.
final class ChangesetApplier {
  private final ZoneStore store;
  private final ProposedVersions proposedVersions;
  private final ZoneLedger zones;
  private final Uploads uploads;
  private final Workbench buffers;

  /// The last versions of the zones that the current log entry deletes. This map holds a reference
  /// to each version, because the zone store releases its own reference before this class decides
  /// whether to keep the version for undeletion.
  private final Map<ZoneId, Deque<ZoneVersion>> removed = new HashMap<>();

  /// The TTLs of the zone versions that the current log entry replaces or deletes as a whole.
  private final Map<ZoneId, ReplacedTtls.Longest> replacedVersions = new HashMap<>();

  /// The private zone versions that the current log entry changes or deletes.
  private final Set<VersionStamp> privateVersions = ConcurrentHashMap.newKeySet();

  private DeletionTime deletionTime = DeletionTime.getDefaultInstance();
  private EntryRules rules = EntryRules.of(0);

  /// Whether this node proposed the current entry, in which case the entry's zone versions are
  /// already published.
  private boolean published;

  private volatile GroupState.HistoryReceiver historyReceiver = (_, _) -> {};

  ChangesetApplier(
      ZoneStore store, ProposedVersions proposedVersions, ZoneLedger zones, Uploads uploads) {
    this.store = store;
    this.proposedVersions = proposedVersions;
    this.zones = zones;
    this.uploads = uploads;
    buffers = new Workbench(store.hasher());
    store.addListener(this::retainRemoved);
    store.addListener(this::notePrivate);
  }

  /// Sets the receiver of the history of zones that leave this group. Thread-safe.
  void setHistoryReceiver(GroupState.HistoryReceiver receiver) {
    historyReceiver = receiver;
  }

  /// Starts applying a log entry of any kind. Uploads expire by the entry's timestamp, so that all
  /// nodes drop them at the same entry. In older entries, so do deleted zones.
  void begin(LogEntry entry) {
    uploads.expire(entry.getTimeMillis());
    if (EntryRules.of(entry).usesRetentionTime()) {
      uploads.limitTimes(entry.getTimeMillis());
    } else {
      zones.expire(entry.getTimeMillis());
    }
    deletionTime = entry.getDeletionTime();
    end(); // clean up, in case the previous entry failed
    rules = EntryRules.of(entry);
    if (rules.recordsSummaries()) {
      for (var changeset : entry.getChangesets().getChangesetsList()) {
        changeset.getZonesList().forEach(this::scanReplacedVersion);
      }
    }
  }

  private void scanReplacedVersion(io.swarmdns.proto.ZoneResult result) {
    if (result.hasBefore() && !result.hasChanges()) {
      var id = ZoneMessages.zone(result.getOrigin());
      try (var zone = store.lease(id).orElse(null)) {
        if (zone != null) {
          replacedVersions.put(id, ReplacedTtls.Longest.in(zone.get()));
        }
      }
    }
  }

  /// Adds the summaries that must outlast the earlier history records.
  private HistoryRecord withSummaries(io.swarmdns.proto.ZoneResult result, HistoryRecord step) {
    if (!rules.recordsSummaries()) {
      return step;
    }
    var zone = ZoneMessages.zone(result.getOrigin());
    var earlier =
        result.getHistoryCount() > 0 // The zone has moved here from another placement group.
            ? result.getHistoryList().getLast().getReplacedTtlsList()
            : zones.carriedTtls(zone);
    var replaced =
        result.hasChanges()
            ? ReplacedTtls.Longest.replacedBy(step)
            : replacedVersions.getOrDefault(zone, ReplacedTtls.Longest.NONE);
    var summary = new ReplacedTtls(earlier).add(replaced, step.getTimeMillis());
    return step.toBuilder()
        .addAllReplacedTtls(summary.entries())
        .addAllRecentDeletions(recentDeletions(zone, result).at(step.getTimeMillis()).intervals())
        .addAllReusedSerials(zones.reusedSerials(zone).marks())
        .build();
  }

  private RecentDeletions recentDeletions(ZoneId zone, io.swarmdns.proto.ZoneResult result) {
    if (result.getRecentDeletionsCount() > 0) {
      return new RecentDeletions(result.getRecentDeletionsList());
    }
    return result.getHistoryCount() > 0
        ? new RecentDeletions(result.getHistoryList().getLast().getRecentDeletionsList())
        : zones.recentDeletions(zone);
  }

  /// Finishes the current entry, and releases the versions of deleted zones that are not kept.
  void end() {
    rules = EntryRules.of(0);
    removed.values().forEach(versions -> versions.forEach(ZoneVersion::release));
    removed.clear();
    replacedVersions.clear();
    privateVersions.clear();
  }

  private void notePrivate(ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (rules.keepsDeletedZones() && before != null && before.isPrivate()) {
      privateVersions.add(VersionStamp.of(before));
    }
  }

  private void retainRemoved(
      ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (rules.keepsDeletedZones()
        && after == null
        && before != null
        && before.recordCount() <= DeletedZoneStore.RECORDS_MAX) {
      before.retain();
      removed.computeIfAbsent(zone, _ -> new ArrayDeque<>()).addLast(before);
    }
  }

  /// Publishes the zone versions that this node proposed for the log entry, if any. If the entry
  /// refers to an upload that is missing, the other nodes cannot apply the entry. The proposed
  /// versions are then discarded, so that this node rejects the changeset as the others do.
  void publishProposed(LogEntry entry) {
    published = false;
    for (var changeset : entry.getChangesets().getChangesetsList()) {
      for (var zone : changeset.getZonesList()) {
        if (!zone.getUploadId().isEmpty() && uploads.open(zone.getUploadId()).isEmpty()) {
          proposedVersions.discard();
          return;
        }
      }
    }
    published = proposedVersions.publish(entry.getLeadership(), entry.getSequence());
  }

  /// Applies one changeset of the current entry.
  ///
  /// @param timeMillis the entry's timestamp
  ApplyResult apply(long index, long timeMillis, FinishedChangeset changeset, Settings settings) {
    if (changeset.hasRefused()) {
      return new ApplyResult.Denied(index, changeset.getRefused());
    }
    var refused = published ? Optional.<Refused>empty() : commit(changeset);
    ApplyResult result;
    if (refused.isPresent()) {
      result = new ApplyResult.Denied(index, refused.get());
    } else {
      var serials = new ArrayList<ZoneSerial>();
      for (var zone : changeset.getZonesList()) {
        var step = withSummaries(zone, historyRecord(changeset, zone, timeMillis));
        var serial = record(zone, step, settings);
        if (!zone.getDerived()) { // The client may not be allowed to know of the overlay.
          serials.add(serial);
        }
      }
      result = new ApplyResult.Done(index, serials);
    }
    changeset.getZonesList().forEach(zone -> uploads.forget(zone.getUploadId()));
    return result;
  }

  /// Commits a changeset that another node has proposed, or returns the reason for rejecting it.
  private Optional<Refused> commit(FinishedChangeset changeset) {
    var results = new ArrayList<ZoneResult>();
    try {
      for (var zone : changeset.getZonesList()) {
        results.add(decode(zone));
      }
    } catch (IOException | IllegalArgumentException e) {
      for (var result : results) {
        if (result instanceof ZoneResult.Replaced replaced) {
          replaced.version().release();
        }
      }
      return Optional.of(
          ZoneMessages.refused(Refused.Kind.MALFORMED, Optional.empty(), ExceptionText.of(e)));
    }
    return store.apply(results) instanceof Commit.Refused refused
        ? Optional.of(ZoneMessages.refused(refused.refusal()))
        : Optional.empty();
  }

  private ZoneResult decode(io.swarmdns.proto.ZoneResult message) throws IOException {
    if (!message.hasAfter()) {
      return new ZoneResult.Removed(
          ZoneMessages.zone(message.getOrigin()), ZoneMessages.stamp(message.getBefore()));
    }
    return switch (message.getContentCase()) {
      case CHANGES -> ZoneMessages.edited(message);
      case STREAM -> readZone(message, message.getStream().newInput());
      case UPLOAD_ID ->
          readZone(
              message,
              uploads
                  .open(message.getUploadId())
                  .orElseThrow(() ->
                      new IOException(
                          "the uploaded zone data is missing from the replicated"
                              + " log or has expired; import the zone again")));
      case CONTENT_NOT_SET ->
          throw new IOException("the log entry has no content for a changed zone");
    };
  }

  private ZoneResult readZone(io.swarmdns.proto.ZoneResult message, InputStream stream)
      throws IOException {
    var version = CanonicalZoneReader.readWith(stream, buffers, GroupState.ZONE_BYTES_MAX);
    if (!version.id().equals(ZoneMessages.zone(message.getOrigin()))) {
      version.release();
      throw new IOException(
          "the zone stream contains zone "
              + version.id()
              + ", which is not the zone named in the change");
    }
    return new ZoneResult.Replaced(
        message.hasBefore() ? ZoneMessages.stamp(message.getBefore()) : null,
        ZoneMessages.stamp(message.getAfter()),
        version);
  }

  /// Lists names whose lookups the client's node should await.
  private List<String> writtenAliases(ZoneId id, io.swarmdns.proto.ZoneResult result) {
    var zone = store.current().get(id);
    if (zone == null || zone.current().notes().isEmpty()) {
      return List.of();
    }
    var version = zone.current();
    var owners =
        result.hasChanges()
            ? ZoneMessages.changes(
                    result.getChanges().getChangesList().stream()
                        .filter(change -> change.getType() == RrType.ALIAS)
                        .toList())
                .stream()
                .map(change -> change.owner())
            : version.notes().byOwner().keySet().stream();
    return owners
        .filter(owner ->
            version.notes().at(owner).containsKey(RrType.ALIAS)
                && !OverlayRules.isInherited(version, owner, RrType.ALIAS))
        .limit(AliasStep.LISTED_OWNERS_MAX)
        .map(DomainName::toString)
        .toList();
  }

  /// Records a change or a deletion in the zone's history.
  private ZoneSerial record(
      io.swarmdns.proto.ZoneResult result, HistoryRecord step, Settings settings) {
    var zone = ZoneMessages.zone(result.getOrigin());
    var serial = ZoneSerial.newBuilder().setOrigin(zone.toString()).setWarning(result.getWarning());
    boolean kept = rules.keepsDeletedZones() && !settings.isMoveCopy(zone);
    if (result.hasAfter()) {
      if (!kept) {
        zones.forgetDeleted(zone);
      }
      zones.recordChange(
          zone, rules.keepsDeletedZones() ? result.getHistoryList() : List.of(), step);
      return serial
          .setSerial(result.getAfter().getSerial())
          .addAllAliases(writtenAliases(zone, result))
          .build();
    }
    if (kept) {
      var versions = removed.get(zone);
      var content = versions == null ? null : versions.pollFirst();
      serial.setRecoverable(zones.deleted(zone, step, content));
    } else {
      historyReceiver.accept(zone, zones.packedSteps(zone));
      zones.forget(zone);
    }
    return serial.setRemoved(true).build();
  }

  private HistoryRecord historyRecord(
      FinishedChangeset changeset, io.swarmdns.proto.ZoneResult result, long timeMillis) {
    var record =
        HistoryRecord.newBuilder()
            .setTimeMillis(timeMillis)
            .setAuthor(changeset.getAuthor())
            .setSource(changeset.getSource())
            .setComment(changeset.getComment())
            .setRequestId(changeset.getRequestId());
    if (changeset.hasDynamic()) {
      record.setDynamic(changeset.getDynamic());
    }
    if (result.hasBefore()) {
      record.setBefore(result.getBefore());
      record.setWasPrivate(privateVersions.contains(ZoneMessages.stamp(result.getBefore())));
    }
    if (!result.hasAfter()) {
      if (deletionTime.getRetentionMillis() != 0) {
        record.setDeletionTime(deletionTime);
      }
      return record
          .setAfter(result.getBefore())
          .setChanges(RRsetChanges.getDefaultInstance())
          .setDeleted(true)
          .build();
    }
    if (result.hasChanges()) {
      // Rollbacks, diffs and IXFR must not see the mark, so only the comment describes such a
      // change.
      boolean isPrivacy =
          result.getChanges().getChangesList().stream()
              .allMatch(change -> change.getType() == PrivacyMark.TYPE);
      record.setChanges(
          isPrivacy
              ? RRsetChanges.getDefaultInstance()
              : AutomaticChanges.withoutDerivedNotes(result.getChanges()));
      record.setAutomatic(changeset.getAutomatic());
    }
    return record.setAfter(result.getAfter()).build();
  }
}
