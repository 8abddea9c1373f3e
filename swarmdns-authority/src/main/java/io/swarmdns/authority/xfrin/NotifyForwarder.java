package io.swarmdns.authority.xfrin;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.ChangedZones;
import io.swarmdns.proto.PrimaryNewsGrpc;
import io.swarmdns.proto.RefusedNotify;
import io.swarmdns.proto.TakenNews;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards received NOTIFY messages to the leader of the zone's placement group, which queries the
/// primary servers. Also distributes the [RefusedNotifies]. Contains both the gRPC service and its
/// client.
public final class NotifyForwarder extends PrimaryNewsGrpc.PrimaryNewsImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(NotifyForwarder.class);
  static final int ZONES_MAX = 1_000;
  private static final int TIMEOUT_SECONDS = 5;

  private final Supplier<Optional<RefreshScheduler>> scheduler;

  /// @param scheduler supplies this node's scheduler; empty while the node is starting
  public NotifyForwarder(Supplier<Optional<RefreshScheduler>> scheduler) {
    this.scheduler = scheduler;
  }

  @Override
  public void tell(ChangedZones zones, StreamObserver<TakenNews> observer) {
    if (Caller.currentNode().isEmpty()) {
      observer.onError(
          GrpcError.of(Status.PERMISSION_DENIED, "only cluster nodes may forward NOTIFY messages"));
      return;
    }
    try {
      scheduler.get().ifPresent(started -> deliver(zones, started));
      observer.onNext(TakenNews.getDefaultInstance());
      observer.onCompleted();
    } catch (IllegalArgumentException e) {
      observer.onError(GrpcError.of(Status.INVALID_ARGUMENT, String.valueOf(e.getMessage())));
    }
  }

  private static void deliver(ChangedZones zones, RefreshScheduler to) {
    zones.getOriginsList().stream().limit(ZONES_MAX).map(ZoneId::parse).forEach(to::requestRefresh);
    zones.getRefusedList().stream()
        .limit(ZONES_MAX)
        .map(NotifyForwarder::parse)
        .forEach(to::onRefusedElsewhere);
  }

  private static RefusedNotifies.Refusal parse(RefusedNotify refused) {
    try {
      var address = InetAddress.getByAddress(refused.getAddress().toByteArray());
      var key =
          Optional.of(refused.getKey()).filter(name -> !name.isEmpty()).map(DomainName::parse);
      return new RefusedNotifies.Refusal(
          ZoneId.parse(refused.getZone()), new Requester(address, key));
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("the sender's address must have 4 or 16 bytes", e);
    }
  }

  /// Reports refusals to another node. If the call fails, that node does not show them. Blocks.
  static void sendRefusals(Channel node, List<RefusedNotifies.Refusal> refusals) {
    var message = ChangedZones.newBuilder();
    for (var refusal : refusals) {
      message
          .addRefusedBuilder()
          .setZone(refusal.zone().toString())
          .setAddress(ByteString.copyFrom(refusal.sender().address().getAddress()))
          .setKey(refusal.sender().key().map(DomainName::toString).orElse(""));
    }
    try {
      tell(node, message.build());
    } catch (StatusRuntimeException e) {
      LOG.debug("cannot report refused NOTIFY messages to another node: {}", e.getMessage());
    }
  }

  private static void tell(Channel node, ChangedZones message) {
    var _ =
        PrimaryNewsGrpc.newBlockingStub(node)
            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .tell(message);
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
      tell(node, message.build());
    } catch (StatusRuntimeException e) {
      LOG.info(
          "cannot forward NOTIFY for {} zones to another node, so they"
              + " might not be refreshed until their SOA timers expire: {}",
          message.getOriginsCount(),
          e.getMessage());
    }
  }
}
