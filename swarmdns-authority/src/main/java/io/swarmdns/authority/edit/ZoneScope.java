package io.swarmdns.authority.edit;

import io.swarmdns.authority.acl.ApiKeyScope;
import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// The zones that an author is allowed to edit.
///
/// @param all whether the author is allowed to edit every record of every zone
/// @param selection the author's zones, unless `all` is set
public record ZoneScope(boolean all, ZoneSelection selection) {

  /// The scope that permits edits of every zone.
  public static final ZoneScope ALL = new ZoneScope(true, new ZoneSelection(Set.of(), false));

  public static final ZoneScope NONE = new ZoneScope(false, ALL.selection);

  /// The maximum number of zones in a request's scope. Further zones are ignored.
  private static final int ZONES_ALLOWED_MAX = 1_000;

  /// Returns the scope of a credential.
  ///
  /// @param zones zone IDs that were validated before they were stored; empty for all zones
  public static ZoneScope of(List<String> zones, boolean includesPrivate) {
    return zones.isEmpty()
        ? ALL
        : new ZoneScope(false, ZoneSelection.parse(zones, includesPrivate));
  }

  /// Returns the zones that the request's author is allowed to edit.
  static ZoneScope of(SubmitRequest request) {
    if (request.getAllZonesAllowed()) {
      return ALL;
    }
    var zones = new HashSet<ZoneId>();
    for (var zone : request.getZonesAllowedList().stream().limit(ZONES_ALLOWED_MAX).toList()) {
      try {
        zones.add(ZoneId.parse(zone));
      } catch (IllegalArgumentException e) {
        // An invalid zone name grants no access.
      }
    }
    return new ZoneScope(false, new ZoneSelection(zones, request.getIncludePrivate()));
  }

  /// Returns the text of the listed zones, which is empty for [#ALL].
  public List<String> zoneTexts() {
    return selection.zones().stream().sorted().map(ZoneId::toString).toList();
  }

  /// Whether the scope covers the zone, provided that the zone is public.
  public boolean allows(ZoneId zone) {
    return all || selection.coversPublic(zone);
  }

  /// Whether the scope covers the zone even if the zone is private.
  public boolean allowsPrivate(ZoneId zone) {
    return all || selection.coversPrivate(zone);
  }

  public boolean allows(ZoneId zone, Predicate<ZoneId> isPrivate) {
    return allowsPrivate(zone) || (allows(zone) && !isPrivate.test(zone));
  }

  /// Whether the author may learn about the zone. All other zones are hidden.
  public boolean sees(ZoneId zone, Predicate<ZoneId> isPrivate) {
    return allows(zone, isPrivate) || (zone.isInDefaultView() && !isPrivate.test(zone));
  }

  /// Limits the records of an [AutomaticPtrs#SOURCES] note. A forward zone that becomes private
  /// must not reveal its names to an author who cannot read it.
  public List<byte[]> limitPtrSources(List<byte[]> records) {
    return records.stream()
        .map(record -> {
          var source = AutomaticPtrs.source(record);
          return allowsPrivate(source) ? record : AutomaticPtrs.asPublicOnly(record);
        })
        .toList();
  }

  /// Selects the zones in which a caller with this scope may read every record.
  ///
  /// @param apiKey the name of the caller's API key, or empty
  public Predicate<ZoneId> readable(Settings settings, String apiKey) {
    boolean isLimitedToNames =
        settings
            .get(SettingKey.Kind.API_KEY, apiKey)
            .filter(key -> !new ApiKeyScope(key.getApiKey()).coversWholeZones())
            .isPresent();
    return zone -> !isLimitedToNames && allows(zone, settings::isPrivate);
  }
}
