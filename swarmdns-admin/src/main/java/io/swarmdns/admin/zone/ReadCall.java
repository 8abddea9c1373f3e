package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.gossip.channel.Outlet;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.submit.GroupParts;
import io.swarmdns.authority.submit.ZonePlaces;
import io.swarmdns.gossip.channel.CallFailure;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZonePiece;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Sends the RRsets of one version of a zone, no faster than the client reads. One for each call.
public final class ReadCall implements NotedRRsets.Visitor {

  private static final int PIECE_BYTES = 64 << 10;

  private final ReadZoneRequest request;
  private final Outlet<ZonePiece> outlet;
  private final String type;
  private final String contained;
  private final ZonePiece.Builder piece = ZonePiece.newBuilder();
  private int bytes;
  private long left;

  public ReadCall(ReadZoneRequest request, Outlet<ZonePiece> outlet) {
    this.request = request;
    this.outlet = outlet;
    type = request.getType().isEmpty() ? "" : RecordTypes.name(Arguments.type(request.getType()));
    contained = request.getContains().toLowerCase(Locale.ROOT);
    left = request.hasLimit() ? Integer.toUnsignedLong(request.getLimit()) : Long.MAX_VALUE;
  }

  public void run(GroupDesk desk, AwaitedZones awaited) throws InterruptedException {
    var origin = Arguments.origin(request.getOrigin());
    var group = desk.group();
    if (request.getCurrent()) {
      group.catchUp();
    }
    var coming = awaited.get(origin); // first: it may come meanwhile
    try (var zone = group.store().lease(origin).orElse(null)) {
      if (zone == null) {
        piece.setZone(coming.orElseThrow(() -> missing(awaited.places(), origin, group)));
      } else {
        piece.setZone(desk.zones().info(zone.get(), false));
        send(zone.get(), group);
      }
    }
    outlet.end(piece.build());
  }

  /// Programs make anew what they do not find, or forget it: a zone that has moved is not missing.
  private static StatusRuntimeException missing(
      ZonePlaces places, DomainName origin, GroupParts asked) {
    return places.groupOf(origin).orElse(asked.number()) == asked.number()
        ? CallFailure.of(Status.NOT_FOUND, "there is no zone " + origin)
        : CallFailure.of(Status.UNAVAILABLE, origin + " has just moved: ask again");
  }

  private void send(ZoneVersion zone, GroupParts group) throws InterruptedException {
    var rrsets = new NotedRRsets(zone, group.state());
    if (request.getOwner().isEmpty()) {
      rrsets.forEach(this);
      return;
    }
    var owner = Arguments.owner(request.getOwner(), zone.origin());
    if (owner.isAtOrBelow(zone.origin())) {
      rrsets.show(owner, new OwnerLookup(group.store().hasher()).find(zone, owner), this);
    }
  }

  @Override
  public boolean take(NotedRRset rrset) throws InterruptedException {
    if (left > 0 && (type.isEmpty() || type.equals(rrset.getType())) && contains(rrset)) {
      left--;
      piece.addRrsets(rrset);
      bytes += rrset.getSerializedSize();
    }
    if (bytes >= PIECE_BYTES) {
      outlet.sendPatiently(piece.build());
      piece.clear();
      bytes = 0;
    }
    return left > 0 && !Context.current().isCancelled();
  }

  private boolean contains(NotedRRset rrset) {
    return contained.isEmpty()
        || Stream.of(
                List.of(rrset.getOwner(), rrset.getType()),
                rrset.getRecordsList(),
                rrset.getDisabledList(),
                rrset.getCommentsList().stream().map(RRsetComment::getContent).toList())
            .flatMap(List::stream)
            .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(contained));
  }
}
