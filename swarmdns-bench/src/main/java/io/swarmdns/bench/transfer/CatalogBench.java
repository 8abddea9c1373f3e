package io.swarmdns.bench.transfer;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.servers.NsdPrimary;
import io.swarmdns.bench.servers.ProcessMemory;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how long a three-node cluster takes to transfer a catalog zone and all of its member
/// zones from NSD.
@Command(
    name = "catalog",
    description =
        "Measures how long three nodes take to transfer all member zones of a catalog zone.",
    footer = "%nExample:%n  scripts/bench catalog --members 10000")
public final class CatalogBench extends ClusterBenchCommand {
  private static final String CATALOG = "catalog.test.";
  private static final String APEX =
      "$TTL 3600\n@ SOA ns.test. host.test. 1 14400 3600 1209600 300\n@ NS ns.test.\n";
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  @Option(
      names = "--members",
      description = "number of member zones in the catalog; default: ${DEFAULT-VALUE}")
  int members = 100_000;

  @Option(
      names = "--heap",
      description = "maximum heap size of each node; default: ${DEFAULT-VALUE}")
  String heap = "2g";

  private static String lines(int count, String format) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining());
  }

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path home = bench.freshDirectory("catalog");
    var text = APEX + "version TXT 2\n" + lines(members, "m%1$d.zones PTR z%1$d.test.\n");
    var catalog = new TestZoneFile(CATALOG, Files.writeString(home.resolve("catalog"), text));
    Files.writeString(home.resolve("member"), APEX + "@ A 192.0.2.1\n@ MX 10 @\nwww CNAME @\n");
    var primary =
        new NsdPrimary(
            lines(
                members,
                "zone:\n  name: z%d.test.\n  zonefile: member\n" + NsdPrimary.ALLOW_TRANSFER));
    int port = FreePort.choose();
    try (var _ = RunningServer.start(primary, home, port, List.of(catalog));
        var cluster = BenchCluster.create(program("-Xmx" + heap), homes(home, 3))) {
      measure(cluster, "127.0.0.1:" + port);
    }
    return 0;
  }

  private void measure(BenchCluster cluster, String primary) throws Exception {
    var first = cluster.node(0).admin();
    long term = first.status().getTerm();
    var source =
        FollowPrimariesRequest.newBuilder()
            .setOrigin(CATALOG)
            .addAddresses(primary)
            .setMustBeNew(true);
    first.callWhenSupported(
        admin -> admin.followCatalog(FollowCatalogRequest.newBuilder().setSource(source).build()));
    long startNanos = System.nanoTime();
    long cpuMicros = cluster.cpuMicros();
    Await.until("all nodes have all zones", TIMEOUT, () -> allNodesHaveAllZones(cluster));
    System.out.printf(
        "RESULT catalog case=%d seconds=%.0f cpu_s=%.0f mb=%d leader_changes=%d%n",
        members,
        (System.nanoTime() - startNanos) / 1e9,
        (cluster.cpuMicros() - cpuMicros) / 1e6,
        ProcessMemory.kibibytes(cluster.node(0).pid(), "status", "VmRSS") >> 10,
        first.status().getTerm() - term);
  }

  private boolean allNodesHaveAllZones(BenchCluster cluster) throws InterruptedException {
    Thread.sleep(Duration.ofSeconds(5));
    var zones =
        cluster.nodes().stream()
            .map(node -> BenchCluster.status(node).map(SwarmStatus::getZones).orElse(0L))
            .toList();
    System.out.println("number of zones on each node: " + zones);
    return zones.stream().allMatch(count -> count > members);
  }
}
