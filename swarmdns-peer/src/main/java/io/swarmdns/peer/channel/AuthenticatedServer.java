package io.swarmdns.peer.channel;

import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.swarmdns.peer.identity.ClusterTrust;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// A gRPC server that authenticates calls with an [AuthInterceptor] and enforces the
/// [ServerLimits].
record AuthenticatedServer(Server server, AuthInterceptor interceptor, ExecutorService threads) {

  static AuthenticatedServer start(
      NettyServerBuilder builder,
      ClusterTrust trust,
      Caller plaintextCaller,
      Set<String> openServices,
      List<ServerServiceDefinition> services,
      ChannelCounters counters)
      throws IOException {
    AuthInterceptor interceptor = new AuthInterceptor(trust, openServices, counters);
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    builder
        .directExecutor()
        .callExecutor(new CallExecutors(threads))
        .maxInboundMessageSize(ServerLimits.MESSAGE_MAX_BYTES)
        .maxInboundMetadataSize(ServerLimits.HEADERS_MAX_BYTES)
        .handshakeTimeout(ServerLimits.HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .maxConnectionIdle(ServerLimits.IDLE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .permitKeepAliveTime(ServerLimits.KEEPALIVE.toMillis() / 2, TimeUnit.MILLISECONDS)
        .addTransportFilter(new ConnectionFilter(plaintextCaller, counters))
        .intercept(interceptor);
    services.forEach(builder::addService);
    return new AuthenticatedServer(builder.build().start(), interceptor, threads);
  }

  int port() {
    return server.getPort();
  }

  void closeRevokedCalls() {
    interceptor.closeRevokedCalls();
  }

  /// Shuts down the server. Active calls have two seconds to finish before they are cancelled.
  void close() {
    server.shutdown();
    try {
      if (!server.awaitTermination(ServerLimits.CLOSE_GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
        server.shutdownNow();
        server.awaitTermination(ServerLimits.CLOSE_GRACE.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      server.shutdownNow();
      Thread.currentThread().interrupt();
    }
    threads.shutdownNow();
  }

  /// Shuts down the server immediately and closes all connections.
  void closeNow() {
    server.shutdownNow();
    try {
      server.awaitTermination(ServerLimits.CLOSE_GRACE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    threads.shutdownNow();
  }
}
