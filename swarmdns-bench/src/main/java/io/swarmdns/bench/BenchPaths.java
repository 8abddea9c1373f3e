package io.swarmdns.bench;

import io.swarmdns.bench.load.LoadGenerator;
import java.nio.file.Path;

/// The locations of the files and programs that the benchmarks use.
///
/// @param project the root directory of the source tree
/// @param install the unpacked SwarmDNS archive
public record BenchPaths(Path project, Path install) {
  /// Returns the paths for the current build, which `scripts/bench` has unpacked.
  public static BenchPaths of(Path project) {
    return new BenchPaths(project, target(project).resolve("install").toAbsolutePath());
  }

  private static Path target(Path project) {
    return project.resolve("swarmdns-bench/target");
  }

  private Path target() {
    return target(project);
  }

  /// The directory of generated zone files and query files, which are reused between runs.
  public Path data() {
    return target().resolve("data");
  }

  /// The directory of the servers' configurations, logs and state.
  public Path servers() {
    return target().resolve("servers");
  }

  public Path templates() {
    return project.resolve("swarmdns-bench/peers");
  }

  public LoadGenerator loadGenerator() {
    return new LoadGenerator(target().resolve("loadgen").toAbsolutePath());
  }

  /// The program that sends each query on a new TCP connection (`connections.c`).
  public Path connections() {
    return target().resolve("connections").toAbsolutePath();
  }

  /// The program that holds idle TCP connections open (`silent.c`).
  public Path silent() {
    return target().resolve("silent").toAbsolutePath();
  }

  /// The program that delays packets between network namespaces (`delayline.c`).
  public Path delayLine() {
    return target().resolve("delayline").toAbsolutePath();
  }

  public Path powerCut() {
    return target().resolve("powercut").toAbsolutePath();
  }

  /// The program that sends raw Ethernet frames (`frames.c`).
  public Path frames() {
    return target().resolve("frames").toAbsolutePath();
  }

  public Path xdpEcho() {
    return target().resolve("xdpecho").toAbsolutePath();
  }

  public Path echo() {
    return target().resolve("echo").toAbsolutePath();
  }
}
