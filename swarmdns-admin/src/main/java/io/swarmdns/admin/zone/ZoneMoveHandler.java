package io.swarmdns.admin.zone;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneMove;
import io.swarmdns.authority.submit.ZoneMove.Coverage;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// Begins the move of a zone to another placement group, and waits until the [ZoneMoveJob] has
/// completed it.
public final class ZoneMoveHandler {
  private static final long POLL_MILLIS = 20;

  private final AdminContext context;
  private final GroupHandlerRegistry groupHandlers;
  private final ZoneMove moves;
  private final ZoneMoveJob job;

  public ZoneMoveHandler(
      AdminContext context,
      GroupHandlerRegistry groupHandlers,
      IntFunction<LeaderClient> leaders,
      GroupEvents events) {
    this.context = context;
    this.groupHandlers = groupHandlers;
    var moveContext =
        new ZoneMove.MoveContext(
            context.rootGroup(),
            context.groups(),
            leaders,
            this::coverage,
            context.sleeper(),
            context.random());
    moves = new ZoneMove(moveContext, context.settings());
    job = new ZoneMoveJob(context, events, moves);
  }

  /// Blocks until the zone and its overlays are in the target placement group, and accept all
  /// changes. The move continues even if the client disconnects.
  public Done move(Actor actor, MoveZoneRequest request) throws Exception {
    var zone = actor.requireZone(request.getOrigin());
    var _ = groupHandlers.current().zones().get(zone); // Fails if the zone does not exist.
    var source = groupHandlers.current().group();
    var zones = withOverlays(zone, source, request.getGroup());
    return Context.current()
        .fork()
        .call(() -> {
          for (var each : zones) {
            move(actor.author(), each, request.getGroup());
          }
          return Done.getDefaultInstance();
        });
  }

  /// Includes the overlays that are still following a base zone that has arrived.
  private List<ZoneId> withOverlays(ZoneId zone, GroupContext source, int target) {
    var cluster = context.clusterSettings();
    var zones = new ArrayList<>(List.of(zone));
    for (var twin : cluster.twins(zone)) {
      var placed = cluster.placedZone(twin);
      if (source.state().isOverlay(twin)
          || (placed.hasMovesTo() && placed.getMovesTo() == target)) {
        zones.add(twin);
      }
    }
    return zones;
  }

  private void move(String author, ZoneId zone, int target) throws InterruptedException {
    var failure =
        awaitEnd(author, zone); // An overlay or a repeated request finds a move in progress.
    if (!isIn(zone, target)) {
      var rejection = moves.begin(author, zone, target);
      if (rejection.isPresent()) {
        throw SettingsWriter.failure(rejection.get());
      }
      failure = awaitEnd(author, zone);
    }
    if (!isIn(zone, target)) {
      throw failure
          .map(SettingsWriter::failure)
          .orElseGet(() ->
              GrpcError.of(
                  Status.ABORTED,
                  "zone %s was deleted, or its move was cancelled; see swarmctl zone list"
                      .formatted(zone)));
    }
  }

  private boolean isIn(ZoneId zone, int group) {
    return context.locator().groupOf(zone).equals(OptionalInt.of(group));
  }

  /// Waits until the zone is not moving, and returns the reason if a move was cancelled meanwhile.
  private Optional<Refused> awaitEnd(String author, ZoneId zone) throws InterruptedException {
    context.rootGroup().catchUp();
    Optional<Refused> failure = Optional.empty();
    while (context.clusterSettings().isMoving(zone)) {
      var details = context.clusterSettings().placedZone(zone).getDetails();
      if (details.hasFailure()) {
        failure = Optional.of(details.getFailure());
      }
      var stalled = job.problem(zone);
      if (stalled.isPresent()) {
        throw failure
            .map(SettingsWriter::failure)
            .orElseGet(() -> GrpcError.of(Status.UNAVAILABLE, stalled.get().text()));
      }
      if (!job.isResponsible()) {
        var refused = moves.advance(author, zone);
        failure = failure.or(() -> refused);
      }
      Thread.sleep(POLL_MILLIS);
    }
    return failure;
  }

  public ZoneMove moves() {
    return moves;
  }

  public ZoneMoveJob job() {
    return job;
  }

  /// Determines whether all, some or none of the reachable nodes of a placement group, including
  /// this node, have the zone with the given digest. Has the permissions of this node's Unix
  /// socket.
  private Coverage coverage(int group, ZoneId zone, ByteString digest) {
    var request = ZoneRequest.newBuilder().setOrigin(zone.toString()).build();
    var digests = new ArrayList<ByteString>();
    Context.ROOT
        .withValue(Caller.KEY, new Caller.LocalOwner())
        .run(() -> {
          digests.addAll(
              context.remoteGroups().callAll(group, admin -> digest(() -> admin.getZone(request))));
          groupHandlers
              .find(group)
              .ifPresent(handlers -> digests.add(digest(() -> handlers.zones().get(zone))));
        });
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
