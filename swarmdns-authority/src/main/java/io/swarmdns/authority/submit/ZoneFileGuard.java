package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.PrimaryServerText;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;

/// Who may edit a zone that follows a file: that file, and nothing else; and a file edits no zone
/// that does not follow it.
public final class ZoneFileGuard {
  private ZoneFileGuard() {}

  /// What stands against an edit.
  ///
  /// @param fileAt the node whose file the edit comes from; empty: from no file
  public static Optional<Refused> rejection(GroupState state, DomainName origin, String fileAt) {
    var followed = state.followedAt(origin).orElse("");
    var primary = state.primarySource(origin);
    if (primary.isPresent()) {
      return Optional.of(
          Refusals.of(
              Refused.Kind.HAS_PRIMARY,
              origin,
              PrimaryServerText.readOnlyReason(origin, primary.get()),
              fileAt.isEmpty() ? "" : "or take the file away"));
    }
    var placed = state.settings().placedZones().get(origin);
    if (placed != null && !fileAt.isEmpty()) {
      return Optional.of(
          Refusals.of(
              Refused.Kind.FOLLOWS_FILE,
              origin,
              "the zone is in placement group "
                  + placed.getGroup()
                  + ", and only zones of group 0 follow files",
              "take the file away, or first swarmctl zone move " + origin + " 0"));
    }
    if (followed.equals(fileAt)) {
      return Optional.empty();
    }
    return Optional.of(
        followed.isEmpty()
            ? Refusals.of(
                Refused.Kind.FOLLOWS_FILE,
                origin,
                "the zone is there and follows no file",
                "take the file away, or let the zone follow it with swarmctl zone follow "
                    + origin
                    + " --node "
                    + fileAt)
            : Refusals.of(
                Refused.Kind.FOLLOWS_FILE,
                origin,
                "the zone follows a file at node " + followed,
                "edit that, or let the zone go with swarmctl zone release " + origin));
  }
}
