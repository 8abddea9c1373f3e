package io.swarmdns.server.it.transfer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.LoopbackSecondary;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Checks that a secondary server still receives a pending NOTIFY after the leader fails.
final class NotifyFailoverIT {
  @Test
  void aNewLeaderSendsThePendingNotify() throws Exception {
    try (var cluster = new TestCluster().withFastFailover();
        var secondary = new LoopbackSecondary(0, Optional.empty())) {
      var first = cluster.found("n1");
      var second = cluster.join(first, "n2");
      cluster.await("n2 is ready", second::isReady);
      var third = cluster.join(first, "n3");
      cluster.await("n3 is ready", third::isReady);
      cluster.awaitStable();
      cluster.await(
          "the secondary server is added",
          () -> first.ctl("secondary", "add", secondary.address()).code() == 0);
      first.ctl("zone", "create", "example.org", "--ns", "ns1.example.net.").mustSucceed();
      cluster.await("the secondary server receives a NOTIFY", () -> !secondary.notifies.isEmpty());
      cluster.await(
          "the secondary server is listed as current",
          () -> list(second).contains("\"state\":\"current\""));

      secondary.isSilent = true;
      first.ctl("record", "set", "example.org", "www", "A", "192.0.2.1").mustSucceed();
      cluster.await(
          "the secondary server is listed as silent",
          () -> list(second).contains("\"state\":\"silent\""));
      int before = secondary.notifies.size();
      var leader = cluster.named(cluster.leader(first));
      leader.kill();
      secondary.isSilent = false;
      cluster.await("the new leader sends a NOTIFY", () -> secondary.notifies.size() > before);
      var left = leader == first ? second : first;
      cluster.await(
          "the secondary server is current again",
          () -> list(left).contains("\"state\":\"current\""));
      var shown = left.ctl("secondary", "show", "example.org").mustSucceed();
      assertTrue(shown.contains("current"), shown);
    }
  }

  private static String list(TestNode at) throws Exception {
    return at.ctl("secondary", "list", "-o", "json").text().replace(" ", "");
  }
}
