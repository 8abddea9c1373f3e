package io.swarmdns.authority.alias;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.gossip.channel.Caller;
import io.swarmdns.gossip.channel.GrpcError;
import io.swarmdns.proto.AliasTargetReply;
import io.swarmdns.proto.AliasTargetRequest;
import io.swarmdns.proto.AliasTargetsGrpc;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.PlanCodec;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Looks up ALIAS targets for leaders that do not hold the target's placement group. Contains both
/// the gRPC service and its client.
public final class AliasTargetService extends AliasTargetsGrpc.AliasTargetsImplBase {
  private static final int TIMEOUT_SECONDS = 2;

  private final ServedZones served;
  private final Supplier<Settings> settings;

  public AliasTargetService(ServedZones served, Supplier<Settings> settings) {
    this.served = served;
    this.settings = settings;
  }

  @Override
  public void lookUp(AliasTargetRequest request, StreamObserver<AliasTargetReply> observer) {
    var caller = Caller.currentNode();
    if (caller.isEmpty() || NodePermissions.isRestricted(settings.get(), caller.get().name())) {
      observer.onError(
          GrpcError.of(Status.PERMISSION_DENIED, "only primary nodes may look up ALIAS targets"));
      return;
    }
    try {
      var zone = ZoneId.parse(request.getOrigin());
      var name = DomainName.parse(request.getName());
      if (!name.isAtOrBelow(zone.origin())) {
        throw new IllegalArgumentException(name + " is not in zone " + zone);
      }
      observer.onNext(reply(zone, name));
      observer.onCompleted();
    } catch (IllegalArgumentException e) {
      observer.onError(GrpcError.of(Status.INVALID_ARGUMENT, String.valueOf(e.getMessage())));
    } catch (StatusRuntimeException e) {
      observer.onError(e);
    }
  }

  private AliasTargetReply reply(ZoneId id, DomainName name) {
    try (var zone = served.lease(id).orElse(null)) {
      if (zone == null || served.freshness() != Freshness.CURRENT) {
        throw GrpcError.of(Status.UNAVAILABLE, "this node has no current copy of zone " + id);
      }
      if (zone.get().isPrivate()) { // The caller's settings are behind.
        return encode(new AliasStep.Hidden(id));
      }
      return new ZoneTargetLookup(zone.get(), served.hasher())
          .find(name)
          .map(AliasTargetService::encode)
          .orElse(AliasTargetReply.getDefaultInstance());
    }
  }

  /// Looks up a name at the first of the nodes that replies. Blocks.
  ///
  /// @return empty if the zone delegates the name to other servers
  static Optional<AliasStep> call(List<Channel> nodes, ZoneId zone, DomainName name) {
    var request = AliasTargetRequest.newBuilder().setOrigin(zone.toString());
    var reason = "none is alive";
    for (var node : nodes) {
      try {
        return decode(
            AliasTargetsGrpc.newBlockingStub(node)
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .lookUp(request.setName(name.toString()).build()));
      } catch (StatusRuntimeException | IllegalArgumentException e) {
        reason = String.valueOf(e.getMessage());
      }
    }
    return Optional.of(
        new AliasStep.Failed("cannot query the nodes that hold zone " + zone + ": " + reason));
  }

  static AliasTargetReply encode(AliasStep step) {
    var reply = AliasTargetReply.newBuilder();
    switch (step) {
      case AliasStep.Redirect(var target, var reach) ->
          reply
              .getRedirectBuilder()
              .setTarget(target.toString())
              .setPublicOnly(reach == Reach.PUBLIC_ONLY);
      case AliasStep.Found found ->
          reply
              .getFoundBuilder()
              .addAllAddresses(found.addresses())
              .addAllPlans(
                  found.plans().stream().map(PlanCodec::encode).map(ByteString::copyFrom).toList());
      case AliasStep.Failed(var reason) -> reply.setFailure(reason);
      case AliasStep.Hidden hidden -> reply.setPrivateZone(hidden.zone().toString());
    }
    return reply.build();
  }

  static Optional<AliasStep> decode(AliasTargetReply reply) {
    return switch (reply.getResultCase()) {
      case REDIRECT ->
          Optional.of(
              new AliasStep.Redirect(
                  DomainName.parse(reply.getRedirect().getTarget()),
                  reply.getRedirect().getPublicOnly() ? Reach.PUBLIC_ONLY : Reach.ANY));
      case FOUND ->
          Optional.of(
              new AliasStep.Found(
                  Set.copyOf(reply.getFound().getAddressesList()),
                  reply.getFound().getPlansList().stream()
                      .map(plan -> PlanCodec.decode(plan.toByteArray()))
                      .toList()));
      case FAILURE -> Optional.of(new AliasStep.Failed(reply.getFailure()));
      case PRIVATE_ZONE -> Optional.of(new AliasStep.Hidden(ZoneId.parse(reply.getPrivateZone())));
      case RESULT_NOT_SET -> Optional.empty();
    };
  }
}
