package io.swarmdns.authority.ptr;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.jobs.HolderCalls;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.ForwardZonePiece;
import io.swarmdns.proto.ForwardZoneRequest;
import io.swarmdns.proto.ForwardZonesGrpc;
import io.swarmdns.proto.HostAddress;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/// Lists the addresses of a forward zone for leaders that do not hold its placement group. Contains
/// both the gRPC service and its client.
public final class ForwardZoneService extends ForwardZonesGrpc.ForwardZonesImplBase {
  private static final int TIMEOUT_SECONDS = 30;
  private static final int PIECE_ADDRESSES = 2_000;

  private final ServedZones served;
  private final Supplier<Settings> settings;

  public ForwardZoneService(ServedZones served, Supplier<Settings> settings) {
    this.served = served;
    this.settings = settings;
  }

  @Override
  public void listAddresses(ForwardZoneRequest request, StreamObserver<ForwardZonePiece> observer) {
    var caller = Caller.currentNode();
    if (caller.isEmpty() || NodePermissions.isRestricted(settings.get(), caller.get().name())) {
      observer.onError(
          GrpcError.of(Status.PERMISSION_DENIED, "only primary nodes may list a zone's addresses"));
      return;
    }
    try (var zone = served.lease(ZoneId.parse(request.getOrigin())).orElse(null)) {
      if (zone == null || served.freshness() != Freshness.CURRENT) {
        observer.onError(
            GrpcError.of(Status.UNAVAILABLE, "this node has no current copy of the zone"));
      } else {
        pieces(zone.get(), request.getKnownDigest()).forEach(observer::onNext);
        observer.onCompleted();
      }
    } catch (IllegalArgumentException e) {
      observer.onError(GrpcError.of(Status.INVALID_ARGUMENT, String.valueOf(e.getMessage())));
    }
  }

  private static List<ForwardZonePiece> pieces(ZoneVersion zone, ByteString knownDigest) {
    var header =
        ForwardZonePiece.newBuilder()
            .setDigest(ForwardZone.digestOf(zone))
            .setPrivate(zone.isPrivate());
    var pieces = new ArrayList<>(List.of(header.build()));
    if (!header.getDigest().equals(knownDigest)) {
      ForwardZone.addresses(zone).stream()
          .gather(Gatherers.windowFixed(PIECE_ADDRESSES))
          .forEach(part -> pieces.add(ForwardZonePiece.newBuilder().addAllAddresses(part).build()));
    }
    return pieces;
  }

  /// Reads a zone from the first of the nodes that replies. Blocks.
  ///
  /// @param known the result of the previous call, which is returned if the zone has not changed
  /// @throws IllegalStateException if no node replies
  static ForwardZone call(List<Channel> nodes, ZoneId zone, Optional<ForwardZone> known) {
    var request =
        ForwardZoneRequest.newBuilder()
            .setOrigin(zone.toString())
            .setKnownDigest(known.map(ForwardZone::digest).orElse(ByteString.EMPTY))
            .build();
    return HolderCalls.first(
        nodes,
        zone,
        node -> {
          var pieces =
              ForwardZonesGrpc.newBlockingStub(node)
                  .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                  .listAddresses(request);
          var header = pieces.next();
          var addresses = new ArrayList<HostAddress>();
          pieces.forEachRemaining(piece -> addresses.addAll(piece.getAddressesList()));
          return known
              .filter(it -> it.digest().equals(header.getDigest()))
              .orElseGet(() -> ForwardZone.of(header.getDigest(), header.getPrivate(), addresses));
        });
  }
}
