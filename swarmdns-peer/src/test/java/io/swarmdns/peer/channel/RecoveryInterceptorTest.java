package io.swarmdns.peer.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.swarmdns.proto.IdentifyReply;
import io.swarmdns.proto.IdentifyRequest;
import io.swarmdns.proto.RecoveryGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RecoveryInterceptorTest {
  private final AtomicInteger handled = new AtomicInteger();

  private static RecoveryInterceptor after(String recovery) {
    return new RecoveryInterceptor(() -> recovery, () -> false);
  }

  @Test
  void aCallNeedsTheSameRecoveryAtBothEnds() throws IOException {
    assertFalse(succeeds(after(""), after("a")));
    assertFalse(succeeds(after("a"), after("")));
    assertFalse(succeeds(after("a"), after("b").optional()));
    assertEquals(0, handled.get());
    assertTrue(succeeds(after("a"), after("a")));
    assertTrue(succeeds(after(""), after("a").optional()));
  }

  @Test
  void anOlderServerIsBelievedOnlyUntilARecovery() throws IOException {
    assertTrue(succeeds(after("")));
    assertFalse(succeeds(after("a")));
  }

  @Test
  void aSuspendedNodeNeitherSendsNorReceives() throws IOException {
    var suspended = new RecoveryInterceptor(() -> "", () -> true);
    assertFalse(succeeds(suspended, after("")));
    assertFalse(succeeds(after(""), suspended));
    assertEquals(0, handled.get());
  }

  private boolean succeeds(RecoveryInterceptor client, ServerInterceptor... interceptors)
      throws IOException {
    var service =
        new RecoveryGrpc.RecoveryImplBase() {
          @Override
          public void identify(IdentifyRequest request, StreamObserver<IdentifyReply> reply) {
            handled.incrementAndGet();
            reply.onNext(IdentifyReply.getDefaultInstance());
            reply.onCompleted();
          }
        };
    var server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(ServerInterceptors.intercept(service, interceptors))
            .build()
            .start();
    var channel =
        NettyChannelBuilder.forAddress(server.getListenSockets().getFirst())
            .usePlaintext()
            .intercept(client)
            .build();
    try {
      var _ = RecoveryGrpc.newBlockingStub(channel).identify(IdentifyRequest.getDefaultInstance());
      return true;
    } catch (StatusRuntimeException _) {
      return false;
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }
}
