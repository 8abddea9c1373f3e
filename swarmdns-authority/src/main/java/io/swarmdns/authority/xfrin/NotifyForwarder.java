package io.swarmdns.authority.xfrin;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.ChangedZones;
import io.swarmdns.proto.PrimaryNewsGrpc;
import io.swarmdns.proto.TakenNews;
import io.swarmdns.zone.name.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards received NOTIFY messages to the leader of the zone's placement group, which queries the
/// primary servers. Contains both the gRPC service and its client.
public final class NotifyForwarder extends PrimaryNewsGrpc.PrimaryNewsImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(NotifyForwarder.class);
  private static final int ZONES_MAX = 1_000;
  private static final int TIMEOUT_SECONDS = 5;

  private final Consumer<ZoneId> listener;

  /// @param listener requests a refresh of a zone
  public NotifyForwarder(Consumer<ZoneId> listener) {
    this.listener = listener;
  }

  @Override
  public void tell(ChangedZones zones, StreamObserver<TakenNews> observer) {
    if (Caller.currentNode().isEmpty()) {
      observer.onError(
          GrpcError.of(Status.PERMISSION_DENIED, "only cluster nodes may forward NOTIFY messages"));
      return;
    }
    try {
      zones.getOriginsList().stream().limit(ZONES_MAX).map(ZoneId::parse).forEach(listener);
      observer.onNext(TakenNews.getDefaultInstance());
      observer.onCompleted();
    } catch (IllegalArgumentException e) {
      observer.onError(GrpcError.of(Status.INVALID_ARGUMENT, String.valueOf(e.getMessage())));
    }
  }

  /// Forwards the names of notified zones to another node. If the call fails, the zones are
  /// refreshed when their SOA timers expire. Blocks.
  static void send(Channel node, Collection<ZoneId> zones) {
    zones.stream().gather(Gatherers.windowFixed(ZONES_MAX)).forEach(some -> sendBatch(node, some));
  }

  private static void sendBatch(Channel node, List<ZoneId> zones) {
    var message = ChangedZones.newBuilder();
    zones.forEach(zone -> message.addOrigins(zone.toString()));
    try {
      var _ =
          PrimaryNewsGrpc.newBlockingStub(node)
              .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .tell(message.build());
    } catch (StatusRuntimeException e) {
      LOG.info(
          "cannot forward NOTIFY for {} zones to another node, so they"
              + " might not be refreshed until their SOA timers expire: {}",
          message.getOriginsCount(),
          e.getMessage());
    }
  }
}
