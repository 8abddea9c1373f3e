package io.swarmdns.bench.routing;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.cluster.PlacedZones;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Compares the response bytes that a flood from one network obtains from a holder and from a node
/// that relays to two holders.
record RelayReflection(ClusterBenchCommand command) {
  private static final String ZONE = "reflect.test.";
  private static final int PER_MILLISECOND = 5;

  void measure(double seconds) throws IOException, StatusException, InterruptedException {
    var home = command.bench.freshDirectory("relay-reflection");
    var homes = command.homes(home, 3);
    var program =
        command
            .lightweightProgram()
            .wrappedIn(
                List.of(
                    "env", "SWARMDNS_RATE_LIMIT_ENABLED=true", "SWARMDNS_RATE_LIMIT_EXEMPT=::1"));
    try (var cluster = BenchCluster.create(program, homes.subList(0, 2))) {
      var holder = cluster.node(0);
      PlacedZones.spread(holder.admin(), 1, 2);
      var text =
          new StringBuilder("$TTL 60\n@ SOA ns.test. a.test. 1 3600 600 86400 60\n@ NS ns.test.\n");
      for (int i = 1; i <= 25; i++) {
        text.append("www A 192.0.2.%1$d\n*.wild A 192.0.2.%1$d\n".formatted(i));
      }
      holder.admin().importZone(ZONE, Files.writeString(home.resolve("zone"), text));
      var relay = cluster.add(program, homes.get(2));
      cluster.awaitIdle();
      responseBytes(relay, "www", seconds); // Warms up the JIT compiler.
      for (var names : List.of("www", "RANDOM", "RANDOM.wild")) {
        System.out.printf(
            "RESULT relay case=reflection names=%s holder_bytes=%d relay_bytes=%d%n",
            names, responseBytes(holder, names, seconds), responseBytes(relay, names, seconds));
      }
    }
  }

  private static long responseBytes(BenchNode node, String names, double seconds)
      throws IOException, InterruptedException {
    try (var channel = DatagramChannel.open()) {
      channel
          .setOption(StandardSocketOptions.SO_RCVBUF, 4 << 20)
          .connect(node.home().dns())
          .configureBlocking(false);
      long bytes = 0;
      long startNanos = System.nanoTime();
      for (int millis = 0; millis < seconds * 1e3; millis++) {
        for (int i = 0; i < PER_MILLISECOND; i++) {
          var name = names.replace("RANDOM", "x" + millis + "-" + i) + "." + ZONE;
          channel.write(ByteBuffer.wrap(new BenchQuery(name, BenchQuery.A).message()));
        }
        TimeUnit.NANOSECONDS.sleep(
            startNanos + TimeUnit.MILLISECONDS.toNanos(millis) - System.nanoTime());
        bytes += receive(channel);
      }
      Thread.sleep(Duration.ofSeconds(2)); // Also refills the accounts.
      return bytes + receive(channel);
    }
  }

  private static long receive(DatagramChannel channel) throws IOException {
    var response = ByteBuffer.allocate(512);
    long bytes = 0;
    while (channel.read(response.clear()) > 0) {
      bytes += response.position();
    }
    return bytes;
  }
}
