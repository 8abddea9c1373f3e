package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.ApiZonePager;
import io.swarmdns.admin.http.Json;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Streams the list of zones for the PowerDNS API. If the listing fails midway, the response is
/// left as invalid JSON. A valid but incomplete list would cause PowerDNS-Admin to delete the
/// missing zones from its own database.
final class ListZonesAction {

  private final ApiCall call;
  private final Json.ArrayWriter list;
  private final boolean withDnssec;
  private final Set<String> listed = new HashSet<>();
  private long remaining;

  ListZonesAction(ApiCall call) throws IOException {
    this.call = call;
    list = new Json.ArrayWriter(call.stream());
    withDnssec = call.flag("dnssec", true);
    remaining = call.number("limit", Long.MAX_VALUE);
  }

  void handle() throws IOException {
    if (call.parameter("zone").isEmpty()) {
      addAll();
    } else {
      add(ApiNames.canonicalZone(call.parameter("zone")));
    }
    list.end("");
  }

  private void addAll() throws IOException {
    var placed = call.settings().placedZones().keySet();
    new ApiZonePager(call)
        .forEach(
            ListZonesRequest.newBuilder().setAfter(call.parameter("after")).setCurrent(true),
            this::add);
    if (call.parameter("after").isEmpty() && call.parameter("limit").isEmpty()) {
      // A zone that moved between placement groups during the listing may have been missed in both
      // groups.
      for (var zones : List.of(placed, call.settings().placedZones().keySet())) {
        for (var zone : zones) {
          add(zone);
        }
      }
    }
  }

  private void add(ZoneId id) throws IOException {
    if (!listed.contains(id.toString()) && call.coversZone(id)) {
      var zone = new GetZoneAction(call, id).find();
      if (zone.isPresent()) {
        add(zone.get());
      }
    }
  }

  private boolean add(ZoneInfo zone) throws IOException {
    if (remaining-- <= 0) {
      return false;
    }
    if (!call.settings().placedZones().isEmpty()) {
      listed.add(zone.getOrigin());
    }
    var fields = new ZoneJson(call.settings(), zone).summary();
    if (!withDnssec) {
      fields.remove("dnssec");
      fields.remove("edited_serial");
    }
    list.add(fields);
    call.retainOnly(0);
    return true;
  }
}
