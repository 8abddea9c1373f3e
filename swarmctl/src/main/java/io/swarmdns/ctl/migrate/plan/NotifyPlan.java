package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Secondary.KeyOverride;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondarySettingOrBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Plans the secondary servers to which the cluster sends NOTIFY. In SwarmDNS, each secondary
/// server has one list of zones, and the import gives it one TSIG key for each view.
record NotifyPlan(ExistingClusterState cluster, ImportNotes remarks) {
  /// The special address that stands for the servers in each zone's NS records.
  private static final String NAME_SERVERS = "ns";

  private static final int ZONES_MAX = 1_000;

  List<SecondarySetting> missing(List<LegacyZone> zones) {
    var wanted = new TreeMap<String, SecondarySetting.Builder>();
    for (var zone : zones) {
      for (var peer : zone.notifyTargets()) {
        if (!peer.host().isWithin(cluster.hosts())) {
          add(wanted, zone, peer);
        }
      }
      if (zone.notifiesNameServers()) {
        settingFor(wanted, NAME_SERVERS).addZones(zone.origin());
      }
    }
    var privateZones = cluster.privateZones(zones);
    return wanted.values().stream()
        .flatMap(setting -> missing(setting, privateZones).stream())
        .toList();
  }

  private static SecondarySetting.Builder settingFor(
      Map<String, SecondarySetting.Builder> wanted, String address) {
    return wanted.computeIfAbsent(address, _ -> SecondarySetting.newBuilder().setAddress(address));
  }

  private void add(
      Map<String, SecondarySetting.Builder> wanted, LegacyZone zone, RemoteServer peer) {
    if (peer.trust().isPresent()) {
      remarks.add(
          zone.place(),
          "NOTIFY target " + peer.displayText() + " is skipped: nodes cannot send NOTIFY over TLS");
      return;
    }
    var setting = settingFor(wanted, peer.address());
    if (!keyForView(setting, root(zone.origin()), peer.key()).equals(peer.key())) {
      remarks.add(
          zone.place(),
          "NOTIFY target "
              + peer.displayText()
              + " can have only one TSIG key for each view: the different key for this zone is not used");
    }
    if (ZoneOrigins.view(zone.origin()).isEmpty()
        && cluster.secondaries().stream()
            .anyMatch(existing ->
                existing.getAddress().equals(peer.address())
                    && !existing.getKey().equals(peer.key()))) {
      remarks.add(
          zone.place(),
          "NOTIFY target "
              + peer.displayText()
              + " keeps the TSIG key that it has in the cluster; to use another key for a zone, run: swarmctl secondary add --append");
    }
    setting.addZones(zone.origin());
  }

  /// Returns a server's key for a view, after setting it if the server has no zone of that view
  /// yet.
  private static String keyForView(SecondarySetting.Builder setting, String root, String key) {
    if (root.equals(".")) {
      if (setting.getZonesList().stream().noneMatch(zone -> ZoneOrigins.view(zone).isEmpty())) {
        setting.setKey(key);
      }
      return setting.getKey();
    }
    return override(setting, root)
        .orElseGet(() -> setting.addKeyOverridesBuilder().setZone(root).setKey(key).build())
        .getKey();
  }

  private static Optional<KeyOverride> override(SecondarySettingOrBuilder setting, String zone) {
    return setting.getKeyOverridesList().stream()
        .filter(each -> each.getZone().equals(zone))
        .findFirst();
  }

  /// Returns the ID that stands for all zones in a zone's view.
  private static String root(String zone) {
    return ZoneOrigins.inView(".", ZoneOrigins.view(zone));
  }

  /// Returns the setting to store for a secondary server, or an empty list if the server's existing
  /// setting already covers all wanted zones. If a setting exists, its TSIG key is kept and the
  /// wanted zones are added to its zones.
  private List<SecondarySetting> missing(
      SecondarySetting.Builder wanted, Set<String> privateZones) {
    var zones = new TreeSet<String>(wanted.getZonesList());
    for (var existing : cluster.secondaries()) {
      if (existing.getAddress().equals(wanted.getAddress())) {
        var mustBeNamed = existing.getIncludePrivate() ? Set.<String>of() : privateZones;
        if (zones.stream()
            .allMatch(zone -> ZoneHierarchy.covers(existing.getZonesList(), zone, mustBeNamed))) {
          return List.of();
        }
        zones.addAll(existing.getZonesCount() == 0 ? List.of(".") : existing.getZonesList());
        var added =
            wanted.getKeyOverridesList().stream()
                .filter(each -> override(existing, each.getZone()).isEmpty())
                .toList();
        wanted.clear().mergeFrom(existing).addAllKeyOverrides(added);
      }
    }
    var topmost = ZoneHierarchy.topmost(zones, privateZones);
    if (topmost.size() > ZONES_MAX) {
      topmost =
          topmost.stream()
              .map(zone -> privateZones.contains(zone) ? zone : root(zone))
              .distinct()
              .toList();
    }
    return List.of(
        wanted
            .clearZones()
            .addAllZones(topmost.equals(List.of(".")) ? List.of() : topmost)
            .build());
  }

  /// Describes a secondary server's setting for display.
  static String text(SecondarySetting setting) {
    var who =
        setting.getAddress().equals(NAME_SERVERS)
            ? "the servers in the NS records"
            : setting.getAddress().replaceFirst(":53$", "");
    return "send NOTIFY to "
        + who
        + " for "
        + (setting.getZonesCount() == 0
            ? "every zone"
            : ZoneHierarchy.abbreviate(setting.getZonesList()))
        + (setting.getKey().isEmpty() ? "" : ", with key " + setting.getKey())
        + setting.getKeyOverridesList().stream()
            .filter(each -> !each.getKey().isEmpty())
            .map(each -> ", with key " + each.getKey() + " for " + each.getZone())
            .collect(Collectors.joining());
  }
}
