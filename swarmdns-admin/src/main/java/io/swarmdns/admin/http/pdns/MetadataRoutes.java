package io.swarmdns.admin.http.pdns;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.admin.http.Route;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.SettingKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Routes for zone metadata. Kinds of metadata that SwarmDNS does not implement are rejected rather
/// than ignored, because the client relies on their effect. The error names the SwarmDNS
/// equivalent, if there is one.
public final class MetadataRoutes {

  /// The kinds that a client can set. FORWARD-DNSUPDATE and the kinds after it request behaviour
  /// that SwarmDNS always has.
  private static final Set<String> SUPPORTED_KINDS =
      Set.of(
          MetadataEntries.TRANSFER_NETWORKS,
          MetadataEntries.TRANSFER_KEYS,
          MetadataEntries.UPDATE_NETWORKS,
          MetadataEntries.UPDATE_KEYS,
          MetadataEntries.ALSO_NOTIFY,
          "RFC1123-CONFORMANCE",
          "PUBLISH-CDS",
          "PUBLISH-CDNSKEY",
          "FORWARD-DNSUPDATE",
          ZoneJson.SOA_EDIT,
          ZoneJson.API_RECTIFY,
          "SOA-EDIT-DNSUPDATE",
          "NOTIFY-DNSUPDATE",
          "IXFR",
          "SLAVE-RENOTIFY");

  /// The kinds that can only be read, in PowerDNS too.
  private static final Set<String> READ_ONLY_KINDS =
      Set.of("AXFR-MASTER-TSIG", "LUA-AXFR-SCRIPT", "NSEC3NARROW", "NSEC3PARAM", "PRESIGNED");

  /// The kinds that are always empty, each with the reason. Clients may read and delete them.
  private static final Map<String, String> UNAVAILABLE_KINDS =
      Map.of(
          "AXFR-SOURCE",
              "each node has its own source address; set transfers.source-addresses in its configuration",
          "GSS-ACCEPTOR-PRINCIPAL", "GSS-TSIG is not implemented; use a TSIG key",
          "GSS-ALLOW-AXFR-PRINCIPAL", "GSS-TSIG is not implemented; use TSIG-ALLOW-AXFR",
          "SIGNALING-ZONE",
              "the cluster publishes the records of RFC 9615 in the signed zones of its name servers without this setting");

  private MetadataRoutes() {}

  static List<Route> routes() {
    return List.of(
        Route.of(
            "GET zones/{zone}/metadata", ZONES, "Lists a zone's metadata", MetadataRoutes::list),
        Route.of(
            "POST zones/{zone}/metadata 201",
            ZONES,
            "Adds values to one kind of zone metadata",
            MetadataRoutes::add),
        Route.of(
            "GET zones/{zone}/metadata/{kind}",
            ZONES,
            "Returns the values of one kind of zone metadata",
            call -> show(call, call.pathParameter("kind"))),
        Route.of(
            "PUT zones/{zone}/metadata/{kind}",
            ZONES,
            "Replaces the values of one kind of zone metadata",
            MetadataRoutes::replace),
        Route.of(
            "DELETE zones/{zone}/metadata/{kind} 204",
            ZONES,
            "Deletes one kind of zone metadata",
            MetadataRoutes::delete));
  }

  /// Returns the stored metadata, and the read-only kinds that are derived from the zone's
  /// settings.
  private static Map<String, List<String>> current(ApiCall call) {
    var info = GetZoneAction.info(call);
    var settings = call.settings();
    var zone = new ZoneJson(settings, info);
    var all = MetadataEntries.of(settings, info.getOrigin()).all();
    all.keySet().removeIf(kind -> kind.matches("[a-z].*")); // These are fields of the zone object.
    all.putIfAbsent(ZoneJson.SOA_EDIT_API, List.of("DEFAULT"));
    if (!zone.primaryKeys().isEmpty()) {
      all.put("AXFR-MASTER-TSIG", zone.primaryKeys());
    }
    all.putAll(new DnssecFields(settings, info).metadata());
    return all;
  }

  private static void list(ApiCall call) throws IOException {
    call.reply(
        current(call).entrySet().stream()
            .map(each -> json(each.getKey(), each.getValue()))
            .toList());
  }

  private static void show(ApiCall call, String kind) throws IOException {
    var all = current(call);
    if (!READ_ONLY_KINDS.contains(kind)) {
      requireWritable(kind, List.of());
    }
    call.reply(json(kind, all.getOrDefault(kind, List.of())));
  }

  private static void add(ApiCall call) throws IOException, InterruptedException {
    var fields = call.readJson();
    if (!isString(fields.object().get("kind"))) {
      throw ApiException.invalid("kind is not specified or not a string");
    }
    var kind = fields.text("kind");
    call.admin().changeMetadata(change(call, kind, values(fields)).setAdd(true).build());
    show(call, kind);
  }

  private static void replace(ApiCall call) throws IOException, InterruptedException {
    call.admin()
        .changeMetadata(change(call, call.pathParameter("kind"), values(call.readJson())).build());
    show(call, call.pathParameter("kind"));
  }

  private static void delete(ApiCall call) throws IOException {
    call.admin().changeMetadata(change(call, call.pathParameter("kind"), List.of()).build());
    call.replyEmpty();
  }

  private static List<String> values(JsonFields fields) {
    if (!(fields.object().get("metadata") instanceof JsonArray values)) {
      throw ApiException.invalid("metadata is not specified or not an array");
    }
    if (!values.asList().stream().allMatch(MetadataRoutes::isString)) {
      throw ApiException.invalid("metadata must be strings");
    }
    return fields.texts("metadata");
  }

  private static boolean isString(@Nullable JsonElement value) {
    return value instanceof JsonPrimitive plain && plain.isString();
  }

  private static MetadataChange.Builder change(ApiCall call, String kind, List<String> values) {
    var origin = GetZoneAction.info(call).getOrigin();
    requireWritable(kind, values);
    if (kind.equals(MetadataEntries.TRANSFER_KEYS) || kind.equals(MetadataEntries.UPDATE_KEYS)) {
      // The admin service would report 404, which clients take for a missing zone.
      for (var key : values) {
        if (call.settings().get(SettingKey.Kind.TSIG_KEY, ApiNames.of(key).toString()).isEmpty()) {
          throw ApiException.invalid("A TSIG key with the name '" + key + "' does not exist");
        }
      }
    }
    return MetadataChange.newBuilder()
        .setOrigin(origin)
        .addEntries(MetadataEntries.entry(kind, values));
  }

  private static void requireWritable(String kind, List<String> values) {
    var reason = UNAVAILABLE_KINDS.get(kind);
    if (reason == null
        ? !SUPPORTED_KINDS.contains(kind) && !kind.startsWith("X-")
        : !values.isEmpty()) {
      throw ApiException.invalid(
          "Unsupported metadata kind '" + kind + "'" + (reason == null ? "" : ": " + reason));
    }
  }

  private static Object json(String kind, List<String> values) {
    return Json.object("kind", kind, "metadata", values, "type", "Metadata");
  }

  /// Whether a kind is neither supported, nor a client's own, nor a field of the zone object.
  public static boolean isIneffective(String kind) {
    return !SUPPORTED_KINDS.contains(kind) && !kind.matches("(?i:X-).*|[a-z0-9_]+");
  }
}
