package io.swarmdns.admin.zone.imports;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.authority.edit.ZoneTakeover;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.zone.canonical.BadZoneStream;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.NoteRule;
import io.swarmdns.zone.store.OverlayBuilder;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RecordTable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.LongConsumer;

/// Loads an uploaded zone stream for a restore. The stream comes from a client, so it may contain
/// only data that the client could also write with ordinary changes.
record SavedZoneSource(ImportFile file, Actor actor, GroupState state, Instant now)
    implements ZoneSource {
  @Override
  public LoadedZone load(ZoneId id, LongConsumer progress, IntUnaryOperator serial)
      throws IOException {
    var problems = new Problems();
    ZoneVersion zone = null;
    try (var in = file.open();
        var current = state.lease(id).orElse(null)) {
      zone = CanonicalZoneReader.read(in, state.hasher(), ImportFile.BYTES_MAX);
      progress.accept(file.bytes());
      check(id, zone);
      var notes = current == null ? ZoneNotes.NONE : current.get().notes();
      var changes = limitToScope(zone, notes);
      changes.addAll(stopTimedChanges(zone, notes));
      changes.add(Soa.change(zone, serial.applyAsInt(zone.serial())).orElseThrow());
      zone = SavedZone.edited(zone, changes, state.hasher());
      if (zone.isOverlay() || state.isOverlay(id)) {
        zone = onCurrentBase(zone);
      }
      require(
          !zone.isPrivate() || actor.scope().allowsPrivate(id),
          "it is private, and the credential does not cover private zones");
      require(
          !zone.isPrivate()
              || new ZoneTakeover(state).privatizationRejection(actor.scope(), id).isEmpty(),
          "it is private, and the credential is not permitted to make this zone private");
      zone.retain();
      return new LoadedZone(Optional.of(zone), List.of(), problems);
    } catch (BadZoneStream | InvalidProtocolBufferException | IllegalArgumentException e) {
      problems.error("", 0, "cannot restore " + id + ": " + e.getMessage(), "");
      return new LoadedZone(Optional.empty(), List.of(), problems);
    } finally {
      if (zone != null) {
        zone.release();
      }
    }
  }

  private void check(ZoneId id, ZoneVersion zone) throws InvalidProtocolBufferException {
    require(zone.id().equals(id), "the stream contains another zone");
    for (var name : zone.notes().byOwner().values()) {
      for (var note : name.entrySet()) {
        checkNote(note.getKey(), note.getValue());
      }
    }
    require(
        AutomaticPtrs.sources(zone).isEmpty()
            || !zone.isSigned() && ReverseNames.isReverse("0." + id.origin()),
        "the zone cannot have automatic PTR records");
    AutomaticPtrs.network(zone)
        .ifPresent(it -> ReverseNames.classlessNetwork(it.toString(), id.origin().toString()));
    for (var finding : ZoneChecks.ofSavedZone(zone, now, state.hasher())) {
      require(finding.severity() != Problem.Severity.ERROR, finding.text());
    }
  }

  private static void checkNote(int type, RRsetData note) throws InvalidProtocolBufferException {
    require(NoteRule.RESTORED.includes(type), "the stream contains derived data");
    for (byte[] data : note.records()) {
      if (NoteKind.COMMENTS.has(type)) {
        var _ = RRsetComment.parseFrom(data);
      } else if (NoteKind.DISABLED.has(type)) {
        require(
            RecordTable.form(NoteKind.recordType(type)).fits(data, data.length),
            "a disabled record is malformed");
      }
    }
  }

  /// A zone-scoped credential can neither lift the restriction of a source record, nor obtain the
  /// names of a private zone as PTR records. The leader restricts new source records.
  private List<RRsetChange> limitToScope(ZoneVersion zone, ZoneNotes current) {
    var changes = new ArrayList<RRsetChange>();
    for (var source : SourceRecord.in(zone)) {
      int mark = NoteKind.RESTRICTED.on(source.type());
      if (!actor.scope().all()
          && source.reach() == Reach.ANY
          && current.at(source.owner()).containsKey(mark)) {
        changes.add(new RRsetChange(source.owner(), mark, null, SourceRecord.RESTRICTED));
      }
    }
    int type = AutomaticPtrs.SOURCES;
    var forward = zone.notes().at(zone.origin()).get(type);
    if (forward != null && !forward.equals(current.at(zone.origin()).get(type))) {
      var limited = RRsetData.of(type, 0, actor.scope().limitPtrSources(forward.records()));
      changes.add(new RRsetChange(zone.origin(), type, forward, limited));
    }
    return changes;
  }

  private List<RRsetChange> stopTimedChanges(ZoneVersion zone, ZoneNotes current) {
    var changes = new ArrayList<RRsetChange>();
    zone.notes()
        .forEach((owner, type, note) -> {
          if (NoteKind.TIMED.has(type)) {
            TimedNotes.validate(owner, type, note);
            var restored = new RRsetChange(owner, type, note, note);
            changes.add(TimedNotes.returning(restored, current, part -> returned(zone.id(), part)));
          }
        });
    return changes;
  }

  /// A timed change runs in the name of its author, which only an owner of all zones may choose.
  private TimedChange returned(ZoneId id, TimedChange saved) {
    var change = actor.scope().all() ? saved : saved.withRestrictedSources();
    if (change.dueMillis() <= now.toEpochMilli()) {
      return change.stopped(TimedChange.OVERDUE_AFTER_RESTORE);
    }
    if (state.has(id)) {
      return change.stopped("a restore has brought it back after it had ended");
    }
    return actor.level() == Level.OWNER && actor.scope().all()
        ? change
        : change.stopped(
            "the zone was restored by " + actor.author() + ", who is not an owner of all zones");
  }

  /// Applies the zone's overrides to the current base zone, in exchange for the caller's reference.
  private ZoneVersion onCurrentBase(ZoneVersion zone) {
    require(
        !state.has(zone.id()) || state.isOverlay(zone.id()),
        "it was an overlay, but is now a separate zone; delete that zone first, or use --as");
    try (var base =
        state
            .lease(ZoneId.of(zone.origin()))
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "an overlay needs its base zone in the same placement group; restore the base zone first"))) {
      require(
          state.has(zone.id())
              || !base.get().isPrivate()
              || actor.scope().allowsPrivate(base.get().id()),
          "the credential does not cover its base zone");
      var builder = new OverlayBuilder(base.get(), zone, state.hasher());
      var overlay =
          (zone.isOverlay() ? builder : builder.overridingDifferences()).build(zone.serial());
      zone.release();
      return overlay;
    }
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
