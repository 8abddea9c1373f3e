package io.swarmdns.bench;

import java.nio.file.Path;

/// The locations of the files and programs that the benchmarks use.
///
/// @param project the root directory of the source tree
/// @param install the unpacked SwarmDNS archive
record BenchPaths(Path project, Path install) {
  /// Returns the paths for the current build, which `scripts/bench` has unpacked.
  static BenchPaths of(Path project) {
    return new BenchPaths(project, target(project).resolve("install").toAbsolutePath());
  }

  private static Path target(Path project) {
    return project.resolve("swarmdns-bench/target");
  }

  private Path target() {
    return target(project);
  }

  /// The directory of generated zone files and query files, which are reused between runs.
  Path data() {
    return target().resolve("data");
  }

  /// The directory of the servers' configurations, logs and state.
  Path servers() {
    return target().resolve("servers");
  }

  Path templates() {
    return project.resolve("swarmdns-bench/peers");
  }

  LoadGenerator loadGenerator() {
    return new LoadGenerator(target().resolve("loadgen").toAbsolutePath());
  }

  /// The program that sends each query on a new TCP connection (`connections.c`).
  Path connections() {
    return target().resolve("connections").toAbsolutePath();
  }

  /// The program that holds idle TCP connections open (`silent.c`).
  Path silent() {
    return target().resolve("silent").toAbsolutePath();
  }

  Path powerCut() {
    return target().resolve("powercut").toAbsolutePath();
  }

  /// The program that sends raw Ethernet frames (`frames.c`).
  Path frames() {
    return target().resolve("frames").toAbsolutePath();
  }

  Path xdpEcho() {
    return target().resolve("xdpecho").toAbsolutePath();
  }

  Path echo() {
    return target().resolve("echo").toAbsolutePath();
  }
}
