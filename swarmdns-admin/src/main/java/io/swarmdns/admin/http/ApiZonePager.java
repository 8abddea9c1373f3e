package io.swarmdns.admin.http;

import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;

/// Iterates over the zones that an API key may access, in canonical order, fetching one page at a
/// time.
public record ApiZonePager(ApiCall call) {

  /// Small enough that a page fits into one message between nodes, even with the longest possible
  /// zone names.
  private static final int PAGE_SIZE = 5_000;

  @FunctionalInterface
  public interface Visitor {
    /// Returns whether to continue with the next zone.
    boolean visit(ZoneInfo zone) throws IOException;
  }

  /// Visits the zones, starting after the zone that the request names, if any.
  public void forEach(ListZonesRequest.Builder request, Visitor visitor) throws IOException {
    request.setPageSize(PAGE_SIZE / 10).addAllWithin(call.key().getZonesList());
    ListZonesReply page;
    do {
      page = call.admin().listZones(request.build());
      for (var zone : page.getZonesList()) {
        if (call.coversZone(ZoneId.parse(zone.getOrigin())) && !visitor.visit(zone)) {
          return;
        }
        request.setAfter(zone.getOrigin()).setPageSize(PAGE_SIZE);
      }
    } while (page.getMore());
  }
}
