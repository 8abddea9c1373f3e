package io.swarmdns.authority.acl;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SettingsLookup;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.view.Views;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the records of a public zone that belong inside a private zone below it. Clients without a
/// query grant get such records, because the private zone does not exist for them.

public final class PrivateChildren {
  private static final SettingsLookup<NavigableMap<DomainName, List<ZoneId>>> BY_ORIGIN =
      new SettingsLookup<>(
          Kind.PRIVATE_ZONE,
          all ->
              all.stream()
                  .map(setting -> ZoneId.parse(setting.getKey().getName()))
                  .collect(
                      Collectors.groupingBy(ZoneId::origin, TreeMap::new, Collectors.toList())));

  private PrivateChildren() {}

  /// Returns the private zones below a zone that one view serves together with it, including
  /// deleted ones.
  public static Stream<ZoneId> of(Settings settings, ZoneId parent) {
    var views = ViewSettings.views(settings);
    return settings.lookup(BY_ORIGIN).tailMap(parent.origin(), false).values().stream()
        .flatMap(List::stream)
        .takeWhile(child -> child.origin().isAtOrBelow(parent.origin()))
        .filter(
            child -> serves(views, parent.view(), child) || serves(views, child.view(), parent));
  }

  /// Returns the origins of the private zones, and all names above them.
  public static Set<DomainName> enclosingNames(Settings settings) {
    return settings.lookup(BY_ORIGIN).keySet().stream()
        .flatMap(DomainName::upwards)
        .collect(Collectors.toSet());
  }

  private static boolean serves(Views views, String view, ZoneId zone) {
    return views.resolve(view, zone.origin(), zone::equals).isPresent();
  }

  /// Returns whether a record inside the child is meant for the parent zone: the delegation, its
  /// glue, or a challenge that a public CA must see (RFC 8555 §8.4).
  ///
  /// @param nameServers the targets of the delegation
  public static boolean belongsInParent(
      ZoneId child, DomainName owner, int type, Collection<DomainName> nameServers) {
    return ChallengeNames.asDns01(owner).isPresent()
        || switch (type) {
          case RrType.NS, RrType.DS -> owner.equals(child.origin());
          case RrType.A, RrType.AAAA -> nameServers.contains(owner);
          default -> false;
        };
  }

  /// Returns the targets of a zone's NS records at a name. The caller holds a lease on the zone.
  public static List<DomainName> nameServers(ZoneVersion zone, DomainName cut, OwnerLookup lookup) {
    var rrset = DerivedData.authored(zone, cut, lookup).get(RrType.NS);
    return rrset == null
        ? List.of()
        : rrset.records().stream().map(data -> DomainName.ofWire(data, 0, data.length)).toList();
  }
}
