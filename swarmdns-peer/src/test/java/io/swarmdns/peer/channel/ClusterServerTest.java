package io.swarmdns.peer.channel;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.NewestRequest;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.SubmitReply;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClusterServerTest {
  /// Progress reports, forwarded changes and one other call for each of 64 placement groups.
  private static final int CALLS = 3 * 64;

  @Test
  void aPeerCanKeepCallsOpenForAllPlacementGroups() throws Exception {
    var cluster = new TestCluster();
    var loopback = InetAddress.getLoopbackAddress();
    var pending = new CountDownLatch(CALLS);
    var neverResponds =
        new PeerGrpc.PeerImplBase() {
          @Override
          public void newest(NewestRequest request, StreamObserver<SubmitReply> response) {
            pending.countDown();
          }
        };
    try (var server =
            ClusterServer.peer(
                new InetSocketAddress(loopback, 0),
                cluster.trust(cluster.node("leader")),
                List.of(neverResponds.bindService()));
        var channels = new PeerChannels(cluster.trust(cluster.node("follower")))) {
      var channel =
          channels.toNode("leader", new HostPort(loopback.getHostAddress(), server.port()));

      for (int i = 0; i < CALLS; i++) {
        var _ = PeerGrpc.newFutureStub(channel).newest(NewestRequest.getDefaultInstance());
      }

      assertTrue(
          pending.await(30, TimeUnit.SECONDS), () -> pending.getCount() + " calls are queued");
    }
  }
}
