package io.swarmdns.server.metrics;

import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.cluster.status.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// The metrics of the node's state, version and resident memory.
///
/// @param version the SwarmDNS version
/// @param node the node's name
/// @param state supplies the node's current state
public record NodeMetrics(String version, String node, Supplier<NodeState> state)
    implements MetricSource {
  private static final Path STATUS = Path.of("/proc/self/status");

  @Override
  public void collect(MetricSamples samples) {
    var now = state.get();
    for (var each : NodeState.values()) {
      samples.add(Metric.STATE, each == now ? 1 : 0, each.name());
    }
    samples.add(Metric.BUILD, 1, version, Runtime.version().toString(), node);
    residentBytes().ifPresent(bytes -> samples.add(Metric.RESIDENT, bytes));
  }

  /// Returns the resident set size of this process; empty on systems other than Linux.
  static OptionalLong residentBytes() {
    try (var lines = Files.lines(STATUS)) {
      return lines
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
          .findFirst();
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }
}
