package io.swarmdns.admin.http.pdns;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZonePiece;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// Reads a zone for the PowerDNS API. The result includes every edit that any node has acknowledged
/// before the request, because clients write back the data that they have read.
record GetZoneAction(ApiCall call, ZoneId id) {

  /// Limits the RRsets that are held in memory for sorting. A larger zone is sent in several sorted
  /// parts.
  private static final int SORTED_BYTES_MAX = 1 << 20;

  /// The order of PowerDNS: descending by the reversed wire format of the name, and then by type.
  private static final Comparator<Sortable> ORDER =
      Comparator.<Sortable, String>comparing(Sortable::name)
          .thenComparingInt(Sortable::type)
          .reversed();

  private record Sortable(String name, int type, NotedRRset rrset) {}

  /// Returns the current state of the zone in the request path. This also brings the node's
  /// settings up to date.
  static ZoneInfo info(ApiCall call) {
    return new GetZoneAction(call, call.zone()).info();
  }

  ZoneInfo info() {
    return read(ReadZoneRequest.newBuilder().setLimit(0)).next().getZone();
  }

  /// Returns empty if the zone does not exist.
  Optional<ZoneInfo> find() {
    try {
      return Optional.of(info());
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// Returns the first RRsets of the zone, including placeholders.
  List<NotedRRset> rrsets(int limit) {
    return rrsets(ReadZoneRequest.newBuilder().setLimit(limit));
  }

  /// Returns the RRsets of one name, including placeholders.
  List<NotedRRset> rrsetsAt(DomainName owner) {
    return rrsets(ReadZoneRequest.newBuilder().setOwner(owner.toString()));
  }

  private List<NotedRRset> rrsets(ReadZoneRequest.Builder request) {
    var all = new ArrayList<NotedRRset>();
    read(request).forEachRemaining(piece -> all.addAll(piece.getRrsetsList()));
    return all;
  }

  private Iterator<ZonePiece> read(ReadZoneRequest.Builder request) {
    call.catchUp();
    boolean isElsewhere = call.settings().placedZone(id).getGroup() != 0;
    return call.admin().readZone(request.setOrigin(id.toString()).setCurrent(isElsewhere).build());
  }

  void handle() throws IOException {
    if (!call.flag("rrsets", true)) {
      var zone = info();
      call.reply(new ZoneJson(call.settings(), zone).details());
      return;
    }
    boolean withDisabled = call.flag("include_disabled", true);
    var name = call.parameter("rrset_name");
    var pieces =
        read(
            ReadZoneRequest.newBuilder()
                .setOwner(name.isEmpty() ? "" : ApiNames.of(name).toString())
                .setType(call.parameter("rrset_type")));
    var first = pieces.next();
    var fields = new ZoneJson(call.settings(), first.getZone()).details();
    var before = Json.text(fields.headMap("rrsets"));
    var body = call.stream();
    body.write(before.substring(0, before.length() - 1) + ", \"rrsets\": ");
    var rrsets = new Json.ArrayWriter(body);
    var part = new ArrayList<Sortable>();
    int bytes = 0;
    for (var piece = first; piece != null; piece = pieces.hasNext() ? pieces.next() : null) {
      for (var rrset : piece.getRrsetsList()) {
        addIfVisible(withDisabled ? rrset : rrset.toBuilder().clearDisabled().build(), part);
      }
      bytes += piece.getSerializedSize();
      // The minimum reservation covers one part, so a response that has started is not rejected.
      call.retainOnly(0);
      if (bytes > SORTED_BYTES_MAX || !pieces.hasNext()) {
        part.sort(ORDER);
        for (var each : part) {
          rrsets.add(ZoneJson.rrset(each.rrset));
        }
        part.clear();
        bytes = 0;
      }
    }
    rrsets.end(", " + Json.text(fields.tailMap("rrsets")).substring(1));
  }

  private void addIfVisible(NotedRRset rrset, List<Sortable> to) {
    var owner = DomainName.parse(rrset.getOwner());
    int type = PatchedName.type(rrset);
    if (call.scope().covers(owner, type) && !ZoneJson.isEmpty(ZoneJson.asShown(rrset))) {
      var wire = new StringBuilder(new String(owner.wire(), StandardCharsets.ISO_8859_1));
      to.add(new Sortable(wire.reverse().toString(), type, rrset));
    }
  }
}
