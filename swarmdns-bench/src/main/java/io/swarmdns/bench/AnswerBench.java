package io.swarmdns.bench;

import io.swarmdns.bench.LoadGenerator.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how many UDP queries per second SwarmDNS and other DNS servers answer on one core. All
/// servers run at the same time, but only one receives queries at a time.
@Command(
    name = "answer",
    description = "Measures UDP queries per second on one core, compared with NSD and Knot DNS.",
    footer = "%nExample:%n  scripts/bench answer --quick --zone 135k --mix positive,mixed")
final class AnswerBench extends BenchCommand {
  @Option(
      names = "--quick",
      description = "run 3 rounds of 1 second instead of 5 rounds of 4 seconds")
  boolean quick;

  @Option(
      names = "--rounds",
      description = "number of measurement rounds; default: 5, or 3 with --quick")
  int rounds;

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
    servers = views ? List.of(BenchServer.OURS, BenchServer.BIND) : servers;
    IdleMachineCheck.warnIfBusy();
    generator = new LoadGenerator(bench.home().loadGenerator().program(), sockets);
    rounds = rounds > 0 ? rounds : quick ? 3 : 5;
    for (BenchServer kind : servers) {
      System.out.println(kind.label() + ": " + kind.version(bench.home().install()));
    }
    for (BenchZone zone : zones) {
      for (var group : bySetup(zone).entrySet()) {
        measure(zone, group.getKey(), group.getValue());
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
      for (BenchServer kind : servers) {
        Path configuration = configure(kind, zone, zoneFile, setup.cookies());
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

  private Path configure(BenchServer kind, BenchZone zone, Path zoneFile, CookieMode cookies)
      throws IOException {
    Path configuration = bench.configure(kind, zone, zoneFile, cookies);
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

  /// One server's throughput and CPU time per query, with one value per round.
  private record Measured(Measurements qps, Measurements userMicros, Measurements systemMicros) {
    Measured() {
      this(new Measurements(), new Measurements(), new Measurements());
    }
  }

  private void measure(BenchZone zone, QueryMix mix, List<BenchServerProcess> servers)
      throws IOException, InterruptedException {
    Path queries = queries(zone, mix);
    Map<BenchServer, Measured> measured = new EnumMap<>(BenchServer.class);
    var echoQps = new Measurements();
    for (int round = 0; round < rounds; round++) {
      for (var server : servers) {
        var before = server.cpuTime();
        Outcome outcome = generator.saturate(server.port(), queries, seconds());
        var used = server.cpuTime().minus(before);
        var of = measured.computeIfAbsent(server.kind(), _ -> new Measured());
        of.qps.add(outcome.qps());
        of.userMicros.add((double) used.userMicros() / outcome.answered());
        of.systemMicros.add((double) used.systemMicros() / outcome.answered());
        report(server, mix, outcome);
      }
      echoQps.add(generator.unchecked(bench.echoPort(), queries, seconds()).qps());
    }
    print(zone, mix, measured, echoQps.median());
    var nsd = measured.get(BenchServer.NSD);
    if (latency && nsd != null) {
      measureLatency(zone, mix, servers, nsd.qps.median() / 2);
    }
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

  private static void print(
      BenchZone zone, QueryMix mix, Map<BenchServer, Measured> measured, double echoQps) {
    System.out.printf("%n%s, %s records%n", mix.label(), zone.name());
    System.out.printf(
        "  %-6s %9s %19s %8s %8s%n", "", "queries/s", "(lowest, highest)", "user", "system");
    var result = new StringBuilder();
    double best = 0;
    for (var entry : measured.entrySet()) {
      String name = entry.getKey().label();
      var of = entry.getValue();
      double qps = of.qps.median();
      System.out.printf(
          "  %-6s %9.0f (%8.0f, %8.0f) %5.2f us %5.2f us%n",
          name, qps, of.qps.min(), of.qps.max(), of.userMicros.median(), of.systemMicros.median());
      result.append(
          String.format(
              " %s_qps=%.0f %s_user_us=%.2f %s_sys_us=%.2f",
              name, qps, name, of.userMicros.median(), name, of.systemMicros.median()));
      best = entry.getKey() == BenchServer.OURS ? best : Math.max(best, qps);
    }
    double ours = Objects.requireNonNull(measured.get(BenchServer.OURS)).qps.median();
    System.out.printf("  %-6s %9.0f%n", "echo", echoQps);
    System.out.printf(
        "RESULT answer case=%s/%s/udp%s echo_qps=%.0f%s%n",
        mix.label(),
        zone.name(),
        result,
        echoQps,
        best == 0 ? "" : String.format(" ratio=%.2f", ours / best));
  }
}
