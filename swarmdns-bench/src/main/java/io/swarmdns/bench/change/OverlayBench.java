package io.swarmdns.bench.change;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchAdminClient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.View;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Compares the latency of a one-record change in two equal zones, of which one has overlays.
@Command(
    name = "overlay",
    description = "Measures a one-record change in a zone with three overlays, and in one without.",
    footer = "%nExample:%n  scripts/bench overlay --signed")
public final class OverlayBench extends ClusterBenchCommand {
  private static final String PLAIN = "plain.test.";
  private static final String BASE = "base.test.";
  private static final List<String> VIEWS = List.of("one", "two", "three");

  /// A change of the base zone may take as long as one change for each zone that it affects.
  private static final int RATIO_MAX = 1 + VIEWS.size();

  @Option(names = "--records", description = "records in each zone; default: ${DEFAULT-VALUE}")
  int records = 100_000;

  @Option(names = "--changes", description = "changes of each zone; default: ${DEFAULT-VALUE}")
  int changes = 2_000;

  @Option(names = "--nodes", description = "number of nodes; default: ${DEFAULT-VALUE}")
  int nodes = 1;

  @Option(names = "--signed", description = "sign the zones")
  boolean signed;

  @Override
  public Integer call() throws IOException, InterruptedException, StatusException {
    IdleMachineCheck.warnIfBusy();
    var directory = Files.createTempDirectory("swarmdns-overlay");
    try (var cluster = createCluster(directory, nodes)) {
      cluster.awaitHealthy();
      createZones(cluster, directory.resolve("zone"));
      var _ = medianMicros(cluster, 0); // warms up the JIT compiler
      double[] micros = medianMicros(cluster, changes);
      System.out.printf(
          "RESULT overlay records=%d signed=%b plain_us=%.0f with_overlays_us=%.0f ratio=%.2f%n",
          records, signed, micros[0], micros[1], micros[1] / micros[0]);
      return micros[1] <= RATIO_MAX * micros[0] ? 0 : 1;
    } finally {
      BenchCluster.clearDirectory(directory);
      Files.deleteIfExists(directory);
    }
  }

  private void createZones(BenchCluster cluster, Path file)
      throws IOException, InterruptedException, StatusException {
    var text =
        new StringBuilder("$TTL 60\n@ SOA ns.test. host.test. 1 4h 1h 2w 5m\n@ NS ns.test.\n");
    for (int i = 0; i < records; i++) {
      text.append("h").append(i).append(" A 192.0.2.1\n");
    }
    Files.writeString(file, text);
    var admin = cluster.node(0).admin();
    for (var zone : List.of(PLAIN, BASE)) {
      admin.importZone(zone, file);
      if (signed) {
        admin.callWhenSupported(
            it -> it.signZone(SignZoneRequest.newBuilder().setOrigin(zone).build()));
        Await.until(zone + " is signed", BenchCluster.TIMEOUT, () -> isSigned(admin, zone));
      }
    }
    for (var view : VIEWS) {
      var request = PutViewRequest.newBuilder().setView(View.newBuilder().setName(view)).build();
      admin.callWhenSupported(it -> it.putView(request));
      cluster.edit(RecordEdits.createOverlay(BASE + "." + view));
      cluster.edit(RecordEdits.address(BASE + "." + view, "internal", 1, Wait.LIVE));
    }
  }

  private static boolean isSigned(BenchAdminClient admin, String zone) throws IOException {
    try {
      return admin.zone(zone).getIsSigned();
    } catch (StatusException e) {
      throw new IOException(e);
    }
  }

  /// Changes the two zones in turn, and returns their median latencies.
  ///
  /// @param first the number from which the new addresses are derived
  private double[] medianMicros(BenchCluster cluster, int first)
      throws IOException, InterruptedException {
    var zones = List.of(PLAIN, BASE);
    long[][] nanos = new long[zones.size()][changes];
    for (int i = 0; i < changes; i++) {
      for (int zone = 0; zone < zones.size(); zone++) {
        var edit =
            RecordEdits.address(zones.get(zone), "h" + i % records, first + i, Wait.COMMITTED);
        long startNanos = System.nanoTime();
        cluster.edit(edit);
        nanos[zone][i] = System.nanoTime() - startNanos;
      }
    }
    return Arrays.stream(nanos)
        .mapToDouble(all -> Arrays.stream(all).sorted().toArray()[changes / 2] / 1e3)
        .toArray();
  }
}
