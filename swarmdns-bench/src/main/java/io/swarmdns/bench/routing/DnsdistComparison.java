package io.swarmdns.bench.routing;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.PacedQueries;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.cluster.UdpDelayProxy;
import io.swarmdns.testkit.peer.DelayProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Compares a relaying node with dnsdist's policy `leastOutstanding`, in front of the same two
/// holders and during the same faults. The impaired holder and its direct clients have the second
/// core, and the other servers have the first.
final class DnsdistComparison implements AutoCloseable {
  private static final int PER_SECOND = 1_000;
  private static final int TURNS = 3;
  private static final int WARM_UP_PER_SECOND = 5_000;
  private static final int WARM_UP_SECONDS = 40;
  private static final Duration DISTANCE = Duration.ofMillis(80);

  /// The control port, the peer port, and the logs of groups 0 and 1.
  private static final int CLUSTER_PORTS = 4;

  @FunctionalInterface
  private interface Phase {
    void run() throws Exception;
  }

  private final ClusterBenchCommand command;
  private final Path home;
  private final BenchCluster cluster = new BenchCluster();
  private final List<AutoCloseable> resources = new ArrayList<>(List.of(cluster));
  private final InetSocketAddress dnsdist;
  private List<String> zones = List.of();

  private DnsdistComparison(ClusterBenchCommand command) throws IOException {
    this.command = command;
    home = command.bench.freshDirectory("relay-dnsdist");
    dnsdist = new InetSocketAddress(command.prefix + 8, command.ports().dns());
  }

  static void measure(ClusterBenchCommand command, double seconds) throws Exception {
    System.out.println(ExternalCommand.run("dnsdist", "--version").lines().findFirst().orElse(""));
    var duration = Duration.ofMillis((long) (seconds * 1e3));
    try (var near = new DnsdistComparison(command)) {
      near.start(command.homes(near.home, 3));
      near.measureFaults(duration);
    }
    try (var far = new DnsdistComparison(command)) {
      far.start(far.withDistantHolder());
      far.compare("distant", () -> Thread.sleep(duration), () -> {});
    }
  }

  private void measureFaults(Duration duration) throws Exception {
    var holder = cluster.node(1);
    var queries = PlacedZones.writeQueries(zones, home.resolve("direct"));
    compare("healthy", () -> Thread.sleep(duration), () -> {});
    compare(
        "saturated",
        () ->
            command
                .bench
                .home()
                .loadGenerator()
                .run(holder.home().dns(), queries, duration.toMillis() / 1e3, 0),
        () -> {});
    compare(
        "paused",
        () -> {
          holder.signal("STOP");
          Thread.sleep(duration);
        },
        () -> holder.signal("CONT"));
    compare(
        "killed",
        () -> {
          holder.kill();
          Thread.sleep(duration);
        },
        () -> {
          holder.start();
          cluster.awaitHealthy();
          holder.pin("1");
          warmUp();
        });
  }

  /// Puts delaying proxies at the advertised address of the second node.
  private List<BenchNodeConfig> withDistantHolder() throws IOException {
    var homes = new ArrayList<>(command.oversubscribedHomes(home, 3));
    var near = homes.get(1);
    var far =
        new BenchNodeConfig(
            near.name(),
            near.host(),
            command.prefix + 9,
            near.ports(),
            near.directory(),
            near.data(),
            near.extraConfig());
    homes.set(1, far);
    for (int i = 0; i < CLUSTER_PORTS; i++) {
      int port = far.ports().control() + i;
      resources.add(
          DelayProxy.start(
              new InetSocketAddress(far.host(), port),
              new InetSocketAddress(far.bind(), port),
              DISTANCE.toMillis() / 2.0));
    }
    resources.add(new UdpDelayProxy(near.dns(), far.dns(), DISTANCE));
    return homes;
  }

  /// The third node joins after the group has been placed, so it has to relay.
  private void start(List<BenchNodeConfig> homes) throws Exception {
    cluster.add(command.program(), homes.get(0));
    cluster.add(command.program(), homes.get(1));
    var placed = PlacedZones.create(cluster, 1, 2, 8, home);
    zones = placed.origins();
    cluster.add(command.program(), homes.get(2));
    placed.awaitAnswers(cluster);
    startDnsdist(homes.subList(0, 2));
    warmUp();
    cluster.node(0).pin("0");
    cluster.node(1).pin("1");
    cluster.node(2).pin("0");
  }

  private void startDnsdist(List<BenchNodeConfig> holders) throws IOException {
    var lines =
        new ArrayList<>(List.of("setSecurityPollSuffix('')", "setServerPolicy(leastOutstanding)"));
    lines.add("setLocal('%s:%d')".formatted(dnsdist.getHostString(), dnsdist.getPort()));
    for (var holder : holders) {
      lines.add(
          "newServer({address='%s:%d', checkName='%s', checkType='SOA'})"
              .formatted(holder.host(), holder.ports().dns(), zones.getFirst()));
    }
    var file = Files.write(home.resolve("dnsdist.conf"), lines);
    var process =
        new ProcessBuilder(
                "taskset",
                "-c",
                "0",
                "dnsdist",
                "--supervised",
                "--disable-syslog",
                "-C",
                file.toString())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("dnsdist.log").toFile())
            .start();
    resources.add(() -> process.destroyForcibly().waitFor());
  }

  private void warmUp() throws IOException, InterruptedException {
    var streams = PacedQueries.startAll(cluster.nodes(), zones, WARM_UP_PER_SECOND);
    TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
    streams.forEach(PacedQueries::close);
    cluster.awaitIdle();
  }

  /// Measures from the start of a fault. Responses with an error count as lost.
  private void compare(String name, Phase fault, Phase repair) throws Exception {
    var ours = new ArrayList<PacedQueries.Outcome>();
    var theirs = new ArrayList<PacedQueries.Outcome>();
    for (int turn = 0; turn < TURNS; turn++) {
      try (var relayed = PacedQueries.start(cluster.node(2).home().dns(), zones, PER_SECOND);
          var balanced = PacedQueries.start(dnsdist, zones, PER_SECOND)) {
        var both = List.of(relayed, balanced);
        Thread.sleep(Duration.ofSeconds(3));
        both.forEach(PacedQueries::nextPhase);
        fault.run();
        both.forEach(PacedQueries::nextPhase);
        ours.add(relayed.end().get(1));
        theirs.add(balanced.end().get(1));
      }
      repair.run();
      cluster.awaitHealthy();
    }
    System.out.println(
        "RESULT relay case=dnsdist-" + name + figures("ours", ours) + figures("dnsdist", theirs));
  }

  private static String figures(String label, List<PacedQueries.Outcome> turns) {
    var sum = turns.stream().reduce(PacedQueries.Outcome::and).orElseThrow();
    return " %1$s_sent=%2$d %1$s_lost=%3$d %1$s_p50_us=%4$.0f %1$s_p99_us=%5$.0f"
        .formatted(label, sum.sent(), sum.lost() + sum.refused(), sum.p50Micros(), sum.p99Micros());
  }

  @Override
  public void close() throws IOException {
    for (var resource : resources) {
      try {
        resource.close();
      } catch (Exception e) {
        throw new IOException("cannot stop a server of the benchmark", e);
      }
    }
  }
}
