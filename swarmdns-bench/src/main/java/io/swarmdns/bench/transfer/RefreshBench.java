package io.swarmdns.bench.transfer;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.servers.NsdPrimary;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures whether secondary zones with unresponsive primary servers delay the refresh of a zone
/// whose primary server responds.
@Command(
    name = "refresh",
    description =
        "Measures the refresh time of a secondary zone while many"
            + " other zones have unresponsive primary servers.",
    footer = "%nExample:%n  scripts/bench refresh --zones 1000")
public final class RefreshBench extends ClusterBenchCommand {
  private static final String ZONE = "live.test.";
  private static final int SILENT_SERVERS = 200;
  private static final int ROUNDS = 20;

  /// The highest accepted refresh time: half of a node's timeout for one unresponsive server.
  private static final double MILLIS_MAX = 3_000;

  @Option(
      names = "--zones",
      description =
          "number of zones with an unresponsive primary server; default: ${DEFAULT-VALUE}")
  int zones = 5_000;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path home = bench.freshDirectory("refresh");
    var text = "@ 60 SOA ns.test. host.test. 1 4h 1h 2w 5m\n@ 60 NS ns.test.\n";
    var zone = new TestZoneFile(ZONE, Files.writeString(home.resolve("zone"), text));
    int port = FreePort.choose();
    var silent = new ArrayList<DatagramSocket>();
    try (var _ = RunningServer.start(new NsdPrimary(""), home, port, List.of(zone));
        var cluster = createCluster(home, 1)) {
      var admin = cluster.node(0).admin();
      var primary =
          FollowPrimariesRequest.newBuilder().setOrigin(ZONE).addAddresses("127.0.0.1:" + port);
      admin.callWhenSupported(stub -> stub.followPrimaries(primary.setMustBeNew(true).build()));
      var baseline = refreshMillis(admin);
      for (int i = 1; i <= SILENT_SERVERS; i++) {
        silent.add(new DatagramSocket(0, InetAddress.ofLiteral("127.0.21." + i)));
      }
      for (int i = 0; i < zones; i++) {
        var server = silent.get(i % SILENT_SERVERS);
        admin.follow(
            "z" + i + ".silent.test.",
            server.getLocalAddress().getHostAddress() + ":" + server.getLocalPort());
      }
      var beside = refreshMillis(admin);
      System.out.printf(
          "RESULT refresh case=%d alone_p50_ms=%.0f p50_ms=%.0f max_ms=%.0f%n",
          zones, baseline.median(), beside.median(), beside.max());
      return beside.max() < MILLIS_MAX ? 0 : 1;
    } finally {
      silent.forEach(DatagramSocket::close);
    }
  }

  private static Measurements refreshMillis(BenchAdminClient admin) throws StatusException {
    var zone = ZoneRequest.newBuilder().setOrigin(ZONE).build();
    var millis = new Measurements();
    for (int round = 0; round < ROUNDS; round++) {
      long startNanos = System.nanoTime();
      long request = admin.withDeadline().refreshZone(zone).getSource().getAsked();
      Poll.until(
          "the primary server has confirmed " + ZONE,
          () -> admin.withDeadline().getPrimaries(zone).getContact().getTaken() >= request);
      millis.add((System.nanoTime() - startNanos) / 1e6);
    }
    return millis;
  }
}
