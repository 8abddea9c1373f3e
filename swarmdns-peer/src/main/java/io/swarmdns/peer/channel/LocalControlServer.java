package io.swarmdns.peer.channel;

import io.grpc.ManagedChannel;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.swarmdns.peer.identity.ClusterTrust;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Serves the control services on a Unix socket that only the node's user and root can open. Every
/// caller on this socket is treated as the node's owner.
public final class LocalControlServer implements AutoCloseable {
  private final OwnerSocket server;
  private final EventLoopGroup loops;

  private LocalControlServer(OwnerSocket server, EventLoopGroup loops) {
    this.server = server;
    this.loops = loops;
  }

  /// Listens on the socket. Replaces a stale socket file left by a terminated process.
  ///
  /// @throws IOException if another process is listening on the socket, or the path exists and is
  ///   not a socket
  public static LocalControlServer start(
      Path socket, ClusterTrust trust, List<ServerServiceDefinition> services) throws IOException {
    EventLoopGroup loops =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("swarm-control"), NioIoHandler.newFactory());
    try {
      var server =
          OwnerSocket.open(
              socket,
              path ->
                  AuthenticatedServer.start(
                          NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(path))
                              .channelType(NioServerDomainSocketChannel.class)
                              .bossEventLoopGroup(loops)
                              .workerEventLoopGroup(loops)
                              .maxConcurrentCallsPerConnection(
                                  ServerLimits.STREAMS_PER_CONNECTION_MAX),
                          trust,
                          new Caller.LocalOwner(),
                          Set.of(),
                          services,
                          new ChannelCounters())
                      ::close);
      return new LocalControlServer(server, loops);
    } catch (IOException e) {
      stop(loops);
      throw e;
    }
  }

  private static void stop(EventLoopGroup loops) {
    var unused = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      // A leftover socket file is replaced at the next start.
    }
    stop(loops);
  }

  /// Opens a channel to such a server, with a daemon thread that lasts until the process exits.
  public static ManagedChannel connect(Path socket) {
    var loop =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("admin-client", true), NioIoHandler.newFactory());
    return NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelType(NioDomainSocketChannel.class)
        .eventLoopGroup(loop)
        .overrideAuthority("localhost")
        .usePlaintext()
        .build();
  }
}
