package io.swarmdns.server.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that a zone is transferred through another node if the leader cannot reach the primary
/// server.
final class UnreachablePrimaryIT {
  private static final String ZONE = "far.example.";

  @TempDir Path directory;

  @Test
  void theTransferGoesThroughAnotherNode() throws Exception {
    Bind.PROGRAM.assumeInstalled();
    var text =
        new StringBuilder(
            "$TTL 60\n@ SOA ns.example.net. host 1 7200 3600 1209600 60\n@ NS ns.example.net.\n");
    for (int i = 0; i < 20_000; i++) { // enough for a transfer of many messages
      text.append("h" + i + " A 192.0.2.1\n");
    }
    var zone = new TestZoneFile(ZONE, Files.writeString(directory.resolve("text"), text));
    try (var cluster = new TestCluster().withFastFailover().inProcessExcept("n2")) {
      var leader = cluster.found("n1");
      var other = cluster.join(leader, "n2");
      var deaf =
          new GeneratedConfigPeer(
              GeneratedConfigPeer.Kind.bind,
              """
              options { blackhole { %s; }; notify no; };
              key k { algorithm hmac-sha256; secret "%s"; };
              zone "%s" { type primary; file "far.example.zone"; allow-transfer { key k; }; };
              """
                  .formatted(leader.dns().getHostString(), IntermediateServer.SECRET, ZONE));
      int port = FreePort.choose();
      try (var _ = RunningServer.start(deaf, directory, port, List.of(zone))) {
        cluster.await("n2 is ready", other::isReady);
        cluster.await(
            "the TSIG key is imported",
            () ->
                leader.ctl("key", "import", directory.resolve("peer.conf").toString()).code() == 0);
        leader
            .ctl("zone", "create", ZONE, "--from", "127.0.0.1:" + port, "--key", "k")
            .mustSucceed();
        assertTrue(leader.answers("h19999." + ZONE, "192.0.2.1"));
        assertTrue(leader.logTail().contains("using node n2 as a proxy"), leader::logTail);
        assertEquals(1, leader.metric("swarmdns_zone_refreshes_total{outcome=\"whole_zone\"}"));
        other.kill();
        var alone = leader.ctl("zone", "refresh", ZONE);
        assertTrue(alone.text().contains("remains at serial 1"), alone.text());
      }
    }
  }
}
