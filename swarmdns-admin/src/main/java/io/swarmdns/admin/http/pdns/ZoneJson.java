package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.store.Placeholders;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the PowerDNS JSON representation of a zone.
record ZoneJson(Settings settings, ZoneInfo zone) {

  /// Metadata kinds that PowerDNS exposes as fields of a zone. They have no effect, and are stored
  /// only for clients that read them back.
  static final String SOA_EDIT = "SOA-EDIT";

  static final String SOA_EDIT_API = "SOA-EDIT-API";
  static final String API_RECTIFY = "API-RECTIFY";

  /// Returns the fields that appear in the list of zones.
  NavigableMap<String, Object> summary() {

    long serial = Integer.toUnsignedLong(zone.getSerial());
    var fields =
        Json.object(
            "account",
            metadata().value(MetadataEntries.ACCOUNT, ""),
            "catalog",
            CatalogFields.catalog(settings, zone.getOrigin()),
            "dnssec",
            new DnssecFields(settings, zone).isSigned(),
            "edited_serial",
            serial,
            "id",
            ApiNames.id(zone.getOrigin()),
            "kind",
            kind(),
            "last_check",
            zone.getConfirmedMillis() / 1_000,
            "masters",
            masters(),
            "name",
            zone.getOrigin(),
            "notified_serial",
            serial,
            "serial",
            serial,
            "url",
            Route.SERVER + "/zones/" + ApiNames.id(zone.getOrigin()));
    // PowerDNS lacks these fields, so an ordinary zone omits them.
    if (zone.getPrivate()) {
      fields.put("private", true);
    }
    if (zone.getOverlay()) {
      fields.put("overlay", true);
    }
    return fields;
  }

  /// Returns all fields except `rrsets`.
  NavigableMap<String, Object> details() {
    var metadata = metadata();
    var all = summary();
    all.putAll(
        Json.object(
            "api_rectify", metadata.value(API_RECTIFY, "").equals("1"),
            "master_tsig_key_ids",
                metadata.keys(MetadataEntries.TRANSFER_KEYS).stream().map(ApiNames::id).toList(),
            "nsec3narrow", false,
            "nsec3param", new DnssecFields(settings, zone).nsec3Parameters(),
            "slave_tsig_key_ids", primaryKeys().stream().map(ApiNames::id).toList(),
            "soa_edit", metadata.value(SOA_EDIT, ""),
            "soa_edit_api", metadata.value(SOA_EDIT_API, "DEFAULT")));
    return all;
  }

  String kind() {
    if (zone.getPrimariesCount() > 0) {
      return setting(Kind.FOLLOWED_CATALOG).isPresent() ? "Consumer" : "Slave";
    }
    return setting(Kind.OFFERED_CATALOG).isPresent()
        ? "Producer"
        : metadata().value(MetadataEntries.KIND, "Native");
  }

  /// Returns the zone's primary servers. The result has no addresses if the zone is not a secondary
  /// zone.
  PrimarySource source() {
    return setting(Kind.PRIMARY_SOURCE)
        .map(Setting::getPrimarySource)
        .orElse(PrimarySource.getDefaultInstance());
  }

  List<String> masters() {
    return zone.getPrimariesCount() == 0
        ? metadata().values(MetadataEntries.MASTERS)
        : zone.getPrimariesList().stream().map(ZoneJson::address).toList();
  }

  /// Returns the name of the TSIG key for transfers from the primary servers, if there is one.
  List<String> primaryKeys() {
    if (zone.getPrimariesCount() == 0) {
      return metadata().values(MetadataEntries.PRIMARY_KEYS);
    }
    return source().getKey().isEmpty() ? List.of() : List.of(source().getKey());
  }

  MetadataEntries metadata() {
    return MetadataEntries.of(settings, zone.getOrigin());
  }

  private Optional<Setting> setting(Kind kind) {
    return settings.get(kind, zone.getOrigin());
  }

  /// Removes the port from an address if it is the default port, 53.
  static String address(String withPort) {
    return withPort.replaceFirst("^\\[?(.*?)]?:53$", "$1");
  }

  /// Removes placeholder records. Also spells an `@` in an SOA record as PowerDNS does, because
  /// clients put mail addresses there and compare the text.
  static NotedRRset asShown(NotedRRset rrset) {
    boolean isSoa = rrset.getType().equals("SOA");
    var real =
        rrset.getRecordsList().stream()
            .filter(text -> !Placeholders.matches(rrset.getType(), text))
            .map(text -> isSoa ? text.replace("\\@", "@") : text)
            .toList();
    return rrset.toBuilder().clearRecords().addAllRecords(real).build();
  }

  static boolean isEmpty(NotedRRset rrset) {
    return rrset.getRecordsCount() + rrset.getDisabledCount() + rrset.getCommentsCount() == 0;
  }

  /// Returns the enabled and the disabled records of an RRset, sorted by their text.
  static List<NavigableMap<String, Object>> records(NotedRRset rrset) {
    return Stream.concat(
            asShown(rrset).getRecordsList().stream()
                .map(text -> Json.object("content", text, "disabled", false)),
            rrset.getDisabledList().stream()
                .map(text -> Json.object("content", text, "disabled", true)))
        .sorted(Comparator.comparing(record -> String.valueOf(record.get("content"))))
        .toList();
  }

  static Object rrset(NotedRRset rrset) {
    var comments =
        rrset.getCommentsList().stream()
            .map(each ->
                Json.object(
                    "account", each.getAccount(),
                    "content", each.getContent(),
                    "modified_at", each.getModifiedSeconds()));
    var records = records(rrset);
    return Json.object(
        "comments", comments.toList(),
        "name", rrset.getOwner(),
        "records", records,
        "ttl", records.isEmpty() ? 0 : rrset.getTtlSeconds(),
        "type", rrset.getType());
  }
}
