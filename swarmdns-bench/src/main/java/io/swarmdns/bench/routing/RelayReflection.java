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
import org.xbill.DNS.Type;

/// Compares the response bytes that a flood from one network obtains from a holder and from a node
/// that relays to two holders.
record RelayReflection(ClusterBenchCommand command) {
  private static final String ZONE = "reflect.test.";
  private static final int PER_MILLISECOND = 5;
  private static final int HOSTS = 10_000;

  private static final Flood ONE_NAME = new Flood("www", Type.A);
  private static final List<Flood> FLOODS =
      List.of(
          ONE_NAME,
          new Flood("RANDOM", Type.A),
          new Flood("RANDOM.wild", Type.A),
          new Flood("EXISTING", Type.TXT),
          new Flood("RANDOM.delegated", Type.A));

  /// @param names a relative name, in which `RANDOM` stands for a new label in each query, and
  ///   `EXISTING` for each host in turn. The hosts have only A records.
  private record Flood(String names, int type) {
    byte[] query(int millis, int index) {
      String owner =
          names
              .replace("RANDOM", "x" + millis + "-" + index)
              .replace("EXISTING", "h" + (millis * PER_MILLISECOND + index) % HOSTS);
      return new BenchQuery(owner + "." + ZONE, type).message();
    }
  }

  void measure(double seconds) throws IOException, StatusException, InterruptedException {
    var home = command.bench.freshDirectory("relay-reflection");
    var homes = command.homes(home, 3);
    var program = command.lightweightProgram().withRateLimits();
    try (var cluster = BenchCluster.create(program, homes.subList(0, 2))) {
      var holder = cluster.node(0);
      PlacedZones.spread(holder.admin(), 1, 2);
      holder.admin().importZone(ZONE, Files.writeString(home.resolve("zone"), zoneText()));
      var relay = cluster.add(program, homes.get(2));
      cluster.awaitIdle();
      responseBytes(relay, ONE_NAME, seconds); // Warms up the JIT compiler.
      for (var flood : FLOODS) {
        long holderBytes = responseBytes(holder, flood, seconds);
        long relayBytes = responseBytes(relay, flood, seconds);
        System.out.printf(
            "RESULT relay case=reflection names=%s type=%s holder_bytes=%d relay_bytes=%d ratio=%.3f%n",
            flood.names(),
            Type.string(flood.type()),
            holderBytes,
            relayBytes,
            holderBytes / (double) relayBytes);
      }
    }
  }

  private static String zoneText() {
    var text =
        new StringBuilder("$TTL 60\n@ SOA ns.test. a.test. 1 3600 600 86400 60\n@ NS ns.test.\n");
    for (int i = 1; i <= 25; i++) {
      text.append("www A 192.0.2.%1$d\n*.wild A 192.0.2.%1$d\n".formatted(i));
    }
    for (int i = 1; i <= 8; i++) {
      text.append("delegated NS ns%1$d.delegated\nns%1$d.delegated A 192.0.2.%1$d\n".formatted(i));
    }
    for (int i = 0; i < HOSTS; i++) {
      text.append("h").append(i).append(" A 192.0.2.1\n");
    }
    return text.toString();
  }

  private static long responseBytes(BenchNode node, Flood flood, double seconds)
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
          channel.write(ByteBuffer.wrap(flood.query(millis, i)));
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
