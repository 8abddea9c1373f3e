package io.swarmdns.admin.zone;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneMove;
import io.swarmdns.authority.submit.ZoneMove.Coverage;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// Moves zones between placement groups.
public final class ZoneMoveHandler {
  private final GroupHandlerRegistry groupHandlers;
  private final RemoteGroupClient remoteGroups;
  private final ZoneMove moves;

  public ZoneMoveHandler(
      AdminContext context, GroupHandlerRegistry groupHandlers, IntFunction<LeaderClient> leaders) {
    this.groupHandlers = groupHandlers;
    remoteGroups = context.remoteGroups();
    var moveContext =
        new ZoneMove.MoveContext(
            context.rootGroup(),
            context.groups(),
            leaders,
            this::coverage,
            context.sleeper(),
            context.random());
    moves = new ZoneMove(moveContext, context.settings());
  }

  /// Blocks until the zone is in the target placement group. The move continues even if the client
  /// disconnects.
  public Done move(Actor actor, MoveZoneRequest request) throws Exception {
    var zone = actor.requireZone(request.getOrigin());
    var _ = groupHandlers.current().zones().get(zone); // Fails if the zone does not exist.
    var group = groupHandlers.current().group();
    var refused =
        Context.current()
            .fork()
            .call(() -> moves.moveWithOverlays(actor.author(), group, zone, request.getGroup()));
    if (refused.isPresent()) {
      throw SettingsWriter.failure(refused.get());
    }
    return Done.getDefaultInstance();
  }

  public ZoneMove moves() {
    return moves;
  }

  /// Determines whether all, some or none of the reachable nodes of a placement group, including
  /// this node, have the zone with the given digest.
  private Coverage coverage(int group, ZoneId zone, ByteString digest) {
    var request = ZoneRequest.newBuilder().setOrigin(zone.toString()).build();
    var digests =
        new ArrayList<>(remoteGroups.callAll(group, admin -> digest(() -> admin.getZone(request))));
    groupHandlers
        .find(group)
        .ifPresent(handlers -> digests.add(digest(() -> handlers.zones().get(zone))));
    long same = digests.stream().filter(digest::equals).count();
    return same == 0 ? Coverage.NONE : same == digests.size() ? Coverage.ALL : Coverage.SOME;
  }

  private static ByteString digest(Supplier<ZoneInfo> zone) {
    try {
      return zone.get().getDigest();
    } catch (StatusRuntimeException e) {
      return switch (e.getStatus().getCode()) {
        // The node is unreachable, so it is not counted.
        case UNAVAILABLE, DEADLINE_EXCEEDED -> throw e;
        default -> ByteString.EMPTY;
      };
    }
  }
}
