package io.swarmdns.server.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Checks that an operator learns of a NOTIFY that comes from another address than that of the
/// primary server.
final class RefusedNotifyIT {
  private static final String ZONE = "shop.example.";
  private static final String SENDER = "127.0.0.99";
  private static final String GRANT = "grant notify " + ZONE + " --from " + SENDER;

  @Test
  void everyNodeShowsTheGrantThatAllowsTheSender() throws Exception {
    try (var cluster = new TestCluster().inProcessExcept("n1")) {
      var receiver = cluster.found("n1");
      var other = cluster.join(receiver, "n2");
      cluster.await("n2 is ready", other::isReady);
      cluster.awaitStable();
      // The zone remains configured although its primary server is down.
      var created =
          receiver.ctl("zone", "create", ZONE, "--from", "127.0.0.1:" + FreePort.choose());
      assertTrue(created.text().contains("keeps retrying"), created.text());

      assertEquals(Rcode.NOTAUTH, sendNotify(receiver, ZONE));
      assertEquals(Rcode.NOTAUTH, sendNotify(receiver, "unknown.example."));

      assertEquals(2, receiver.metric("swarmdns_requests_total{outcome=\"refused\"}"));
      cluster.await("the refusal is logged", () -> receiver.logTail().contains(GRANT));
      assertTrue(show(receiver).contains("swarmctl " + GRANT), show(receiver));
      cluster.await("n2 shows the refusal", () -> show(other).contains("swarmctl " + GRANT));

      receiver.ctl(GRANT.split(" ", -1)).mustSucceed();
      cluster.await("the warning ends", () -> !show(receiver).contains(SENDER));
      assertEquals(Rcode.NOERROR, sendNotify(receiver, ZONE));
    }
  }

  private static String show(TestNode node) {
    return node.ctl("zone", "show", ZONE).text();
  }

  private static int sendNotify(TestNode to, String zone) throws IOException {
    var notify = Message.newQuery(Record.newRecord(Name.fromString(zone), Type.SOA, DClass.IN));
    notify.getHeader().setOpcode(Opcode.NOTIFY);
    notify.getHeader().setFlag(Flags.AA);
    var resolver = new SimpleResolver(to.dns());
    resolver.setLocalAddress(InetAddress.ofLiteral(SENDER));
    return resolver.send(notify).getRcode();
  }
}
