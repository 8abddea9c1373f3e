package io.swarmdns.authority.edit;

import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps private zones private on the leader. Zone files and transfers cannot contain the
/// [PrivacyMark], so the leader adds the mark to each whole zone that needs it. The leader then
/// checks the result of every edit, because a zone's privacy can change while an edit is prepared.
public record PrivacyRules(GroupContents state) {
  /// Returns a copy of the edit in which each whole zone that must be private has the mark.
  public EditRequest markWholeZones(SubmitRequest request, EditRequest edit) {
    return edit.withVersions(
        zone -> needsMark(request, edit, zone) ? PrivacyMark.marked(zone, state.hasher()) : zone);
  }

  private boolean needsMark(SubmitRequest request, EditRequest edit, ZoneVersion zone) {
    var id = zone.id();
    int index = edit.zones().stream().map(ZoneEditRequest::zone).toList().indexOf(id);
    if (request.getChangeset().getZones(index).getPrivate()) {
      return true;
    }
    if (state.has(id)) {
      return hasMark(id);
    }
    // Only an administrator can create a public zone under the name of a private zone.
    return !(edit.source() instanceof EditSource.User) && state.clusterSettings().isPrivate(id);
  }

  private boolean hasMark(ZoneId id) {
    try (var zone = state.lease(id).orElse(null)) {
      return zone != null && zone.get().isPrivate();
    }
  }

  /// An overlay becomes private without a request if its base is private.
  private static boolean isPrivateOverlay(@Nullable ZoneVersion zone) {
    return zone != null && zone.isPrivate() && zone.isOverlay();
  }

  /// Whether the zone is private before or after the edit.
  boolean concernsPrivateZone(ZoneEditRequest edit) {
    return edit instanceof ZoneEditRequest.Privacy
        || edit instanceof ZoneEditRequest.FullZone whole && whole.version().isPrivate()
        || state.clusterSettings().isPrivate(edit.zone())
        || hasMark(edit.zone());
  }

  /// Returns a rejection if an ordinary edit would make an existing zone public or private.
  Optional<Refused> rejection(EditRequest request, Proposal proposal) {
    if (request.zones().getFirst() instanceof ZoneEditRequest.Privacy) {
      return Optional.empty();
    }
    return proposal.privacyChanges().stream()
        .filter(zone -> !state.isFromFile(zone)) // The zone is entering the replicated log.
        .filter(zone -> !isPrivateOverlay(proposal.version(zone)))
        .findFirst()
        .map(zone ->
            ZoneMessages.refused(
                Refused.Kind.PRECONDITION,
                zone.toString(),
                "the change would alter whether the existing zone is private",
                "retry, or first run swarmctl zone set "
                    + ShellCommand.word(zone)
                    + " with --private or --public"));
  }
}
