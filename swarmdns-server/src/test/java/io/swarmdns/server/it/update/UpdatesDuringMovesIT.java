package io.swarmdns.server.it.update;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Moves a zone between groups on different nodes, while clients without retries update it at both
/// nodes.
class UpdatesDuringMovesIT {
  private static final Name ZONE = Name.fromConstantString("moving.test.");

  private volatile boolean isMoving = true;

  @Test
  void everyUpdateSucceedsOnce(@TempDir Path home) throws Exception {
    try (var cluster = new TestCluster().inProcess();
        var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      var first = cluster.found("n1");
      var second = cluster.join(first, "n2");
      cluster.awaitStable();
      var owner = new Operator(first, home);
      owner.load("moving.test", "www A 192.0.2.1\n");
      owner.run("grant update moving.test --from 127.0.0.0/8");
      owner.run("group spread 2 --copies 1");
      cluster.awaitStable();

      var sent = List.of(clients.submit(() -> update(first)), clients.submit(() -> update(second)));
      try {
        for (int group : List.of(1, 2, 0, 2, 1, 0)) {
          owner.run("zone move moving.test " + group);
        }
      } finally {
        isMoving = false;
      }

      int count = sent.getFirst().get() + sent.getLast().get();
      assertTrue(count > 2, "too few updates were sent during the moves");
      var exported = owner.run("zone export moving.test");
      assertEquals(count, exported.lines().filter(line -> line.endsWith("192.0.2.7")).count());
    }
  }

  /// Returns the number of updates.
  private int update(TestNode node) throws IOException {
    var client = new SimpleResolver(node.dns());
    client.setTCP(true);
    client.setTimeout(TestCluster.TIMEOUT);
    int count = 0;
    while (isMoving) {
      var name = Name.fromString(node.name() + "-" + count++, ZONE);
      var update = new Update(ZONE);
      update.absent(name); // A second application would fail.
      update.add(name, Type.A, 60, "192.0.2.7");
      assertEquals("NOERROR", Rcode.string(client.send(update).getRcode()), node::logTail);
      var query = Message.newQuery(Record.newRecord(name, Type.A, DClass.IN));
      assertEquals(
          "NOERROR", Rcode.string(client.send(query).getRcode()), "the acknowledged record");
    }
    return count;
  }
}
