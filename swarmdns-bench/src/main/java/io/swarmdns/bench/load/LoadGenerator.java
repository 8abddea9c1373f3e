package io.swarmdns.bench.load;

import io.swarmdns.bench.IoAction;
import io.swarmdns.bench.KeyValues;
import io.swarmdns.bench.cluster.CpuTime;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.transport.Frontends;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs the UDP load generator (`loadgen.c`) on the second core.
///
/// @param program the compiled program
/// @param sockets the number of client sockets to send queries from
/// @param prefix a command prefix that selects the network namespace
/// @param extraOptions options of `loadgen.c` for every run
public record LoadGenerator(
    Path program, int sockets, List<String> prefix, List<String> extraOptions) {
  /// The default number of client sockets, modelled on a load balancer in front of the server.
  public static final int SOCKETS = 8;

  /// The maximum number of outstanding queries: enough to saturate a server, but few enough to fit
  /// in its socket buffer.
  public static final int WINDOW = 1024;

  /// A window that fits in the kernel's default socket buffer, which Knot DNS uses.
  public static final int SMALL_WINDOW = 160;

  private static final double PROBE_SECONDS = 2;
  private static final int PROBES = 5;

  /// The accepted relative deviation from the target CPU load in `rateAt`.
  private static final double RATE_TOLERANCE = 0.05;

  /// The rate at which `rateAt` starts its search, as a fraction of the server's maximum
  /// throughput.
  private static final double PROBE_SHARE = 0.3;

  /// The time limit for the load generator in `during`, which normally stops the generator earlier
  /// with a signal.
  private static final double LONGEST_SECONDS = 600;

  private static final List<String> CHECKED = List.of();
  private static final List<String> UNCHECKED = List.of("-u");

  /// The results of one run. Latencies are in microseconds.
  ///
  /// @param hostile the number of malformed packets sent in addition to the queries; no response to
  ///   these packets is expected
  /// @param busy the fraction of its core that the generator used
  public record Outcome(
      long sent,
      long answered,
      long lost,
      long wrong,
      long hostile,
      double qps,
      double p50,
      double p99,
      double p999,
      double seconds,
      double busy) {}

  /// Sends queries as fast as the server answers them.
  public Outcome saturate(int port, Path queries, double seconds)
      throws IOException, InterruptedException {
    return run(port, queries, seconds, 0);
  }

  /// Sends queries as fast as the server answers them, with at most `window` outstanding.
  public Outcome saturate(InetSocketAddress server, Path queries, double seconds, int window)
      throws IOException, InterruptedException {
    return parse(ExternalCommand.run(command(server, queries, seconds, window, 0, CHECKED)));
  }

  public LoadGenerator(Path program) {
    this(program, SOCKETS);
  }

  public LoadGenerator(Path program, int sockets) {
    this(program, sockets, List.of(), List.of());
  }

  /// Returns a generator that runs in the clients' namespace of the network.
  public LoadGenerator in(VethNetwork network, List<String> options) {
    return new LoadGenerator(program, sockets, network.clientPrefix(), options);
  }

  /// Returns a generator for [#flood] that sends each query of the file `count` times in a row,
  /// each time with a different first label. This generator sleeps when no query is due.
  public LoadGenerator inBurstsOf(int count) {
    return new LoadGenerator(program, sockets, prefix, List.of("-b", "" + count));
  }

  /// Sends queries as fast as the server answers them, without validating the responses.
  public Outcome unchecked(int port, Path queries, double seconds)
      throws IOException, InterruptedException {
    var server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    return parse(ExternalCommand.run(command(server, queries, seconds, 0, UNCHECKED)));
  }

  /// Sends queries at a fixed rate to a port on the loopback address.
  ///
  /// @param rate queries per second, or 0 to send as fast as the server answers
  public Outcome run(int port, Path queries, double seconds, double rate)
      throws IOException, InterruptedException {
    return run(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), queries, seconds, rate);
  }

  /// Finds the fixed query rate, per second, that keeps the event loops of a SwarmDNS server busy
  /// for the given fraction of the time.
  ///
  /// @param pid the process ID of the server, which must be warmed up
  public double rateAt(double share, InetSocketAddress server, Path queries, long pid)
      throws IOException, InterruptedException {
    return rateAt(share, server, queries, () -> CpuTime.ofThreads(pid, Frontends.LOOP_NAME));
  }

  /// Finds the fixed query rate, per second, that uses the given fraction of one core.
  ///
  /// The rate cannot be computed as `share` times the maximum throughput, which would be too high.
  /// A saturated server needs less CPU time per query, because each batch then contains many
  /// queries from the same client.
  ///
  /// @param share the fraction of the core, between 0 and 1 exclusive
  /// @param clock reports the CPU time of the server, which must be warmed up
  public double rateAt(double share, InetSocketAddress server, Path queries, CpuClock clock)
      throws IOException, InterruptedException {
    double rate = run(server, queries, PROBE_SECONDS, 0).qps() * PROBE_SHARE;
    double miss = 1;
    for (int probe = 0; probe < PROBES && Math.abs(miss) > RATE_TOLERANCE; probe++) {
      var before = clock.now();
      var _ = run(server, queries, PROBE_SECONDS, rate);
      double wanted = share * PROBE_SECONDS * 1e6 / clock.now().minus(before).micros();
      rate *= Math.clamp(wanted, 0.5, 2);
      miss = wanted - 1;
    }
    return rate;
  }

  /// Reports a server's cumulative CPU time.
  @FunctionalInterface
  public interface CpuClock {
    CpuTime now() throws IOException;
  }

  /// Sends queries at a fixed rate to the given address.
  ///
  /// @param rate queries per second, or 0 to send as fast as the server answers
  public Outcome run(InetSocketAddress server, Path queries, double seconds, double rate)
      throws IOException, InterruptedException {
    return parse(ExternalCommand.run(command(server, queries, seconds, rate, CHECKED)));
  }

  /// Sends queries at a fixed rate until the given action completes.
  public Outcome during(InetSocketAddress server, Path queries, double rate, IoAction work)
      throws IOException, InterruptedException {
    var process =
        new ProcessBuilder(command(server, queries, LONGEST_SECONDS, rate, CHECKED))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      work.run();
    } finally {
      process.toHandle().destroy(); // on SIGTERM, the load generator prints its results and exits
    }
    try (var output = process.inputReader()) {
      return parse(output.readLine());
    }
  }

  /// Sends queries at a fixed rate whether or not they are answered, like an attacker with spoofed
  /// source addresses.
  ///
  /// @param rate queries per second, at most 400,000
  public Outcome flood(InetSocketAddress server, Path queries, double seconds, double rate)
      throws IOException, InterruptedException {
    // An unanswered query times out after one second, so the limit on outstanding queries (the
    // window) must equal the number of queries sent per second.
    return parse(
        ExternalCommand.run(command(server, queries, seconds, (int) rate, rate, UNCHECKED)));
  }

  private String[] command(
      InetSocketAddress server, Path queries, double seconds, double rate, List<String> options) {
    return command(server, queries, seconds, rate > 0 ? 8 * WINDOW : WINDOW, rate, options);
  }

  private String[] command(
      InetSocketAddress server,
      Path queries,
      double seconds,
      int window,
      double rate,
      List<String> options) {
    var command = new ArrayList<>(prefix);
    command.addAll(List.of("taskset", "-c", "1", program.toString()));
    command.addAll(extraOptions);
    command.addAll(options);
    command.addAll(
        List.of(
            "-s",
            "" + sockets,
            server.getAddress().getHostAddress(),
            "" + server.getPort(),
            queries.toString(),
            "" + seconds,
            "" + window,
            "" + rate));
    return command.toArray(String[]::new);
  }

  private static Outcome parse(String line) throws IOException {
    var values = KeyValues.parse(line);
    return new Outcome(
        values.number("sent"),
        values.number("answered"),
        values.number("lost"),
        values.number("wrong"),
        values.number("hostile"),
        values.decimal("qps"),
        values.decimal("p50_us"),
        values.decimal("p99_us"),
        values.decimal("p999_us"),
        values.decimal("seconds"),
        values.decimal("busy"));
  }
}
