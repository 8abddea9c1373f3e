package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/// Nodes that come back at another address, with real processes.
class MovedNodeIT {
  private static final String ZONE = "moved.example.";
  private static final String WWW = "www." + ZONE;

  @Test
  void aNodeAtAnotherAddressIsOneOfTheSwarmAsBefore() throws Exception {
    try (var swarm = new Daemons()) {
      swarm.found("n1");
      var n1 = swarm.move(swarm.named("n1"));
      swarm.until("a node alone is ready", n1::isReady);
      var n2 = swarm.join(n1, "n2");
      var n3 = swarm.join(n1, "n3");
      swarm.until("all are ready", () -> n2.isReady() && n3.isReady());
      n1.ctl("zone", "create", ZONE, "--ns", "ns.example.net.").mustSucceed();
      swarm.until("three have a vote", () -> allVote(n1));

      var follower = swarm.move(n3);
      edit(n2, "192.0.2.1");
      swarm.until("it has the edit", () -> follower.answers(WWW, "192.0.2.1"));
      swarm.until("it has a vote again", () -> allVote(n1));

      var leader = swarm.named(swarm.leader(n1));
      var moved = swarm.move(leader);
      edit(moved, "192.0.2.2");
      for (String name : new String[] {"n1", "n2", "n3"}) {
        var node = swarm.named(name);
        swarm.until(name + " has the edit", () -> node.answers(WWW, "192.0.2.2"));
      }
      swarm.until("all have a vote", () -> allVote(moved));
      for (String name : new String[] {"n1", "n2", "n3"}) {
        assertEquals(
            "1",
            Files.readString(swarm.named(name).data().resolve("beginning")).strip(),
            name + " has kept its log");
      }
    }
  }

  private static void edit(Daemon at, String address) throws Exception {
    at.ctl("record", "set", ZONE, "www", "A", address, "--timeout", "60s").mustSucceed();
  }

  private static boolean allVote(Daemon at) throws Exception {
    return at.ctl("status", "-o", "json").text().contains("\"voters\":3");
  }
}
