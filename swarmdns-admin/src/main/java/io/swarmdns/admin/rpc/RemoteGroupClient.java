package io.swarmdns.admin.rpc;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// Calls the other nodes that hold a placement group, on behalf of the caller of the current call.
/// Thread-safe.
///
/// @param nodes channels to the control ports of the other live nodes that hold a group
/// @param nodesInTurn the same channels in the order of the router; a call to a silent node fails
///   early
public record RemoteGroupClient(
    IntFunction<List<Channel>> nodes,
    IntFunction<List<Channel>> nodesInTurn,
    Supplier<Settings> settings) {
  /// The timeout for a call to one node.
  private static final long TIMEOUT_MILLIS = 5_000;

  /// Returns channels that forward calls for the given group on behalf of the current caller. The
  /// list is empty if no other node that holds the group is alive, or if the caller's calls cannot
  /// be forwarded.
  List<Channel> channels(int group) {
    return forwarding(group, nodesInTurn);
  }

  private List<Channel> forwarding(int group, IntFunction<List<Channel>> holders) {
    return ForwardedCallInterceptor.headers(
            Caller.current(), group, settings.get().order().latest())
        .map(MetadataUtils::newAttachHeadersInterceptor)
        .map(headers ->
            holders.apply(group).stream()
                .map(node -> ClientInterceptors.intercept(node, headers))
                .toList())
        .orElse(List.of());
  }

  /// Whether the last attempts to connect to the group's live nodes have all failed.
  public boolean isCutOffFrom(int group) {
    var holders = nodes.apply(group);
    return !holders.isEmpty()
        && holders.stream()
            .allMatch(holder ->
                holder instanceof ManagedChannel channel
                    && channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE);
  }

  /// Tries the group's nodes in turn, and returns the first reply. Blocks.
  ///
  /// @throws StatusRuntimeException UNAVAILABLE if no node replies
  public <T> T call(int group, Function<AdminBlockingStub, T> question) {
    return channels(group).stream()
        .flatMap(node -> call(node, question).stream())
        .findFirst()
        .orElseThrow(() -> unreachable(group).asRuntimeException());
  }

  /// Calls all other nodes of the group, and returns the replies of those that are reachable.
  /// Blocks.
  public <T> List<T> callAll(int group, Function<AdminBlockingStub, T> question) {
    return PeerPoller.callAll(forwarding(group, nodes), node -> call(node, question));
  }

  /// Returns the replies of all other reachable nodes, or an empty list if the current call was
  /// itself forwarded. Skips nodes whose version does not implement the method. Blocks.
  public <T> List<T> callPeers(Function<AdminBlockingStub, T> question) {
    if (ForwardedCallInterceptor.group().isPresent()) {
      return List.of();
    }
    return PeerPoller.callAll(
        forwarding(0, nodes),
        node -> {
          try {
            return call(node, question);
          } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
              throw e;
            }
            return Optional.<T>empty();
          }
        });
  }

  /// Returns empty if the node is unavailable or the call times out.
  private static <T> Optional<T> call(Channel node, Function<AdminBlockingStub, T> question) {
    try {
      return Optional.of(
          question.apply(
              AdminGrpc.newBlockingStub(node)
                  .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)));
    } catch (StatusRuntimeException e) {
      return switch (e.getStatus().getCode()) {
        case UNAVAILABLE, DEADLINE_EXCEEDED -> Optional.empty();
        default -> throw e;
      };
    }
  }

  /// Returns the error status for a placement group that has no reachable node.
  public static Status unreachable(int group) {
    return Status.UNAVAILABLE.withDescription(
        "no node that holds placement group "
            + group
            + " is reachable; start one of the group's nodes (see swarmctl group list)");
  }
}
