package io.swarmdns.admin.http;

import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.DomainName;
import java.io.IOException;

/// Goes through the zones that a key sees, in canonical order, a page at a time.
public record ApiZonePager(ApiCall call) {

  /// Pages of the longest names fit into a message between nodes.
  private static final int PAGE_SIZE = 5_000;

  /// Is shown zones.
  @FunctionalInterface
  public interface Visitor {
    /// Answers whether it wants more.
    boolean visit(ZoneInfo zone) throws IOException;
  }

  /// Begins behind the parameter `after`, if there is one.
  public void forEach(ListZonesRequest.Builder request, Visitor visitor) throws IOException {
    request.setAfter(call.parameter("after")).setPageSize(PAGE_SIZE / 10);
    if (call.key().getZonesCount() == 1 && request.getContains().isEmpty()) {
      request.setContains(call.key().getZones(0));
    }
    ListZonesReply page;
    do {
      page = call.admin().listZones(request.build());
      for (var zone : page.getZonesList()) {
        if ((call.scope().isUnrestricted()
                || call.scope().coversZone(DomainName.parse(zone.getOrigin())))
            && !visitor.visit(zone)) {
          return;
        }
        request.setAfter(zone.getOrigin()).setPageSize(PAGE_SIZE);
      }
    } while (page.getMore());
  }
}
