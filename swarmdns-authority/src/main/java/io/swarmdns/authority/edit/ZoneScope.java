package io.swarmdns.authority.edit;

import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;

/// The zones that an author is allowed to edit: the listed zones and all zones below them.
///
/// @param all whether the author is allowed to edit every record of every zone
public record ZoneScope(boolean all, List<DomainName> zones) {
  /// The scope that permits edits of every zone.
  public static final ZoneScope ALL = new ZoneScope(true, List.of());

  /// The maximum number of zones in a request's scope. Further zones are ignored.
  private static final int ZONES_ALLOWED_MAX = 1_000;

  public ZoneScope {
    zones = List.copyOf(zones);
  }

  /// Returns the zones that the request's author is allowed to edit.
  static ZoneScope of(SubmitRequest request) {
    if (request.getAllZonesAllowed()) {
      return ALL;
    }
    var zones = new ArrayList<DomainName>();
    for (var zone : request.getZonesAllowedList().stream().limit(ZONES_ALLOWED_MAX).toList()) {
      try {
        zones.add(DomainName.parse(zone));
      } catch (IllegalArgumentException e) {
        // An invalid zone name grants no access.
      }
    }
    return new ZoneScope(false, zones);
  }

  /// Returns the scope of an author who may edit only some names or types in these zones. The
  /// limits for restricted authors apply even if the scope includes every zone.
  public ZoneScope restricted() {
    return all ? new ZoneScope(false, List.of(DomainName.ROOT)) : this;
  }

  /// A list of zones covers only the default view.
  public boolean allows(ZoneId zone) {
    return all || (zone.isInDefaultView() && zones.stream().anyMatch(zone.origin()::isAtOrBelow));
  }
}
