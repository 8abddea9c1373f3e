package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
final class ElectionTimerTest {
  @Test
  void aBrokenConnectionStartsAnElectionWithoutTheTimerOfRatis(@TempDir Path directory)
      throws Exception {
    try (var cluster = new RatisCluster(directory, options -> options)) {
      var peers = cluster.start(3);
      cluster.propose("before");
      for (var peer : peers) {
        cluster.await(
            peer + " has the entry", () -> cluster.machine(peer).texts().contains("before"));
      }
      var leader = cluster.leader();
      for (var peer : peers) {
        stopTimerOfRatis(cluster, peer);
      }

      cluster.stop(leader);
      cluster.propose("after");

      assertEquals(List.of("before", "after"), cluster.machine(cluster.leader()).texts());
    }
  }

  private static void stopTimerOfRatis(RatisCluster cluster, String peer) throws Exception {
    var role = RatisCluster.field(cluster.engine(peer).division().orElseThrow(), "role");
    if (((AtomicReference<?>) RatisCluster.field(role, "followerState")).get()
        instanceof Thread timer) {
      timer.interrupt();
      timer.join();
    }
  }
}
