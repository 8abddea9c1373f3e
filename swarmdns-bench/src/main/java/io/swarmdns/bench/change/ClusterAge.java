package io.swarmdns.bench.change;

import io.grpc.StatusException;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.CpuTime;
import java.io.IOException;

/// The work of a cluster so far. A node becomes faster over its first 40,000 changes, and its JIT
/// compilers compete with these changes.
///
/// @param changes the number of changes of the measured zone
record ClusterAge(long changes, long compilerMicros, long totalMicros) {
  static ClusterAge of(BenchCluster cluster, String origin) throws IOException, StatusException {
    long compilerMicros = 0;
    long totalMicros = 0;
    for (var node : cluster.nodes()) {
      compilerMicros += CpuTime.ofThreads(node.pid(), "C1 Compiler").micros();
      compilerMicros += CpuTime.ofThreads(node.pid(), "C2 Compiler").micros();
      totalMicros += node.cpuMicros();
    }
    return new ClusterAge(
        cluster.node(0).admin().zone(origin).getSerial() - 1L, compilerMicros, totalMicros);
  }

  /// Returns the figures of a `RESULT` line for the case that has run since `start`.
  String since(ClusterAge start) {
    long compiler = compilerMicros - start.compilerMicros;
    return " changes_before=%d compiler_cpu_s=%.2f other_cpu_s=%.2f"
        .formatted(
            start.changes, compiler / 1e6, (totalMicros - start.totalMicros - compiler) / 1e6);
  }
}
