package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.EditPreview;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.edit.OverlayRequests;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.edit.ZoneTakeover;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.finding.Overrides;
import io.swarmdns.authority.guard.HarmRules;
import io.swarmdns.authority.settings.AssumedSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Prepares an import like [ZoneImport], and passes its requests to the [EditPreview] instead of
/// the leader. Changes nothing, and needs no leader. Blocks.
public record ImportPreview(GroupContext group) {
  /// The validation of a larger zone would hold the commit lock for too long.
  private static final int VALIDATED_RECORDS_MAX = 100_000;

  /// The other rejections come from concurrent changes or from the size of a difference, and the
  /// import overcomes them with a further attempt.
  private static final Set<Refused.Kind> LASTING =
      EnumSet.of(
          Refused.Kind.MALFORMED,
          Refused.Kind.INVALID,
          Refused.Kind.NOT_ALLOWED,
          Refused.Kind.HAS_PRIMARY,
          Refused.Kind.FOLLOWS_FILE);

  /// The form in which the leader receives the change.
  public enum Form {
    DIFFERENCE,
    WHOLE_ZONE
  }

  /// Receives the result. The zone versions are valid only during the call.
  public interface Reader {
    void unchanged(ImportBase base, LoadedZoneText loaded) throws InterruptedException;

    /// @param stored the zone as the leader would store it, apart from its signatures
    void changed(ImportBase base, LoadedZoneText loaded, ZoneVersion stored, Form form)
        throws InterruptedException;

    /// Receives a file that differs from a zone whose data has another source. The rejection
    /// follows.
    void readOnly(ImportBase base, LoadedZoneText loaded) throws InterruptedException;
  }

  /// Returns the reason why the import would be rejected.
  ///
  /// @param assumed the settings that will exist at the time of the import
  /// @param scope the zones that the author may change
  /// @throws IOException if the text cannot be read
  public Optional<Refused> run(Settings assumed, ZoneImport.Job job, ZoneScope scope, Reader reader)
      throws IOException, InterruptedException {
    try {
      return AssumedSettings.during(assumed, () -> run(job, scope, reader));
    } catch (IOException | InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new AssertionError("the preview declares no other exception", e);
    }
  }

  private Optional<Refused> run(ZoneImport.Job job, ZoneScope scope, Reader reader)
      throws IOException, InterruptedException {
    try (var base = ImportBase.of(job.zone(), job.header(), group)) {
      var rejection = base.rejection(job.header());
      if (rejection.isPresent()) {
        return rejection;
      }
      var requests = new ImportRequests(group, job, base);
      try (var loaded = LoadedZoneText.load(job.source(), job.zone(), base, job.tracker())) {
        if (loaded.refused().isPresent()) {
          return requests.sourceRejection().or(loaded::refused);
        }
        // An unknown view or pool would otherwise conceal the takeover of hidden names.
        var takeover = new ZoneTakeover(group.state()).creationRejection(scope, job.zone());
        return takeover.isPresent() ? takeover : compare(requests, loaded, reader);
      }
    }
  }

  private Optional<Refused> compare(ImportRequests requests, LoadedZoneText loaded, Reader reader)
      throws InterruptedException {
    if (!requests.base().isNew() && requests.isLostReadOnly()) {
      return completeLost(requests, loaded, reader);
    }
    var prepared = requests.prepare(loaded);
    // Clients do not import an unchanged file, so a directory may contain a read-only zone.
    var readOnly = requests.sourceRejection();
    if (readOnly.isPresent() && !(prepared instanceof ImportRequests.Unchanged)) {
      reader.readOnly(requests.base(), loaded);
      return readOnly;
    }
    var outdated = requests.digestRejection(loaded);
    if (outdated.isPresent()) {
      return outdated;
    }
    return switch (prepared) {
      case ImportRequests.Rejected(var refused) -> Optional.of(refused);
      case ImportRequests.Unchanged _ -> {
        reader.unchanged(requests.base(), loaded);
        yield Optional.empty();
      }
      case ImportRequests.Creation(var upload) ->
          check(requests, loaded, new ImportRequests.Change(Optional.empty(), upload), reader);
      case ImportRequests.Change change -> check(requests, loaded, change, reader);
    };
  }

  private Optional<Refused> completeLost(
      ImportRequests requests, LoadedZoneText loaded, Reader reader) throws InterruptedException {
    var outdated = requests.digestRejection(loaded);
    if (outdated.isPresent()) {
      return outdated;
    }
    var base = requests.base();
    var changes = requests.lostChanges(loaded);
    if (changes.isEmpty()) {
      reader.unchanged(base, loaded);
      return Optional.empty();
    }
    var completed =
        SavedZone.editedCopy(base.version().orElseThrow(), changes, group.state().hasher());
    try {
      reader.changed(base, loaded, completed, Form.WHOLE_ZONE);
      return Optional.empty();
    } finally {
      completed.release();
    }
  }

  private Optional<Refused> check(
      ImportRequests requests, LoadedZoneText loaded, ImportRequests.Change change, Reader reader)
      throws InterruptedException {
    var header = requests.job().header();
    var upload = withRequestId(change.upload());
    if (requests.base().isNew() && header.getPlannedPrivate()) {
      upload.getChangesetBuilder().getZonesBuilder(0).setPrivate(true);
    }
    ZoneVersion stored;
    try {
      stored = group.preview().completed(upload.build(), loaded.version());
    } catch (ChangesetRefused e) {
      return Optional.of(e.refused());
    }
    try {
      var refused =
          leaderRejection(change.difference(), upload.build(), stored)
              .filter(it -> LASTING.contains(it.getKind()))
              .filter(it -> !awaitsOtherZone(header, stored, it))
              .or(() -> updatesOfOverlay(header, stored));
      if (refused.isEmpty()) {
        var form = change.difference().isPresent() ? Form.DIFFERENCE : Form.WHOLE_ZONE;
        reader.changed(requests.base(), loaded, stored, form);
      }
      return refused;
    } finally {
      stored.release();
    }
  }

  /// Whether another file of the same plan can remove the cause of a rejection.
  private static boolean awaitsOtherZone(ImportHeader header, ZoneVersion zone, Refused refused) {
    var problem =
        refused.getProblemsList().stream().findFirst().orElse(TextProblem.getDefaultInstance());
    boolean isLoopAcrossZones = problem.getType().equals("ALIAS") && problem.getZonesCount() > 1;
    return (header.getInPlan() && isLoopAcrossZones)
        || (header.getPlannedBase() && refused.equals(OverlayRequests.missingBase(zone.id())));
  }

  /// A new base zone precedes its new overlay, and would receive the overlay's updates in between.
  /// A run with settings files, which plans the guards, prevents that with a reservation.
  private Optional<Refused> updatesOfOverlay(ImportHeader header, ZoneVersion zone) {
    var base = ZoneId.of(zone.origin());
    if (!zone.isOverlay()
        || !header.getPlannedBase()
        || header.hasPlannedGuards()
        || group.state().has(base)) {
      return Optional.empty();
    }
    var harm = HarmRules.updatesReachingBase(group.state().clusterSettings(), zone.id());
    boolean isOverridden = header.getOverrideList().contains(Guard.EXPOSURE.toString());
    return new Overrides(isOverridden ? Set.of(Guard.EXPOSURE) : Set.of())
        .rejection(harm.stream().toList())
        .map(it -> it.setOrigin(zone.id().toString()).build());
  }

  private Optional<Refused> leaderRejection(
      Optional<SubmitRequest> difference, SubmitRequest upload, ZoneVersion stored) {
    var preview = group.preview();
    if (stored.recordCount() > VALIDATED_RECORDS_MAX) {
      return preview.policyRejection(upload, stored);
    }
    // The store would sign a difference, and this node may have no access to the keys.
    return difference.isPresent() && !group.state().isSignedHere(stored.keyOwner())
        ? preview.preview(withRequestId(difference.get()).build(), _ -> {})
        : preview.rejection(upload, stored);
  }

  /// The header of a preview needs no request ID.
  private static SubmitRequest.Builder withRequestId(SubmitRequest request) {
    var builder = request.toBuilder();
    builder
        .getChangesetBuilder()
        .setRequestId(ByteString.copyFrom(new byte[EditRequest.REQUEST_ID_BYTES]));
    return builder;
  }
}
