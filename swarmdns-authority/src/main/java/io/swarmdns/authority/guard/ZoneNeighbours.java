package io.swarmdns.authority.guard;

import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;

/// The other zones that the clients of a zone can query.
public final class ZoneNeighbours {
  private ZoneNeighbours() {}

  /// Returns the zone that answers a name. The clients of a public zone in the default view cannot
  /// query private zones.
  private static Optional<ZoneId> closest(GroupContents state, ZoneId own, DomainName name) {
    var settings = state.clusterSettings();
    boolean isInternal = settings.isPrivate(own) || !own.isInDefaultView();
    return ViewSettings.views(settings)
        .closest(
            own.view(),
            name,
            id -> state.existsInAnyGroup(id) && (isInternal || !settings.isPrivate(id)));
  }

  /// Returns the zone whose apex is the name.
  public static Optional<ZoneId> at(GroupContents state, ZoneId own, DomainName name) {
    return closest(state, own, name).filter(zone -> zone.origin().equals(name));
  }
}
