package io.swarmdns.cluster.relay;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.Role;
import java.util.function.Supplier;

/// Rejects the relay calls of a witness, including those for name lists. A witness answers no
/// queries, and anyone with its certificate could otherwise claim a client's address and read that
/// client's private zones.
public record WitnessRelayFilter(Supplier<Settings> settings) implements ServerInterceptor {
  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var caller = Caller.currentNode().map(node -> settings.get().nodes().get(node.name()));
    if (caller.filter(node -> node.getRole() == Role.WITNESS).isEmpty()) {
      return next.startCall(call, headers);
    }
    call.close(
        Status.PERMISSION_DENIED.withDescription("a witness may not relay queries"),
        new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
