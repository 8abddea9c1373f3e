package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.GracefulShutdown;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.CpuTime;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.LoadGenerator.CpuClock;
import io.swarmdns.bench.load.LoadGenerator.Outcome;
import io.swarmdns.bench.load.PairedRounds;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.load.Throughput;
import io.swarmdns.bench.load.VethNetwork;
import io.swarmdns.bench.load.VethNetwork.Link;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import io.swarmdns.bench.servers.PeerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures UDP queries per second through AF_XDP and through sockets, over veth pairs.
///
/// A veth device processes a received frame on the sender's core. The generator's core therefore
/// delivers the queries, and the server's core delivers the responses. The generator also uses
/// AF_XDP, so each core pays for one transmission and one reception per query, and the DNS work
/// makes the server the slower side. The number of outstanding queries is limited, so no queue
/// overflows, and no time is spent on frames that are dropped later (receive livelock).
@Command(
    name = "xdp",
    description =
        "Measures UDP queries per second through XDP on one core, compared with Knot DNS.",
    footer = "%nRequires root. Example:%n  scripts/bench xdp --quick --zone 135k --mix positive")
public final class XdpBench extends BenchCommand {
  /// The limit on outstanding queries for XDP, a quarter of Knot's default ring size.
  private static final int XDP_WINDOW = 512;

  private static final double JIT_WARM_UP_SECONDS = 4;
  private static final double WARM_UP_SECONDS = 0.3;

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
      names = "--zone",
      split = ",",
      description = "test zones, from 135k, 2100k, 10000k; default: 135k,2100k")
  List<BenchZone> zones = BenchZone.DEFAULTS;

  @Option(
      names = "--mix",
      split = ",",
      description =
          "query mixes as for answer, except cookies; default: positive,nxdomain,mixed,signed")
  List<QueryMix> mixes =
      List.of(QueryMix.POSITIVE, QueryMix.NXDOMAIN, QueryMix.MIXED, QueryMix.SIGNED);

  @Option(
      names = "--mode",
      split = ",",
      description = "modes to measure, from ${COMPLETION-CANDIDATES}; default: all")
  List<Mode> modes = List.of(Mode.values());

  /// A server and the way in which it receives queries.
  enum Mode {
    OURS_XDP,
    KNOT_XDP,
    OURS,
    KNOT,
    ECHO_XDP;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    boolean usesXdp() {
      return this != OURS && this != KNOT;
    }

    double warmUpSeconds() {
      return this == OURS || this == OURS_XDP ? JIT_WARM_UP_SECONDS : WARM_UP_SECONDS;
    }
  }

  private record Target(Mode mode, Link link, int port, CpuClock clock) {}

  @Override
  public Integer call() throws Exception {
    if (mixes.contains(QueryMix.COOKIES) || zones.contains(BenchZone.MANY_SMALL)) {
      System.err.println("this benchmark supports neither --mix cookies nor --zone 200000-zones");
      return 2;
    }
    rounds = rounds > 0 ? rounds : quick ? 3 : 5;
    IdleMachineCheck.warnIfBusy();
    bench.printVersions(List.of(BenchServer.OURS, BenchServer.KNOT));

    try (var _ = GracefulShutdown.install()) {
      for (BenchZone zone : zones) {
        for (SigningMode signing : mixes.stream().map(QueryMix::signing).distinct().toList()) {
          try (var network = VethNetwork.create()) {
            if (paired == null) {
              measureZone(network, zone, signing);
            } else {
              // Preparing the other build needs the loopback interface, which the network has
              // enabled.
              compare(bench.unpack(paired, "paired"), network, zone, signing);
            }
          }
        }
      }
    }
    return 0;
  }

  /// Each server answers through XDP on a separate link, and through sockets on a shared link.
  private void measureZone(VethNetwork network, BenchZone zone, SigningMode signing)
      throws IOException, InterruptedException {
    Path file = zone.file(bench.home().data(), signing);
    Link oursLink = network.addLink();
    Link knotLink = network.addLink();
    Link echoLink = network.addLink();
    Link sockets = network.addLink();
    try (var echo = startEcho(echoLink);
        var ours = startOurs(zone, file, oursLink, sockets);
        var knot = startKnot(zone, file, knotLink, sockets)) {
      ours.pinToFirstCore();
      knot.pinToFirstCore();
      var targets =
          Stream.of(
                  new Target(Mode.OURS_XDP, oursLink, ours.port(), ours::cpuTime),
                  new Target(Mode.KNOT_XDP, knotLink, knot.port(), knot::cpuTime),
                  new Target(Mode.OURS, sockets, ours.port(), ours::cpuTime),
                  new Target(Mode.KNOT, sockets, knot.port(), knot::cpuTime),
                  new Target(
                      Mode.ECHO_XDP,
                      echoLink,
                      bench.echoPort(),
                      () -> CpuTime.of(echo.process().pid())))
              .filter(target -> modes.contains(target.mode))
              .toList();
      var selected = mixes.stream().filter(mix -> mix.signing() == signing).toList();
      // All mixes are warmed up first, because a new kind of query causes recompilation.
      for (QueryMix mix : selected) {
        warmUp(network, targets, mix.file(zone, bench.home().data()));
      }
      for (QueryMix mix : selected) {
        measureMix(network, zone, mix, targets);
      }
    }
  }

  private void compare(Path build, VethNetwork network, BenchZone zone, SigningMode signing)
      throws IOException, InterruptedException {
    Path file = zone.file(bench.home().data(), signing);
    Link oursLink = network.addLink();
    Link otherLink = network.addLink();
    Link sockets = network.addLink();
    try (var ours = startOurs(zone, file, oursLink, sockets);
        var other =
            bench.startSecond(
                build,
                zone,
                bench.configureSecond(zone, file),
                VethNetwork.nodeEnvironment(
                    bench.secondPort(), List.of(otherLink), List.of(sockets)))) {
      var targets =
          List.of(
              new Target(Mode.OURS_XDP, oursLink, ours.port(), ours::cpuTime),
              new Target(Mode.OURS_XDP, otherLink, other.port(), other::cpuTime));
      var selected = mixes.stream().filter(mix -> mix.signing() == signing).toList();
      for (QueryMix mix : selected) {
        warmUp(network, targets, mix.file(zone, bench.home().data()));
      }
      ours.pinToFirstCore();
      other.pinToFirstCore();
      for (QueryMix mix : selected) {
        Path queries = mix.file(zone, bench.home().data());
        PairedRounds.compare(
            "xdp case=%s/%s/paired".formatted(mix.label(), zone.name()),
            seconds -> saturate(network, targets.getFirst(), queries, seconds),
            seconds -> saturate(network, targets.getLast(), queries, seconds));
      }
    }
  }

  private PeerProcess startEcho(Link link) throws IOException {
    return PeerProcess.start(
        bench.freshDirectory("echo").resolve("echo.log"),
        List.of("taskset", "-c", "0", bench.home().xdpEcho().toString(), link.server().device()));
  }

  private BenchServerProcess startOurs(BenchZone zone, Path file, Link xdp, Link sockets)
      throws IOException, InterruptedException {
    var kind = BenchServer.OURS;
    return bench.start(
        kind,
        zone,
        bench.configure(kind, zone, file, CookieMode.IGNORED),
        VethNetwork.nodeEnvironment(bench.port(kind), List.of(xdp), List.of(sockets)));
  }

  /// Knot keeps its XDP defaults: no route check and no TCP. Busy polling would gain nothing,
  /// because the generator's core already does the receive processing.
  private BenchServerProcess startKnot(BenchZone zone, Path file, Link xdp, Link sockets)
      throws IOException, InterruptedException {
    var kind = BenchServer.KNOT;
    Path configuration = bench.configure(kind, zone, file, CookieMode.IGNORED);
    int port = bench.port(kind);
    String listeners =
        "server:\n  listen: [127.0.0.1@%d, %s@%d]\n".formatted(port, sockets.server().ipv4(), port);
    if (modes.contains(Mode.KNOT_XDP)) {
      listeners += "xdp:\n  listen: %s@%d\n".formatted(xdp.server().device(), port);
    }
    Files.writeString(configuration, listeners, StandardOpenOption.APPEND);
    return bench.start(kind, zone, configuration);
  }

  private void warmUp(VethNetwork network, List<Target> targets, Path queries)
      throws IOException, InterruptedException {
    for (Target target : targets) {
      var _ = saturate(network, target, queries, target.mode.warmUpSeconds());
    }
  }

  private void measureMix(VethNetwork network, BenchZone zone, QueryMix mix, List<Target> targets)
      throws IOException, InterruptedException {
    Path queries = mix.file(zone, bench.home().data());
    Map<Mode, Throughput> rows = new EnumMap<>(Mode.class);
    for (int round = 0; round < rounds; round++) {
      for (Target target : targets) {
        var before = target.clock.now();
        var outcome = saturate(network, target, queries, quick ? 1 : 4);
        rows.computeIfAbsent(target.mode, mode -> new Throughput(mode.label()))
            .add(outcome, target.clock.now().minus(before));
      }
    }
    print(zone, mix, rows);
  }

  private static void print(BenchZone zone, QueryMix mix, Map<Mode, Throughput> rows) {
    Throughput.printTable(zone, mix, List.copyOf(rows.values()));
    rows.values().forEach(row -> row.warning().ifPresent(System.out::println));
    var keys = new StringBuilder();
    rows.forEach((mode, row) -> keys.append(row.resultKeys(mode.label())));
    var ours = rows.get(Mode.OURS_XDP);
    var knot = rows.get(Mode.KNOT_XDP);
    if (ours != null && knot != null) {
      keys.append(" ratio=%.2f".formatted(ours.qps() / knot.qps()));
    }
    System.out.printf("RESULT xdp case=%s/%s%s%n", mix.label(), zone.name(), keys);
  }

  private Outcome saturate(VethNetwork network, Target target, Path queries, double seconds)
      throws IOException, InterruptedException {
    Mode mode = target.mode;
    var options = new ArrayList<>(List.of("-x", target.link.client().device()));
    if (mode == Mode.ECHO_XDP) {
      options.add("-u");
    }
    var generator = bench.home().loadGenerator().in(network, options);
    int window = mode.usesXdp() ? XDP_WINDOW : LoadGenerator.SMALL_WINDOW;
    VethNetwork.Load load =
        () -> generator.saturate(target.link.server().at(target.port), queries, seconds, window);
    var outcome = mode.usesXdp() ? network.requireXdp(mode.label(), target.link, load) : load.run();
    if (outcome.wrong() > 0 || outcome.answered() == 0) {
      throw new IOException(
          "%s answered %d of %d queries from %s, %d of them incorrectly"
              .formatted(
                  mode.label(),
                  outcome.answered(),
                  outcome.sent(),
                  queries.getFileName(),
                  outcome.wrong()));
    }
    return outcome;
  }
}
