package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.submit.SettingsDoor;
import io.swarmdns.authority.submit.ZoneMove;
import io.swarmdns.authority.submit.ZoneMove.Reach;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.function.Supplier;

/// Moves zones between placement groups.
public final class MoveCalls {
  private final GroupDesks desks;
  private final RemoteGroupClient holders;
  private final ZoneMove moves;

  public MoveCalls(AdminContext parts, GroupDesks desks, RemoteGroupClient holders) {
    this.desks = desks;
    this.holders = holders;
    moves =
        new ZoneMove(
            new ZoneMove.Doors(
                parts.rootGroup(), parts.groups(), parts.leaders(), this::reach, parts.random()),
            parts.settings());
  }

  /// Blocks until the zone is where it is to be; the caller may have gone by then.
  public Done move(Actor actor, MoveZoneRequest request) throws Exception {
    var origin = Arguments.origin(request.getOrigin());
    actor.requireZone(origin);
    var _ = desks.current().zones().get(origin); // or there is none
    var refused =
        Context.current().fork().call(() -> moves.move(actor.author(), origin, request.getGroup()));
    if (refused.isPresent()) {
      throw SettingsDoor.failure(refused.get());
    }
    return Done.getDefaultInstance();
  }

  public ZoneMove moves() {
    return moves;
  }

  /// Asks this node and all others that hold a group.
  private Reach reach(int group, DomainName origin, ByteString digest) {
    var request = ZoneRequest.newBuilder().setOrigin(origin.toString()).build();
    var digests =
        new ArrayList<>(holders.callAll(group, admin -> digest(() -> admin.getZone(request))));
    desks.find(group).ifPresent(desk -> digests.add(digest(() -> desk.zones().get(origin))));
    long same = digests.stream().filter(digest::equals).count();
    return same == 0 ? Reach.NONE : same == digests.size() ? Reach.ALL : Reach.SOME;
  }

  private static ByteString digest(Supplier<ZoneInfo> zone) {
    try {
      return zone.get().getDigest();
    } catch (StatusRuntimeException e) {
      return switch (e.getStatus().getCode()) {
        case UNAVAILABLE, DEADLINE_EXCEEDED -> throw e; // the node does not answer
        default -> ByteString.EMPTY;
      };
    }
  }
}
