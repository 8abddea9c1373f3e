package io.swarmdns.authority.delegation;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.ChildSide;
import io.swarmdns.proto.ParentSide;
import io.swarmdns.proto.ZoneCutRequest;
import io.swarmdns.proto.ZoneCutsGrpc;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;
import java.util.function.Supplier;

/// Serves both sides of a delegation to the nodes that do not hold the zone's placement group.
public final class ZoneCutService extends ZoneCutsGrpc.ZoneCutsImplBase {
  private final Supplier<Optional<ParentZones>> parents;

  @FunctionalInterface
  private interface Read<T> {
    T from(ParentZones zones, ZoneId zone) throws InterruptedException;
  }

  /// @param parents supplies empty while this node is starting
  public ZoneCutService(Supplier<Optional<ParentZones>> parents) {
    this.parents = parents;
  }

  @Override
  public void readParent(ZoneCutRequest request, StreamObserver<ParentSide> observer) {
    reply(
        request.getParent(),
        observer,
        (zones, parent) -> {
          var child = ZoneId.parse(request.getChild());
          if (!child.origin().isAtOrBelow(parent.origin())) {
            throw new IllegalArgumentException(child + " is not below " + parent);
          }
          return request.getCheckServers()
              ? zones.sides().published(parent, child)
              : zones.sides().held(parent, child).orElseThrow(ZoneCutService::notHeld);
        });
  }

  @Override
  public void readChild(ZoneCutRequest request, StreamObserver<ChildSide> observer) {
    reply(request.getChild(), observer, (zones, child) -> new ChildSides(zones).read(child));
  }

  private static IllegalStateException notHeld() {
    return new IllegalStateException("this node does not hold the zone");
  }

  private <T> void reply(String origin, StreamObserver<T> observer, Read<T> read) {
    try {
      var zone = ZoneId.parse(origin);
      var zones =
          parents
              .get()
              .filter(it -> it.sides().heldGroup().apply(zone).isPresent())
              .orElseThrow(ZoneCutService::notHeld);
      requireAccess(zones.sides().locator().settings().get(), zone);
      observer.onNext(read.from(zones, zone));
      observer.onCompleted();
    } catch (StatusRuntimeException e) {
      observer.onError(e);
    } catch (IllegalArgumentException e) {
      observer.onError(GrpcError.of(Status.INVALID_ARGUMENT, String.valueOf(e.getMessage())));
    } catch (IllegalStateException e) {
      observer.onError(GrpcError.of(Status.UNAVAILABLE, String.valueOf(e.getMessage())));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      observer.onError(GrpcError.of(Status.UNAVAILABLE, "this node is stopping"));
    }
  }

  private static void requireAccess(Settings settings, ZoneId zone) {
    var caller = Caller.currentNode();
    boolean isInternal = !zone.isInDefaultView() || settings.isPrivate(zone);
    if (caller.isEmpty()
        || (isInternal && NodePermissions.isRestricted(settings, caller.get().name()))) {
      throw GrpcError.of(Status.PERMISSION_DENIED, "only primary nodes may read an internal zone");
    }
  }
}
