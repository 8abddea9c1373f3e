package io.swarmdns.server.it.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Rcode;

/// Checks that a node reports the warnings of another node. `scripts/soak oncall` covers many more
/// faults.
final class NodeWarningsIT {
  @Test
  void aNodeReportsAnotherNodesWarningsAndOutage() throws Exception {
    try (var cluster = new TestCluster().withFastFailover().inProcessExcept("n2");
        var thread = Executors.newSingleThreadExecutor()) {
      var asked = cluster.found("n1");
      var other = cluster.join(asked, "n2");
      cluster.awaitStable();
      asked
          .ctl("zone", "create", "here.example", "--ns", "ns.example.net.", "--wait", "live")
          .mustSucceed();
      cluster.await(
          "the verdict of a healthy cluster",
          () ->
              asked.ctl("status").text().startsWith("The zone is answered, and can be changed.\n"));
      var busiest = thread.submit(() -> other.httpGet("/busiest"));
      cluster.await(
          "n1 reports the REFUSED answers of n2",
          () -> {
            for (int i = 0; i < 20; i++) {
              assertEquals(Rcode.REFUSED, other.rcode("www.Gone.example."));
              assertEquals(Rcode.NXDOMAIN, other.rcode(i + ".HERE.example."));
            }
            return asked
                .httpGet("/ready")
                .matches("(?s).*at n2 since [^ ]+: queries are answered with REFUSED.*");
          });
      var rates = busiest.get().replaceAll("\\s|(?<=:)[1-9]\\d*", "").replace('"', '\'');
      assertEquals(
          "{'zones':{'here.example.':},'not_served':{'gone.example.':},'clients':{'127.0.0.1':}}",
          rates);
      assertEquals(0, asked.metric("swarmdns_swarm_clock_offset_seconds{node=\"n1\"}"));

      other.kill();
      asked.stop();
      asked.start();
      cluster.await("n1 is ready again", asked::isReady);
      var status = asked.ctl("status").mustSucceed();
      assertTrue(
          status.startsWith("n2 is unreachable. The zone is still answered, and can be changed.\n"),
          status);
      assertEquals(0, asked.metric("swarmdns_swarm_node_up{node=\"n2\"}"));
    }
  }
}
