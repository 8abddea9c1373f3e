package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.LoopbackSecondary;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A swarm tells a secondary of changes, whoever leads.
final class NotifyFailoverIT {
  @Test
  void aNewLeaderSendsThePendingNotify() throws Exception {
    try (var cluster = new TestCluster();
        var secondary = new LoopbackSecondary(0, Optional.empty())) {
      var first = cluster.found("n1");
      var second = cluster.join(first, "n2");
      cluster.await("the second is ready", second::isReady);
      var third = cluster.join(first, "n3");
      cluster.await("the third is ready", third::isReady);
      cluster.awaitThreeVoters(first);
      cluster.await(
          "the secondary is added",
          () -> first.ctl("secondary", "add", secondary.address()).code() == 0);
      first.ctl("zone", "create", "example.org", "--ns", "ns1.example.net.").mustSucceed();
      cluster.await("it is told of the zone", () -> !secondary.notifies.isEmpty());
      cluster.await("it is current", () -> list(second).contains("\"state\":\"current\""));

      secondary.isSilent = true;
      first.ctl("record", "set", "example.org", "www", "A", "192.0.2.1").mustSucceed();
      cluster.await("it is silent", () -> list(second).contains("\"state\":\"silent\""));
      int before = secondary.notifies.size();
      var leader = cluster.named(cluster.leader(first));
      leader.kill();
      secondary.isSilent = false;
      cluster.await("the next leader tells it", () -> secondary.notifies.size() > before);
      var left = leader == first ? second : first;
      cluster.await("it has followed", () -> list(left).contains("\"state\":\"current\""));
      var shown = left.ctl("secondary", "show", "example.org").mustSucceed();
      assertTrue(shown.contains("current"), shown);
    }
  }

  private static String list(TestNode at) throws Exception {
    return at.ctl("secondary", "list", "-o", "json").text().replace(" ", "");
  }
}
