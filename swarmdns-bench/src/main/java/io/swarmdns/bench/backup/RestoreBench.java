package io.swarmdns.bench.backup;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchBackupRecipient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.EditChainCheck;
import io.swarmdns.bench.cluster.EditChainWriter;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.ZoneContentHashes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the recovery of a cluster that has lost all nodes and disks, except for one vault.
@Command(
    name = "restore",
    description =
        "Restores a cluster from a single vault, measures"
            + " the time, and checks for missing data.",
    footer = "%nExample:%n  scripts/bench restore --quick")
public final class RestoreBench extends ClusterBenchCommand {
  private static final String EDITED = "edited.test.";
  private static final int RECORDS_PER_ZONE = 100;
  private static final int PACE_MILLIS = 20;
  private static final long EDITING_MILLIS = 5_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /// The number of zones that are polled to detect the first answer after the restore.
  private static final int PROBES = 16;

  @Option(names = "--quick", description = "use 100,000 records instead of 1,000,000")
  boolean quick;

  @Option(
      names = "--records",
      description = "total number of records, in zones of 100 records each")
  int records = -1;

  /// The vault that remains after the test has destroyed the cluster, and the data that the vault
  /// should contain.
  ///
  /// @param recipient the recipient that can decrypt the backup
  /// @param texts the content hashes of all zones except the edited zone
  /// @param edits the number of edits acknowledged more than one second before the cluster was
  ///   killed
  /// @param lastEdits the number of edits acknowledged later than those
  private record SurvivingBackup(
      Path vault,
      BenchBackupRecipient recipient,
      ZoneContentHashes texts,
      int edits,
      int lastEdits) {}

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    int count = records >= 0 ? records : quick ? 100_000 : 1_000_000;
    var zones = new HostedZones(Math.max(1, count / RECORDS_PER_ZONE), RECORDS_PER_ZONE);
    Path home = bench.freshDirectory("restore");
    var homes = homes(home, 4);
    var left = destroyCluster(zones, homes.subList(0, 3), home);
    return restoreCluster(zones, left, homes.getLast()) ? 0 : 1;
  }

  private SurvivingBackup destroyCluster(
      HostedZones zones, List<BenchNodeConfig> homes, Path directory)
      throws IOException, StatusException, InterruptedException {
    Path vault = directory.resolve("vault");
    try (var cluster = BenchCluster.create(program(), homes)) {
      zones.create(cluster);
      cluster.edit(RecordEdits.create(EDITED));
      var first = cluster.node(0);
      var recipient = BenchBackupRecipient.create(bench.home().install(), first, directory);
      long startNanos = System.nanoTime();
      var saved = BenchBackupRecipient.saveNow(first).getFirst();
      System.out.printf(
          "backed up %d zones to %d nodes in %.1f s: %.1f MB%n",
          zones.count(),
          saved.getNodesCount(),
          (System.nanoTime() - startNanos) / 1e9,
          saved.getBytes() / 1e6);
      var texts = ZoneContentHashes.of(first, zones.origins());
      var writer = EditChainWriter.start(EDITED, cluster.admins(), PACE_MILLIS);
      Thread.sleep(EDITING_MILLIS);
      cluster.kill();
      long killed = System.nanoTime();
      writer.abandon();
      long[] acknowledged = writer.acknowledged();
      int early = 0;
      while (early < acknowledged.length && killed - acknowledged[early] > 1e9) {
        early++;
      }
      Files.move(cluster.nodes().getLast().home().vault(), vault);
      cluster.deleteData();
      return new SurvivingBackup(vault, recipient, texts, early, acknowledged.length - early);
    }
  }

  /// @return whether the restored node has all zones, and all edits that were acknowledged more
  ///   than one second before the cluster was killed
  private boolean restoreCluster(HostedZones zones, SurvivingBackup left, BenchNodeConfig home)
      throws IOException, InterruptedException {
    var program = BenchBackupRecipient.withPassphrase(program());
    try (var node = BenchNode.standalone(program, home)) {
      long startNanos = System.nanoTime();
      System.out.print(node.restore(left.vault, left.recipient.key()));
      double restored = secondsSince(startNanos);
      long started = System.nanoTime();
      node.start();
      Await.until(
          "the restored node serves a zone",
          TIMEOUT,
          () -> zones.answered(home.dns(), zones.sample(PROBES)) > 0);
      double first = secondsSince(started);
      var all = IntStream.range(0, zones.count()).boxed().toList();
      Await.until(
          "the restored node serves all zones",
          TIMEOUT,
          () -> zones.answered(home.dns(), all) == zones.count());
      double last = secondsSince(started);
      Await.until("the restored node is ready", TIMEOUT, node::isReady);
      int different = left.texts.countDifferences(node);
      int edits = EditChainCheck.stepsAt(node, EDITED);
      int missing = Math.max(0, left.edits - edits);
      System.out.printf(
          "restored in %.2f s; first answer %.2f s after startup, all zones"
              + " served after %.2f s; %d zones differ; changes older than one"
              + " second: %d, missing: %d; newer changes: %d, missing: %d%n",
          restored,
          first,
          last,
          different,
          left.edits,
          missing,
          left.lastEdits,
          Math.min(left.lastEdits, left.edits + left.lastEdits - edits));
      System.out.printf(
          "RESULT restore case=%d restore_s=%.2f first_answer_s=%.2f all_s=%.2f"
              + " different_zones=%d edits=%d missing_edits=%d%n",
          zones.count() * zones.records(), restored, first, last, different, left.edits, missing);
      return different == 0 && missing == 0;
    }
  }

  private static double secondsSince(long nanoTime) {
    return (System.nanoTime() - nanoTime) / 1e9;
  }
}
