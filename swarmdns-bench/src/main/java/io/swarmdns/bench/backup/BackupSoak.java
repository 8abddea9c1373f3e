package io.swarmdns.bench.backup;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchBackupRecipient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.EditChainCheck;
import io.swarmdns.bench.cluster.EditChainWriter;
import io.swarmdns.bench.cluster.RecordEdits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Kills the nodes of a cluster at random times while they write backups, and then restores from
/// their vaults. Checks that:
///
/// - the restored data has no gaps;
/// - a restore from all vaults contains every edit that a node reported as saved, or that was
///   acknowledged more than [#LOST_SECONDS_MAX] seconds before the cluster was killed;
/// - no vault contains a zone name in plaintext.
@Command(
    name = "backup-kills",
    hidden = true,
    description =
        "Kills nodes while they write backups, then restores a cluster from their vaults.")
public final class BackupSoak extends ClusterBenchCommand {
  private static final int NODES = 3;
  private static final int PACE_MILLIS = 20;
  private static final int UPTIME_MILLIS_MAX = 4_000;
  private static final int DOWNTIME_MILLIS_MAX = 1_000;
  private static final long SETTLE_MILLIS = 3_000;

  /// An edit that was acknowledged more than this many seconds ago is expected to be in two vaults,
  /// unless the machine is overloaded.
  private static final double LOST_SECONDS_MAX = 2;

  /// Part of every zone name. It must not appear unencrypted in any vault file.
  private static final String PLAINTEXT_MARKER = "planted";

  /// The nodes' backup configuration. The short intervals keep backups running almost continuously.
  private static final String BACKUP = "backup:\n  every: 10s\n  scrub-every: 1m\n";

  @Option(names = "--rounds", description = "number of rounds; default: ${DEFAULT-VALUE}")
  int rounds = 100;

  @Option(names = "--seed", description = "random seed that selects which node is killed, and when")
  long seed = System.nanoTime();

  /// The part of an [EditChainWriter]'s sequence of edits that a restored node contains.
  ///
  /// @param steps the number of restored edits
  /// @param isComplete whether the restored edits have no gaps
  private record RestoredChain(int steps, boolean isComplete) {}

  @Override
  public Integer call() throws Exception {
    System.out.println("running with --seed " + seed);
    var random = new Random(seed);
    Path home = bench.freshDirectory("kills");
    var homes = new ArrayList<BenchNodeConfig>();
    for (BenchNodeConfig each : homes(home, NODES + 1)) {
      String region = homes.isEmpty() ? "eu" : "us";
      homes.add(each.withExtraConfig("  region: " + region + "\n" + BACKUP));
    }
    int right = 0;
    try (var cluster = BenchCluster.create(program(), homes.subList(0, NODES))) {
      var recipient = BenchBackupRecipient.create(bench.home().install(), cluster.node(0), home);
      var _ = BenchBackupRecipient.saveNow(cluster.node(0));
      for (int round = 1; round <= rounds; round++) {
        right += runRound(cluster, homes.getLast(), recipient, round, random) ? 1 : 0;
      }
    }
    System.out.printf("RESULT backup-kills rounds=%d right=%d%n", rounds, right);
    return right == rounds ? 0 : 1;
  }

  private boolean runRound(
      BenchCluster cluster,
      BenchNodeConfig spare,
      BenchBackupRecipient recipient,
      int round,
      Random random)
      throws IOException, StatusException, InterruptedException {
    String origin = PLAINTEXT_MARKER + round + ".test.";
    cluster.edit(RecordEdits.create(origin));
    var writer = EditChainWriter.start(origin, cluster.admins(), PACE_MILLIS);
    Thread.sleep(random.nextInt(UPTIME_MILLIS_MAX));
    var victim = cluster.node(random.nextInt(NODES));
    victim.kill();
    Thread.sleep(random.nextInt(DOWNTIME_MILLIS_MAX));
    victim.start();
    Thread.sleep(SETTLE_MILLIS + random.nextInt(UPTIME_MILLIS_MAX));
    // Read the monotonic clock before secondsSinceSaved reads the wall clock, so that the delay
    // between the two readings never makes an unsaved edit count as saved.
    long queriedNanos = System.nanoTime();
    double savedSeconds = secondsSinceSaved(cluster.nodesExcept(victim), origin);
    cluster.kill();
    long killed = System.nanoTime();
    writer.abandon();
    int saved = stepsBefore(queriedNanos, savedSeconds, writer);
    int old = stepsBefore(killed, LOST_SECONDS_MAX, writer);
    var vaults = cluster.nodes().stream().map(node -> node.home().vault()).toList();
    boolean confidential = !leaksPlaintext(vaults);
    boolean fromAll = round % 2 == 1;
    var restored =
        restoreCluster(spare, recipient, fromAll ? vaults : List.of(any(vaults, random)), origin);
    boolean right =
        confidential && restored.isComplete && (!fromAll || restored.steps >= Math.max(saved, old));
    System.out.printf(
        "RESULT backup-kills round=%d right=%b vaults=%d edits=%d called_saved=%d older_edits=%d"
            + " restored=%d whole=%b plaintext=%b%n",
        round,
        right,
        fromAll ? NODES : 1,
        writer.steps(),
        saved,
        old,
        restored.steps,
        restored.isComplete,
        !confidential);
    for (BenchNode node : cluster.nodes()) {
      node.start();
    }
    cluster.awaitHealthy();
    return right;
  }

  /// Returns the age in seconds of the zone's newest backed-up state. Each node reports the time up
  /// to which the zone's edits are backed up, and the latest of these times is used.
  private static double secondsSinceSaved(List<BenchNode> nodes, String origin)
      throws IOException, StatusException {
    long until = 0;
    for (BenchNode node : nodes) {
      until = Math.max(until, BenchBackupRecipient.savedUntilMillis(node, origin));
    }
    return (System.currentTimeMillis() - until) / 1e3;
  }

  /// Counts the writer's edits that were acknowledged more than `seconds` before the time `nanos`.
  private static int stepsBefore(long nanos, double seconds, EditChainWriter writer) {
    return (int)
        Arrays.stream(writer.acknowledged())
            .filter(acknowledged -> (nanos - acknowledged) / 1e9 > seconds)
            .count();
  }

  private static Path any(List<Path> vaults, Random random) {
    return vaults.get(random.nextInt(vaults.size()));
  }

  private static boolean leaksPlaintext(List<Path> vaults) throws IOException {
    for (Path vault : vaults) {
      try (var files = Files.walk(vault)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)
              .contains(PLAINTEXT_MARKER)) {
            System.out.println(
                "  WRONG: vault file " + file + " contains a zone name in plaintext");
            return true;
          }
        }
      }
    }
    return false;
  }

  /// Restores a single-node cluster from the given vaults, and returns how many of the zone's test
  /// edits were restored and whether they have gaps.
  private RestoredChain restoreCluster(
      BenchNodeConfig home, BenchBackupRecipient recipient, List<Path> vaults, String origin)
      throws IOException, InterruptedException {
    BenchCluster.clearDirectory(home.directory());
    var program = BenchBackupRecipient.withPassphrase(program());
    try (var node = BenchNode.standalone(program, home)) {
      var _ = node.restore(vaults, recipient.key(), "--incomplete");
      node.start();
      Await.until("the restored node is ready", BenchCluster.TIMEOUT, node::isReady);
      if (!node.answers(origin)) {
        return new RestoredChain(0, true); // the zone was created after the vault's newest backup
      }
      int steps = EditChainCheck.stepsAt(node, origin);
      return new RestoredChain(steps, EditChainCheck.isChain(node, origin, steps));
    }
  }
}
