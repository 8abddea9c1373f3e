package io.swarmdns.admin.http.pdns;

import static io.swarmdns.admin.http.Route.RequiredScope.ALL;
import static io.swarmdns.admin.http.Route.RequiredScope.RECORDS;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.powerdns.ApiVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The server-level routes of the PowerDNS API. [#all] combines them with all other PowerDNS
/// routes.
///
/// @param version the SwarmDNS version
/// @param metrics supplies the node's metrics in the Prometheus text format
/// @param geoDatabase the node's geolocation database
public record PowerDnsRoutes(String version, Supplier<String> metrics, Optional<Path> geoDatabase) {

  /// The PowerDNS version reported to clients, which use it to select features. This is the first
  /// version with the change types EXTEND and PRUNE.
  private static final String POWERDNS_VERSION = "4.9.12";

  public List<Route> all() {
    var routes = new ArrayList<>(supported());
    routes.add(Swagger.route(supported(), version));
    return routes;
  }

  List<Route> supported() {
    var own =
        List.of(
            Route.of(
                    "GET /api",
                    RECORDS,
                    "Lists the API versions",
                    call -> call.reply(List.of(Json.object("url", "/api/v1", "version", 1))))
                .withReply(Route.Body.listOf(ApiVersion.getDescriptor())),
            Route.of(
                    "GET /api/v1",
                    RECORDS,
                    "Returns the URL template for servers",
                    PowerDnsRoutes::apiVersion)
                .withReply(Route.Body.listOf(ApiVersion.getDescriptor())),
            Route.of(
                "GET /api/v1/servers",
                RECORDS,
                "Lists the servers; there is always exactly one",
                call -> call.reply(List.of(server()))),
            Route.of(
                "GET " + Route.SERVER,
                RECORDS,
                "Returns information about the server",
                call -> call.reply(server())),
            Route.of(
                "GET config",
                RECORDS,
                "Returns the equivalents of some PowerDNS configuration settings",
                this::config),
            Route.of(
                "GET config/{name}", RECORDS, "Returns one configuration setting", this::setting),
            Route.of(
                "GET statistics?statistic&includerings",
                ALL,
                "Returns this node's metrics",
                this::statistics),
            Route.of(
                "PUT cache/flush?domain",
                RECORDS,
                "Has no effect, because SwarmDNS has no cache to flush",
                PowerDnsRoutes::flush));
    return Stream.of(
            ZoneRoutes.routes(),
            own,
            MetadataRoutes.routes(),
            CryptokeyRoutes.routes(),
            TsigKeyRoutes.routes(),
            AutoPrimaryRoutes.routes(),
            ViewRoutes.routes(),
            SearchRoutes.routes())
        .flatMap(List::stream)
        .map(Swagger::withModels)
        .toList();
  }

  private static void apiVersion(ApiCall call) throws IOException {
    var serverUrl = "/api/v1/servers{/server}";
    call.reply(List.of(Json.object("api_features", List.of(), "server_url", serverUrl)));
  }

  private static Object server() {
    var server = Json.object("daemon_type", "authoritative", "id", "localhost", "type", "Server");
    server.put("version", POWERDNS_VERSION);
    server.put("url", Route.SERVER);
    server.put("autoprimaries_url", Route.SERVER + "/autoprimaries{/autoprimary}");
    server.put("config_url", Route.SERVER + "/config{/config_setting}");
    server.put("zones_url", Route.SERVER + "/zones{/zone}");
    return server;
  }

  private void config(ApiCall call) throws IOException {
    call.reply(items("ConfigSetting", settings(call)));
  }

  private void setting(ApiCall call) throws IOException {
    var name = call.pathParameter("name");
    var value = settings(call).get(name);
    if (value == null) {
      throw new ApiException(404, "unknown setting '" + name + "'");
    }
    call.reply(items("ConfigSetting", Map.of(name, value)).getFirst());
  }

  /// Clients detect features from these settings. For example, poweradmin offers DNSSEC only if the
  /// backend in `launch` has a `-dnssec` setting, and octoDNS uses dynamic records only with
  /// `enable-lua-records` and `geoip-database-files`.
  private Map<String, Object> settings(ApiCall call) {
    return Json.object(
        "api", "yes",
        "autosecondary", "yes",
        "default-ttl", Integer.toString(CreateZoneAction.TTL_SECONDS),
        "dnsupdate", "yes",
        "enable-lua-records", "yes",
        "expand-alias", "yes",
        "geoip-database-files", geoDatabase.map(file -> "mmdb:" + file.getFileName()).orElse(""),
        "launch", "swarmdns",
        "primary", "yes",
        "secondary", "yes",
        "server-id", call.cluster().name(),
        "swarmdns-dnssec", "yes",
        "version-string", "SwarmDNS " + version,
        "views", "yes",
        "webserver", "yes");
  }

  /// SwarmDNS keeps no rings of recent queries, so `includerings` does not change the result.
  private void statistics(ApiCall call) throws IOException {
    var all = new Statistics(metrics.get()).all();
    var wanted = call.parameter("statistic");
    if (!wanted.isEmpty() && !all.containsKey(wanted)) {
      throw ApiException.invalid("Unknown statistic name");
    }
    all.keySet().removeIf(name -> !wanted.isEmpty() && !name.equals(wanted));
    call.reply(items("StatisticItem", all));
  }

  private static List<?> items(String type, Map<String, Object> values) {
    return values.entrySet().stream()
        .map(each -> Json.object("name", each.getKey(), "type", type, "value", each.getValue()))
        .toList();
  }

  private static void flush(ApiCall call) throws IOException {
    var _ = ApiNames.canonicalZone(call.parameter("domain"));
    call.reply(Json.object("count", 0, "result", "Flushed cache."));
  }
}
