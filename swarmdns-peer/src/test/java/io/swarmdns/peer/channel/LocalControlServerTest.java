package io.swarmdns.peer.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ManagedChannel;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalControlServerTest {
  private final TestCluster cluster = new TestCluster();
  private final ClusterTrust trust = cluster.trust(cluster.node("n1"));

  @TempDir Path directory;

  private static List<ServerServiceDefinition> whoAmI() {
    return List.of(
        new AdminGrpc.AdminImplBase() {
          @Override
          public void getStatus(StatusRequest request, StreamObserver<SwarmStatus> observer) {
            observer.onNext(
                SwarmStatus.newBuilder()
                    .setAskedNode(Caller.current().getClass().getSimpleName())
                    .build());
            observer.onCompleted();
          }
        }.bindService());
  }

  private static String call(Path socket) {
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
            .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
            .eventLoopGroup(loop)
            .overrideAuthority("local")
            .usePlaintext()
            .build();
    try {
      return AdminGrpc.newBlockingStub(channel)
          .getStatus(StatusRequest.getDefaultInstance())
          .getAskedNode();
    } finally {
      channel.shutdownNow();
      var unused = loop.shutdownGracefully();
    }
  }

  @Test
  void onlyTheOwnerCanOpenTheSocket() throws IOException {
    Path socket = directory.resolve("control.sock");
    try (var _ = LocalControlServer.start(socket, trust, whoAmI())) {
      assertEquals(
          "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)));
      assertEquals("LocalOwner", call(socket));
      try (var left = Files.list(directory)) {
        assertEquals(List.of(socket), left.toList());
      }
    }
    assertFalse(Files.exists(socket));
  }

  @Test
  void aStaleSocketIsReplacedButAnActiveOneIsNot() throws IOException {
    Path socket = directory.resolve("control.sock");
    ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    other.bind(UnixDomainSocketAddress.of(socket));
    IOException refused =
        assertThrows(IOException.class, () -> LocalControlServer.start(socket, trust, whoAmI()));
    assertTrue(
        String.valueOf(refused.getMessage()).contains("another process is already listening"));
    other.close();
    try (var _ = LocalControlServer.start(socket, trust, whoAmI())) {
      assertEquals("LocalOwner", call(socket));
    }
  }

  @Test
  void anotherFileIsNotOverwritten() throws IOException {
    Path file = directory.resolve("control.sock");
    Files.writeString(file, "precious");
    assertThrows(IOException.class, () -> LocalControlServer.start(file, trust, whoAmI()));
    assertEquals("precious", Files.readString(file));
    Path tooLong = directory.resolve("x".repeat(120));
    IOException refused =
        assertThrows(IOException.class, () -> LocalControlServer.start(tooLong, trust, whoAmI()));
    assertTrue(String.valueOf(refused.getMessage()).contains("data directory with a shorter path"));
  }
}
