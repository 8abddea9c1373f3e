package io.swarmdns.peer.channel;

import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.handler.ssl.SslContext;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.proto.EnrolmentGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Serves the cluster's gRPC services on one port with mutual TLS. Services identify the client
/// through [Caller]. Thread-safe.
public final class ClusterServer implements AutoCloseable {
  /// The name prefix of the threads from [#newPeerLoops].
  public static final String PEER_LOOP_NAME = "peer-port";

  private static final int PEER_LOOPS_MAX = 4;

  private final AuthenticatedServer server;
  private final ChannelCounters counters;

  private ClusterServer(AuthenticatedServer server, ChannelCounters counters) {
    this.server = server;
    this.counters = counters;
  }

  /// Starts the server on the control port. Any client may call the enrolment service.
  /// Administrators and nodes may call every registered service, subject to that service's own
  /// authorization.
  ///
  /// @param bind the exact address to listen on; port 0 selects a free port
  /// @throws IOException if the address cannot be bound; the message includes the address
  public static ClusterServer control(
      InetSocketAddress bind, ClusterTrust trust, List<ServerServiceDefinition> services)
      throws IOException {
    return start(
        NettyServerBuilder.forAddress(bind),
        trust,
        ChannelTls.controlServer(trust),
        ServerLimits.STREAMS_PER_CONNECTION_MAX,
        Set.of(EnrolmentGrpc.SERVICE_NAME),
        services);
  }

  /// Starts the server on the peer port, which accepts only nodes of this cluster. The client
  /// certificate is validated in the TLS handshake, before any request data is read.
  ///
  /// @param bind the exact address to listen on; port 0 selects a free port
  /// @throws IOException if the address cannot be bound; the message includes the address
  public static ClusterServer peer(
      InetSocketAddress bind, ClusterTrust trust, List<ServerServiceDefinition> services)
      throws IOException {
    return peer(NettyServerBuilder.forAddress(bind), trust, services);
  }

  /// Like [#peer(InetSocketAddress, ClusterTrust, List)], but does not use gRPC's default threads.
  ///
  /// @param loops from [#newPeerLoops]; the caller closes them after the server
  public static ClusterServer peer(
      InetSocketAddress bind,
      ClusterTrust trust,
      List<ServerServiceDefinition> services,
      EventLoops loops)
      throws IOException {
    return peer(loops.configure(NettyServerBuilder.forAddress(bind)), trust, services);
  }

  /// Starts threads for the peer port. They answer the relayed queries, and so need the priority of
  /// the DNS event loops. For other calls they only move bytes, at the pace of slower threads.
  public static EventLoops newPeerLoops() {
    int cores = Runtime.getRuntime().availableProcessors();
    return new EventLoops(PEER_LOOP_NAME, Math.min(cores, PEER_LOOPS_MAX));
  }

  private static ClusterServer peer(
      NettyServerBuilder builder, ClusterTrust trust, List<ServerServiceDefinition> services)
      throws IOException {
    return start(
        builder,
        trust,
        ChannelTls.peerServer(trust.keyManager(), trust.trustNodes()),
        ServerLimits.STREAMS_PER_PEER_CONNECTION_MAX,
        Set.of(),
        services);
  }

  private static ClusterServer start(
      NettyServerBuilder builder,
      ClusterTrust trust,
      SslContext tls,
      int streamsMax,
      Set<String> openServices,
      List<ServerServiceDefinition> services)
      throws IOException {
    var counters = new ChannelCounters();
    var recovery = new RecoveryInterceptor(trust);
    builder
        .sslContext(tls)
        .maxConcurrentCallsPerConnection(streamsMax)
        .intercept(openServices.isEmpty() ? recovery : recovery.optional())
        .keepAliveTime(ServerLimits.KEEPALIVE.toMillis(), TimeUnit.MILLISECONDS)
        .keepAliveTimeout(ServerLimits.KEEPALIVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    return new ClusterServer(
        AuthenticatedServer.start(
            builder, trust, new Caller.Anonymous(), openServices, services, counters),
        counters);
  }

  public int port() {
    return server.port();
  }

  public ChannelCounters counters() {
    return counters;
  }

  /// Aborts the streaming calls of revoked callers. Call this method whenever the revocations
  /// change.
  public void closeRevokedCalls() {
    server.closeRevokedCalls();
  }

  @Override
  public void close() {
    server.close();
  }

  /// Stops the server abruptly, as in a process crash: active calls do not finish.
  public void closeNow() {
    server.closeNow();
  }
}
