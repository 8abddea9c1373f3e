package io.swarmdns.admin.zone;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.stats.RRsetReferences;
import io.swarmdns.admin.stats.UsageLookup;
import io.swarmdns.admin.zone.export.AnnotatedRRsets;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZonePiece;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Streams the RRsets of one zone version at the rate at which the client reads. Each instance
/// handles a single call.
public final class ReadZoneHandler implements AnnotatedRRsets.Visitor {

  private static final int CHUNK_BYTES = 64 << 10;

  private final ReadZoneRequest request;
  private final ResponseStream<ZonePiece> responses;
  private final String type;
  private final String filterText;
  private final ZonePiece.Builder piece = ZonePiece.newBuilder();
  private int bytes;
  private long remaining;
  private final List<NotedRRset> matches = new ArrayList<>();
  private @Nullable UsageLookup usage;

  public ReadZoneHandler(ReadZoneRequest request, ResponseStream<ZonePiece> responses) {
    this.request = request;
    this.responses = responses;
    type = request.getType().isEmpty() ? "" : RecordTypes.name(Arguments.type(request.getType()));
    filterText = request.getContains().toLowerCase(Locale.ROOT);
    remaining = request.hasLimit() ? Integer.toUnsignedLong(request.getLimit()) : Long.MAX_VALUE;
  }

  public void run(Actor actor, AdminContext context, GroupHandlerRegistry groups)
      throws InterruptedException {
    var handlers = groups.current();
    var id = Arguments.zone(request.getOrigin());
    var group = handlers.group();

    // Check for a pending secondary zone before reading the store. In the opposite order, both
    // lookups would miss a zone if its first transfer completed in between.
    var pending = ZoneInfoHandler.pending(context, id);
    try (var zone = group.store().lease(id).orElse(null)) {
      if (zone == null) {
        piece.setZone(pending.orElseThrow(() -> notFoundOrMoved(context.locator(), id, group)));
      } else {
        piece.setZone(handlers.zones().info(zone.get(), false));
        if (request.getUsage() || !request.getUnused().isEmpty()) {
          usage =
              new UsageLookup(
                  context,
                  actor,
                  zone.get(),
                  request.getUnused(),
                  new RRsetReferences(context, groups.lookups()::inAllZones));
        }
        send(zone.get(), group);
        addMatches();
      }
    }
    responses.complete(piece.build());
  }

  /// Distinguishes a missing zone from one that has just moved to another placement group. A moved
  /// zone must not be reported as missing, because API clients would recreate or forget it.
  private static StatusRuntimeException notFoundOrMoved(
      ZoneLocator locator, ZoneId zone, GroupContext asked) {
    return locator.groupOf(zone).orElse(asked.number()) == asked.number()
        ? Arguments.notFound("zone " + zone + " not found")
        : GrpcError.of(
            Status.UNAVAILABLE,
            zone + " has just moved to another placement group; retry the request");
  }

  private void send(ZoneVersion zone, GroupContext group) throws InterruptedException {
    var rrsets = new AnnotatedRRsets(zone, group.state());
    if (request.getOwner().isEmpty()) {
      rrsets.forEach(this);
      return;
    }
    var owner = Arguments.owner(request.getOwner(), zone.origin());
    if (owner.isAtOrBelow(zone.origin())) {
      rrsets.visitOwner(owner, new OwnerLookup(group.store().hasher()).find(zone, owner), this);
    }
  }

  @Override
  public boolean includesHidden() {
    return request.getHidden();
  }

  @Override
  public boolean visit(NotedRRset rrset) throws InterruptedException {
    if (remaining > 0 && (type.isEmpty() || type.equals(rrset.getType())) && contains(rrset)) {
      matches.add(rrset);
      bytes += rrset.getSerializedSize();
    }
    if (bytes >= CHUNK_BYTES || (matches.size() >= remaining && request.getUnused().isEmpty())) {
      addMatches();
    }
    if (bytes >= CHUNK_BYTES) {
      responses.sendBlocking(piece.build());
      piece.clear();
      bytes = 0;
    }
    return remaining > 0 && !Context.current().isCancelled();
  }

  /// Moves the matches into the piece. Their usage takes one call to each node.
  private void addMatches() throws InterruptedException {
    var selected =
        (usage == null ? matches : usage.select(matches)).stream().limit(remaining).toList();
    piece.addAllRrsets(selected);
    remaining -= selected.size();
    matches.clear();
    if (usage != null) {
      piece.setCoverage(usage.coverage());
    }
  }

  private boolean contains(NotedRRset rrset) {
    return filterText.isEmpty()
        || Stream.of(
                List.of(rrset.getOwner(), rrset.getType()),
                rrset.getRecordsList(),
                rrset.getDisabledList(),
                rrset.getCommentsList().stream().map(RRsetComment::getContent).toList())
            .flatMap(List::stream)
            .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(filterText));
  }
}
