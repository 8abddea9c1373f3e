package io.swarmdns.authority.edit;

import io.swarmdns.authority.edit.ZoneEditRequest.FullZone;
import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.store.NoteRule;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns each whole zone of a request into the version that is stored. Runs on the leader, and
/// blocks while a zone is signed.
public record ZoneCompletion(GroupState state, SubmitRequest request) {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneCompletion.class);

  static final String SETTINGS_IN_TRANSITION =
      "the settings of a deleted zone of this name are being reassigned; retry in a moment";

  /// Takes over the edit's zone versions. A version that needs no change stays the same object.
  ///
  /// @throws IllegalStateException if this node has no access to the signing keys
  /// @throws ChangesetRefused if a zone would not be signed as its sender expects
  public EditRequest complete(EditRequest edit) throws ChangesetRefused {
    if (isComplete() || edit.zones().stream().noneMatch(FullZone.class::isInstance)) {
      return edit;
    }
    refuseIf(edit, this::hasUnexpectedKeys, Refused.Kind.MOVING, SETTINGS_IN_TRANSITION);
    var completed =
        merged(edit)
            .withVersions(state::signed)
            .withVersions(zone -> withCorrectZonemd(zone, LOG::warn));
    refuseIf(
        completed,
        zone -> request.getFromBackup() && !zone.isSigned() && state.isSignedHere(zone.keyOwner()),
        Refused.Kind.INVALID,
        "the restored zone cannot be signed, because the HSM failed; see swarmctl status");
    return completed;
  }

  /// Like [#complete], without the steps that depend on DNSSEC keys. Works on any node.
  EditRequest withoutSigning(EditRequest edit) throws ChangesetRefused {
    return merged(edit).withVersions(zone -> withCorrectZonemd(zone, _ -> {}));
  }

  /// Adds the data that the zones keep from their current versions, or inherit.
  private EditRequest merged(EditRequest edit) throws ChangesetRefused {
    refuseIf(
        edit,
        this::dropsTimedChanges,
        Refused.Kind.INVALID,
        "the zone has timed changes, which a replacement would lose; import the text instead");
    var reach = edit.scope().all() ? Reach.ANY : Reach.PUBLIC_ONLY;
    var completed =
        new PrivacyRules(state)
            .markWholeZones(request, edit)
            .withVersions(this::withKeptNotes)
            .withVersions(zone -> AutomaticChanges.carryOver(state, request, zone, reach));
    return new OverlayRequests(state).complete(request, completed);
  }

  /// The serial, the RRsets of other writers and derived data can all differ from the file for
  /// which a digest was computed.
  private ZoneVersion withCorrectZonemd(ZoneVersion zone, Consumer<String> warnings) {
    if (!UnsignedZonemd.isIn(zone)
        || new EditPolicy(state).isReadOnly(zone.id())
        || isServedFromFile(zone)) {
      return zone;
    }
    var changes = UnsignedZonemd.completed(zone, List.of());
    UnsignedZonemd.removalWarning(zone, changes).ifPresent(warnings);
    return changes.isEmpty() ? zone : SavedZone.edited(zone, changes, state.hasher());
  }

  /// A zone that enters the log with the serial that it already serves must keep its content.
  private boolean isServedFromFile(ZoneVersion zone) {
    try (var served = state.isFromFile(zone.id()) ? state.lease(zone.id()).orElse(null) : null) {
      return served != null && served.get().serial() == zone.serial();
    }
  }

  /// A zone from another placement group or from the signer is stored unchanged.
  private boolean isComplete() {
    return !request.getMove().isEmpty() || request.hasSigning();
  }

  /// Returns whether the completion signs the zone or reads a base zone, which takes too long for
  /// the editor's thread.
  public boolean isSlow(ZoneVersion zone) {
    return !isComplete()
        && (state.isSignedHere(zone.id()) || zone.isOverlay() || state.isOverlay(zone.id()));
  }

  /// Unlike an import, the text in a changeset is not merged with the zone's notes.
  private boolean dropsTimedChanges(ZoneVersion zone) {
    if (request.getChangeset().getZonesList().stream()
        .allMatch(edit -> edit.getReplace().getText().isEmpty())) {
      return false;
    }
    try (var current = request.getFromPrimary() ? null : state.lease(zone.id()).orElse(null)) {
      return current != null && !TimedNotes.changes(current.get().notes()).isEmpty();
    }
  }

  /// An import has merged the notes already, in order to compute its plan.
  private ZoneVersion withKeptNotes(ZoneVersion zone) {
    try (var current = request.getFromPrimary() ? state.lease(zone.id()).orElse(null) : null) {
      return current == null
          ? zone
          : NoteRule.KEPT_BY_TRANSFER.carryOver(current.get(), zone, state.hasher());
    }
  }

  /// The sender assigns or detaches a deleted zone's keys before it creates the zone. If the sender
  /// runs an earlier release, this node may not have applied that entry yet.
  private boolean hasUnexpectedKeys(ZoneVersion zone) {
    var keys = state.deletedZoneKeys(zone.id());
    return !state.has(zone.id())
        && !keys.belongToSecondaryZone()
        && keys.areAssigned() != request.getRestoresKeys();
  }

  private static void refuseIf(
      EditRequest edit, Predicate<ZoneVersion> isRefused, Refused.Kind kind, String problem)
      throws ChangesetRefused {
    for (var change : edit.zones()) {
      if (change instanceof FullZone whole && isRefused.test(whole.version())) {
        edit.release();
        throw new ChangesetRefused(kind, whole.zone(), problem);
      }
    }
  }
}
