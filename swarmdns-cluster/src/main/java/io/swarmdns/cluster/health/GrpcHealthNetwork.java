package io.swarmdns.cluster.health;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.health.HealthNetwork;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.HealthResultsGrpc;
import io.swarmdns.proto.HealthUpdate;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.WatchHealthRequest;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Reads other nodes' check results from their peer ports. Roles come from the settings, not from
/// gossip, and a channel verifies the node's name, so no node can pose as a primary node.
record GrpcHealthNetwork(ClusterContext context) implements HealthNetwork {
  @Override
  public String self() {
    return context.name();
  }

  @Override
  public Set<String> primaries() {
    return context.state().settings().nodes().entrySet().stream()
        .filter(node -> node.getValue().getRole() == Role.PRIMARY)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<Runnable> watch(String node, Consumer<HealthUpdate> onUpdate, Runnable onEnd) {
    return context
        .peers()
        .channel(node)
        .map(channel -> open(channel, new Observer(onUpdate, onEnd)));
  }

  private static Runnable open(Channel channel, Observer observer) {
    var call = Context.ROOT.withCancellation();
    call.run(() ->
        HealthResultsGrpc.newStub(channel)
            .watch(WatchHealthRequest.getDefaultInstance(), observer));
    return call::close;
  }

  private record Observer(Consumer<HealthUpdate> onUpdate, Runnable onEnd)
      implements StreamObserver<HealthUpdate> {
    @Override
    public void onNext(HealthUpdate update) {
      onUpdate.accept(update);
    }

    @Override
    public void onError(Throwable failure) {
      onEnd.run();
    }

    @Override
    public void onCompleted() {
      onEnd.run();
    }
  }
}
