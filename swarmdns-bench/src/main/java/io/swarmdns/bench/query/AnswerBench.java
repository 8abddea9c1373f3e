package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.LoadGenerator.Outcome;
import io.swarmdns.bench.load.PairedRounds;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.load.Throughput;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how many UDP queries per second SwarmDNS and other DNS servers answer on one core. All
/// servers run at the same time, but only one receives queries at a time.
///
/// SwarmDNS runs twice. In the case `udp-single`, it sends each answer by itself, as it must when
/// the queries come from many resolvers. In the case `udp`, it may use UDP segmentation offload.
@Command(
    name = "answer",
    description = "Measures UDP queries per second on one core, compared with NSD and Knot DNS.",
    footer = "%nExample:%n  scripts/bench answer --quick --zone 135k --mix positive,mixed")
public final class AnswerBench extends BenchCommand {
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
      names = "--precise",
      description = "also compare with each other server in short alternating rounds")
  boolean precise;

  @Option(
      names = "--zone",
      split = ",",
      description = "test zones, from 135k, 2100k, 10000k, 200000-zones; default: 135k,2100k")
  List<BenchZone> zones = BenchZone.DEFAULTS;

  @Option(
      names = "--server",
      split = ",",
      description = "servers to measure, from ${COMPLETION-CANDIDATES}; default: the first three")
  List<BenchServer> servers = BenchServer.DEFAULTS;

  @Option(
      names = "--sockets",
      description = {
        "number of client sockets, at most 1000; default: ${DEFAULT-VALUE}",
        "A server can batch its responses to one socket;"
            + " 1000 sockets prevent nearly all batching."
      })
  int sockets = LoadGenerator.SOCKETS;

  @Option(
      names = "--limited",
      description = "enable rate limiting in SwarmDNS and NSD, with limits that are never reached")
  boolean limited;

  @Option(
      names = "--latency",
      description = "also measure latency, at half of NSD's maximum query rate")
  boolean latency;

  @Option(
      names = "--views",
      description = {
        "compare SwarmDNS without views with SwarmDNS and BIND with 10 views and 10,000 networks",
        "All queries come from one address, which matches the last view."
      })
  boolean views;

  @Option(
      names = "--mix",
      split = ",",
      description = "query mixes, from ${COMPLETION-CANDIDATES}; default: all")
  List<QueryMix> mixes = Arrays.asList(QueryMix.values());

  @SuppressWarnings("NullAway.Init") // set by call()
  private LoadGenerator generator;

  private boolean sawWrongAnswers;

  @Override
  public Integer call() throws Exception {
    if (views && (limited || latency || !servers.equals(BenchServer.DEFAULTS))) {
      System.err.println("--views cannot be combined with --limited, --latency or --server");
      return 2;
    }
    if (!servers.contains(BenchServer.OURS)) {
      System.err.println("--server must include ours");
      return 2;
    }
    if (precise
        && (views || paired != null || servers.stream().allMatch(BenchServer.OURS::equals))) {
      System.err.println(
          "--precise requires another server, and cannot be combined with --views or --paired");
      return 2;
    }
    servers = views ? List.of(BenchServer.OURS, BenchServer.BIND) : servers;
    IdleMachineCheck.warnIfBusy();
    generator = new LoadGenerator(bench.home().loadGenerator().program(), sockets);
    rounds = rounds > 0 ? rounds : quick ? 3 : 5;
    bench.printVersions(servers);
    var other = paired == null ? null : bench.unpack(paired, "paired");
    for (BenchZone zone : zones) {
      for (var group : bySetup(zone).entrySet()) {
        if (other == null) {
          measure(zone, group.getKey(), group.getValue());
        } else {
          compare(other, zone, group.getKey(), group.getValue());
        }
      }
    }
    return sawWrongAnswers ? 1 : 0;
  }

  /// The server configuration that a query mix requires: how the zone is signed, and whether NSD
  /// answers DNS cookies.
  private record Setup(SigningMode signing, CookieMode cookies) {}

  private Map<Setup, List<QueryMix>> bySetup(BenchZone zone) {
    return mixes.stream()
        .filter(mix -> zone.zones() == 1 || mix.signing() == SigningMode.UNSIGNED)
        .collect(
            Collectors.groupingBy(
                mix -> new Setup(mix.signing(), mix.cookies()),
                LinkedHashMap::new,
                Collectors.toList()));
  }

  private void measure(BenchZone zone, Setup setup, List<QueryMix> theMixes)
      throws IOException, InterruptedException {
    Path zoneFile = zone.file(bench.home().data(), setup.signing());
    List<BenchServerProcess> running = new ArrayList<>();
    var echo = startEcho();
    try {
      if (!views) {
        running.add(startWithoutSegmentation(zone, zoneFile));
      }
      for (BenchServer kind : servers) {
        Path configuration = withLimits(bench.configure(kind, zone, zoneFile, setup.cookies()));
        running.add(
            views && kind == BenchServer.BIND
                ? ViewsWorkload.startBind(bench, zone, configuration)
                : bench.start(kind, zone, configuration));
      }
      if (views) {
        running.add(ViewsWorkload.startOurs(bench, zone, zoneFile));
      }
      for (var server : running) {
        server.pinToFirstCore();
        for (QueryMix mix : theMixes) {
          double warmUp = server.kind() == BenchServer.OURS ? 6 : 1;
          generator.saturate(server.port(), queries(zone, mix), warmUp);
        }
      }
      for (QueryMix mix : theMixes) {
        if (views) {
          measureViews(zone, mix, running);
        } else {
          measure(zone, mix, running);
        }
      }
    } finally {
      for (var server : running) {
        server.close();
      }
      echo.destroy();
    }
  }

  private void compare(Path build, BenchZone zone, Setup setup, List<QueryMix> theMixes)
      throws IOException, InterruptedException {
    Path file = zone.file(bench.home().data(), setup.signing());
    String[] single = {"env", "SWARMDNS_LISTEN_SEGMENTATION=false"};
    try (var ours =
            bench.start(
                BenchServer.OURS,
                zone,
                withLimits(bench.configure(BenchServer.OURS, zone, file, setup.cookies())),
                single);
        var other =
            bench.startSecond(build, zone, withLimits(bench.configureSecond(zone, file)), single)) {
      for (var server : List.of(ours, other)) {
        for (var mix : theMixes) {
          generator.saturate(server.port(), queries(zone, mix), 3);
        }
        server.pinToFirstCore();
      }
      for (var mix : theMixes) {
        Path queries = queries(zone, mix);
        PairedRounds.compare(
            "answer case=%s/%s/paired".formatted(mix.label(), zone.name()),
            seconds -> generator.saturate(ours.port(), queries, seconds),
            seconds -> generator.saturate(other.port(), queries, seconds));
      }
      System.out.printf(
          "RESULT answer case=memory/%s/paired ours_mib=%d other_mib=%d%n",
          zone.name(), ours.memoryMebibytes(), other.memoryMebibytes());
    }
  }

  private BenchServerProcess startWithoutSegmentation(BenchZone zone, Path zoneFile)
      throws IOException, InterruptedException {
    Path configuration = withLimits(bench.configureSecond(zone, zoneFile));
    return bench.startSecond(zone, configuration, "env", "SWARMDNS_LISTEN_SEGMENTATION=false");
  }

  private Path withLimits(Path configuration) throws IOException {
    if (limited) {
      bench.append("limited", configuration);
    }
    return configuration;
  }

  private Process startEcho() throws IOException {
    return new ProcessBuilder(
            "taskset", "-c", "0", bench.home().echo().toString(), "" + bench.echoPort())
        .inheritIO()
        .start();
  }

  private Path queries(BenchZone zone, QueryMix mix) throws IOException {
    return mix.file(zone, bench.home().data());
  }

  /// @param running SwarmDNS without segmentation, followed by the servers of `--server`
  private void measure(BenchZone zone, QueryMix mix, List<BenchServerProcess> running)
      throws IOException, InterruptedException {
    Path queries = queries(zone, mix);
    var others = running.subList(1, running.size());
    var single = new Throughput("ours, each answer by itself");
    var segmented = new Throughput("ours, segmented");
    Map<BenchServer, Throughput> peers = new EnumMap<>(BenchServer.class);
    var echoQps = new Measurements();
    for (int round = 0; round < rounds; round++) {
      measureRound(running.getFirst(), mix, queries, single);
      for (var server : others) {
        var throughput =
            server.kind() == BenchServer.OURS
                ? segmented
                : peers.computeIfAbsent(server.kind(), kind -> new Throughput(kind.label()));
        measureRound(server, mix, queries, throughput);
      }
      echoQps.add(generator.unchecked(bench.echoPort(), queries, seconds()).qps());
    }
    var rows = new ArrayList<>(List.of(single));
    rows.addAll(peers.values());
    rows.add(segmented);
    Throughput.printTable(zone, mix, rows);
    System.out.printf("  %-27s %9.0f%n", "echo", echoQps.median());
    rows.forEach(row -> row.warning().ifPresent(System.out::println));
    String name = mix.label() + "/" + zone.name();
    printResult(name + "/udp-single", single, peers, echoQps.median());
    printResult(name + "/udp", segmented, peers, echoQps.median());
    if (precise) {
      compareWithPeers(name, queries, running);
    }
    var nsd = peers.get(BenchServer.NSD);
    if (latency && nsd != null) {
      measureLatency(zone, mix, others, nsd.qps() / 2);
    }
  }

  private void compareWithPeers(String name, Path queries, List<BenchServerProcess> running)
      throws IOException, InterruptedException {
    for (var peer : running) {
      if (peer.kind() != BenchServer.OURS) {
        PairedRounds.compare(
            "answer case=%s/paired-%s".formatted(name, peer.kind().label()),
            seconds -> saturate(running.getFirst(), queries, seconds),
            seconds -> saturate(peer, queries, seconds));
      }
    }
  }

  private void measureRound(
      BenchServerProcess server, QueryMix mix, Path queries, Throughput throughput)
      throws IOException, InterruptedException {
    var before = server.cpuTime();
    Outcome outcome = saturate(server, queries, seconds());
    throughput.add(outcome, server.cpuTime().minus(before));
    report(server, mix, outcome);
  }

  private Outcome saturate(BenchServerProcess server, Path queries, double seconds)
      throws IOException, InterruptedException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    int window =
        server.kind() == BenchServer.KNOT ? LoadGenerator.SMALL_WINDOW : LoadGenerator.WINDOW;
    return generator.saturate(address, queries, seconds, window);
  }

  /// @param running SwarmDNS without views, BIND with views, and SwarmDNS with views
  private void measureViews(BenchZone zone, QueryMix mix, List<BenchServerProcess> running)
      throws IOException, InterruptedException {
    var rates = running.stream().map(_ -> new Measurements()).toList();
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < running.size(); i++) {
        Outcome outcome = generator.saturate(running.get(i).port(), queries(zone, mix), seconds());
        rates.get(i).add(outcome.qps());
        report(running.get(i), mix, outcome);
      }
    }
    double plain = rates.get(0).median();
    double bind = rates.get(1).median();
    double ours = rates.get(2).median();
    System.out.printf(
        "RESULT answer case=%s/%s/views ours_qps=%.0f without_views_qps=%.0f bind_qps=%.0f"
            + " of_without_views=%.2f ratio=%.2f%n",
        mix.label(), zone.name(), ours, plain, bind, ours / plain, ours / bind);
  }

  /// One server's latency percentiles in microseconds, with one value per round.
  private record Latency(Measurements p50, Measurements p99, Measurements p999) {
    Latency() {
      this(new Measurements(), new Measurements(), new Measurements());
    }
  }

  private void measureLatency(
      BenchZone zone, QueryMix mix, List<BenchServerProcess> running, double rate)
      throws IOException, InterruptedException {
    Map<BenchServer, Latency> measured = new EnumMap<>(BenchServer.class);
    for (int round = 0; round < rounds; round++) {
      for (var server : running) {
        Outcome outcome = generator.run(server.port(), queries(zone, mix), seconds(), rate);
        var of = measured.computeIfAbsent(server.kind(), _ -> new Latency());
        of.p50.add(outcome.p50());
        of.p99.add(outcome.p99());
        of.p999.add(outcome.p999());
        report(server, mix, outcome);
      }
    }
    System.out.printf("  at %.0f queries/s: %15s %8s %8s%n", rate, "p50", "p99", "p99.9");
    var result = new StringBuilder();
    measured.forEach((kind, of) -> {
      double p50 = of.p50.median();
      double p99 = of.p99.median();
      double p999 = of.p999.median();
      System.out.printf("  %-6s %25.0f us %5.0f us %5.0f us%n", kind.label(), p50, p99, p999);
      result.append(
          String.format(
              " %1$s_p50_us=%2$.0f %1$s_p99_us=%3$.0f %1$s_p999_us=%4$.0f",
              kind.label(), p50, p99, p999));
    });
    System.out.printf(
        "RESULT answer case=%s/%s/latency rate=%.0f%s%n", mix.label(), zone.name(), rate, result);
  }

  private double seconds() {
    return quick ? 1 : 4;
  }

  private void report(BenchServerProcess server, QueryMix mix, Outcome outcome) {
    if (outcome.wrong() > 0) {
      System.out.printf(
          "%s answered %d of %d queries incorrectly (mix %s)%n",
          server.kind().label(), outcome.wrong(), outcome.answered(), mix.label());
      sawWrongAnswers = true;
    }
  }

  private static void printResult(
      String name, Throughput ours, Map<BenchServer, Throughput> peers, double echoQps) {
    var result = new StringBuilder(ours.resultKeys("ours"));
    peers.forEach((kind, peer) -> result.append(peer.resultKeys(kind.label())));
    result.append(" echo_qps=%.0f".formatted(echoQps));
    peers.values().stream()
        .mapToDouble(Throughput::qps)
        .max()
        .ifPresent(best -> result.append(" ratio=%.2f".formatted(ours.qps() / best)));
    System.out.println("RESULT answer case=" + name + result);
  }
}
