package io.swarmdns.bench;

import java.nio.file.Path;

/// Where a benchmark finds and leaves things.
///
/// @param project the top of the project
/// @param install our archive, unpacked
record BenchPaths(Path project, Path install) {
  /// With this build's archive, as `scripts/bench` unpacks it.
  static BenchPaths of(Path project) {
    return new BenchPaths(project, target(project).resolve("install").toAbsolutePath());
  }

  private static Path target(Path project) {
    return project.resolve("swarmdns-bench/target");
  }

  private Path target() {
    return target(project);
  }

  /// Zones and queries, kept from run to run.
  Path data() {
    return target().resolve("data");
  }

  /// The servers' configurations, logs and state.
  Path servers() {
    return target().resolve("servers");
  }

  Path templates() {
    return project.resolve("swarmdns-bench/peers");
  }

  LoadGenerator loadGenerator() {
    return new LoadGenerator(target().resolve("loadgen").toAbsolutePath());
  }

  /// The program that asks each query on a connection of its own (`connections.c`).
  Path connections() {
    return target().resolve("connections").toAbsolutePath();
  }

  /// The program that holds connections without a word (`silent.c`).
  Path silent() {
    return target().resolve("silent").toAbsolutePath();
  }

  Path powerCut() {
    return target().resolve("powercut").toAbsolutePath();
  }

  Path echo() {
    return target().resolve("echo").toAbsolutePath();
  }
}
