package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Imports a zone from zone file text. If the zone exists and the difference is small enough, only
/// the difference is submitted, on the condition that the zone has not changed since the
/// comparison. Otherwise the whole zone is sent to the leader. If the zone changes during the
/// import, the comparison is repeated, unless the client specified an expected serial. The methods
/// block.
///
/// @param group the placement group that holds the zones
/// @param settings the writer for that group's own settings
/// @param names the zone name registry of that group
public record ZoneImport(GroupContext group, SettingsWriter settings, ZoneNameRegistry names) {
  /// The maximum number of attempts to import a zone that is being changed concurrently.
  private static final int ATTEMPTS_MAX = 4;

  private static final long SETTLE_MILLIS = 50;

  /// Builds the request to the leader on behalf of the importing client.
  @FunctionalInterface
  public interface Author {
    SubmitRequest.Builder submission(Changeset changeset);

    /// Judges and completes the request that creates a zone with this content.
    default SubmitRequest creation(SubmitRequest request, ZoneVersion content) {
      return request;
    }
  }

  /// The parameters of one import.
  ///
  /// @param header the zone name, the request ID and the preconditions
  /// @param fileAt the node that has the zone file, if the zone follows that file; otherwise empty
  /// @param tracker receives the progress of the import
  public record Job(
      Author author,
      ImportHeader header,
      ZoneId zone,
      ZoneSource source,
      String fileAt,
      ImportTracker tracker) {}

  /// Returns the settings for the zone that an import creates. A restored zone keeps its privacy.
  public static ZoneSetup setup(ImportHeader header) {
    boolean isRestore = header.hasRestoreKeys() || header.getZoneStream();
    return isRestore ? header.getSetup().toBuilder().setPublic(true).build() : header.getSetup();
  }

  /// Runs an import and returns its outcome.
  ///
  /// @throws IOException if the text cannot be read
  public EditOutcome run(Job job) throws IOException, InterruptedException {
    if (job.header().getPlannedView() || job.header().hasPlannedPrivate()) {
      return EditOutcome.rejected(
          Refused.Kind.MALFORMED,
          job.zone(),
          "planned_view and planned_private apply only to the plan of an import",
          "");
    }
    EditOutcome outcome = new EditOutcome.Unknown("the import was not attempted");
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      settings.awaitApplied(group.log().status().committedIndex());
      try (var base = ImportBase.of(job.zone(), job.header(), group)) {
        var known = earlierOutcome(job);
        if (known.isPresent()) {
          return known.get();
        }
        outcome = attempt(job, base);
      }
      if (!isConflict(job, outcome)) {
        return outcome;
      }
      // If the client expects a certain serial, a concurrent change fails the import. The exception
      // is a zone that the cluster signs or steers: the change might affect only signatures or
      // derived data, which the next attempt detects.
      if (job.header().hasExpectedSerial()
          && !AutomaticChanges.occurIn(group.state(), job.zone())) {
        return EditOutcome.rejected(
            Refused.Kind.SERIAL,
            job.zone(),
            "the zone was changed by another request during the import",
            "");
      }
      if (isBeingCreated(outcome)) {
        Thread.sleep(SETTLE_MILLIS << i); // The other request has not been committed yet.
      }
    }
    if (job.header().hasFields() && !job.header().hasExpectedSerial()) {
      return EditOutcome.rejected(
          Refused.Kind.STALE,
          job.zone(),
          "other changes of the zone have interrupted every attempt",
          "pause the other writers, and retry");
    }
    return isBeingCreated(outcome)
        ? EditOutcome.rejected(
            Refused.Kind.MOVING,
            job.zone(),
            "another request is currently creating the zone",
            "retry in a moment")
        : outcome;
  }

  private Optional<EditOutcome> earlierOutcome(Job job) {
    return group.earlierOutcome(job.header().getRequestId());
  }

  private static boolean isBeingCreated(EditOutcome outcome) {
    return outcome instanceof EditOutcome.Rejected(var refused)
        && refused.getKind() == Refused.Kind.ZONE_EXISTS;
  }

  private static boolean isConflict(Job job, EditOutcome outcome) {
    return outcome instanceof EditOutcome.Rejected(var refused)
        && switch (refused.getKind()) {
          case PRECONDITION, STALE -> true;
          case ZONE_EXISTS -> !job.header().getMustBeNew(); // exists now, or will shortly
          default -> false;
        };
  }

  private EditOutcome attempt(Job job, ImportBase base) throws IOException, InterruptedException {
    var requests = new ImportRequests(group, job, base);
    var rejection = base.rejection(job.header()).or(requests::sourceRejection);
    if (rejection.isPresent()) {
      return unlessRepeated(job, rejection.get());
    }
    try (var loaded = LoadedZoneText.load(job.source(), job.zone(), base, job.tracker())) {
      if (loaded.refused().isPresent()) {
        return new EditOutcome.Rejected(loaded.refused().get());
      }
      var outdated = requests.digestRejection(loaded);
      if (outdated.isPresent()) {
        return unlessRepeated(job, outdated.get());
      }
      if (!base.isNew() && requests.isLostReadOnly()) {
        return completeLost(requests, loaded);
      }
      return switch (requests.prepare(loaded)) {
        case ImportRequests.Rejected(var refused) -> new EditOutcome.Rejected(refused);
        case ImportRequests.Unchanged _ -> unchanged();
        case ImportRequests.Creation(var upload) -> create(job, base, loaded, upload);
        case ImportRequests.Change change -> change(job, base, loaded, change);
      };
    }
  }

  /// A rejection might be due to an earlier attempt of the same request, because a change becomes
  /// visible shortly before its outcome is recorded. Waits for that outcome.
  private EditOutcome unlessRepeated(Job job, Refused rejection) throws InterruptedException {
    Thread.sleep(SETTLE_MILLIS);
    return earlierOutcome(job).orElse(new EditOutcome.Rejected(rejection));
  }

  /// Keeps the newer content of a lost zone that has already been transferred or produced again.
  private EditOutcome completeLost(ImportRequests requests, LoadedZoneText loaded)
      throws InterruptedException {
    var current = requests.base().version().orElseThrow();
    var changes = requests.lostChanges(loaded);
    if (changes.stream().allMatch(Soa::isOfSerialAlone)) {
      var edit = requests.difference(ZoneMessages.message(changes));
      return changes.isEmpty()
          ? unchanged()
          : Submissions.await(group.leader().submit(edit.build()));
    }
    // Unlike a difference, a whole zone can keep the serial of the primary server.
    var completed = SavedZone.editedCopy(current, changes, group.state().hasher());
    try {
      return send(requests.job(), requests.replacement(), completed);
    } finally {
      completed.release();
    }
  }

  private EditOutcome unchanged() {
    return new EditOutcome.Committed(group.state().position().index(), List.of(), false);
  }

  private EditOutcome create(Job job, ImportBase base, LoadedZoneText loaded, SubmitRequest upload)
      throws InterruptedException {
    if (base.restoresKeys()) {
      var refused = names.lifetimes().prepareRestore(upload.getAuthor(), job.zone());
      if (refused.isPresent()) {
        return new EditOutcome.Rejected(refused.get());
      }
    }
    // A lagging node might learn of a deletion in another group only while it reserves the name.
    return names.withNames(
        upload,
        () ->
            base.hasMissedDeletion()
                ? EditOutcome.rejected(
                    Refused.Kind.STALE,
                    job.zone(),
                    "a zone of this name was deleted during the import",
                    "retry")
                : sendNew(job, upload.toBuilder(), loaded));
  }

  private EditOutcome sendNew(Job job, SubmitRequest.Builder edit, LoadedZoneText loaded)
      throws InterruptedException {
    var refused =
        job.header().getRestoreKeys()
            ? names.lifetimes().restoreSteering(edit.getAuthor(), job.zone())
            : Optional.<Refused>empty();
    if (refused.isPresent()) {
      return new EditOutcome.Rejected(refused.get());
    }
    var outcome = send(job, edit.setRestoresZone(job.header().getRestoreKeys()), loaded.version());
    if (edit.getRestoresZone() && outcome instanceof EditOutcome.Committed) {
      // After a failure, the zone is not delegated, which is reported as for any other zone.
      var _ = names.lifetimes().restoreDelegation(edit.getAuthor(), job.zone());
    }
    return outcome;
  }

  private EditOutcome change(
      Job job, ImportBase base, LoadedZoneText loaded, ImportRequests.Change change)
      throws InterruptedException {
    var edit = change.upload().toBuilder();
    if (base.becomesPrivate(loaded.version())) {
      if (names.isMoving(job.zone())) { // Only the change of privacy would succeed.
        return new EditOutcome.Rejected(ZoneMessages.moving(job.zone()));
      }
      var outcome = names.privacy().makePrivate(edit.getAuthor(), job.zone());
      if (!(outcome instanceof EditOutcome.Committed)) {
        return outcome;
      }
    }
    if (change.difference().isPresent()) {
      var outcome = Submissions.await(group.leader().submit(change.difference().get()));
      if (!outcome.isTooLarge()) { // The leader may have added signatures or derived data.
        return outcome;
      }
    }
    var outcome = send(job, edit, loaded.version());
    if (outcome instanceof EditOutcome.Committed && loaded.version().isPrivate()) {
      // A new overlay inherits the privacy of its base. After a failure, OrphanCleaner adds the
      // setting.
      var _ = names.privacy().addSetting(edit.getAuthor(), job.zone());
    }
    return outcome;
  }

  private EditOutcome send(Job job, SubmitRequest.Builder edit, ZoneVersion content)
      throws InterruptedException {
    try (var stream = SpooledZone.of(content, group.state())) {
      if (!stream.isSmall()) {
        var request = job.header().getRequestId();
        job.tracker().replicating(stream.bytes(), () -> group.state().uploadedBytes(request));
      }
      return stream.submit(edit, group.leader());
    } catch (IOException e) {
      return EditOutcome.rejected(
          Refused.Kind.DISK_FULL,
          job.zone(),
          "cannot write the zone to a temporary file on this node: " + ExceptionText.of(e),
          "free up disk space on this node, or use another node");
    }
  }
}
