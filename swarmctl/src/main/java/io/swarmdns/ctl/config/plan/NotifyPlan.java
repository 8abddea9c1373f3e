package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.config.ImportNotes;
import io.swarmdns.ctl.config.LegacyZone;
import io.swarmdns.ctl.config.RemoteServer;
import io.swarmdns.proto.SecondarySetting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// Who is to be told of changes: a secondary has one key here, and its zones are a list.
record NotifyPlan(ExistingClusterState cluster, ImportNotes remarks) {
  /// As the swarm calls the servers in each zone's NS records.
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
    return wanted.values().stream().flatMap(setting -> missing(setting).stream()).toList();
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
          peer.displayText() + " is told by TLS: nodes cannot, so it is not told by them");
      return;
    }
    boolean isNew = !wanted.containsKey(peer.address());
    var setting = settingFor(wanted, peer.address());
    if (isNew) {
      setting.setKey(peer.key());
    }
    if (!setting.getKey().equals(peer.key())) {
      remarks.add(
          zone.place(),
          peer.displayText()
              + " has one key here for all it is told: this zone's is another, and not"
              + " used");
    }
    setting.addZones(zone.origin());
  }

  /// What is there stays, with more zones.
  private List<SecondarySetting> missing(SecondarySetting.Builder wanted) {
    var zones = new TreeSet<String>(wanted.getZonesList());
    for (var existing : cluster.secondaries()) {
      if (existing.getAddress().equals(wanted.getAddress())) {
        if (existing.getZonesCount() == 0 || areWithin(zones, existing.getZonesList())) {
          return List.of();
        }
        zones.addAll(existing.getZonesList());
        wanted.setKey(existing.getKey());
      }
    }
    var topmost = ZoneHierarchy.topmost(zones);
    return List.of(
        wanted.clearZones().addAllZones(topmost.size() > ZONES_MAX ? List.of() : topmost).build());
  }

  private static boolean areWithin(Collection<String> zones, List<String> others) {
    return new ArrayList<>(zones)
        .stream()
            .allMatch(zone ->
                others.contains(zone) || ZoneHierarchy.ancestors(zone).anyMatch(others::contains));
  }

  /// For people.
  static String text(SecondarySetting setting) {
    var who =
        setting.getAddress().equals(NAME_SERVERS)
            ? "the servers in NS records"
            : setting.getAddress().replaceFirst(":53$", "");
    return "tell "
        + who
        + " of changes to "
        + (setting.getZonesCount() == 0
            ? "every zone"
            : ZoneHierarchy.abbreviate(setting.getZonesList()))
        + (setting.getKey().isEmpty() ? "" : ", with key " + setting.getKey());
  }
}
