package io.swarmdns.ctl.apply;

import io.swarmdns.ctl.steer.SteeringFiles;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.IgnoredRecords;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlannedGuards;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.TextRefused;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Describes the declared settings in the header of an import, so that its preview judges the state
/// in which it will run.
public final class PlannedSettings {
  private final Declarations all;
  private final List<Setting> shared;
  private final boolean prunesZones;
  private final Map<String, DeclaredZone> zones = new HashMap<>();
  private final Map<String, List<String>> steeringRecords = new HashMap<>();

  /// The declared delegations, by the closest zone above them that the files know.
  private final Map<String, Map<String, Boolean>> delegations = new HashMap<>();

  /// @param shared the shared settings that the request adds or changes
  PlannedSettings(ApplySettingsRequest request, Set<String> zoneFiles, List<Setting> shared) {
    this.shared = shared;
    all = request.getSettings();
    prunesZones =
        request.getPruneList().contains("zones")
            || (request.getPruneScope() && all.getManagesCount() > 0);
    zoneFiles.forEach(zone -> zones.put(canonical(zone), DeclaredZone.getDefaultInstance()));
    all.getZonesList().forEach(zone -> zones.put(canonical(zone.getName()), zone));
    zones.forEach(this::addDelegation);
    all.getPoolsList()
        .forEach(each -> addRecord(each.getPool().getZone(), "POOL " + each.getPool().getName()));
    all.getPoliciesList()
        .forEach(
            each -> addRecord(each.getPolicy().getZone(), "STEER " + each.getPolicy().getName()));
  }

  /// The node reports an invalid name, with its position.
  private static String canonical(String zone) {
    try {
      return zone.isEmpty() ? "" : OwnerText.zone(zone).toString();
    } catch (TextRefused _) {
      return zone;
    }
  }

  private void addDelegation(String child, DeclaredZone declared) {
    if (declared.hasDelegate()) {
      upwards(ZoneOrigins.origin(child)).stream()
          .skip(1)
          .map(name -> ZoneOrigins.inView(name, ZoneOrigins.view(child)))
          .filter(zones::containsKey)
          .findFirst()
          .ifPresent(parent ->
              delegations
                  .computeIfAbsent(parent, _ -> new HashMap<>())
                  .put(child, declared.getDelegate()));
    }
  }

  /// Returns a name and the names above it, without the root.
  private static List<String> upwards(String origin) {
    var names = new ArrayList<String>();
    for (var name = origin;
        !name.isEmpty();
        name = name.contains(".") ? name.substring(name.indexOf('.') + 1) : "") {
      names.add(name);
    }
    return names;
  }

  private void addRecord(String zone, String record) {
    steeringRecords.computeIfAbsent(canonical(zone), _ -> new ArrayList<>()).add(record);
  }

  private DeclaredZone declared(String zone) {
    return zones.getOrDefault(zone, DeclaredZone.getDefaultInstance());
  }

  public void addTo(ImportHeader.Builder header) {
    var zone = canonical(header.getOrigin());
    var origin = ZoneOrigins.origin(zone);
    var view = ZoneOrigins.view(zone);
    var declared = declared(zone);
    header.setOmitsUpdates(true).setPlannedGuards(guards(origin, view));
    for (var setting : shared) {
      // Views, grants and secondary servers matter only to a zone in a view.
      if (setting.hasSteering()
          ? SteeringFiles.isUsable(setting.getSteering(), zone)
          : setting.hasSwarm() || !view.isEmpty()) {
        header.addPlannedSettings(setting);
      }
    }
    header.putAllPlannedDelegations(delegations.getOrDefault(zone, Map.of()));
    if (declared.hasPrivate()) {
      header.setPlannedPrivate(declared.getPrivate()).setPrivate(declared.getPrivate());
      header.getSetupBuilder().setPublic(!declared.getPrivate());
    }
    // A declared `signed: true` takes effect after the import, with its own policy.
    if (declared.hasSigned()
        || (all.getZoneDefaults().hasSign() && !all.getZoneDefaults().getSign())) {
      header.setSign(false);
    }
    if (prunesZones || declared.getIgnoreCount() > 0) {
      header.setIgnore(IgnoredRecords.newBuilder().addAllPatterns(declared.getIgnoreList()));
    }
    for (var owner : view.isEmpty() ? List.of("", zone) : List.of("", zone, origin)) {
      header.addAllPlannedSteering(steeringRecords.getOrDefault(owner, List.of()));
    }
    if (!view.isEmpty()) {
      header
          .setPlannedView(
              all.getViewsList().stream().anyMatch(each -> each.getName().equalsIgnoreCase(view)))
          .setPlannedBase(header.getPlannedBase() || declared(origin).hasPrimaries());
    }
  }

  /// Includes the zones above, because the guards of its parent judge a new zone.
  private PlannedGuards.Builder guards(String origin, String view) {
    var guards = PlannedGuards.newBuilder().setPrune(prunesZones);
    if (all.getZoneDefaults().hasProtect()) {
      guards.setProtectByDefault(all.getZoneDefaults().getProtect());
    }
    for (var name : upwards(origin)) {
      for (var id :
          view.isEmpty() ? List.of(name) : List.of(name, ZoneOrigins.inView(name, view))) {
        if (zones.containsKey(id)) {
          guards.addZonesBuilder().setName(id).setProtection(declared(id).getProtection());
        }
      }
    }
    return guards;
  }
}
