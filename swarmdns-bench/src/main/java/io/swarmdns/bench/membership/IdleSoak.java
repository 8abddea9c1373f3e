package io.swarmdns.bench.membership;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.CpuTime;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.cluster.ThreadUsage;
import io.swarmdns.bench.servers.ProcessMemory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the resource usage of the nodes of an idle cluster.
@Command(
    name = "quiet",
    hidden = true,
    description = "Measures the CPU time, wake-ups and memory of idle nodes.")
public final class IdleSoak extends ClusterBenchCommand {
  /// The number of primary nodes per placement group.
  private static final int COPIES = 3;

  @Option(
      names = "--nodes",
      description = "number of nodes in the cluster; default: ${DEFAULT-VALUE}")
  int nodes = 3;

  @Option(
      names = "--groups",
      description = "number of placement groups; default: one group that contains all nodes")
  int groups = 1;

  @Option(
      names = "--minutes",
      description = "duration of the measurement in minutes; default: ${DEFAULT-VALUE}")
  double minutes = 10;

  @Option(
      names = "--rest",
      description = "minutes to wait before the measurement; default: ${DEFAULT-VALUE}")
  double rest = 1;

  @Option(
      names = "--threads",
      description = "number of busiest threads to list for each node; default: 0")
  int threads;

  /// A node's cumulative CPU usage, in total and per thread.
  private record Usage(CpuTime cpu, Map<String, ThreadUsage> threads) {
    static Usage of(BenchNode node) throws IOException {
      return new Usage(CpuTime.of(node.pid()), ThreadUsage.of(node.pid()));
    }

    /// Returns each thread's usage since the earlier sample, busiest first. Omits threads that have
    /// exited.
    List<ThreadUsage> threadsSince(Usage earlier) {
      var none = new ThreadUsage("", 0, 0);
      return threads.entrySet().stream()
          .map(now -> now.getValue().minus(earlier.threads.getOrDefault(now.getKey(), none)))
          .sorted(Comparator.comparingLong(ThreadUsage::nanos).reversed())
          .toList();
    }
  }

  @Override
  public Integer call() throws Exception {
    try (var cluster = createCluster(bench.freshDirectory("quiet"), nodes)) {
      if (groups > 1) {
        PlacedZones.spread(cluster.node(0).admin(), groups, COPIES);
      }
      TimeUnit.SECONDS.sleep(Math.round(rest * 60));
      var before = new ArrayList<Usage>();
      for (BenchNode node : cluster.nodes()) {
        before.add(Usage.of(node));
      }
      long startNanos = System.nanoTime();
      TimeUnit.SECONDS.sleep(Math.round(minutes * 60));
      var leader = cluster.leader().map(BenchNode::name).orElse("");
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      for (int i = 0; i < nodes; i++) {
        var node = cluster.node(i);
        print(node, node.name().equals(leader), Usage.of(node), before.get(i), seconds);
      }
    }
    return 0;
  }

  private void print(BenchNode node, boolean isLeader, Usage now, Usage before, double seconds)
      throws IOException {
    var used = now.threadsSince(before);
    long jitNanos =
        used.stream()
            .filter(thread -> thread.name().contains("Compiler"))
            .mapToLong(ThreadUsage::nanos)
            .sum();
    System.out.printf(
        "RESULT quiet case=%s leads=%b cpu_percent=%.2f jit_percent=%.2f wakeups_per_s=%.0f memory_mib=%d%n",
        node.name(),
        isLeader,
        now.cpu().minus(before.cpu()).micros() / 1e4 / seconds,
        jitNanos / 1e7 / seconds,
        used.stream().mapToLong(ThreadUsage::wakeUps).sum() / seconds,
        ProcessMemory.kibibytes(node.pid(), "status", "VmRSS:") / 1024);
    used.stream()
        .limit(threads)
        .forEach(thread ->
            System.out.printf(
                "  %-15s %5.2f %% %6.1f wake-ups/s%n",
                thread.name(), thread.nanos() / 1e7 / seconds, thread.wakeUps() / seconds));
  }
}
