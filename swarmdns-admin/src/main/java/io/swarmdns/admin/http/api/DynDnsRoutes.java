package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.NONE;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiEditSubmitter;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiKeyAuthenticator;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Route;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZonePiece;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.http.WebExchange;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.AddressText;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.text.RecordTypes;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// The dyndns2 protocol (`/nic/update`), which home routers use to update their address records.
/// The password is an API key; the user name is ignored.
public record DynDnsRoutes(ApiKeyAuthenticator authenticator) {

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(DynDnsRoutes.class));

  private static final int HOSTS_MAX = 20;
  private static final int TTL_SECONDS = 60;
  private static final Pattern HOST =
      Pattern.compile("(\\*\\.)?[\\w-]{1,63}(\\.[\\w-]{1,63}){1,126}\\.?");

  public List<Route> routes() {
    return Stream.of("GET /nic/update", "POST /nic/update", "GET /v3/update")
        .map(line ->
            Route.of(
                    line,
                    NONE,
                    "Sets the A and AAAA records of hosts (dyndns2 protocol)",
                    this::handle)
                .withDialect(Route.Dialect.POWERDNS))
        .toList();
  }

  private void handle(ApiCall call) throws IOException {
    var exchange = call.exchange();
    try {
      // Reject requests triggered by a web page: a browser remembers the password and would also
      // send it for an image on another site.
      boolean isOfPage = !List.of("", "none").contains(exchange.header("Sec-Fetch-Site"));
      if (isOfPage) {
        exchange.send(200, WebExchange.TEXT, "badagent");
        return;
      }
      var key = authenticator.authenticate(password(exchange), exchange.client());
      exchange.send(200, WebExchange.TEXT, update(call.withKey(key)));
    } catch (ApiException e) {
      exchange.setHeader("WWW-Authenticate", "Basic realm=\"SwarmDNS\"");
      exchange.send(e.status(), WebExchange.TEXT, e.status() == 401 ? "badauth" : "911");
    }
  }

  private static String password(WebExchange exchange) {
    try {
      var encoded = exchange.header("Authorization").replaceFirst("(?i)^Basic +", "");
      var both = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
      return both.substring(both.lastIndexOf(':') + 1).strip();
    } catch (IllegalArgumentException _) {
      return "";
    }
  }

  private static String update(ApiCall call) {
    var hosts = values(call, "hostname");
    if (hosts.isEmpty() || hosts.size() > HOSTS_MAX) {
      return hosts.isEmpty() ? "notfqdn" : "numhost";
    }
    if (call.parameter("offline").equalsIgnoreCase("yes")) {
      return "!donator"; // The dyndns2 response for an unavailable option.
    }
    try {
      var given = values(call, "myip", "myipv6").stream().map(Prefix::address).distinct().toList();
      var addresses = given.isEmpty() ? List.of(call.exchange().client()) : given;
      return hosts.stream()
          .map(host -> update(call, host, addresses))
          .collect(Collectors.joining("\n"));
    } catch (IllegalArgumentException _) {
      return "badagent";
    }
  }

  private static List<String> values(ApiCall call, String... parameters) {
    return Stream.of(parameters)
        .flatMap(name -> call.exchange().parameters().getOrDefault(name, List.of()).stream())
        .flatMap(Pattern.compile("[,\\s]")::splitAsStream)
        .filter(value -> !value.isEmpty())
        .toList();
  }

  private static String update(ApiCall call, String host, List<InetAddress> addresses) {
    if (host.length() >= DomainName.LENGTH_MAX - 1 || !HOST.matcher(host).matches()) {
      return "notfqdn";
    }
    var owner = ApiNames.of(host);
    var byType =
        addresses.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each instanceof Inet4Address ? RrType.A : RrType.AAAA));
    try {
      call.catchUp(); // Stale data could cause a false "nohost", and routers never retry it.
      var zone = zoneOf(call, owner);
      if (zone.isEmpty()
          || call.key().getLevel() == AdminPolicy.Level.READER
          || !byType.keySet().stream().allMatch(type -> call.scope().covers(owner, type))) {
        return "nohost";
      }
      var read = ReadZoneRequest.newBuilder().setOrigin(zone.get().toString());
      var existing = call.admin().readZone(read.setOwner(owner.toString()).build()).next();
      var operations = Operations.newBuilder().setDynamic(true);
      byType.forEach((type, some) ->
          operations
              .addOperationsBuilder()
              .setSet(rrset(owner, RecordTypes.name(type), some, existing)));
      var edit = ZoneEdit.newBuilder().setOperations(operations);
      var result = call.edits().commit(ApiEditSubmitter.changeset(zone.get(), edit));
      return (result.getCommitted().getZonesCount() == 0 ? "nochg " : "good ")
          + String.join(",", texts(addresses));
    } catch (ApiException | StatusRuntimeException e) {
      LOG.warn(
          "dyndns update of {} with API key {} failed: {}",
          owner,
          call.key().getName(),
          String.valueOf(e.getMessage()));
      return e instanceof ApiException refused && refused.status() == 422 ? "dnserr" : "911";
    }
  }

  /// Returns the host's zone in the first of the API key's views in which the key covers that zone.
  private static Optional<ZoneId> zoneOf(ApiCall call, DomainName host) {
    var locator = new ZoneLocator(call::settings, call.cluster().store());
    return call.views()
        .flatMap(view ->
            host.upwards()
                .map(origin -> new ZoneId(origin, view))
                .filter(zone -> locator.groupOf(zone).isPresent())
                .limit(1))
        .filter(call::coversZone)
        .findFirst();
  }

  /// Builds the new address RRset, with the TTL of the existing RRset or else a short default TTL.
  private static RRsetText.Builder rrset(
      DomainName owner, String type, List<InetAddress> addresses, ZonePiece existing) {
    int ttl =
        existing.getRrsetsList().stream()
            .filter(each -> each.getType().equals(type) && each.getRecordsCount() > 0)
            .map(NotedRRset::getTtlSeconds)
            .findFirst()
            .orElse(TTL_SECONDS);
    return RRsetText.newBuilder()
        .setOwner(owner.toString())
        .setType(type)
        .setTtlSeconds(ttl)
        .addAllRecords(texts(addresses));
  }

  private static List<String> texts(List<InetAddress> addresses) {
    return addresses.stream().map(AddressText::of).toList();
  }
}
