package io.swarmdns.peer.channel;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.swarmdns.proto.GossipGrpc;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.RelayGrpc;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the thread that runs a gRPC call. Gossip calls, and the calls that carry an edit or a
/// relayed query, run on the connection's event loop thread and must never block. This avoids
/// thread wake-ups, which are the largest cost of an edit. All other calls run on separate threads.
///
/// @param blockingExecutor runs the calls that can block
public record CallExecutors(Executor blockingExecutor) implements ServerCallExecutorSupplier {
  private static final Set<String> NON_BLOCKING_PEER_METHODS =
      Stream.of(
              PeerGrpc.getSubmitMethod(),
              PeerGrpc.getProgressMethod(),
              GossipGrpc.getExchangeMethod(),
              RelayGrpc.getExchangeMethod())
          .map(MethodDescriptor::getFullMethodName)
          .collect(Collectors.toUnmodifiableSet());

  private static final Object NON_BLOCKING_MARK = new Object();

  /// Marks a gRPC method as having a handler that never blocks. The mark is stored as the schema
  /// descriptor, because interceptors preserve that field.
  public static <Q, R> MethodDescriptor<Q, R> nonBlocking(MethodDescriptor<Q, R> method) {
    return method.toBuilder().setSchemaDescriptor(NON_BLOCKING_MARK).build();
  }

  /// Returns null for a non-blocking method. gRPC then uses the server's default executor, which
  /// must be the direct executor so that the call runs on the connection's thread.
  @Override
  public <ReqT, RespT> @Nullable Executor getExecutor(
      ServerCall<ReqT, RespT> call, Metadata headers) {
    var method = call.getMethodDescriptor();
    return NON_BLOCKING_MARK.equals(method.getSchemaDescriptor())
            || NON_BLOCKING_PEER_METHODS.contains(method.getFullMethodName())
        ? null
        : blockingExecutor;
  }
}
