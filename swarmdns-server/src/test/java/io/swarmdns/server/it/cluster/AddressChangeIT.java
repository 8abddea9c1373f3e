package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/// Restarts node processes with new IP addresses and checks that they remain cluster members.
class AddressChangeIT {
  private static final String ZONE = "moved.example.";
  private static final String WWW = "www." + ZONE;

  @Test
  void aNodeRemainsAMemberAfterItsAddressChanges() throws Exception {
    try (var cluster = new TestCluster().withFastFailover()) {
      cluster.found("n1");
      var n1 = cluster.move(cluster.named("n1"));
      cluster.await("the single node is ready", n1::isReady);
      var n2 = cluster.join(n1, "n2");
      var n3 = cluster.join(n1, "n3");
      cluster.awaitStable();
      n1.ctl("zone", "create", ZONE, "--ns", "ns.example.net.").mustSucceed();
      cluster.awaitStable();

      var follower = cluster.move(n3);
      edit(n2, "192.0.2.1");
      cluster.await("the moved follower serves the edit", () -> follower.answers(WWW, "192.0.2.1"));
      cluster.awaitStable();

      var leader = cluster.awaitLeader(n1);
      var moved = cluster.move(leader);
      edit(moved, "192.0.2.2");
      for (String name : new String[] {"n1", "n2", "n3"}) {
        var node = cluster.named(name);
        cluster.await(name + " serves the edit", () -> node.answers(WWW, "192.0.2.2"));
      }
      cluster.awaitStable();
      for (String name : new String[] {"n1", "n2", "n3"}) {
        assertEquals(
            "1",
            Files.readString(cluster.named(name).data().resolve("beginning")).strip(),
            name + " has kept its log");
      }
    }
  }

  private static void edit(TestNode at, String address) throws Exception {
    at.ctl("record", "set", ZONE, "www", "A", address).mustSucceed();
  }
}
