package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftConnectionsTest {
  /// Ratis interrupts its vote requests when the election times out, which is before the requests
  /// do.
  @Test
  void aSilentConnectionIsReplacedEvenIfTheCallerWasInterrupted(@TempDir Path directory)
      throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options);
        var silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
        var connections = new RaftConnections(cluster.options("candidate"))) {
      var voter =
          RatisPeers.peer(
              new LogMember("voter", "127.0.0.1", silent.getLocalPort(), LogMember.Vote.VOTER));
      var peer = connections.add(voter);
      var first = peer.channel(RaftConnections.Purpose.REQUESTS);
      var header =
          RaftRpcRequestProto.newBuilder().setReplyId(voter.getId().toByteString()).build();

      Thread.currentThread().interrupt();
      assertThrows(
          IOException.class,
          () ->
              connections.call(
                  RaftMethods.VOTE, header, RequestVoteRequestProto.getDefaultInstance()));
      assertTrue(Thread.interrupted());

      cluster.await("the connection is closed", first::isShutdown);
      assertFalse(peer.channel(RaftConnections.Purpose.REQUESTS).isShutdown());
    }
  }
}
