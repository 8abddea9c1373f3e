package io.swarmdns.bench.steer;

import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.failover.AddressAnswer;
import io.swarmdns.proto.DrainTargetsRequest;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Measures the drain of an address that 1,000 zones use, through a policy of 1,000 networks.
record DrainScale(SteeringSoak command) {
  private static final int ZONES = 1_000;
  private static final int NODES = 3;
  private static final int ROUNDS = 3;
  private static final String MAIN = "192.0.2.1";
  private static final String STANDBY = "192.0.2.2";

  /// Long enough for the leader to update all default RRsets.
  private static final Duration SETTLING = Duration.ofSeconds(10);

  void run() throws IOException, InterruptedException {
    var home = command.bench.freshDirectory("drain-scale");
    try (var cluster = BenchCluster.create(command.program(), command.homes(home, NODES))) {
      var node = cluster.node(0);
      command.swarmctl(
          node, "apply", writeZones(home.resolve("zones")).toString(), "--yes", "--wait", "live");
      var request = DrainTargetsRequest.newBuilder().addTargets(MAIN).setWaitLive(true).build();
      for (int round = 0; round < ROUNDS; round++) {
        Thread.sleep(SETTLING);
        requireAnswers(cluster, MAIN);
        long microsBefore = node.cpuMicros();
        var start = Instant.now();
        node.admin()
            .callWhenSupported(
                admin -> admin.drainTargets(request.toBuilder().setReason("benchmark").build()));
        var live = Duration.between(start, Instant.now());
        requireAnswers(cluster, STANDBY);
        Thread.sleep(SETTLING);
        System.out.printf(
            "RESULT steering case=drain zones=%d answers_ms=%d aim_ms=1000 cpu_ms=%d%n",
            ZONES, live.toMillis(), (node.cpuMicros() - microsBefore) / 1_000);
        node.admin().callWhenSupported(admin -> admin.undrainTargets(request));
      }
    }
  }

  private static Path writeZones(Path directory) throws IOException {
    var networks =
        IntStream.rangeClosed(1, ZONES)
            .mapToObj(i -> "2001:db8:%x::/48".formatted(2 * i))
            .collect(Collectors.joining(","));
    Files.writeString(
        Files.createDirectories(directory).resolve("steering.yaml"),
"""
pools:
- {name: main, targets: [{address: %s}, {address: "2001:db8::1"}]}
- {name: standby, targets: [{address: %s}, {address: "2001:db8::2"}]}
policies:
- {name: map, rules: [{match: "network=%s", pools: [standby, main]}], default-pools: [main, standby]}
"""
            .formatted(MAIN, STANDBY, networks));
    for (int i = 0; i < ZONES; i++) {
      Files.writeString(
          directory.resolve("z" + i + ".test.zone"),
          "$TTL 30\n@ SOA ns.test. hostmaster 1 14400 600 1209600 300\n@ NS ns.test.\n@ STEER map\nwww STEER map\n");
    }
    return directory;
  }

  /// The first answer for each zone must be correct.
  private static void requireAnswers(BenchCluster cluster, String address) throws IOException {
    for (int node = 0; node < NODES; node++) {
      try (var client = new UdpClient(cluster.node(node).home().dns(), SETTLING, 1)) {
        for (int i = 0; i < ZONES; i++) {
          var served =
              AddressAnswer.query(client, "www.z" + i + ".test.").map(AddressAnswer::addresses);
          if (!served.equals(Optional.of(Set.of(address)))) {
            throw new IOException(
                "zone z%d.test. serves %s instead of %s".formatted(i, served, address));
          }
        }
      }
    }
  }
}
