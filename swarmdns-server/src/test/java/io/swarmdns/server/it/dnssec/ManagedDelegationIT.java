package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Bind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.Type;

/// Runs DNSSEC between zones of one cluster, without a command besides those that start each phase.
final class ManagedDelegationIT {
  private static final String PARENT = "parent." + NestedZones.ANCHOR;
  private static final String CHILD = "child." + PARENT;

  @TempDir private Path directory;

  @Test
  void aRolloverWaitsForTheSecondaryServerOfAParentInAnotherGroup() throws Exception {
    Bind.PROGRAM.assumeInstalled();
    var zones = new NestedZones(List.of(PARENT, CHILD));
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      var nodes = List.of(node, cluster.join(node, "n2"));
      cluster.awaitStable();
      zones.create(cluster, node, 1, directory);
      node.ctl("grant", "transfer", NestedZones.ANCHOR, "--from", "127.0.0.0/8").mustSucceed();
      try (var secondary =
          new DistantSecondary(directory.resolve("bind"), nodes, zones.all(), Duration.ZERO)) {
        node.ctl("secondary", "add", secondary.configuredAddress(), "--zone", NestedZones.ANCHOR)
            .mustSucceed();
        node.ctl("zone", "sign", CHILD, "--policy", NestedZones.POLICY).mustSucceed();
        cluster.await(
            "the parent has a DS record",
            () -> NestedZones.settledDs(secondary, CHILD).isPresent());
        cluster.await(
            "the first DS step is complete",
            () -> !node.ctl("dnssec", "status", CHILD).text().contains("NEXT STEP"));
        var first = NestedZones.settledDs(secondary, CHILD);

        node.ctl("grant", "transfer", CHILD, "--from", "127.0.0.0/8").mustSucceed();
        node.ctl("revoke", "1").mustSucceed(); // The server keeps answering for the parent zone.
        node.ctl("dnssec", "roll", CHILD, "--ksk").mustSucceed();
        cluster.await(
            "the status names the lagging server",
            () -> {
              var status = node.ctl("dnssec", "status", CHILD).text();
              return status.contains(PARENT)
                  && status.contains(secondary.configuredAddress())
                  && isDsReplaced(node, first.orElseThrow());
            });
        Thread.sleep(Duration.ofSeconds(8)); // several times the TTL of the DS record
        assertEquals(
            3, node.query(CHILD, Type.DNSKEY).orElseThrow().size(), "the old KSK was removed");

        node.ctl("grant", "transfer", PARENT, "--from", "127.0.0.0/8").mustSucceed();
        cluster.await(
            "the rollover is complete",
            () ->
                NestedZones.settledDs(secondary, CHILD)
                    .filter(ds -> !ds.equals(first.orElseThrow()))
                    .isPresent());

        node.ctl("zone", "unsign", CHILD).mustSucceed();
        cluster.await("the zone is unsigned", () -> secondary.query(CHILD, Type.DNSKEY).isEmpty());
        assertEquals(List.of(), secondary.query(CHILD, Type.DS));
      }
    }
  }

  private static boolean isDsReplaced(TestNode node, DSRecord old) throws IOException {
    return node.query(CHILD, Type.DS)
        .filter(ds -> ds.size() == 1 && !ds.getFirst().equals(old.rdataToString()))
        .isPresent();
  }
}
