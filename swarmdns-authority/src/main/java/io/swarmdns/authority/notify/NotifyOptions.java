package io.swarmdns.authority.notify;

import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.Secondary.KeyOverride;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The zones for which a secondary server receives NOTIFY, and the TSIG keys to use. An empty key
/// means that the messages are unsigned.
///
/// @param key the name of the TSIG key for zones without an override
/// @param zones the zones to notify about, including all zones below them; empty for all zones of
///   the default view
/// @param overrides the keys for certain zones and all zones below them
/// @param includesPrivate whether `zones` also covers private zones that the options do not name
public record NotifyOptions(
    Optional<DomainName> key,
    List<ZoneId> zones,
    Map<ZoneId, Optional<DomainName>> overrides,
    boolean includesPrivate) {
  public NotifyOptions {
    zones = List.copyOf(zones);
    overrides = Map.copyOf(overrides);
  }

  public static NotifyOptions of(Secondary setting) {
    var overrides = new HashMap<ZoneId, Optional<DomainName>>();
    setting
        .getKeyOverridesList()
        .forEach(each -> overrides.put(ZoneId.parse(each.getZone()), keyName(each.getKey())));
    return new NotifyOptions(
        keyName(setting.getKey()),
        setting.getZonesList().stream().map(ZoneId::parse).toList(),
        overrides,
        setting.getIncludePrivate());
  }

  /// Returns the names of all TSIG keys that a setting uses.
  public static Stream<String> keys(Secondary setting) {
    var others = setting.getKeyOverridesList().stream().map(KeyOverride::getKey);
    return Stream.concat(Stream.of(setting.getKey()), others)
        .filter(name -> !name.isEmpty())
        .distinct();
  }

  private static Optional<DomainName> keyName(String text) {
    return Optional.of(text).filter(name -> !name.isEmpty()).map(DomainName::parse);
  }

  /// Returns the name of the TSIG key for messages about a zone.
  public Optional<DomainName> keyFor(ZoneId zone) {
    return closest(overrides, zone.origin().upwards().map(zone::withOrigin));
  }

  private Optional<DomainName> closest(
      Map<ZoneId, Optional<DomainName>> keys, Stream<ZoneId> names) {
    return names.filter(keys::containsKey).map(keys::get).findFirst().orElse(key);
  }

  /// Returns whether the options cover a zone, provided that the zone is public.
  public boolean covers(ZoneId zone) {
    if (zones.isEmpty()) {
      return zone.isInDefaultView();
    }
    return zones.stream()
        .anyMatch(it -> it.view().equals(zone.view()) && zone.origin().isAtOrBelow(it.origin()));
  }

  /// Returns whether the options cover a zone even if it is private. As in a grant, the root does
  /// not name a private root zone.
  boolean coversPrivate(ZoneId zone) {
    return covers(zone)
        && (includesPrivate || (names(zone) && !zone.origin().equals(DomainName.ROOT)));
  }

  /// Whether the options mention exactly this zone.
  boolean names(ZoneId zone) {
    return zones.contains(zone) || overrides.containsKey(zone);
  }

  /// Returns the setting with additional zones, which use the given key. All other zones that the
  /// options mention keep their keys.
  public Secondary append(Collection<ZoneId> more, Optional<DomainName> theirKey) {
    if (zones.isEmpty() && !more.stream().allMatch(ZoneId::isInDefaultView)) {
      var all = List.of(ZoneId.of(DomainName.ROOT));
      return new NotifyOptions(key, all, overrides, includesPrivate).append(more, theirKey);
    }
    var keys = new TreeMap<>(overrides);
    zones.forEach(zone -> keys.put(zone, keyFor(zone)));
    more.forEach(zone -> keys.put(zone, theirKey));
    var setting = Secondary.newBuilder().setKey(text(key)).setIncludePrivate(includesPrivate);
    if (!zones.isEmpty()) {
      keys.keySet().stream().map(ZoneId::toString).sorted().forEach(setting::addZones);
    }
    keys.forEach((zone, own) -> {
      // Without a list of zones, only an override records that the zone was named.
      if (zones.isEmpty()
          || !own.equals(closest(keys, zone.origin().upwards().map(zone::withOrigin).skip(1)))) {
        setting.addKeyOverrides(
            KeyOverride.newBuilder().setZone(zone.toString()).setKey(text(own)));
      }
    });
    return setting.build();
  }

  private static String text(Optional<DomainName> key) {
    return key.map(DomainName::toString).orElse("");
  }
}
