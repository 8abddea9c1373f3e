package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.LoopbackSecondary;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A swarm tells a secondary of changes, whoever leads.
final class SecondariesIT {
  @Test
  void theNextLeaderTellsWhatTheOneBeforeCouldNot() throws Exception {
    try (var swarm = new Daemons();
        var secondary = new LoopbackSecondary(0, Optional.empty())) {
      var first = swarm.found("n1");
      var second = swarm.join(first, "n2");
      swarm.until("the second is ready", second::isReady);
      var third = swarm.join(first, "n3");
      swarm.until("the third is ready", third::isReady);
      swarm.until(
          "the secondary is added",
          () -> first.ctl("secondary", "add", secondary.address()).code() == 0);
      first.ctl("zone", "create", "example.org", "--ns", "ns1.example.net.").mustSucceed();
      swarm.until("it is told of the zone", () -> !secondary.notifies.isEmpty());
      swarm.until("it is current", () -> list(second).contains("\"state\":\"current\""));

      secondary.isSilent = true;
      first.ctl("record", "set", "example.org", "www", "A", "192.0.2.1").mustSucceed();
      swarm.until("it is silent", () -> list(second).contains("\"state\":\"silent\""));
      int before = secondary.notifies.size();
      var leader = swarm.named(swarm.leader(first));
      leader.kill();
      secondary.isSilent = false;
      swarm.until("the next leader tells it", () -> secondary.notifies.size() > before);
      var left = leader == first ? second : first;
      swarm.until("it has followed", () -> list(left).contains("\"state\":\"current\""));
      var shown = left.ctl("secondary", "show", "example.org").mustSucceed();
      assertTrue(shown.contains("current"), shown);
    }
  }

  private static String list(Daemon at) throws Exception {
    return at.ctl("secondary", "list", "-o", "json").text().replace(" ", "");
  }
}
