package io.swarmdns.bench.membership;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchBackupRecipient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.SteadyEdits;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.servers.ProcessMemory;
import io.swarmdns.testkit.wire.TcpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs a node on one core under a steady, mixed workload for a long time. Measures lost queries,
/// failed edits, memory growth and garbage collection pauses.
@Command(
    name = "steady",
    hidden = true,
    description =
        "Runs UDP and TCP queries, changes, imports and backups for an"
            + " hour, and reports losses, memory growth and GC pauses.")
public final class SteadySoak extends ClusterBenchCommand {
  private static final String EDITED = "edited.test.";
  private static final int EDITS_PER_SECOND = 100;
  private static final String NODE_CORE = "0";
  private static final String CLIENTS_CORE = "1";

  /// The fraction of the node's core that UDP queries use. All other work adds to this load.
  private static final double LOAD_SHARE = 0.6;

  private static final double WARM_UP_SECONDS = 10;
  private static final double MINUTE = 60;
  private static final int TCP_PAUSE_MILLIS = 5;
  private static final Duration TCP_TIMEOUT = Duration.ofSeconds(2);

  /// The highest accepted ratio of memory use in the last quarter of the run to that in the second
  /// quarter. The first quarter is ignored, because buffers are still growing then.
  private static final double GROWTH_MAX = 1.05;

  private static final Pattern PAUSE = Pattern.compile("Pause .* ([0-9.]+)ms$");

  private static final String BACKUP = "backup:\n  every: 1m\n";

  @Option(names = "--minutes", description = "duration in minutes; default: ${DEFAULT-VALUE}")
  int minutes = 60;

  @Option(
      names = "--rate",
      description = "queries per second; default: the rate that keeps the core 60 %% busy")
  double rate;

  private final BenchZone zone = BenchZone.TOP_LEVEL;
  private final BenchZone reloaded = BenchZone.HOSTER;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    Path home = bench.freshDirectory("steady");
    Path pauses = home.resolve("gc.log");
    // Pin the node from the start, so that the JVM chooses its thread counts for one core.
    var program = program("-Xlog:gc:file=" + pauses).wrappedIn(List.of("taskset", "-c", NODE_CORE));
    var homes = List.of(homes(home, 1).getFirst().withExtraConfig(BACKUP));
    try (var cluster = BenchCluster.create(program, homes)) {
      var node = cluster.node(0);
      var _ = BenchBackupRecipient.create(bench.home().install(), node, home);
      node.admin().importZone(zone.origin(), zone.file(bench.home().data(), SigningMode.UNSIGNED));
      cluster.edit(RecordEdits.create(EDITED));
      return run(node, pauses) ? 0 : 1;
    }
  }

  private boolean run(BenchNode node, Path pauses) throws Exception {
    var generator = bench.home().loadGenerator();
    Path queries = QueryMix.MIXED.file(zone, bench.home().data());
    var server = node.home().dns();
    generator.run(server, queries, WARM_UP_SECONDS, 0);
    if (rate == 0) {
      rate = generator.rateAt(LOAD_SHARE, server, queries, node.pid());
    }
    ExternalCommand.pin(ProcessHandle.current().pid(), CLIENTS_CORE);
    long lost = 0;
    var mebibytes = new ArrayList<Long>();
    try (var edits = SteadyEdits.start(node, EDITED, EDITS_PER_SECOND);
        var streams = TcpQueries.start(server, zone.origin())) {
      long startNanos = System.nanoTime();
      long cpuBefore = node.cpuMicros();
      for (int minute = 1; minute <= minutes; minute++) {
        node.admin()
            .importZone(
                reloaded.origin(), reloaded.file(bench.home().data(), SigningMode.UNSIGNED));
        var outcome = generator.run(server, queries, MINUTE, rate);
        lost += outcome.lost();
        mebibytes.add(ProcessMemory.kibibytes(node.pid(), "status", "RssAnon:") / 1024);
        System.out.printf(
            "minute %d: UDP: %d queries answered, %d lost, p99 %.0f us;"
                + " TCP so far: %d queries, %d lost; memory: %d MiB%n",
            minute,
            outcome.answered(),
            outcome.lost(),
            outcome.p99(),
            streams.sent.get(),
            streams.lost.get(),
            mebibytes.getLast());
      }
      double busy = (node.cpuMicros() - cpuBefore) * 1e3 / (System.nanoTime() - startNanos);
      System.out.printf("the node's core was busy for %.0f %% of the time%n", 100 * busy);
      return report(lost, streams, edits.end(), growth(mebibytes), pauses);
    }
  }

  private boolean report(
      long lost, TcpQueries streams, SteadyEdits.Result edits, double growth, Path pauses)
      throws IOException {
    var millis = new Measurements();
    for (String line : Files.readAllLines(pauses)) {
      var pause = PAUSE.matcher(line);
      if (pause.find()) {
        millis.add(Double.parseDouble(pause.group(1)));
      }
    }
    boolean right =
        lost == 0 && streams.lost.get() == 0 && edits.failed() == 0 && growth <= GROWTH_MAX;
    System.out.printf(
        "RESULT steady minutes=%d right=%b qps=%.0f lost=%d tcp=%d tcp_lost=%d edits=%d"
            + " failed_edits=%d memory_growth=%.3f pauses=%d pause_p50_ms=%.1f pause_max_ms=%.1f%n",
        minutes,
        right,
        rate,
        lost,
        streams.sent.get(),
        streams.lost.get(),
        edits.edits(),
        edits.failed(),
        growth,
        millis.count(),
        millis.median(),
        millis.max());
    return right;
  }

  /// Returns the median memory use in the last quarter of the run, divided by that in the second
  /// quarter.
  private static double growth(List<Long> mebibytes) {
    int quarter = mebibytes.size() / 4;
    return median(mebibytes.subList(3 * quarter, mebibytes.size()))
        / median(mebibytes.subList(quarter, Math.max(2 * quarter, quarter + 1)));
  }

  private static double median(List<Long> values) {
    var samples = new Measurements();
    values.forEach(samples::add);
    return samples.median();
  }

  /// Sends queries over TCP, with a new connection for each query, until closed.
  private static final class TcpQueries implements AutoCloseable {
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong lost = new AtomicLong();
    private volatile boolean ended;

    static TcpQueries start(InetSocketAddress server, String origin) {
      var queries = new TcpQueries();
      byte[] query = BenchQuery.soa(origin);
      Thread.ofVirtual().start(() -> queries.queryLoop(server, query));
      return queries;
    }

    private void queryLoop(InetSocketAddress server, byte[] query) {
      while (!ended) {
        try (var client = new TcpClient(server, TCP_TIMEOUT)) {
          if (client.query(query).isEmpty()) {
            lost.incrementAndGet();
          }
          Thread.sleep(TCP_PAUSE_MILLIS);
        } catch (IOException e) {
          lost.incrementAndGet();
        } catch (InterruptedException e) {
          return;
        }
        sent.incrementAndGet();
      }
    }

    @Override
    public void close() {
      ended = true;
    }
  }
}
