package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneMetadata;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Locale;

/// Applies the zone fields of a PowerDNS request other than the records. A field that the client
/// sends back unchanged has no effect and requires no permission.
record ZoneProperties(ApiCall call, ZoneId id, JsonFields fields) {

  /// Normalizes a zone kind to the spelling that PowerDNS uses.
  static String kind(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "native" -> "Native";
      case "master", "primary" -> "Master";
      case "slave", "secondary" -> "Slave";
      case "consumer" -> "Consumer";
      case "producer" -> "Producer";
      default -> throw ApiException.invalid("Zone kind '" + text + "' is not known");
    };
  }

  static boolean isSecondary(String kind) {
    return kind.equals("Slave") || kind.equals("Consumer");
  }

  /// Rejects invalid and unsupported fields, before anything is changed.
  void check(ZoneInfo zone) {
    new CatalogFields(call, id, fields).check();
    if (fields.flag("nsec3narrow", false)) {
      throw ApiException.invalid(
          "'nsec3narrow' is not supported, because SwarmDNS signs zones in advance");
    }
    if (fields.flag("overlay", zone.getOverlay()) != zone.getOverlay()) {
      throw ApiException.invalid("'overlay' is read-only; create an overlay with a changeset");
    }
    var _ = metadata();
    var allowed =
        MetadataEntries.of(call.settings(), id.toString()).keys(MetadataEntries.TRANSFER_KEYS);
    if (!allowed.containsAll(keys(call, fields.texts("master_tsig_key_ids")))) {
      call.requireLevel(AdminPolicy.Level.OWNER, "allowing zone transfers");
    }
    new DnssecFields(call.settings(), zone).check(call, fields);
  }

  /// Converts TSIG key IDs to the names of existing keys.
  static List<String> keys(ApiCall call, List<String> ids) {
    var names = ids.stream().map(id -> ApiNames.ofId(id).toString()).toList();
    for (var name : names) {
      if (call.settings().get(SettingKey.Kind.TSIG_KEY, name).isEmpty()) {
        throw ApiException.invalid(
            "A TSIG key with the name '" + name.replaceFirst("\\.$", "") + "' does not exist");
      }
    }
    return names;
  }

  /// Sets the metadata of a new zone, discarding any metadata left by an earlier zone of the same
  /// name.
  void initMetadata(ZonePrimaries primaries) {
    call.admin()
        .changeMetadata(metadata().addAllEntries(primaries.metadata()).setWhole(true).build());
  }

  void changeMetadata(ZonePrimaries primaries) {
    call.admin().changeMetadata(metadata().addAllEntries(primaries.metadata()).build());
  }

  private MetadataChange.Builder metadata() {
    var change = MetadataChange.newBuilder().setOrigin(id.toString());
    new CatalogFields(call, id, fields).addTo(change);
    if (fields.has("account")) {
      change.addEntries(entry(MetadataEntries.ACCOUNT, fields.text("account"), ""));
    }
    if (fields.has("soa_edit")) {
      change.addEntries(entry(ZoneJson.SOA_EDIT, fields.text("soa_edit"), ""));
    }
    if (fields.has("soa_edit_api")) {
      change.addEntries(entry(ZoneJson.SOA_EDIT_API, fields.text("soa_edit_api"), "DEFAULT"));
    }
    if (fields.has("api_rectify")) {
      change.addEntries(
          entry(ZoneJson.API_RECTIFY, fields.flag("api_rectify", false) ? "1" : "", ""));
    }
    if (fields.has("master_tsig_key_ids")) {
      change.addEntries(
          MetadataEntries.entry(
              MetadataEntries.TRANSFER_KEYS, keys(call, fields.texts("master_tsig_key_ids"))));
    }
    return change;
  }

  /// Builds a metadata entry. A default value is not stored.
  private static ZoneMetadata.Entry entry(String kind, String value, String defaultValue) {
    return MetadataEntries.entry(kind, value.equals(defaultValue) ? List.of() : List.of(value));
  }

  /// Makes a public zone private if requested. Call this before other changes, so that they are
  /// never public.
  void makePrivate(ZoneInfo zone) {
    if (!zone.getPrivate() && fields.flag("private", false)) {
      changePrivacy();
    }
  }

  /// Makes a private zone public if requested. Call this after all other changes have succeeded.
  void makePublic(ZoneInfo zone) {
    if (zone.getPrivate() && !fields.flag("private", true)) {
      changePrivacy();
    }
  }

  private void changePrivacy() {
    call.admin()
        .setZonePrivacy(
            ZonePrivacyRequest.newBuilder()
                .setOrigin(id.toString())
                .setPrivate(fields.flag("private", true))
                .build());
  }

  void changeSigning(ZoneInfo zone) throws InterruptedException {
    new DnssecFields(call.settings(), zone).apply(call, fields);
  }
}
