package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.KeyValues;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures DNS over TCP and TLS on one core, for SwarmDNS and other DNS servers. All servers are
/// measured with the same client programs, which run on the second core and query one server at a
/// time.
@Command(
    name = "stream",
    description = "Measures DNS over TCP and TLS on one core, compared with NSD and Knot DNS.",
    footer = "%nRequires dnsperf and openssl.%n%nExample:%n  scripts/bench stream --quick")
public final class StreamBench extends BenchCommand {
  private static final BenchZone ZONE = BenchZone.HOSTER;
  private static final int IDLE_CONNECTIONS = 10_000;
  private static final int ACTIVE_CONNECTIONS = IDLE_CONNECTIONS / 100;

  /// The number of concurrent connections when each query uses a new connection. The number is low
  /// because Knot DNS has a listen backlog of ten, and a connection attempt that exceeds the
  /// backlog is retried only after one second.
  private static final int SHORT_CONNECTIONS = 8;

  private static final String SECOND_CORE = "1";
  private static final Pattern ANSWERED = Pattern.compile("Queries per second: +([0-9.]+)");
  private static final Pattern COMPLETED = Pattern.compile("Queries completed: +([0-9]+)");
  private static final Pattern LOST = Pattern.compile("Queries lost: +([0-9]+)");
  private static final Pattern HANDSHAKES =
      Pattern.compile("([0-9]+) connections in ([0-9]+) real seconds");

  @Option(
      names = "--quick",
      description = "run 3 rounds of 2 seconds instead of 5 rounds of 4 seconds")
  boolean quick;

  private record Rates(Measurements perSecond, Measurements perCore) {}

  /// The measured rates by case and server, in the order of the report.
  private final Map<String, Map<BenchServer, Rates>> rates = new LinkedHashMap<>();

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path zoneFile = ZONE.file(bench.home().data(), SigningMode.UNSIGNED);
    Path names = names();
    var running = new ArrayList<BenchServerProcess>();
    try {
      for (BenchServer kind : BenchServer.DEFAULTS) {
        System.out.println(kind.label() + ": " + kind.version(bench.home().install()));
        Path home = bench.freshHome(kind);
        makeCertificate(home);
        Path templates = bench.home().templates().resolve("streams");
        Path configuration =
            kind.configure(ZONE, zoneFile, CookieMode.IGNORED, templates, home, bench.port(kind));
        running.add(bench.start(kind, ZONE, configuration));
      }
      for (var server : running) {
        server.pinToFirstCore();
        // Warm-up run, which is longer for SwarmDNS because of JIT compilation.
        measure(server, names, server.kind() == BenchServer.OURS ? 5 : 1);
      }
      rates.clear();
      for (int round = 0; round < (quick ? 3 : 5); round++) {
        for (var server : running) {
          measure(server, names, quick ? 2 : 4);
        }
      }
      rates.forEach(StreamBench::print);
      for (var server : running) {
        measureIdleConnections(server, names, quick ? 2 : 4);
      }
    } finally {
      running.forEach(BenchServerProcess::close);
    }
    return 0;
  }

  /// Writes the input file for `dnsperf`, with one query name and type per line.
  private Path names() throws IOException {
    Path file = bench.home().data().resolve("names-" + ZONE.name());
    var lines = new ArrayList<String>();
    for (int i = 0; i < ZONE.hosts(); i++) {
      lines.add("h" + i + "." + ZONE.origin() + " A");
    }
    return Files.write(file, lines);
  }

  static void makeCertificate(Path home) throws IOException, InterruptedException {
    ExternalCommand.run(
        home,
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30"
            .concat(" -subj /CN=localhost -keyout tls.key -out tls.pem")
            .split(" ", -1));
    ExternalCommand.run(home, "chmod", "600", "tls.key");
  }

  private void measure(BenchServerProcess server, Path names, int seconds)
      throws IOException, InterruptedException {
    int port = server.port();
    int tlsPort = BenchServer.tlsPort(port);
    add("tcp/one-query-each", server, () -> connections(port, seconds));
    add("tcp/100-pipelined", server, () -> queries(port, names, seconds, "tcp", 100, 2_000));
    if (server.kind() != BenchServer.KNOT) {
      add("tls/100-pipelined", server, () -> queries(tlsPort, names, seconds, "dot", 100, 2_000));
      add("tls/handshakes", server, () -> handshakes(tlsPort, seconds, "-new"));
      add("tls/handshakes-resumed", server, () -> handshakes(tlsPort, seconds, "-reuse"));
    }
  }

  /// Runs a client program to completion.
  @FunctionalInterface
  private interface Clients {
    /// @return the number of completed operations, per second and in total
    Done run() throws IOException, InterruptedException;
  }

  private record Done(double perSecond, double all) {}

  /// Runs the clients and records two rates: operations per second of elapsed time, and operations
  /// per second of the server's CPU time. When the clients are the bottleneck, only the latter
  /// reflects the server's capacity.
  private void add(String name, BenchServerProcess server, Clients clients)
      throws IOException, InterruptedException {
    var before = server.cpuTime();
    var done = clients.run();
    var used = server.cpuTime().minus(before);
    var of =
        rates
            .computeIfAbsent(name, _ -> new LinkedHashMap<>())
            .computeIfAbsent(server.kind(), _ -> new Rates(new Measurements(), new Measurements()));
    of.perSecond.add(done.perSecond);
    of.perCore.add(done.all * 1e6 / (used.userMicros() + used.systemMicros()));
  }

  /// Sends each query on a new connection.
  private Done connections(int port, int seconds) throws IOException, InterruptedException {
    var values =
        KeyValues.parse(
            ExternalCommand.run(
                "taskset",
                "-c",
                SECOND_CORE,
                bench.home().connections().toString(),
                "" + port,
                QueryMix.POSITIVE.file(ZONE, bench.home().data()).toString(),
                "" + seconds,
                "" + SHORT_CONNECTIONS));
    if (values.number("wrong") > 0) {
      throw new IOException(
          "the server on port "
              + port
              + " returned "
              + values.number("wrong")
              + " incorrect answers");
    }
    return new Done(values.decimal("qps"), values.number("answered"));
  }

  /// Sends queries on persistent connections, using `dnsperf`.
  private static Done queries(
      int port, Path names, int seconds, String transport, int clients, int inFlight)
      throws IOException, InterruptedException {
    var command =
        new ArrayList<>(
            List.of("taskset", "-c", SECOND_CORE, "dnsperf", "-s", "127.0.0.1", "-p", "" + port));
    command.addAll(List.of("-m", transport, "-d", names.toString(), "-l", "" + seconds));
    command.addAll(List.of("-c", "" + clients, "-q", "" + inFlight));
    String output = ExternalCommand.run(command.toArray(String[]::new));
    if (find(LOST, output) > 0) {
      System.out.println(
          "queries over "
              + transport
              + " to port "
              + port
              + " were lost; dnsperf output:\n"
              + output);
    }
    return new Done(find(ANSWERED, output), find(COMPLETED, output));
  }

  private static Done handshakes(int port, int seconds, String kind)
      throws IOException, InterruptedException {
    String output =
        ExternalCommand.run(
            "taskset",
            "-c",
            SECOND_CORE,
            "openssl",
            "s_time",
            "-connect",
            "127.0.0.1:" + port,
            kind,
            "-time",
            "" + seconds);
    var found = HANDSHAKES.matcher(output);
    if (!found.find()) {
      throw new IOException(
          "cannot find the number of handshakes in the output of openssl s_time: " + output);
    }
    double all = Double.parseDouble(found.group(1));
    return new Done(all / Double.parseDouble(found.group(2)), all);
  }

  private static double find(Pattern pattern, String output) throws IOException {
    var found = pattern.matcher(output);
    if (!found.find()) {
      throw new IOException("cannot find '" + pattern + "' in the output of dnsperf: " + output);
    }
    return Double.parseDouble(found.group(1));
  }

  /// Measures memory use and throughput with many idle connections, and one active connection for
  /// every hundred idle ones.
  private void measureIdleConnections(BenchServerProcess server, Path names, int seconds)
      throws IOException, InterruptedException {
    var idle = new ArrayList<Socket>();
    try {
      long before = server.memoryMebibytes();
      for (int i = 0; i < IDLE_CONNECTIONS; i++) {
        var socket = new Socket();
        idle.add(socket);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
      }
      TimeUnit.SECONDS.sleep(1);
      long held = server.memoryMebibytes() - before;
      double rate =
          queries(server.port(), names, seconds, "tcp", ACTIVE_CONNECTIONS, ACTIVE_CONNECTIONS)
              .perSecond;
      System.out.printf(
          "RESULT stream case=tcp/%d-idle server=%s qps=%.0f idle_connection_kb=%.1f%n",
          IDLE_CONNECTIONS, server.kind().label(), rate, held * 1024.0 / IDLE_CONNECTIONS);
    } finally {
      for (var socket : idle) {
        socket.close();
      }
    }
  }

  private static void print(String name, Map<BenchServer, Rates> byServer) {
    var line = new StringBuilder("RESULT stream case=" + name);
    double ours = 0;
    double best = 0;
    for (var entry : byServer.entrySet()) {
      double perCore = entry.getValue().perCore.median();
      line.append(
          String.format(
              " %1$s=%2$.0f %1$s_per_core=%3$.0f",
              entry.getKey().label(), entry.getValue().perSecond.median(), perCore));
      if (entry.getKey() == BenchServer.OURS) {
        ours = perCore;
      } else {
        best = Math.max(best, perCore);
      }
    }
    System.out.println(line + String.format(" ratio=%.2f", ours / best));
  }
}
