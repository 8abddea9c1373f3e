package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.servers.BenchServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Profiles SwarmDNS with `perf` under a query mix. Lists JIT-compiled Java methods and kernel
/// functions in one table.
@Command(
    name = "profile",
    description = "Shows the functions in which SwarmDNS spends its CPU time, using perf record.",
    footer = "%nExample:%n  scripts/bench profile --zone 2100k --mix mixed --rows 40")
public final class ProfileCommand extends BenchCommand {
  private static final int SAMPLES_PER_SECOND = 1999;

  @Mixin ProfilingWorkload busy = new ProfilingWorkload();

  @Option(
      names = "--seconds",
      description = "duration of the recording in seconds; default: ${DEFAULT-VALUE}")
  int seconds = 5;

  @Option(names = "--rows", description = "number of functions to show; default: ${DEFAULT-VALUE}")
  int rows = 30;

  @Override
  public Integer call() throws Exception {
    Path configuration = busy.configure(bench);
    try (var server = bench.start(BenchServer.OURS, busy.zone, configuration)) {
      var load = busy.warmUp(bench, server);
      Path samples = configuration.resolveSibling("perf.data");
      var recorder = record(server.pid(), samples);
      var outcome = load.saturate(seconds);
      recorder.waitFor();
      System.out.printf(
          "%n%s, %s records: %.0f queries/s%n", busy.mix.label(), busy.zone.name(), outcome.qps());
      Path names = nameCompiledMethods(server.pid());
      print(samples, "dso");
      print(samples, "symbol");
      Files.delete(names);
    }
    return 0;
  }

  /// Writes the symbol map of JIT-compiled methods to the path where `perf` expects it.
  private static Path nameCompiledMethods(long pid) throws IOException, InterruptedException {
    Path names = Path.of("/tmp/perf-" + pid + ".map");
    ExternalCommand.jcmd(pid, "Compiler.perfmap", names.toString());
    return names;
  }

  /// Starts `perf record` with timer-based sampling, because virtual machines often lack hardware
  /// performance counters.
  private Process record(long pid, Path samples) throws IOException {
    return new ProcessBuilder(
            "perf",
            "record",
            "-q",
            "-e",
            "cpu-clock",
            "-F",
            "" + SAMPLES_PER_SECOND,
            "-p",
            "" + pid,
            "-o",
            samples.toString(),
            "--",
            "sleep",
            "" + seconds)
        .inheritIO()
        .start();
  }

  private void print(Path samples, String sort) throws IOException, InterruptedException {
    String report =
        ExternalCommand.run(
            "perf", "report", "-q", "--stdio", "-i", samples.toString(), "--sort", sort);
    System.out.println();
    report
        .lines()
        .filter(line -> line.contains("%"))
        .limit(rows)
        .map(ProfileCommand::shortened)
        .forEach(System.out::println);
  }

  /// Shortens a row of the `perf` report by removing empty columns and the return and parameter
  /// types of Java methods.
  private static String shortened(String row) {
    return row.replaceAll("\\S+ (io\\.swarmdns\\S+)\\(.*\\)", "$1")
        .replaceAll("(\\s+-)+\\s*$", "")
        .stripTrailing();
  }
}
