package io.swarmdns.authority.acl;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.OfferedCatalog;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Set;

/// The zones that a grant or a catalog covers: the listed zones, and the zones below them in the
/// same view.
///
/// @param includesPrivate whether the selection also covers private zones that it does not list
public record ZoneSelection(Set<ZoneId> zones, boolean includesPrivate) {
  /// Parses a stored list of zones. An empty list stands for the root of the default view.
  public static ZoneSelection parse(List<String> zones, boolean includesPrivate) {
    return new ZoneSelection(AclRule.parseZones(zones), includesPrivate);
  }

  /// Returns whether a catalog lists private zones. Transfers and NOTIFY treat such a catalog as
  /// private, so that a secondary server for all public zones does not learn the names of its
  /// members.
  public static boolean listsPrivateZones(Settings settings, ZoneId catalog) {
    return settings
        .get(Kind.OFFERED_CATALOG, catalog.toString())
        .filter(setting -> listsPrivateZones(settings, setting.getOfferedCatalog()))
        .isPresent();
  }

  public static boolean listsPrivateZones(Settings settings, OfferedCatalog catalog) {
    return catalog.getIncludePrivate()
        || catalog.getListedPrivate()
        || catalog.getZonesList().stream().map(ZoneId::parse).anyMatch(settings::isPrivate);
  }

  /// Returns whether the selection covers a zone, provided that the zone is public.
  public boolean coversPublic(ZoneId zone) {
    return zone.origin().upwards().map(zone::withOrigin).anyMatch(zones::contains);
  }

  /// Returns whether the selection covers a zone even if the zone is private. The root stands for
  /// all zones of a view, so listing it does not select a private root zone.
  public boolean coversPrivate(ZoneId zone) {
    return includesPrivate
        ? coversPublic(zone)
        : zones.contains(zone) && !zone.origin().equals(DomainName.ROOT);
  }
}
