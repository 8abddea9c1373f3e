package io.swarmdns.bench.backup;

import io.grpc.StatusException;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.bench.BackgroundWork;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchBackupRecipient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.proto.SavedGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Compares backups of many zones with restic and rsync backups of the same zone files, and
/// measures the effect of backups on query latency.
@Command(
    name = "backup",
    description =
        "Measures backup and restore, compared with restic and rsync on the same zone files.",
    footer = "%nExample:%n  scripts/bench backup --quick --only files")
public final class BackupBench extends ClusterBenchCommand {
  private static final int RECORDS_PER_ZONE = 100;
  private static final int EDITS = 1_000;
  private static final List<String> PEERS = List.of("restic", "rsync");
  private static final double LOAD_SHARE = 0.6;
  private static final double WARM_UP_SECONDS = 5;

  /// The parts of the benchmark, as selected by `--only`.
  enum Part {
    /// Time and size of backup and restore, compared with restic and rsync.
    FILES,
    /// Query latency while backups are running.
    QUERIES,
    /// Requests and downloads for the verification of a bucket.
    VERIFICATION
  }

  @Option(
      names = "--quick",
      description = "use 100,000 records instead of 1,000,000, and shorter runs")
  boolean quick;

  @Option(
      names = "--records",
      description = "total number of records, in zones of 100 records each")
  int records = -1;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "PART",
      description = "parts to run, from ${COMPLETION-CANDIDATES}; default: all")
  Set<Part> parts = EnumSet.allOf(Part.class);

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    int count = records >= 0 ? records : quick ? 100_000 : 1_000_000;
    var zones = new HostedZones(Math.max(1, count / RECORDS_PER_ZONE), RECORDS_PER_ZONE);
    Path home = bench.freshDirectory("backup");
    try (var cluster = createCluster(home, 1)) {
      zones.create(cluster);
      var node = cluster.node(0);
      var recipient = BenchBackupRecipient.create(bench.home().install(), node, home);
      var _ = BenchBackupRecipient.saveNow(node);
      if (parts.contains(Part.FILES)) {
        compare(node, zones, recipient, home);
      }
      if (parts.contains(Part.QUERIES)) {
        measureQueries(node, PlacedZones.writeQueries(zones.origins(), home.resolve("queries")));
      }
      if (parts.contains(Part.VERIFICATION)) {
        VerificationCost.measure(node, zones, home);
      }
    }
    return 0;
  }

  private void compare(BenchNode node, HostedZones zones, BenchBackupRecipient recipient, Path home)
      throws IOException, StatusException, InterruptedException {
    var files = new FileBackupBaseline(Files.createDirectory(home.resolve("zones")), home);
    zones.write(files.files());
    files.initRepository();
    print("base", save(node), files.restic(), files.rsync());
    var edited = zones.sample(EDITS);
    var until = Instant.now();
    for (int zone : edited) {
      zones.write(files.files(), zone, 1);
    }
    print("edits-" + EDITS, journal(node, zones, edited), files.restic(), files.rsync());
    print(
        "one-zone-back",
        restore(node, zones, edited.getLast(), recipient, until),
        files.resticRestore(files.files().resolve(zones.origin(edited.getLast()) + "zone")));
    print("all-back", restore(node.home().vault(), recipient, home), files.resticRestore());
  }

  /// Edits the given zones and waits until the backup journal contains all edits.
  ///
  /// @return the time from the last edit until the journal is complete, and the journal's growth
  static FileBackupBaseline.Cost journal(BenchNode node, HostedZones zones, List<Integer> edited)
      throws IOException, StatusException, InterruptedException {
    Path journal = node.home().vault().resolve("journal");
    long before = FileBackupBaseline.bytes(journal);
    // The commit index may be higher, because of later entries that start no journal segment.
    long lastEdit = zones.edit(node, edited);
    long startNanos = System.nanoTime();
    var vault = new DirectoryVault(node.home().vault());
    Await.until(
        "the backup journal contains every change",
        BenchCluster.TIMEOUT,
        () ->
            vault.list(ObjectName.journal(0)).stream()
                .anyMatch(part -> part.span().orElseThrow().last() >= lastEdit));
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return new FileBackupBaseline.Cost(seconds, FileBackupBaseline.bytes(journal) - before);
  }

  /// Restores one zone to its state before the edits.
  private FileBackupBaseline.Cost restore(
      BenchNode node, HostedZones zones, int zone, BenchBackupRecipient recipient, Instant until)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    recipient.restore(bench.home().install(), node, zones.origin(zone), until);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    if (zones.answered(node.home().dns(), List.of(zone)) != 1) {
      throw new IOException(
          "zone " + zones.origin(zone) + " does not serve its original data after the restore");
    }
    return new FileBackupBaseline.Cost(seconds, zones.text(zone, 0).length());
  }

  /// Restores the whole backup to the first node of a new cluster.
  private FileBackupBaseline.Cost restore(Path vault, BenchBackupRecipient recipient, Path home)
      throws IOException, InterruptedException {
    var program = BenchBackupRecipient.withPassphrase(program());
    try (var node = BenchNode.standalone(program, homes(home, 2).getLast())) {
      long startNanos = System.nanoTime();
      var _ = node.restore(vault, recipient.key());
      return new FileBackupBaseline.Cost(
          (System.nanoTime() - startNanos) / 1e9, FileBackupBaseline.bytes(node.home().data()));
    }
  }

  private static FileBackupBaseline.Cost save(BenchNode node)
      throws IOException, StatusException, InterruptedException {
    var saved = BenchBackupRecipient.saveNow(node);
    // Measure from the backup's timestamp, not from the request: the leader checks for due backups
    // only every two seconds.
    double seconds = (System.currentTimeMillis() - saved.getFirst().getTimeMillis()) / 1e3;
    return new FileBackupBaseline.Cost(
        seconds, saved.stream().mapToLong(SavedGroup::getBytes).sum());
  }

  private static void print(
      String name, FileBackupBaseline.Cost ours, FileBackupBaseline.Cost... others) {
    var line = new StringBuilder("RESULT backup case=" + name + cost("ours", ours));
    for (int i = 0; i < others.length; i++) {
      line.append(cost(PEERS.get(i), others[i]));
    }
    System.out.println(line);
  }

  private static String cost(String who, FileBackupBaseline.Cost cost) {
    return String.format(" %s_s=%.2f %s_kb=%.1f", who, cost.seconds(), who, cost.bytes() / 1e3);
  }

  /// Measures query latency with and without continuous backups. The node is pinned to one core, as
  /// in the other query benchmarks.
  private void measureQueries(BenchNode node, Path queries)
      throws IOException, InterruptedException {
    node.pin("0");
    var generator = bench.home().loadGenerator();
    var server = node.home().dns();
    generator.run(server, queries, WARM_UP_SECONDS, 0);
    double rate = generator.rateAt(LOAD_SHARE, server, queries, node.pid());
    generator.run(server, queries, WARM_UP_SECONDS, rate);
    var baseline = new Measurements();
    var saving = new Measurements();
    long lost = 0;
    int saved = 0;
    for (int round = 0; round < (quick ? 3 : 7); round++) {
      baseline.add(generator.run(server, queries, quick ? 4 : 8, rate).p99());
      var ended = new AtomicBoolean();
      var saver = BackgroundWork.start(() -> saveUntil(node, ended));
      var outcome = generator.run(server, queries, quick ? 4 : 8, rate);
      ended.set(true);
      saving.add(outcome.p99());
      lost += outcome.lost();
      saved += saver.await();
    }
    System.out.printf(
        "RESULT backup case=queries qps=%.0f p99_us=%.0f p99_saving_us=%.0f ratio=%.2f lost=%d"
            + " backups=%d%n",
        rate, baseline.median(), saving.median(), saving.median() / baseline.median(), lost, saved);
  }

  private static int saveUntil(BenchNode node, AtomicBoolean ended)
      throws IOException, StatusException, InterruptedException {
    int saved = 0;
    while (!ended.get()) {
      var _ = BenchBackupRecipient.saveNow(node);
      saved++;
    }
    return saved;
  }
}
