package io.swarmdns.authority.state;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.ZoneMetadata;
import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What programs keep about a zone. It is a setting, since zones whose serials are not ours have it
/// too, and those that have not come yet.
public record ZoneMetadataView(ZoneMetadata message) {

  /// Whose the zone is. Kinds in small letters are fields of a zone to PowerDNS.
  public static final String ACCOUNT = "account";

  /// Networks that may transfer the zone.
  public static final String TRANSFER_NETWORKS = "ALLOW-AXFR-FROM";

  /// Keys that may.
  public static final String TRANSFER_KEYS = "TSIG-ALLOW-AXFR";

  /// @param origin absolute, as settings are named
  public static ZoneMetadataView of(Settings settings, String origin) {
    return new ZoneMetadataView(
        settings
            .get(SettingKey.Kind.ZONE_METADATA, origin)
            .map(Setting::getZoneMetadata)
            .orElse(ZoneMetadata.getDefaultInstance()));
  }

  public static ZoneMetadata.Entry entry(String kind, List<String> values) {
    return ZoneMetadata.Entry.newBuilder().setKind(kind).addAllValues(values).build();
  }

  /// @param all values by kind
  public static Setting setting(DomainName origin, Map<String, List<String>> all) {
    var metadata = ZoneMetadata.newBuilder();
    new TreeMap<>(all).forEach((kind, values) -> metadata.addEntries(entry(kind, values)));
    return Setting.newBuilder()
        .setKey(Settings.key(SettingKey.Kind.ZONE_METADATA, origin.toString()))
        .setZoneMetadata(metadata)
        .build();
  }

  /// The values by kind, as a copy.
  public Map<String, List<String>> all() {
    var all = new TreeMap<String, List<String>>();
    message.getEntriesList().forEach(entry -> all.put(entry.getKind(), entry.getValuesList()));
    return all;
  }

  public List<String> values(String kind) {
    return all().getOrDefault(kind, List.of());
  }

  public String value(String kind, String otherwise) {
    var values = values(kind);
    return values.isEmpty() ? otherwise : values.getFirst();
  }
}
