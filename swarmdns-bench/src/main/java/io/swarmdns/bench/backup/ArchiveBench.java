package io.swarmdns.bench.backup;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.KeyValues;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.bench.servers.NodeJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures each stage of writing and reading a backup. Each stage runs in a new JVM, as a real
/// restore does, so the first pass over the data shows the speed before JIT compilation.
@Command(
    name = "archive",
    description = "Measures the throughput of writing and reading backups, in total and per stage.",
    footer = "%nExample:%n  scripts/bench archive --only save,read")
public final class ArchiveBench extends BenchCommand {
  private static final double SECONDS = 5;
  private static final int PASSES_MIN = 3;

  @Option(
      names = "--zones",
      description = "number of zones, with 100 records each; default: ${DEFAULT-VALUE}")
  int zones = 30_000;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "STAGE",
      description = "stages to measure, from ${COMPLETION-CANDIDATES}; default: all")
  List<ArchiveStage> stages = List.of(ArchiveStage.values());

  @Option(
      names = "--here",
      hidden = true,
      description = "measure one stage in this process, using the fixture in this directory")
  @Nullable Path here;

  @Override
  public Integer call() throws Exception {
    if (here != null) {
      measure(stages.getFirst(), new ArchiveFixture(here), bench.freshDirectory("archive-scratch"));
      return 0;
    }
    IdleMachineCheck.warnIfBusy();
    Path directory = bench.freshDirectory("archive");
    var material = ArchiveFixture.create(directory, new HostedZones(zones, 100));
    double plain = material.plain().length;
    System.out.printf("%.0f MB of zone data%n", plain / 1e6);
    for (ArchiveStage stage : stages) {
      print(
          stage,
          plain,
          KeyValues.parse(ExternalCommand.run(bench.home().project(), command(stage, directory))));
    }
    printCipher();
    bench.freshDirectory("archive-scratch");
    bench.freshDirectory("archive");
    return 0;
  }

  /// Returns the command that measures one stage in a new JVM with the same flags as this one.
  private static String[] command(ArchiveStage stage, Path directory) {
    var arguments = List.of("archive", "--only", stage.name(), "--here", directory.toString());
    return NodeJvm.benchCommand(arguments).toArray(String[]::new);
  }

  private static void measure(ArchiveStage stage, ArchiveFixture material, Path scratch)
      throws IOException {
    var pass = stage.prepare(material, scratch);
    long startNanos = System.nanoTime();
    long bytes = pass.run();
    double cold = (System.nanoTime() - startNanos) / 1e9;
    var warm = new Measurements();
    for (int i = 0; i < PASSES_MIN || System.nanoTime() - startNanos < SECONDS * 1e9; i++) {
      long next = System.nanoTime();
      pass.run();
      warm.add((System.nanoTime() - next) / 1e9);
    }
    System.out.printf("bytes=%d cold_s=%.4f warm_s=%.4f%n", bytes, cold, warm.median());
  }

  private static void print(ArchiveStage stage, double plain, KeyValues measured)
      throws IOException {
    String name = stage.name().toLowerCase(Locale.ROOT);
    double cold = measured.decimal("cold_s");
    double warm = measured.decimal("warm_s");
    System.out.printf(
        "%-10s %5.0f MB/s of zone data in the first pass, %5.0f MB/s after warm-up%n",
        name, plain / cold / 1e6, plain / warm / 1e6);
    System.out.printf(
        "RESULT archive case=%s plain_mb_s_cold=%.0f plain_mb_s=%.0f own_mb_s_cold=%.0f"
            + " own_mb_s=%.0f%n",
        name,
        plain / cold / 1e6,
        plain / warm / 1e6,
        measured.decimal("bytes") / cold / 1e6,
        measured.decimal("bytes") / warm / 1e6);
  }

  /// Prints the throughput of OpenSSL's AES-256-GCM on this machine, for comparison.
  private void printCipher() throws IOException, InterruptedException {
    String output =
        ExternalCommand.run(
            bench.home().project(),
            "openssl",
            "speed",
            "-seconds",
            "2",
            "-bytes",
            "16384",
            "-evp",
            "aes-256-gcm");
    // Example of the last line: AES-256-GCM 4443939.71k
    String last = output.strip().lines().toList().getLast();
    double kilobytes =
        Double.parseDouble(last.substring(last.lastIndexOf(' ') + 1, last.length() - 1));
    System.out.printf("RESULT archive case=openssl-aes-256-gcm own_mb_s=%.0f%n", kilobytes / 1e3);
  }
}
