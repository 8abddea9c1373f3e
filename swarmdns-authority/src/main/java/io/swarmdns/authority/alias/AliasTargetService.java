package io.swarmdns.authority.alias;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.AliasStatus;
import io.swarmdns.proto.AliasStatusRequest;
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
import java.util.NoSuchElementException;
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
  private final Supplier<Optional<AliasJob>> job;

  public AliasTargetService(
      ServedZones served, Supplier<Settings> settings, Supplier<Optional<AliasJob>> job) {
    this.job = job;
    this.served = served;
    this.settings = settings;
  }

  @Override
  public void lookUp(AliasTargetRequest request, StreamObserver<AliasTargetReply> observer) {
    if (!isFromPrimaryNode()) {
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

  private boolean isFromPrimaryNode() {
    return Caller.currentNode()
        .filter(caller -> !NodePermissions.isRestricted(settings.get(), caller.name()))
        .isPresent();
  }

  @Override
  public void getStatus(AliasStatusRequest request, StreamObserver<AliasStatus> observer) {
    if (!isFromPrimaryNode()) {
      observer.onError(
          GrpcError.of(
              Status.PERMISSION_DENIED,
              "only primary nodes may request the status of ALIAS records"));
      return;
    }
    Thread.startVirtualThread(() -> {
      try {
        observer.onNext(job.get().orElseThrow().ownStatus(request).orElseThrow());
        observer.onCompleted();
      } catch (NoSuchElementException | IllegalArgumentException | InterruptedException _) {
        observer.onError(
            GrpcError.of(Status.UNAVAILABLE, "this node has no results for that zone"));
      }
    });
  }

  /// Returns the report of the node that leads the zone. Blocks.
  static Optional<AliasStatus> status(List<Channel> nodes, AliasStatusRequest request) {
    var deadline = Deadline.after(AliasJob.WAIT_MAX.toSeconds() + 1, TimeUnit.SECONDS);
    for (var node : nodes) {
      try {
        return Optional.of(
            AliasTargetsGrpc.newBlockingStub(node).withDeadline(deadline).getStatus(request));
      } catch (StatusRuntimeException _) {
        // The node is a follower, or is unreachable.
      }
    }
    return Optional.empty();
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
      case AliasStep.Redirect(var target, var reach, int ttl, var hosts) ->
          reply
              .setTtlSeconds(ttl)
              .getRedirectBuilder()
              .setPlan(
                  hosts.map(PlanCodec::encode).map(ByteString::copyFrom).orElse(ByteString.EMPTY))
              .setTarget(target.toString())
              .setPublicOnly(reach == Reach.PUBLIC_ONLY);
      case AliasStep.Found found ->
          reply
              .setTtlSeconds(found.ttlSeconds())
              .getFoundBuilder()
              .addAllAddresses(found.addresses())
              .addAllPlans(
                  found.plans().stream().map(PlanCodec::encode).map(ByteString::copyFrom).toList());
      case AliasStep.Failed(var reason, boolean isNxdomain) ->
          reply.setFailure(reason).setNxdomain(isNxdomain);
      case AliasStep.Hidden hidden -> reply.setPrivateZone(hidden.zone().toString());
    }
    return reply.build();
  }

  static Optional<AliasStep> decode(AliasTargetReply reply) {
    int ttl = reply.hasTtlSeconds() ? reply.getTtlSeconds() : AliasStep.NO_TTL;
    return switch (reply.getResultCase()) {
      case REDIRECT ->
          Optional.of(
              new AliasStep.Redirect(
                  DomainName.parse(reply.getRedirect().getTarget()),
                  reply.getRedirect().getPublicOnly() ? Reach.PUBLIC_ONLY : Reach.ANY,
                  ttl,
                  Optional.of(reply.getRedirect().getPlan())
                      .filter(plan -> !plan.isEmpty())
                      .map(plan -> PlanCodec.decode(plan.toByteArray()))));
      case FOUND ->
          Optional.of(
              new AliasStep.Found(
                      Set.copyOf(reply.getFound().getAddressesList()),
                      reply.getFound().getPlansList().stream()
                          .map(plan -> PlanCodec.decode(plan.toByteArray()))
                          .toList())
                  .withTtl(ttl));
      case FAILURE -> Optional.of(new AliasStep.Failed(reply.getFailure(), reply.getNxdomain()));
      case PRIVATE_ZONE -> Optional.of(new AliasStep.Hidden(ZoneId.parse(reply.getPrivateZone())));
      case RESULT_NOT_SET -> Optional.empty();
    };
  }
}
