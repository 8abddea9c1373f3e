package io.swarmdns.authority.edit;

import io.swarmdns.zone.name.DomainName;
import java.util.List;

/// Which zones an author may edit: these and all below them.
///
/// @param all whether it is every zone
public record ZoneScope(boolean all, List<DomainName> zones) {
  /// Every zone.
  public static final ZoneScope ALL = new ZoneScope(true, List.of());

  public ZoneScope {
    zones = List.copyOf(zones);
  }

  public boolean allows(DomainName origin) {
    return all || zones.stream().anyMatch(origin::isAtOrBelow);
  }
}
