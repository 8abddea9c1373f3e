package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import io.grpc.Context;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZonePiece;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/// Routes that return a limited number of zones or records for interactive browsing. They serve the
/// node's current data, so they also work while there is no leader.
public final class BrowseRoutes {

  private static final int RRSETS_MAX = 10_000;

  private BrowseRoutes() {}

  public static List<Route> routes() {
    return List.of(
        ZoneOverview.route(),
        Route.of(
                "GET zones/{zone}/records?contains&owner&type&sort&after&limit&usage&unused&hidden",
                ZONES,
                "Lists one page of a zone's RRsets, sorted by name, type, ttl, data or usage (-ttl reverses)."
                    + " 'usage' adds each RRset's last query and rate, and 'unused=90d' selects by them."
                    + " 'hidden' adds the RRsets that an overlay hides."
                    + " The reply also has 'counts' of records by type, and 'next' for the parameter 'after'",
                BrowseRoutes::records)
            .withReplyType(ZonePiece.getDescriptor()));
  }

  private static void records(ApiCall call) throws IOException {
    var request =
        ReadZoneRequest.newBuilder()
            .setOrigin(call.zone().toString())
            .setContains(call.parameter("contains"))
            .setOwner(call.parameter("owner"))
            .setUsage(call.flag("usage", false) || call.parameter("sort").endsWith("usage"))
            .setHidden(call.flag("hidden", false))
            .setUnused(call.parameter("unused"));
    int limit = Math.clamp(call.number("limit", RRSETS_MAX), 0, RRSETS_MAX);
    var page =
        new RRsetPage(
            call.parameter("type"), call.parameter("sort"), call.parameter("after"), limit);
    // Closing the context cancels the stream if the page is complete before the end of the zone.
    try (var context = Context.current().withCancellation()) {
      var previous = context.attach();
      try {
        var json = read(call, call.admin().readZone(request.build()), page);
        if ((request.getUsage() || !request.getUnused().isEmpty())
            && !json.containsKey("coverage")) {
          throw ApiException.invalid(
              "the zone has no records yet, or the node that holds it must be upgraded to report usage");
        }
        call.reply(json);
      } finally {
        context.detach(previous);
      }
    }
  }

  private static Map<String, Object> read(
      ApiCall call, Iterator<ZonePiece> pieces, RRsetPage page) {
    var first = pieces.next();
    first.getRrsetsList().forEach(page::add);
    var last = first;
    while (page.needsMore(first.getZone()) && pieces.hasNext()) {
      last = pieces.next();
      last.getRrsetsList().forEach(page::add);
      call.retainOnly(page.bytes());
    }
    var json = page.toJson(first.getZone());
    if (last.hasCoverage()) {
      json.put("coverage", last.getCoverage());
    }
    return json;
  }
}
