package io.swarmdns.cluster.backup.vault;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.Optional;

/// A [VaultService] on a loopback port with a connected client, which simulates another node's
/// vault.
final class TestVaultServer implements AutoCloseable {
  static final Caller NODE =
      new Caller.Certified(
          new CertifiedSubject(
              ClusterCa.newEnrolment(),
              CertifiedSubject.Kind.NODE,
              "n1",
              ClusterCa.newEnrolment()));

  final DirectoryVault vault;
  final RemoteVault remote;
  volatile Caller caller = NODE;

  /// Whether callers are restricted like nodes other than primary nodes in a guarded cluster.
  volatile boolean restricted;

  private final Server server;
  private final ManagedChannel channel;

  TestVaultServer(DirectoryVault vault, Optional<SignerKeys> signer, InstantSource clock)
      throws IOException {
    this.vault = vault;
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .intercept(new Callers())
            .addService(new VaultService(vault, () -> signer, _ -> restricted, clock))
            .build()
            .start();
    channel =
        NettyChannelBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort()))
            .usePlaintext()
            .build();
    remote = new RemoteVault(channel);
  }

  private final class Callers implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      return Contexts.interceptCall(
          Context.current().withValue(Caller.KEY, caller), call, headers, next);
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
  }
}
