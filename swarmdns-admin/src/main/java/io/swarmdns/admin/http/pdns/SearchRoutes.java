package io.swarmdns.admin.http.pdns;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.SearchReply;
import io.swarmdns.proto.SearchRequest;
import io.swarmdns.proto.SearchRequest.Place;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The PowerDNS search route, which searches all zones that the API key may access.
final class SearchRoutes {

  private static final int MAX = 10_000;

  private SearchRoutes() {}

  static List<Route> routes() {
    return List.of(
        Route.of(
                "GET search-data?q&max&object_type",
                ZONES,
                "Searches zone names, records and comments, with the wildcards * and ?",
                SearchRoutes::search)
            .catchingUp());
  }

  private static void search(ApiCall call) throws IOException {
    if (call.parameter("q").isEmpty()) {
      throw ApiException.invalid("Query q can't be blank");
    }
    long max = max(call);
    var places =
        switch (call.parameter("object_type")) {
          case "", "all" -> List.of(Place.ZONE, Place.RECORD, Place.COMMENT);
          case "zone" -> List.of(Place.ZONE);
          case "record" -> List.of(Place.RECORD);
          case "comment" -> List.of(Place.COMMENT);
          default ->
              throw ApiException.invalid(
                  "object_type must be one of the following options: all, zone, record, comment");
        };
    // As in PowerDNS, the limit applies to zones, records and comments separately.
    call.reply(places.stream().flatMap(place -> search(call, place, max).stream()).toList());
  }

  private static long max(ApiCall call) {
    if (!call.parameter("max").matches("\\d{0,10}")) {
      throw ApiException.invalid("Invalid value for maximum entries");
    }
    long max = call.number("max", 100);
    if (max == 0) {
      throw ApiException.invalid("Maximum entries must be larger than 0");
    }
    return max;
  }

  private static List<Map<String, Object>> search(ApiCall call, Place place, long max) {
    var reply =
        call.admin()
            .search(
                SearchRequest.newBuilder()
                    .setPattern(call.parameter("q"))
                    .setPlace(place)
                    .setLimit(Math.clamp(max, 1, MAX))
                    .addAllZones(call.key().getZonesList())
                    .build());
    if (max > MAX && reply.getHitsCount() == MAX) {
      throw ApiException.invalid(
          "the search matches " + MAX + " or more RRsets; narrow the query or lower 'max'");
    }
    return reply.getHitsList().stream().flatMap(hit -> items(hit).stream()).limit(max).toList();
  }

  private static List<Map<String, Object>> items(SearchReply.Hit hit) {
    var id = ApiNames.id(hit.getOrigin());
    if (!hit.hasRrset()) {
      return List.of(Json.object("name", hit.getOrigin(), "object_type", "zone", "zone_id", id));
    }
    var rrset = hit.getRrset();
    var items = new ArrayList<Map<String, Object>>(ZoneJson.records(rrset));
    items.forEach(
        item -> item.putAll(Json.object("object_type", "record", "ttl", rrset.getTtlSeconds())));
    for (var comment : rrset.getCommentsList()) {
      items.add(Json.object("content", comment.getContent(), "object_type", "comment"));
    }
    for (var item : items) {
      item.putAll(Json.object("name", rrset.getOwner(), "type", rrset.getType()));
      item.putAll(Json.object("zone", hit.getOrigin(), "zone_id", id));
    }
    return items;
  }
}
