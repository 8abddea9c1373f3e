package io.swarmdns.bench.steer;

import static io.swarmdns.bench.steer.SteerWorkload.SIGNED;
import static io.swarmdns.bench.steer.SteerWorkload.SITES;
import static io.swarmdns.bench.steer.SteerWorkload.UNSIGNED;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.PairedRounds;
import io.swarmdns.bench.servers.PeerProcess;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.TargetSpec;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how many steered answers per second SwarmDNS and other servers send on one core. All
/// servers run at the same time, but only one receives queries at a time.
@Command(
    name = "steer",
    description =
        "Measures weighted and geographic answers per second on one core, compared with gdnsd,"
            + " Knot DNS (geoip module) and PowerDNS (LUA records).",
    footer = "%nExample:%n  scripts/bench steer --quick")
public final class SteerBench extends ClusterBenchCommand {
  private static final String OURS = "ours";
  private static final int PEER_PORT_OFFSET = 1;
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  @Option(
      names = "--quick",
      description = "run 3 rounds of 1 second instead of 5 rounds of 4 seconds")
  boolean quick;

  @Option(
      names = "--rounds",
      description = "number of measurement rounds; default: 5, or 3 with --quick")
  int rounds;

  @Option(names = "--paired", paramLabel = "ARCHIVE", description = PairedRounds.OPTION_HELP)
  @Nullable Path paired;

  @Option(
      names = "--peer",
      split = ",",
      description = "servers to compare with, from ${COMPLETION-CANDIDATES}; default: all")
  List<SteerPeer> peers = List.of(SteerPeer.values());

  private boolean sawWrongAnswers;

  /// @param supports tests whether the server can serve a case
  private record Server(
      String label, InetSocketAddress address, long pid, Predicate<SteerWorkload> supports) {}

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path home = bench.freshDirectory("steer").toAbsolutePath();
    Path database = SteerWorkload.writeDatabase(home.resolve("geo.mmdb"));
    var config = homes(home, 1).getFirst().withExtraConfig("geo:\n  database: " + database + "\n");
    var processes = new ArrayList<PeerProcess>();
    try (var cluster = BenchCluster.create(program(), List.of(config))) {
      var servers = new ArrayList<>(List.of(configure(cluster.node(0), home)));
      awaitCorrectAnswers(servers.getFirst(), config.log());
      if (paired != null) {
        compare(
            paired,
            servers.getFirst(),
            homes(home, 2).getLast().withExtraConfig(config.extraConfig()));
        return 0;
      }
      for (var peer : peers) {
        System.out.println(peer.label() + ": " + peer.version());
        int port = bench.firstPort + PEER_PORT_OFFSET + processes.size();
        var address = new InetSocketAddress(config.bind(), port);
        Path directory = Files.createDirectory(home.resolve(peer.label()));
        var process =
            PeerProcess.start(directory.resolve("log"), peer.prepare(directory, address, database));
        processes.add(process);
        servers.add(new Server(peer.label(), address, process.process().pid(), peer::supports));
        awaitCorrectAnswers(servers.getLast(), process.log());
      }
      measure(servers, home);
    } finally {
      processes.forEach(PeerProcess::close);
    }
    return sawWrongAnswers ? 1 : 0;
  }

  private void compare(Path archive, Server ours, BenchNodeConfig config)
      throws IOException, InterruptedException, StatusException {
    try (var cluster =
        BenchCluster.create(
            NodeLauncher.installed(bench.unpack(archive, "paired")), List.of(config))) {
      var other = configure(cluster.node(0), config.directory());
      awaitCorrectAnswers(other, config.log());
      var generator = bench.home().loadGenerator();
      for (var server : List.of(ours, other)) {
        for (var workload : SteerWorkload.values()) {
          var _ = generator.run(server.address, workload.writeQueries(config.directory()), 2, 0);
        }
        ExternalCommand.pin(server.pid, "0");
      }
      for (var workload : SteerWorkload.values()) {
        Path queries = workload.writeQueries(config.directory());
        PairedRounds.compare(
            "steer case=" + workload.label() + "/paired",
            seconds -> generator.run(ours.address, queries, seconds, 0),
            seconds -> generator.run(other.address, queries, seconds, 0));
      }
    }
  }

  private static Server configure(BenchNode node, Path home)
      throws IOException, InterruptedException, StatusException {
    var steering = ApplySteeringRequest.newBuilder();
    steering
        .addPoolsBuilder()
        .setName("weighted")
        .setMode(PoolSpec.Mode.WEIGHTED)
        .addTargets(TargetSpec.newBuilder().setAddress(SteerWorkload.HEAVY).setWeight(90))
        .addTargets(TargetSpec.newBuilder().setAddress(SteerWorkload.LIGHT).setWeight(10));
    var policy = SteeringPolicySpec.newBuilder().setName("geo");
    for (var site : SITES) {
      String pool = site.continent().toLowerCase(Locale.ROOT);
      steering.addPoolsBuilder().setName(pool).addTargetsBuilder().setAddress(site.address());
      if (site.equals(SITES.getLast())) {
        policy.addDefaultPools(pool);
      } else {
        policy.addRulesBuilder().setMatch("continent=" + site.continent()).addPools(pool);
      }
    }
    var request = steering.addPolicies(policy).build();
    node.admin().callWhenSupported(admin -> admin.applySteering(request));
    Path zone = home.resolve("zone");
    Files.writeString(zone, SteerWorkload.zone("POOL weighted", "STEER geo"));
    node.admin().importZone(UNSIGNED, zone);
    node.admin().importZone(SIGNED, zone);
    var sign = SignZoneRequest.newBuilder().setOrigin(SIGNED).build();
    node.admin().callWhenSupported(admin -> admin.signZone(sign));
    return new Server(OURS, node.home().dns(), node.pid(), _ -> true);
  }

  /// Waits until the server steers correctly. The load generator checks only response headers.
  private static void awaitCorrectAnswers(Server server, Path log)
      throws IOException, InterruptedException {
    for (var workload : SteerWorkload.values()) {
      if (server.supports.test(workload)) {
        Await.until(
            "%s answers case %s correctly (its log is %s)"
                .formatted(server.label, workload.label(), log),
            START_TIMEOUT,
            () -> answersCorrectly(server, workload));
      }
    }
  }

  private static boolean answersCorrectly(Server server, SteerWorkload workload)
      throws IOException {
    try (var client = new UdpClient(server.address, ANSWER_TIMEOUT, 1)) {
      for (int name = 0; name < SteerWorkload.NAMES; name++) {
        int network = name * (SteerWorkload.NETWORKS / SteerWorkload.NAMES);
        byte[] answer = client.query(workload.query(name, network)).orElse(new byte[12]);
        int records = workload.isSigned() ? 2 : 1;
        if (answer[7] != records
            || workload.correctAddresses(network).stream().noneMatch(it -> contains(answer, it))) {
          return false;
        }
      }
      return true;
    } catch (PortUnreachableException _) {
      return false;
    }
  }

  private static boolean contains(byte[] answer, String address) {
    byte[] rdata = InetAddress.ofLiteral(address).getAddress();
    return new String(answer, StandardCharsets.ISO_8859_1)
        .contains(new String(rdata, StandardCharsets.ISO_8859_1));
  }

  /// Measures all cases in each round, so that a change in the machine's speed affects all alike.
  private void measure(List<Server> servers, Path home) throws IOException, InterruptedException {
    var generator = bench.home().loadGenerator();
    Map<SteerWorkload, Path> queries = new EnumMap<>(SteerWorkload.class);
    Map<SteerWorkload, Map<String, Measurements>> rates = new EnumMap<>(SteerWorkload.class);
    for (var workload : SteerWorkload.values()) {
      Path file = workload.writeQueries(home);
      queries.put(workload, file);
      // Warm up the JIT compiler while it may still use both cores.
      var _ = generator.run(servers.getFirst().address, file, 2, 0);
    }
    for (var server : servers) {
      ExternalCommand.pin(server.pid, "0");
    }
    for (int round = rounds > 0 ? rounds : quick ? 3 : 5; round > 0; round--) {
      for (var entry : queries.entrySet()) {
        var ofCase = rates.computeIfAbsent(entry.getKey(), _ -> new LinkedHashMap<>());
        for (var server : servers) {
          if (server.supports.test(entry.getKey())) {
            var outcome = generator.run(server.address, entry.getValue(), quick ? 1 : 4, 0);
            ofCase.computeIfAbsent(server.label, _ -> new Measurements()).add(outcome.qps());
            report(server, entry.getKey(), outcome);
          }
        }
      }
    }
    double signedStatic = ours(Objects.requireNonNull(rates.get(SteerWorkload.STATIC_SIGNED)));
    rates.forEach((workload, ofCase) -> print(workload, ofCase, signedStatic));
  }

  private void report(Server server, SteerWorkload workload, LoadGenerator.Outcome outcome) {
    if (outcome.wrong() > 0) {
      System.out.printf(
          "%s answered %d of %d queries incorrectly (case %s)%n",
          server.label, outcome.wrong(), outcome.answered(), workload.label());
      sawWrongAnswers = true;
    }
  }

  private static double ours(Map<String, Measurements> rates) {
    return Objects.requireNonNull(rates.get(OURS)).median();
  }

  private static void print(
      SteerWorkload workload, Map<String, Measurements> rates, double signedStatic) {
    var line = new StringBuilder("RESULT steer case=" + workload.label());
    rates.forEach((server, qps) -> line.append(" %s_qps=%.0f".formatted(server, qps.median())));
    rates.entrySet().stream()
        .filter(entry -> !entry.getKey().equals(OURS))
        .mapToDouble(entry -> entry.getValue().median())
        .max()
        .ifPresent(best -> line.append(" ratio=%.2f".formatted(ours(rates) / best)));
    if (workload == SteerWorkload.GEO_SIGNED) {
      line.append(" of_static_signed=%.2f".formatted(ours(rates) / signedStatic));
    }
    System.out.println(line);
  }
}
