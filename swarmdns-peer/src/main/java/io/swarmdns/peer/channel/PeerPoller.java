package io.swarmdns.peer.channel;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.IdentifyReply;
import io.swarmdns.proto.IdentifyRequest;
import io.swarmdns.proto.RecoveryGrpc;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/// Queries other nodes in parallel. A live member is queried on its existing connection. New
/// connections are limited per node, because all nodes lose their leader together, and their TLS
/// handshakes would overload a large cluster. Thread-safe.
public final class PeerPoller {
  static final int CALLS_MAX = 32;
  static final int NEW_CONNECTIONS_MAX = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Function<HostPort, Optional<Connection>> connections;
  private final Semaphore newConnections = new Semaphore(NEW_CONNECTIONS_MAX, /* fair= */ true);

  /// The channel that gossip keeps open to a live member.
  public record Connection(String node, Channel channel) {}

  public record Reply(String node, IdentifyReply message) {}

  /// @param connections finds the live member with a peer address
  public PeerPoller(Function<HostPort, Optional<Connection>> connections) {
    this.connections = connections;
  }

  /// Returns the replies in the order of the targets, or throws the first failure. The calls
  /// inherit the caller's gRPC context. Blocks.
  public static <T, R> List<R> callAll(Collection<T> targets, Function<T, Optional<R>> call) {
    var caller = Context.current();
    return targets.stream()
        .gather(
            Gatherers.mapConcurrent(
                CALLS_MAX,
                (T target) -> {
                  var previous = caller.attach();
                  try {
                    return call.apply(target);
                  } finally {
                    caller.detach(previous);
                  }
                }))
        .flatMap(Optional::stream)
        .toList();
  }

  /// Queries a member on its existing connection. Returns empty if there is none, or if the call
  /// fails.
  public Optional<Reply> identify(HostPort peerAddress, IdentifyRequest request) {
    return connections
        .apply(peerAddress)
        .flatMap(member ->
            identify(member.channel(), request).map(message -> new Reply(member.node(), message)));
  }

  public static Optional<IdentifyReply> identify(Channel node, IdentifyRequest request) {
    try {
      return Optional.of(
          RecoveryGrpc.newBlockingStub(node).withDeadlineAfter(TIMEOUT).identify(request));
    } catch (StatusRuntimeException _) {
      return Optional.empty();
    }
  }

  /// Like [#identify(HostPort, IdentifyRequest)], for the member with a control address.
  public Optional<Reply> ping(HostPort control) {
    return identify(peerAddress(control), IdentifyRequest.getDefaultInstance());
  }

  /// Whether [#ping] has a connection to the member with a control address.
  public boolean isConnected(HostPort control) {
    return connections.apply(peerAddress(control)).isPresent();
  }

  private static HostPort peerAddress(HostPort control) {
    return new HostPort(control.host(), control.port() + 1);
  }

  /// Runs a call that opens its own connection, as soon as the limit allows it.
  public <R> Optional<R> connect(Supplier<Optional<R>> call) {
    try {
      newConnections.acquire();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
    try {
      return call.get();
    } finally {
      newConnections.release();
    }
  }
}
