package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.PrimaryServerText;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;

/// Enforces the rules for zones that follow a zone file, which means that their data is loaded from
/// that file. Such a zone can be changed only through its file, and a zone file cannot change any
/// other zone.
public final class ZoneFileRules {
  private ZoneFileRules() {}

  /// Returns a rejection if the zone does not accept an edit from the given source.
  ///
  /// @param fileAt the node that has the zone file from which the edit comes; empty if the edit
  ///   does not come from a file
  public static Optional<Refused> rejection(GroupState state, ZoneId zone, String fileAt) {
    var followed = state.followedAt(zone).orElse("");
    var primary = state.primarySource(zone);
    if (primary.isPresent()) {
      return Optional.of(
          Refusals.of(
              Refused.Kind.HAS_PRIMARY,
              zone,
              PrimaryServerText.readOnlyReason(zone, primary.get()),
              fileAt.isEmpty() ? "" : "or remove the zone file"));
    }
    var placed = state.settings().placedZones().get(zone);
    if (placed != null && !fileAt.isEmpty()) {
      return Optional.of(
          Refusals.of(
              Refused.Kind.FOLLOWS_FILE,
              zone,
              "the zone is in placement group "
                  + placed.getGroup()
                  + ", but only zones in group 0 can follow a zone file",
              "remove the zone file, or first run: swarmctl zone move "
                  + ShellCommand.word(zone)
                  + " 0"));
    }
    if (followed.equals(fileAt)) {
      return Optional.empty();
    }
    return Optional.of(
        followed.isEmpty()
            ? Refusals.of(
                Refused.Kind.FOLLOWS_FILE,
                zone,
                "the zone already exists and does not follow a zone file",
                "remove the zone file, or make the zone follow the file with: swarmctl zone follow "
                    + ShellCommand.word(zone)
                    + " --node "
                    + ShellCommand.word(fileAt))
            : Refusals.of(
                Refused.Kind.FOLLOWS_FILE,
                zone,
                "the zone follows a zone file on node " + followed,
                "edit that file, or detach the zone from it with: swarmctl zone release "
                    + ShellCommand.word(zone)));
  }
}
