package io.swarmdns.admin.declare;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.guard.HarmRules;
import io.swarmdns.authority.settings.DefaultSigning;
import io.swarmdns.authority.settings.SettingKind;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.ExportSettingsReply;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.TargetSpec;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The declarations that describe the present state of a cluster.
///
/// @param zones all zones, by ID
/// @param ofZones the parts of each zone's declaration that come from the settings
record ClusterExport(
    Settings settings, Map<String, ZoneInfo> zones, Map<String, List<DeclaredZone>> ofZones) {
  private static final List<Kind> KINDS = SettingKinds.where(SettingKind::isExported);

  /// Grants have no names, and their numbers differ between clusters.
  private static final Comparator<Grant> GRANT_ORDER =
      Comparator.<Grant, String>comparing(
              grant -> grant.getZonesCount() == 0 ? "" : grant.getZones(0))
          .thenComparing(Grant::toByteString, ByteString.unsignedLexicographicalComparator());

  ClusterExport(Settings settings, Map<String, ZoneInfo> zones) {
    this(
        settings,
        zones,
        exported(settings)
            .filter(setting -> zones.containsKey(setting.getKey().getName()))
            .flatMap(setting -> of(setting).getZonesList().stream())
            .collect(Collectors.groupingBy(DeclaredZone::getName)));
  }

  static Declarations of(Setting setting) {
    return SettingKinds.of(setting.getKey().getKind()).export(setting);
  }

  static Stream<Setting> exported(Settings settings) {
    return KINDS.stream().flatMap(kind -> settings.all(kind).stream());
  }

  static String owningZone(SettingKey key) {
    return SettingKinds.of(key.getKind()).owningZone(key);
  }

  ExportSettingsReply.Builder reply() {
    var reply = ExportSettingsReply.newBuilder();
    var all = reply.getSettingsBuilder();
    exported(settings)
        .sorted(Comparator.comparingInt(setting -> setting.getView().getPosition()))
        .map(ClusterExport::of)
        .forEach(all::mergeFrom);
    var grants = all.getGrantsList().stream().distinct().sorted(GRANT_ORDER).toList();
    all.clearGrants().addAllGrants(grants).setZoneDefaults(settings.zoneDefaults()).clearZones();
    all.getPoolsBuilderList()
        .forEach(pool ->
            pool.getPoolBuilder().getTargetsBuilderList().forEach(TargetSpec.Builder::clearState));
    for (var id : zones.keySet()) {
      var zone = withChoiceOfSigning(withChoiceOfPrivacy(zone(id)));
      if (zone.getAllFields().size() > 1) {
        all.addZones(zone);
      }
      Objects.requireNonNull(zones.get(id))
          .getPtrWithheldList()
          .forEach(source ->
              reply.addDiagnostics(
                  FindingCode.SETTINGS.of(
                      "the ptr setting of %s omits %s, which has become private"
                          .formatted(id, source))));
      if (hasOwnRecords(id)) {
        reply.addPrimaryZones(id);
      }
      settings
          .get(Kind.SIGNED_ZONE, id)
          .map(Setting::getSignedZone)
          .filter(ClusterExport::hasOwnParameters)
          .ifPresent(_ ->
              reply.addDiagnostics(
                  FindingCode.SETTINGS.of(
                      id
                          + " has DNSSEC parameters or keys outside any policy; only a backup contains them")));
    }
    return reply;
  }

  /// Without `private: false`, another cluster would refuse a public zone below a private zone.
  private DeclaredZone withChoiceOfPrivacy(DeclaredZone zone) {
    boolean needsChoice =
        !zone.getPrivate()
            && HarmRules.publicBelowPrivate(
                    ZoneId.parse(zone.getName()),
                    id -> zones.containsKey(id.toString()),
                    settings::isPrivate)
                .isPresent();
    return needsChoice ? zone.toBuilder().setPrivate(false).build() : zone;
  }

  /// Without `signed: false`, the defaults would sign an unsigned zone in another cluster.
  private DeclaredZone withChoiceOfSigning(DeclaredZone zone) {
    boolean wouldBeSigned =
        new DefaultSigning(settings, ZoneId.parse(zone.getName())).policyOfDefaults().isPresent()
            && !zone.getPrivate()
            && hasOwnRecords(zone.getName());
    return wouldBeSigned && !zone.hasSigned() ? zone.toBuilder().setSigned(false).build() : zone;
  }

  private static boolean hasOwnParameters(SignedZone zone) {
    return zone.hasOwnPolicy()
        || zone.hasNsec3()
        || zone.hasOffline()
        || zone.getManual()
        || zone.getForeignKeysCount() > 0;
  }

  /// Whether the operator supplies the zone's records, as opposed to a primary server or the
  /// cluster.
  boolean hasOwnRecords(String id) {
    return settings.get(Kind.PRIMARY_SOURCE, id).isEmpty()
        && settings.get(Kind.OFFERED_CATALOG, id).isEmpty();
  }

  /// Returns the settings of a zone. A deleted zone has none.
  DeclaredZone zone(String id) {
    var zone = DeclaredZone.newBuilder().setName(id);
    var info = zones.get(id);
    if (info == null) {
      return zone.build();
    }
    ofZones.getOrDefault(id, List.of()).forEach(zone::mergeFrom);
    if (!zone.getPrimaries().hasSource()) {
      zone.clearPrimaries();
    }
    if (info.getPrivate()) {
      zone.setPrivate(true);
    }
    // Declared by an owner, a withheld forward zone could reveal its names.
    var sources = new TreeSet<>(info.getPtrSourcesList());
    info.getPtrWithheldList().forEach(sources::remove);
    if (!sources.isEmpty()) {
      zone.getPtrBuilder().addAllZones(sources).setNetwork(info.getPtrNetwork());
    }
    return zone.build();
  }
}
