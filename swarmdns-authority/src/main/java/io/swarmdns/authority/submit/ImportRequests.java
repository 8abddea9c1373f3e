package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.ZonemdWarnings;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.RRsetChanges;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.NoteRule;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides what an import submits to the leader. [ZoneImport] commits these requests, and
/// [ImportPreview] only checks them.
record ImportRequests(GroupContext group, ZoneImport.Job job, ImportBase base) {
  /// The record type that marks the name of a DHCP client (RFC 4701).
  private static final int DHCID = 49;

  sealed interface Prepared {}

  record Rejected(Refused refused) implements Prepared {}

  record Unchanged() implements Prepared {}

  record Creation(SubmitRequest upload) implements Prepared {}

  /// @param difference empty if only the upload can make the change
  record Change(Optional<SubmitRequest> difference, SubmitRequest upload) implements Prepared {}

  /// Returns a rejection if the zone's data comes from a primary server or from another file.
  Optional<Refused> sourceRejection() {
    return isLostReadOnly()
        ? Optional.empty()
        : ZoneFileRules.rejection(group.state(), job.zone(), job.fileAt());
  }

  Optional<Refused> digestRejection(LoadedZoneText loaded) {
    var expected = job.header().getExpectedDigest();
    if (expected.isEmpty()
        || (!base.isNew() && expected.equals(ImportDigest.of(base, loaded.version())))) {
      return Optional.empty();
    }
    return Optional.of(
        Refusals.of(
            Refused.Kind.SERIAL,
            job.zone(),
            "the zone has changed since the preview, so the import would make other changes",
            "repeat the command"));
  }

  /// Whether the job restores a lost secondary zone or produced catalog.
  boolean isLostReadOnly() {
    return job.header().getLost()
        && (group.state().primarySource(job.zone()).isPresent()
            || group.state().isOfferedCatalog(job.zone()));
  }

  /// Returns the changes to a lost read-only zone that exists again. Only the notes and the serial
  /// come from the backup.
  List<RRsetChange> lostChanges(LoadedZoneText loaded) {
    var current = base.version().orElseThrow();
    var changes = new ArrayList<RRsetChange>();
    SavedZone.noteChanges(current.notes(), loaded.version().notes())
        .filter(note ->
            note.before() == null
                && NoteRule.KEPT_BY_TRANSFER.includes(note.type())
                && !NoteKind.PRIVATE.has(note.type()))
        .forEach(changes::add);
    if (RecoverySerials.controlsSerial(group.state().clusterSettings(), current)) {
      changes.add(Soa.change(current, loaded.serial()).orElseThrow());
    }
    return changes;
  }

  /// Also adds the warnings about the difference to the job's tracker.
  Prepared prepare(LoadedZoneText loaded) {
    if (base.isNew()) {
      warnAboutZonemd(loaded.version());
      return creation(loaded);
    }
    if (isUnchanged(loaded)) {
      return new Unchanged();
    }
    if (job.header().getLost() && !isLostReadOnly()) {
      return new Rejected(
          Refusals.of(
              Refused.Kind.INVALID,
              job.zone(),
              "the lost zone exists again, and may be newer than the backup",
              "to restore the backup anyway, delete the zone first"));
    }
    var broken = loaded.brokenSignature(base);
    if (broken.isPresent()) {
      return new Rejected(broken.get());
    }
    var changes =
        ImportDiff.between(base, loaded.version(), group.state().thresholds().differingRRsets());
    warnAboutLeases(changes, loaded.version());
    warnAboutZonemd(loaded.version());
    return new Change(
        changes.flatMap(all -> difference(all, loaded.version())), replacement().build());
  }

  private Creation creation(LoadedZoneText loaded) {
    var absent = Precondition.newBuilder().setOrigin(job.zone().toString()).setZoneExists(false);
    var zone =
        zoneEdit()
            .setCreate(ZoneText.getDefaultInstance())
            .setSign(base.allowsDefaultSigning())
            .setSetup(ZoneImport.setup(job.header()))
            .setPrivate(base.createsPrivate(loaded.version()));
    var request = submission(absent, zone).setRestoresKeys(base.restoresKeys()).build();
    return new Creation(job.author().creation(request, loaded.version()));
  }

  private boolean isUnchanged(LoadedZoneText loaded) {
    boolean[] unchanged = {true};
    base.compare(
        loaded.version(),
        change -> {
          unchanged[0] = loaded.isSerialOnly(change) || base.isInherited(change, loaded.version());
          return unchanged[0];
        });
    return unchanged[0] && !base.changesMarks(loaded.version());
  }

  private void warnAboutZonemd(ZoneVersion content) {
    if (!base.isSignedHere() && group.state().primarySource(job.zone()).isEmpty()) {
      ZonemdWarnings.ofPending(content, List.of()).ifPresent(job.tracker()::addRecordWarning);
    }
  }

  /// @param changes empty if the difference is too large for a list
  private void warnAboutLeases(Optional<List<RRsetChange>> changes, ZoneVersion content) {
    Predicate<RRsetChange> untilLease =
        change -> {
          if (change.type() != DHCID || change.after() != null) {
            return true;
          }
          job.tracker()
              .addRecordWarning(
                  FindingCode.LEASES_DELETED
                      .about(
                          change.owner(),
                          0,
                          "the import deletes the records of DHCP clients, such as "
                              + change.owner())
                      .setAdvice(
                          "leases from before a migration stay only if the file contains them")
                      .build());
          return false;
        };
    if (changes.isPresent()) {
      var _ = changes.get().stream().allMatch(untilLease);
    } else {
      base.compare(content, untilLease);
    }
  }

  private Optional<SubmitRequest> difference(List<RRsetChange> changes, ZoneVersion content) {
    if (!base.yieldsUpdateMarks(changes, content)
        || base.version().orElseThrow().isOverlay() != content.isOverlay()) {
      return Optional.empty();
    }
    var message = ImportDiff.message(changes);
    if (message.isEmpty()) {
      return Optional.empty();
    }
    var edit = difference(message.get());
    // The leader may have to raise the serial, which an external signature would not survive.
    edit.setToleratesOtherNames(
        !job.header().getExpectedDigest().isEmpty()
            && !job.header().hasExpectedSerial()
            && (base.isSignedHere() || !content.isSigned()));
    if (changes.stream().allMatch(Soa::isOfSerialAlone)) {
      // The leader would reject the edit of an overlay, because it changes no override.
      edit.clearWithOverrides();
    }
    return Optional.of(edit.build());
  }

  SubmitRequest.Builder difference(RRsetChanges changes) {
    return submission(unmoved(), zoneEdit()).addAllDifference(changes.getChangesList());
  }

  /// Returns the request that replaces the whole zone, without the zone's content.
  SubmitRequest.Builder replacement() {
    return submission(unmoved(), zoneEdit().setReplace(ZoneText.getDefaultInstance()));
  }

  private ZoneEdit.Builder zoneEdit() {
    return ZoneEdit.newBuilder().setOrigin(job.zone().toString());
  }

  private Precondition.Builder unmoved() {
    return Precondition.newBuilder().setOrigin(job.zone().toString()).setSerialIs(base.serial());
  }

  private SubmitRequest.Builder submission(
      Precondition.Builder precondition, ZoneEdit.Builder zone) {
    var request =
        job.author()
            .submission(
                Changeset.newBuilder()
                    .setRequestId(job.header().getRequestId())
                    .setMadeMillis(job.header().getMadeMillis())
                    .setComment(job.header().getComment())
                    .addAllOverride(job.header().getOverrideList())
                    .addPreconditions(precondition)
                    .addZones(zone)
                    .build())
            .setFileAt(job.fileAt())
            .setFromBackup(job.header().getZoneStream())
            .setWithOverrides(true)
            .setLost(job.header().getLost());
    if (job.header().hasJudgedSerial()) {
      request.setJudgedSerial(job.header().getJudgedSerial());
    }
    // After a change from this source, the next refresh does not rely on the recorded serial.
    return isLostReadOnly()
        ? request.setFromPrimary(true).setAuthor(RecoverySerials.AUTHOR).setSource(Source.RECOVERY)
        : request;
  }
}
